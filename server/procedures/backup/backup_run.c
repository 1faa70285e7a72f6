#include "server/procedures/backup/backup_run.h"

#include "engine/base/text.h"
#include "engine/data/backup_protocol.h"
#include "server/plan/change_plan.h"
#include "server/procedures/backup/backup_reading.h"
#include "server/procedures/backup/reported_loss.h"
#include "server/procedures/backup/retry.h"
#include "server/subcommand.h"

/* --- pinning ---------------------------------------------------------------------------------- */

static bool take_files(struct backup_pin *pin, char *lines) {
    char *rest = NULL;
    for (char *name = strtok_r(lines, " \n", &rest); name != NULL;
         name = strtok_r(NULL, " \n", &rest)) {
        const char *size = strtok_r(NULL, " \n", &rest);
        struct file_entry entry;
        if (size == NULL || !file_parse(name, &entry.file) ||
            !text_parse_u64(bytes_of_text(size), &entry.size))
            return false;
        *LIST_ADD(&pin->files) = entry;
    }
    return true;
}

/* Founders may differ in addresses and quorums until the first change: digests cannot be
 * compared. */
static bool has_same_map(const struct member_links *links, struct bytes bytes) {
    struct buffer ignored = {0};
    struct cluster_map *map = cluster_map_decode(bytes, &ignored);
    const struct map_contents *ours = cluster_map_contents(links->client.map);
    bool is_same = map != NULL && cluster_map_contents(map)->version == ours->version &&
                   cluster_map_contents(map)->birth == ours->birth;
    cluster_map_destroy(map);
    buffer_deinit(&ignored);
    return is_same;
}

static bool take_pin(const struct tool *tool, const struct member_links *links,
                     struct backup_pin *pin) {
    if (!reply_is_strings(pin->reply, BACKUP_PART_STATEMENT) ||
        !take_files(pin, pin->reply->element[BACKUP_PART_FILES]->str) ||
        pin->link.info.run_id.text == NULL)
        return tool_say(tool, "%s: unexpected reply to DBACKUP", pin->link.name);
    return has_same_map(links, reply_bytes(pin->reply->element[BACKUP_PART_MAP])) ||
           tool_say(tool,
                    "%s has another cluster map than the others: try again when the change has "
                    "ended",
                    pin->link.name);
}

static bool explain_refusal(const struct tool *tool, const struct member_links *links,
                            const struct member_link *link) {
    (void)member_link_say_problem(tool, link);
    if (client_is_refused(&link->node, "REFUSED") &&
        change_partitions_moving(cluster_map_contents(links->client.map)) > 0)
        (void)tool_say(tool, "`dunlin cluster commit --wait` returns when the moves have ended");
    return false;
}

static bool is_down(const struct member_link *link) {
    return !link->is_absent && link->info.reply == NULL;
}

/* Without VOUCH, a node refuses while partitions move. */
static bool asks_to_vouch(const struct member_links *links) {
    const struct map_contents *map = cluster_map_contents(links->client.map);
    bool lacks_members = false, moves = false;
    for (uint32_t i = 0; i < links->count; i++)
        lacks_members |= is_down(&links->items[i]);
    for (uint32_t i = 0; i < map->partition_count; i++)
        moves |= map_partition_moves(map, &map->partitions[i]);
    return lacks_members || !moves;
}

static bool begin_pin(struct tool *tool, const struct member_links *links, struct backup_pin *pin) {
    CHECK(pin != NULL);
    struct client *node = &pin->link.node;
    bool goes_on;
    STEPS(struct retry retry; const char *command;) {
        AWAIT(goes_on = member_links_connect(tool, links, &pin->link));
        if (!goes_on)
            return member_link_say_problem(tool, &pin->link);
        my->command = asks_to_vouch(links) ? "DBACKUP BEGIN VOUCH" : "DBACKUP BEGIN";
        do {
            AWAIT(pin->reply = tool_ask(tool, node, my->command));
            if (pin->reply != NULL)
                return take_pin(tool, links, pin);
            goes_on = node->link != NULL;
            if (goes_on)
                AWAIT(goes_on = retry_after(tool, &my->retry, node->problem.sentence));
        } while (goes_on);
    }
    return explain_refusal(tool, links, &pin->link);
}

static void add_pins(struct backup_attempt *attempt, bool are_early) {
    for (uint32_t i = 0; i < attempt->links->count; i++) {
        const struct member_link *member = &attempt->links->items[i];
        if (member->info.reply == NULL || (are_early && member->info.hints_pending.number == 0))
            continue;
        struct backup_pin *pin = LIST_ADD(&attempt->pins);
        *pin = (struct backup_pin){.member = i, .is_early = are_early};
        memcpy(pin->link.name, member->name, sizeof member->name);
        memcpy(pin->link.address, member->address, sizeof member->address);
    }
}

static bool pin_all(struct tool *tool, struct backup_attempt *attempt,
                    const struct backup_target *target) {
    bool is_pinned;
    STEPS(uint32_t i;) {
        attempt->pinned = tool->now;
        add_pins(attempt, true);
        add_pins(attempt, false);
        for (; my->i < attempt->pins.count; my->i++) {
            AWAIT(is_pinned = begin_pin(tool, attempt->links, &attempt->pins.items[my->i]));
            if (!is_pinned || !target->add_pin(target->context, &attempt->pins.items[my->i]))
                return false;
        }
    }
    return attempt->pins.count > 0 || tool_say(tool, "no member answers");
}

/* --- the risk --------------------------------------------------------------------------------- */

