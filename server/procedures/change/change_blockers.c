#include "server/procedures/change/change_blockers.h"

#include "engine/base/text.h"
#include "engine/cluster/move_quorum.h"
#include "server/plan/change_plan.h"
#include "server/procedures/change/change_survey.h"
#include "server/text/quoting.h"

#include <stdio.h>
#include <string.h>

enum { BLOCKERS_TOLD_MAX = 8, MAP_NEEDS_BYTES = 64 << 20 };

static struct node_info *ask_expected(struct tool *tool, const struct map_contents *map) {
    struct node_info *infos;
    STEPS(const struct map_member *members[MAP_MEMBERS_MAX];) {
        for (uint32_t i = 0; i < map->member_count; i++)
            my->members[i] = change_survey_expects(&map->members[i]) ? &map->members[i] : NULL;
        AWAIT(infos = change_members_ask_info(tool, my->members, map->member_count));
    }
    return infos;
}

/* Down is a member that neither the asked node nor this command reaches. */
static void find_down(struct tool *tool, struct change_client *client,
                      const struct map_contents *map, const struct node_info *infos,
                      bool *is_down) {
    redisReply *members;
    VOID_STEPS() {
        AWAIT(members = tool_ask(tool, &client->node, "CLUSTER MEMBERS"));
    }
    for (uint32_t i = 0; i < map->member_count; i++) {
        const struct map_member *member = &map->members[i];
        if (!change_survey_expects(member) || change_member_has_said(member, &infos[i]))
            continue;
        const redisReply *row = map_named(members, member->name);
        is_down[i] = row != NULL && map_number(row, "reached") == 0;
    }
    freeReplyObject(members);
}

static void tell(const struct map_member *member, struct bytes why, const char *command,
                 struct buffer *to) {
    char name[MAP_NAME_MAX + 1];
    (void)snprintf(name, sizeof name, "%.*s", (int)member->name.size,
                   (const char *)member->name.data);
    append_format(to,
                  "the moves wait for %s, which is down: %.*s\n"
                  "start %s again, or if it is lost for good: `dunlin cluster %s ",
                  name, (int)why.size, (const char *)why.data, name, command);
    append_shell_word(to, name);
    text_append(to, " --now`\n");
}

/* Where a commit would not give the member up, only the operator can. The same holds in the joint
 * phase for a member that stays, because it cannot be removed then. */
static void tell_of_member(const struct map_contents *map, const struct change_survey *survey,
                           const struct move_wait *wait, bool is_planned, struct buffer *to) {
    const struct map_member *member = &map->members[wait->member];
    bool leaves = map_member_leaves(member);
    struct buffer why = {0};
    bool is_needed = leaves && change_survey_objects(survey, map, wait->member, &why);
    if (!is_needed)
        move_quorum_explain(wait, &why);
    if (leaves && !is_needed && is_planned)
        append_format(to, "%.*s is down: unless it returns first, the commit gives it up\n",
                      (int)member->name.size, (const char *)member->name.data);
    else
        tell(member, buffer_bytes(&why),
             is_needed || (!leaves && map->is_joint) ? "give-up" : "remove", to);
    buffer_deinit(&why);
}

/* Only a move that runs can tell for certain. Before the commit, any such damage is a warning. */
static void tell_of_lost_keys(const struct map_member *member, const struct node_info *info,
                              bool is_planned, struct buffer *to) {
    bool waits = info->move_waits_for_lost_keys.number != 0;
    if (waits || (is_planned && info->damages_beyond_healing.number > 0))
        append_format(
            to,
            "the moves %s for %.*s, whose disk has lost keys that have no other replica\n"
            "to go on without those keys: run `dunlin cluster accept-loss`. Or stop "
            "%.*s, run `dunlin store repair --give-up DIR` on its directory, and start it again\n",
            waits ? "wait" : "may wait", (int)member->name.size, (const char *)member->name.data,
            (int)member->name.size, (const char *)member->name.data);
}

static void tell_of_loss(const struct map_member *member, const struct node_info *info,
                         struct buffer *to) {
    if (info->partitions_with_losses.number > 0)
        append_format(to,
                      "%.*s reports lost data, and those partitions do not move: bring the data "
                      "back, or run `dunlin cluster accept-loss`\n",
                      (int)member->name.size, (const char *)member->name.data);
}

