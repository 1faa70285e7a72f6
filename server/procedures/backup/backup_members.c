#include "server/procedures/backup/backup_members.h"

#include "engine/base/hash.h"

enum { LOSSES_MAX = 2, FRUITLESS_ATTEMPTS_MAX = 3 };

static uint32_t count_losses(const struct backup_members *members, const struct member_link *link) {
    uint64_t id = hash64(bytes_of_text(link->name));
    uint32_t count = 0;
    for (uint32_t i = 0; i < members->lost.count; i++)
        count += members->lost.items[i] == id;
    return count;
}

/* A member that is starting or stopping counts as down. */
static bool is_loading(const struct member_link *link) {
    return link->info.loading.number != 0;
}

/* So does one that cannot pin its data. */
static bool cannot_flush(const struct member_link *link) {
    return info_is_zero(link->info.store_can_flush);
}

static bool is_left_out(const struct backup_members *members, const struct member_link *link) {
    return count_losses(members, link) >= LOSSES_MAX;
}

static void connect_one(struct tool *tool, void *context, uint32_t index) {
    struct backup_members *members = context;
    struct member_link *link = &members->links.items[index];
    if (!link->is_absent && !is_left_out(members, link))
        (void)member_links_connect(tool, &members->links, link);
}

void backup_members_connect(struct tool *tool, struct backup_members *members) {
    struct member_links *links = &members->links;
    VOID_STEPS() {
        AWAIT(tool_run_jobs(tool, links->count, connect_one, members));
    }
    for (struct member_link *link = links->items; link < links->items + links->count; link++) {
        if (link->is_absent)
            continue;
        if (is_left_out(members, link)) {
            (void)tool_say(tool, "%s keeps going down, and is left out", link->name);
        } else if (link->info.reply == NULL) {
            (void)member_link_say_problem(tool, link);
        } else if (is_loading(link)) {
            (void)tool_say(tool, "%s is starting or stopping", link->name);
            member_link_close(link);
        } else if (cannot_flush(link)) {
            (void)tool_say(tool, "%s cannot write to its disk, and is left out", link->name);
            member_link_close(link);
        }
    }
}

struct roll_call {
    struct member_links *links;
    bool *went_down; /* by member */
};

static void call_one(struct tool *tool, void *context, uint32_t index) {
    const struct roll_call *call = context;
    struct member_link *link = &call->links->items[index];
    bool answers;
    VOID_STEPS(struct node_info before;) {
        if (link->info.reply == NULL)
            return;
        my->before = link->info;
        link->info = (struct node_info){0};
        member_link_close(link);
        AWAIT(answers = member_links_connect(tool, call->links, link));
    }
    call->went_down[index] = !answers || is_loading(link) || cannot_flush(link) ||
                             link->info.run_id.text == NULL ||
                             strcmp(info_word(my->before.run_id), link->info.run_id.text) != 0;
    node_info_deinit(&my->before);
}

/* Returns how many have gone down or restarted. */
static uint32_t note_losses(struct tool *tool, struct backup_members *members) {
    struct member_links *links = &members->links;
    uint32_t before = members->lost.count;
    STEPS(struct roll_call call;) {
        my->call = (struct roll_call){links, memory_allocate_zeroed(links->count, sizeof(bool))};
        AWAIT(tool_run_jobs(tool, links->count, call_one, &my->call));
    }
    for (uint32_t i = 0; i < links->count; i++) {
        if (!my->call.went_down[i])
            continue;
        (void)tool_say(tool, "%s went down during the backup", links->items[i].name);
        *LIST_ADD(&members->lost) = hash64(bytes_of_text(links->items[i].name));
    }
    memory_release(my->call.went_down);
    return members->lost.count - before;
}

static bool is_worth_another_try(struct backup_members *members, struct backup_break broken) {
    if (!broken.is_cut)
        return false;
    bool got_further = broken.bytes_left > 0 &&
                       (members->least_left == 0 || broken.bytes_left < members->least_left);
    if (got_further)
        members->least_left = broken.bytes_left;
    members->fruitless = got_further ? 0 : members->fruitless + 1;
    return members->fruitless < FRUITLESS_ATTEMPTS_MAX;
}

static bool has_any_member(const struct member_links *links) {
    bool has_any = false;
    for (uint32_t i = 0; i < links->count; i++)
        has_any |= links->items[i].info.reply != NULL;
    return has_any;
}

bool backup_members_regroup(struct tool *tool, struct backup_members *members,
                            struct backup_break broken) {
    uint32_t losses;
    bool has_map;
    STEPS() {
        AWAIT(losses = note_losses(tool, members));
        if ((losses == 0 && !is_worth_another_try(members, broken)) ||
            !has_any_member(&members->links))
            return false;
        AWAIT(has_map = member_links_reopen(tool, &members->links));
        if (!has_map)
            return false;
        (void)tool_say(tool, "going on with the members that answer");
        AWAIT(backup_members_connect(tool, members));
    }
    return true;
}

void backup_members_close(struct backup_members *members) {
    member_links_close(&members->links);
    LIST_DEINIT(&members->lost);
}