/* A member's last pin counts. */
static bool judge_risk(struct backup_attempt *attempt, const struct backup_target *target) {
    const struct map_contents *map = cluster_map_contents(attempt->links->client.map);
    struct backup_witness *witnesses = memory_allocate_zeroed(map->member_count, sizeof *witnesses);
    for (uint32_t i = 0; i < map->member_count; i++)
        witnesses[i].is_absent = !map_member_is_absent(&map->members[i]);
    for (uint32_t i = 0; i < attempt->pins.count; i++) {
        const struct backup_pin *pin = &attempt->pins.items[i];
        redisReply *const *parts = pin->reply->element;
        witnesses[pin->member] =
            (struct backup_witness){.map = reply_bytes(parts[BACKUP_PART_MAP]),
                                    .knowledge = reply_bytes(parts[BACKUP_PART_KNOWLEDGE])};
        if (pin->reply->elements == BACKUP_PARTS && !pin->has_gaps)
            witnesses[pin->member].statement = reply_bytes(parts[BACKUP_PART_STATEMENT]);
    }
    attempt->absent.count = 0;
    for (uint32_t i = 0; i < map->member_count; i++) {
        if (witnesses[i].is_absent)
            *LIST_ADD(&attempt->absent) = i;
    }
    backup_risk_deinit(&attempt->risk);
    if (attempt->absent.count > 0)
        attempt->risk = backup_risk_judge(attempt->links->client.map, witnesses);
    memory_release(witnesses);
    return target->take_risk(target->context);
}

/* --- copying ---------------------------------------------------------------------------------- */

struct round {
    struct backup_attempt *attempt;
    const struct backup_target *target;
    uint64_t limit;
    _Atomic bool has_failed;
};

/* The others go on when one member fails, because the next attempt uses their tables. */
static void read_member(struct tool *tool, void *context, uint32_t member) {
    struct round *round = context;
    bool is_copied = true;
    VOID_STEPS(struct backup_reading reading;) {
        my->reading = (struct backup_reading){
            .attempt = round->attempt, .limit = round->limit, .renewed = round->attempt->pinned};
        for (; is_copied && my->reading.pin < round->attempt->pins.count; my->reading.pin++) {
            if (backup_reading_pin(&my->reading)->member == member)
                AWAIT(is_copied = backup_read_pin(tool, &my->reading, round->target));
        }
    }
    if (!is_copied)
        round->has_failed = true;
}

/* The risk is judged again after the copying, which may find damage. */
static int fill(struct tool *tool, struct round *round) {
    struct backup_attempt *attempt = round->attempt;
    const struct backup_target *target = round->target;
    bool is_pinned;
    STEPS() {
        if (!target->begin(target->context, attempt))
            return EXIT_FAILED;
        AWAIT(attempt->lost = reported_loss_find(tool, attempt->links));
        AWAIT(is_pinned = pin_all(tool, attempt, target));
        if (!is_pinned || !judge_risk(attempt, target))
            return EXIT_FAILED;
        target->begin_copy(target->context);
        AWAIT(tool_run_jobs(tool, attempt->links->count, read_member, round));
    }
    if (!target->end_copy(target->context) || round->has_failed || tool->is_killed ||
        !judge_risk(attempt, target))
        return EXIT_FAILED;
    return target->finish(target->context);
}

/* --- attempts --------------------------------------------------------------------------------- */

static struct backup_sequel end_attempt(struct backup_attempt *attempt,
                                        const struct backup_target *target, int code) {
    struct backup_sequel sequel = target->end(target->context, code);
    for (uint32_t i = 0; i < attempt->pins.count; i++) {
        struct backup_pin *pin = &attempt->pins.items[i];
        const struct client_problem *problem = &pin->link.node.problem;
        sequel.broken.is_cut |= problem->sentence[0] != 0 && !problem->is_said_by_node;
        member_link_close(&pin->link);
        freeReplyObject(pin->reply);
        LIST_DEINIT(&pin->files);
    }
    LIST_DEINIT(&attempt->pins);
    LIST_DEINIT(&attempt->absent);
    backup_risk_deinit(&attempt->risk);
    return sequel;
}

static int try_until_end(struct tool *tool, struct backup_members *members, uint64_t limit,
                         const struct backup_target *target) {
    bool goes_on;
    STEPS(struct backup_attempt attempt; struct round round; struct backup_sequel sequel;
          int code;) {
        do {
            my->attempt = (struct backup_attempt){.links = &members->links};
            my->round = (struct round){.attempt = &my->attempt, .target = target, .limit = limit};
            AWAIT(my->code = fill(tool, &my->round));
            my->sequel = end_attempt(&my->attempt, target, my->code);
            goes_on = my->sequel.next == BACKUP_REPEATS;
            if (my->sequel.next == BACKUP_REGROUPS)
                AWAIT(goes_on = backup_members_regroup(tool, members, my->sequel.broken));
        } while (goes_on);
    }
    return my->code;
}

int backup_run(struct tool *tool, const struct cluster_access *access, uint64_t limit,
               const struct backup_target *target) {
    bool has_map;
    int code = EXIT_FAILED;
    STEPS(struct backup_members members;) {
        AWAIT(has_map = member_links_open(tool, &my->members.links, access));
        if (has_map) {
            AWAIT(backup_members_connect(tool, &my->members));
            if (target->open(target->context))
                AWAIT(code = try_until_end(tool, &my->members, limit, target));
        }
    }
    if (code == EXIT_FAILED)
        (void)tool_say(tool, "no backup was made");
    if (code == EXIT_INCOMPLETE)
        (void)tool_say(tool, "the backup has all other keys. Keep the earlier backups");
    backup_members_close(&my->members);
    return code;
}
