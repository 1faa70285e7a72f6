#include "server/tools/cluster/change_leavers.h"

#include "engine/base/memory.h"
#include "engine/base/text.h"
#include "server/text/quoting.h"
#include "server/tools/cluster/change_plan.h"
#include "server/tools/cluster/node_answer.h"

#include <stdio.h>
#include <string.h>

/* --- what the quorums ask for ----------------------------------------------------------------- */

/* How many of the first `n` owners are down; 0 when the member at `place` is not among these. */
static uint32_t count_down(const struct map_owners *owners, uint32_t n, const bool *is_down,
                           uint32_t place) {
    uint32_t down = 0;
    bool is_among = false;
    for (uint32_t i = 0; i < owners->count && i < n; i++) {
        down += is_down[owners->members[i]];
        is_among |= owners->members[i] == place;
    }
    return is_among ? down : 0;
}

/* The most of that in any partition that moves. */
static uint32_t most_down(const struct map_contents *map, uint32_t n, const bool *is_down,
                          uint32_t place) {
    uint32_t most = 0;
    for (uint32_t i = 0; i < map->partition_count; i++) {
        uint32_t down = count_down(&map->partitions[i].owners, n, is_down, place);
        most = map->partitions[i].next.count > 0 && down > most ? down : most;
    }
    return most;
}

static bool blame(const struct map_keyspace *keyspace, bool reads, struct buffer *why) {
    uint32_t quorum = reads ? keyspace->r : keyspace->w;
    text_append(why, "keyspace ");
    text_append_quoted(why, keyspace->name, MAP_TEXT_MAX);
    text_append(why, reads ? " has r = " : " has w = ");
    text_append_u64(why, quorum);
    text_append(why, quorum == 1 ? ", so it may " : ", so it and others that are down may ");
    text_append(why, reads ? "be cut off and give old values" : "have all copies of a write");
    return true;
}

static bool has_all_owners(const struct map_contents *map, const bool *is_down, uint32_t place) {
    for (uint32_t i = 0; i < map->partition_count; i++) {
        const struct map_owners *owners = &map->partitions[i].owners;
        if (count_down(owners, MAP_OWNERS_MAX, is_down, place) == owners->count)
            return true;
    }
    return false;
}

bool change_leavers_explain(const struct map_contents *map, const bool *is_down, uint32_t place,
                            struct buffer *why) {
    uint32_t count, leavers = 0;
    bool is_gone[MAP_MEMBERS_MAX];
    for (uint32_t i = 0; i < map->member_count; i++) {
        is_gone[i] = is_down[i] || map->members[i].standing == STANDING_LOST;
        leavers += is_gone[i] && map_member_leaves(&map->members[i]);
    }
    const struct map_keyspace *targets = map_target_keyspaces(map, &count);
    for (uint32_t i = 0; i < count; i++) {
        const struct map_keyspace *now =
            map_keyspace_of(map->keyspaces, map->keyspace_count, targets[i].prefix);
        /* Next owners compare with all former ones, and in a sloppy keyspace any may keep hints. */
        if ((!map->is_joint && most_down(map, MAP_OWNERS_MAX, is_gone, place) >= now->w) ||
            (now->sloppy && leavers >= now->w && map_member_leaves(&map->members[place])))
            return blame(now, false, why);
        uint32_t readers = now->centres.count > 0 ? MAP_OWNERS_MAX : now->n;
        if ((map_reads_meet_writes(now) || map_reads_meet_writes(&targets[i])) &&
            most_down(map, readers, is_down, place) >= now->r)
            return blame(now, true, why);
    }
    if (map->is_joint || !has_all_owners(map, is_down, place))
        return false;
    text_append(why, "all owners of some of its partitions are down");
    return true;
}

/* --- what the nodes say ----------------------------------------------------------------------- */

/* Whether a reply to CLUSTER MEMBERS has this value in a field of the member. */
static bool says(const redisReply *members, struct bytes name, const char *field, uint64_t value) {
    for (size_t i = 0; members != NULL && i < members->elements; i++) {
        if (bytes_equal(bytes_of_text(map_text(members->element[i], "name")), name))
            return map_number(members->element[i], field) == value;
    }
    return false;
}

/* Down is who neither the asked node nor this command reaches. In the joint phase one that stays
 * counts like a leaver, because it cannot be removed then. */
