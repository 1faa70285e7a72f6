#include "server/tools/cluster/change/change_blockers.h"

#include "engine/base/text.h"
#include "engine/cluster/move_quorum.h"
#include "server/plan/change_plan.h"
#include "server/text/quoting.h"

#include <stdio.h>
#include <string.h>

enum { BLOCKERS_TOLD_MAX = 8 };

static bool is_expected(const struct map_member *member) {
    return member->standing != STANDING_LOST && !map_member_is_absent(member);
}

static void ask_expected(const struct map_contents *map, redisReply **infos) {
    const struct map_member *members[MAP_MEMBERS_MAX] = {0};
    for (uint32_t i = 0; i < map->member_count; i++)
        members[i] = is_expected(&map->members[i]) ? &map->members[i] : NULL;
    change_members_ask(members, map->member_count, "INFO", infos);
}

/* Down is a member that neither the asked node nor this command reaches. */
static void find_down(struct change_client *client, const struct map_contents *map,
                      redisReply *const *infos, bool *is_down) {
    redisReply *members = client_ask(&client->node, "CLUSTER MEMBERS");
    for (uint32_t i = 0; i < map->member_count; i++) {
        const struct map_member *member = &map->members[i];
        if (!is_expected(member) || change_member_has_said(member, infos[i]))
            continue;
        const redisReply *row = map_named(members, member->name);
        is_down[i] = row != NULL && map_number(row, "reached") == 0;
    }
    freeReplyObject(members);
}

/* What the members that are up say of the others; asked for once, when it is needed. */
struct opinions {
    bool are_asked;
    redisReply *rows[MAP_MEMBERS_MAX];
};

/* A member is needed only by those that do not reach it. Earlier releases list all members. */
static void ask_opinions(const struct map_contents *map, const bool *is_down,
                         struct opinions *opinions) {
    const struct map_member *members[MAP_MEMBERS_MAX] = {0};
    redisReply *full[MAP_MEMBERS_MAX];
    for (uint32_t i = 0; i < map->member_count; i++)
        members[i] = !is_down[i] && is_expected(&map->members[i]) ? &map->members[i] : NULL;
    change_members_ask(members, map->member_count, "CLUSTER MEMBERS AMISS", opinions->rows);
    for (uint32_t i = 0; i < map->member_count; i++)
        members[i] = opinions->rows[i] == NULL ? members[i] : NULL;
    change_members_ask(members, map->member_count, "CLUSTER MEMBERS", full);
    for (uint32_t i = 0; i < map->member_count; i++)
        opinions->rows[i] = opinions->rows[i] == NULL ? full[i] : opinions->rows[i];
    opinions->are_asked = true;
}

/* The first node that would not skip the leaving one, in its own words. */
static void ask_who_needs(const struct map_contents *map, const bool *is_down, uint32_t leaver,
                          struct opinions *opinions, struct buffer *why) {
    if (why->size == 0 && !opinions->are_asked)
        ask_opinions(map, is_down, opinions);
    for (uint32_t i = 0; i < map->member_count && why->size == 0; i++) {
        const struct map_member *member = &map->members[i];
        const redisReply *row = map_named(opinions->rows[i], map->members[leaver].name);
        if (row != NULL && map_text(row, "needed")[0] != 0) {
            text_append_quoted(why, member->name, MAP_NAME_MAX);
            text_append(why, " ");
            text_append(why, map_text(row, "needed"));
        }
    }
}

/* In the joint phase a member cannot be removed, only given up. */
static void tell(const struct map_contents *map, const struct map_member *member, struct bytes why,
                 struct buffer *to) {
    char name[MAP_NAME_MAX + 1];
    (void)snprintf(name, sizeof name, "%.*s", (int)member->name.size,
                   (const char *)member->name.data);
    append_format(to,
                  "the moves wait for %s, which is down: %.*s\n"
                  "start %s again, or if it is lost for good: `dunlin cluster %s ",
                  name, (int)why.size, (const char *)why.data, name,
                  map_member_leaves(member) || map->is_joint ? "give-up" : "remove");
    append_shell_word(to, name);
    text_append(to, " --now`\n");
}

/* Release 0.3 has no field for it, only this sentence. */
static bool waits_for_lost_keys(const redisReply *info) {
    static const char OLD_REASON[] = "may have lost the only copy of keys that are to move";
    char text[sizeof OLD_REASON] = "";
    if (info_text(info, "move_waits_for_lost_keys", text, sizeof text))
        return strcmp(text, "1") == 0;
    return info_text(info, "move_waits_for", text, sizeof text) && strcmp(text, OLD_REASON) == 0;
}

/* Only a move that runs can tell for certain. Before the commit, any such damage is a warning. */
static void tell_of_lost_keys(const struct map_member *member, const redisReply *info,
                              bool is_planned, struct buffer *to) {
    bool waits = waits_for_lost_keys(info);
    if (waits || (is_planned && info_number(info, "damages_beyond_healing") > 0))
        append_format(to,
                      "the moves %s for %.*s, whose disk has lost keys that have no other replica\n"
                      "to go on without those keys: stop %.*s, run `dunlin store repair --give-up "
                      "DIR` on its directory, and start it again\n",
                      waits ? "wait" : "may wait", (int)member->name.size,
                      (const char *)member->name.data, (int)member->name.size,
                      (const char *)member->name.data);
}

static void tell_of_down(const struct map_contents *map, const bool *is_down, struct buffer *to) {
    struct opinions opinions = {0};
    uint32_t count = 0;
    for (uint32_t i = 0; i < map->member_count; i++) {
        if (!is_down[i])
            continue;
        struct buffer why = {0};
        struct move_wait wait = move_quorum_forecast(map, is_down, i);
        move_quorum_explain(&wait, &why);
        if (map_member_leaves(&map->members[i]))
            ask_who_needs(map, is_down, i, &opinions, &why);
        if (why.size > 0 && count++ < BLOCKERS_TOLD_MAX)
            tell(map, &map->members[i], buffer_bytes(&why), to);
        buffer_deinit(&why);
    }
    if (count > BLOCKERS_TOLD_MAX)
        append_format(to, "the moves wait for %u more that are down\n", count - BLOCKERS_TOLD_MAX);
    for (uint32_t i = 0; i < map->member_count; i++)
        freeReplyObject(opinions.rows[i]);
}

void change_blockers_ask(struct change_client *client, const struct map_contents *map,
                         struct buffer *to) {
    bool is_down[MAP_MEMBERS_MAX] = {0};
    redisReply *infos[MAP_MEMBERS_MAX];
    if (change_partitions_moving(map) == 0)
        return;
    ask_expected(map, infos);
    find_down(client, map, infos, is_down);
    tell_of_down(map, is_down, to);
    bool is_planned = map->version > cluster_map_contents(client->map)->version;
    for (uint32_t i = 0; i < map->member_count; i++) {
        if (!is_down[i] && infos[i] != NULL)
            tell_of_lost_keys(&map->members[i], infos[i], is_planned, to);
        freeReplyObject(infos[i]);
    }
}