static void tell_of_set_aside(const struct map_member *member, const struct node_info *info,
                              struct buffer *to) {
    if (map_member_leaves(member) && info->values_set_aside.number > 0)
        append_format(
            to, "the values that %.*s has set aside go with it: see `dunlin backup set-aside`\n",
            (int)member->name.size, (const char *)member->name.data);
}

/* Every member must write each map of a move to its disk. */
static void tell_of_disk(const struct map_member *member, const struct node_info *info,
                         struct buffer *to) {
    const char *state = info_word(info->store_state), *wait = info_word(info->move_waits_for);
    char name[MAP_NAME_MAX + 1];
    bool is_stalled = strcmp(state, "stalled") == 0;
    bool lacks_reserve = strcmp(state, "full") == 0 && strstr(wait, "the cluster map") != NULL &&
                         info->disk_free_bytes.number < MAP_NEEDS_BYTES;
    if (!is_stalled && !lacks_reserve)
        return;
    (void)snprintf(name, sizeof name, "%.*s", (int)member->name.size,
                   (const char *)member->name.data);
    append_format(to,
                  "the moves wait for %s, whose disk %s\n%s, or kill %s and go on without it: "
                  "`dunlin cluster remove ",
                  name, is_stalled ? "does not answer" : "has no space even for the cluster map",
                  is_stalled ? "repair the disk" : "free some space", name);
    append_shell_word(to, name);
    text_append(to, " --now`\n");
}

static struct move_wait forecast(const struct map_contents *map, const bool *is_down,
                                 uint32_t member) {
    return is_down[member] ? move_quorum_forecast(map, is_down, member) : (struct move_wait){0};
}

static bool needs_leaver(const struct map_contents *map, const bool *is_down) {
    for (uint32_t i = 0; i < map->member_count; i++) {
        if (forecast(map, is_down, i).reason == MOVE_NEEDS_LEAVER)
            return true;
    }
    return false;
}

static void tell_of_down(const struct map_contents *map, const struct change_survey *survey,
                         const bool *is_down, bool is_planned, struct buffer *to) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < map->member_count; i++) {
        struct move_wait wait = forecast(map, is_down, i);
        if (wait.reason != MOVE_GOES_ON && count++ < BLOCKERS_TOLD_MAX)
            tell_of_member(map, survey, &wait, is_planned, to);
    }
    if (count > BLOCKERS_TOLD_MAX)
        append_format(to, "the moves wait for %u more that are down\n", count - BLOCKERS_TOLD_MAX);
    if (count > 0 && map_changes_mode(map))
        text_append(to,
                    "until the change of `linearizable` ends, conditional writes such as SET NX "
                    "can be refused in that keyspace\n");
}

void change_blockers_ask(struct tool *tool, struct change_client *client,
                         const struct map_contents *map, struct buffer *to) {
    VOID_STEPS(bool is_down[MAP_MEMBERS_MAX]; struct node_info * infos;
               struct change_survey survey;) {
        if (change_partitions_moving(map) == 0 && !map_changes_mode(map))
            return;
        AWAIT(my->infos = ask_expected(tool, map));
        AWAIT(find_down(tool, client, map, my->infos, my->is_down));
        if (needs_leaver(map, my->is_down))
            AWAIT(change_survey_take(tool, &my->survey, map, my->is_down));
    }
    bool is_planned = map->version > cluster_map_contents(client->map)->version;
    tell_of_down(map, &my->survey, my->is_down, is_planned, to);
    for (uint32_t i = 0; i < map->member_count; i++) {
        const struct node_info *info = &my->infos[i];
        if (my->is_down[i] || info->reply == NULL)
            continue;
        tell_of_lost_keys(&map->members[i], info, is_planned, to);
        tell_of_loss(&map->members[i], info, to);
        tell_of_disk(&map->members[i], info, to);
        if (is_planned)
            tell_of_set_aside(&map->members[i], info, to);
    }
    change_survey_deinit(&my->survey);
    change_infos_free(my->infos, map->member_count);
}