static void find_down(struct change_client *client, const struct map_contents *map, bool *is_down) {
    redisReply *members = change_client_ask(client, 2, (const char *[]){"CLUSTER", "MEMBERS"});
    for (uint32_t i = 0; members != NULL && i < map->member_count; i++) {
        const struct map_member *member = &map->members[i];
        bool counts = map->is_joint
                          ? member->standing != STANDING_LOST && !map_member_is_absent(member)
                          : member->standing == STANDING_LEAVING;
        is_down[i] =
            counts && says(members, member->name, "reached", 0) && !change_member_answers(member);
    }
    freeReplyObject(members);
}

/* Whether the owner may lack writes that it has shared with the leaver. In the joint phase only
 * another leaver waits for that. */
static bool lacks_shared(const struct map_contents *map, const struct node_answer *answer,
                         uint32_t owner, uint32_t leaver) {
    const struct pages *copies = &answer->copies[0];
    if (says(answer->members, map->members[leaver].name, "may_have_more", 1))
        return !map->is_joint || map_member_leaves(&map->members[owner]);
    for (uint32_t page = 0; page < copies->count && !map->is_joint; page++) {
        for (size_t i = 0; i < copies->replies[page]->elements; i++) {
            redisReply **copy = copies->replies[page]->element[i]->element;
            if (copy[2]->integer != 0 || (uint64_t)copy[0]->integer >= map->partition_count)
                continue;
            const struct map_owners *owners = &map->partitions[copy[0]->integer].owners;
            uint32_t both = 0;
            for (uint32_t j = 0; j < owners->count; j++)
                both += owners->members[j] == owner || owners->members[j] == leaver;
            if (both == 2)
                return true;
        }
    }
    return false;
}

/* An owner that does not vouch for what it has acknowledged passes no leaver over. */
static bool blame_lost_copies(const struct map_contents *map, uint32_t leaver, struct buffer *why) {
    char(*texts)[MAP_TEXT_MAX + 1] = memory_allocate_zeroed(map->member_count, sizeof *texts);
    const char *addresses[MAP_MEMBERS_MAX];
    uint32_t places[MAP_MEMBERS_MAX], count = 0;
    for (uint32_t i = 0; i < map->member_count; i++) {
        struct bytes address = map->members[i].client_address;
        if (i == leaver || map->members[i].standing == STANDING_LOST || address.size == 0)
            continue;
        addresses[count] = memcpy(texts[i], address.data, address.size);
        places[count++] = i;
    }
    struct node_answer *answers = memory_allocate_zeroed(map->member_count, sizeof *answers);
    if (count > 0)
        ask_nodes(addresses, count, false, answers);
    for (uint32_t i = 0; i < count; i++) {
        if (why->size == 0 && lacks_shared(map, &answers[i], places[i], leaver)) {
            text_append_quoted(why, map->members[places[i]].name, MAP_NAME_MAX);
            text_append(
                why,
                " has lost copies or was restarted, and may lack writes that only the two had");
        }
        node_answer_free(&answers[i]);
    }
    memory_release(answers);
    memory_release(texts);
    return why->size > 0;
}

static void tell(struct bytes name, struct bytes why, struct buffer *to) {
    char text[MAP_NAME_MAX + 1];
    snprintf(text, sizeof text, "%.*s", (int)name.size, (const char *)name.data);
    append_format(to,
                  "the moves wait for %s, which is down: %.*s\n"
                  "start %s again, or if it is lost for good: `dunlin cluster give-up ",
                  text, (int)why.size, (const char *)why.data, text);
    append_shell_word(to, text);
    text_append(to, " --now`\n");
}

void change_leavers_ask(struct change_client *client, const struct map_contents *map,
                        struct buffer *to) {
    bool is_down[MAP_MEMBERS_MAX] = {0};
    if (change_partitions_moving(map) > 0)
        find_down(client, map, is_down);
    for (uint32_t i = 0; i < map->member_count; i++) {
        struct buffer why = {0};
        if (is_down[i] &&
            (change_leavers_explain(map, is_down, i, &why) || blame_lost_copies(map, i, &why)))
            tell(map->members[i].name, buffer_bytes(&why), to);
        buffer_deinit(&why);
    }
}
