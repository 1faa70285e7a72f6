#include "server/procedures/change/change_give_up.h"

#include "engine/cluster/map/cluster_map_change.h"
#include "server/procedures/change/change_survey.h"

#include <stdio.h>
#include <string.h>

enum { PAUSE_MILLISECONDS = 300 };

/* Marks the leaving members that do not answer, and that the asked node calls dead. Returns one
 * that does not answer and is not called dead; null: there is none. */
static const struct map_member *find_dead(struct tool *tool, struct change_client *client,
                                          const struct map_contents *map, bool *is_dead) {
    redisReply *rows;
    STEPS(const struct map_member *leavers[MAP_MEMBERS_MAX]; struct node_info * infos;) {
        for (uint32_t i = 0; i < map->member_count; i++)
            my->leavers[i] = map->members[i].standing == STANDING_LEAVING ? &map->members[i] : NULL;
        AWAIT(my->infos = change_members_ask_info(tool, my->leavers, map->member_count));
        AWAIT(rows = tool_ask(tool, &client->node, "CLUSTER MEMBERS"));
    }
    const struct map_member *undecided = NULL;
    for (uint32_t i = 0; i < map->member_count; i++) {
        const struct map_member *leaver = my->leavers[i];
        const redisReply *row = leaver == NULL ? NULL : map_named(rows, leaver->name);
        bool is_silent = row != NULL && !change_member_has_said(leaver, &my->infos[i]);
        is_dead[i] = is_silent && strcmp(map_text(row, "status"), "dead") == 0;
        undecided = is_silent && !is_dead[i] ? leaver : undecided;
    }
    change_infos_free(my->infos, map->member_count);
    freeReplyObject(rows);
    return undecided;
}

static void await_verdict(struct tool *tool, struct change_client *client, struct duration time,
                          const struct map_contents *map, bool *is_dead) {
    const struct map_member *undecided;
    VOID_STEPS(uint64_t until;) {
        my->until = tool->now + time.nanoseconds / 1000000;
        AWAIT(undecided = find_dead(tool, client, map, is_dead));
        if (undecided != NULL)
            (void)tool_say(tool, "%.*s does not answer: waiting to see whether it is dead",
                           (int)undecided->name.size, (const char *)undecided->name.data);
        while (undecided != NULL && tool->now < my->until) {
            AWAIT(tool_pause(tool, PAUSE_MILLISECONDS));
            AWAIT(undecided = find_dead(tool, client, map, is_dead));
        }
    }
}

/* Takes the survey's findings over. */
static void find_due(struct change_give_up *give_up, const struct map_contents *map,
                     const bool *is_dead, struct change_survey *survey,
                     struct give_up_survey *found) {
    struct buffer why = {0};
    for (uint32_t i = 0; i < map->member_count; i++) {
        const struct map_member *member = &map->members[i];
        if (!is_dead[i] || change_survey_objects(survey, map, i, &why))
            continue;
        *LIST_ADD(&survey->found.unneeded) = member->id;
        struct given_up *due = LIST_ADD(&give_up->due);
        due->id = member->id;
        (void)snprintf(due->name, sizeof due->name, "%.*s", (int)member->name.size,
                       (const char *)member->name.data);
    }
    *found = survey->found;
    survey->found = (struct give_up_survey){0};
    buffer_deinit(&why);
}

/* A plan that cannot be committed gives nobody up, and the commit says why. */
void change_give_up_ask(struct tool *tool, struct change_give_up *give_up,
                        struct change_client *client, struct duration verdict_time,
                        struct give_up_survey *survey) {
    VOID_STEPS(bool is_dead[MAP_MEMBERS_MAX]; struct buffer problem; struct cluster_map * committed;
               const struct map_contents *then; struct change_survey asked;) {
        my->committed = cluster_map_commit(client->map, &my->problem);
        my->then = cluster_map_contents(my->committed != NULL ? my->committed : client->map);
        *give_up = (struct change_give_up){0};
        if (my->then->staged_count == 0)
            AWAIT(await_verdict(tool, client, verdict_time, my->then, my->is_dead));
        if (memchr(my->is_dead, true, my->then->member_count) != NULL) {
            AWAIT(change_survey_take(tool, &my->asked, my->then, my->is_dead));
            find_due(give_up, my->then, my->is_dead, &my->asked, survey);
        }
    }
    change_survey_deinit(&my->asked);
    cluster_map_destroy(my->committed);
    buffer_deinit(&my->problem);
}

void change_give_up_tell(const struct tool *tool, const struct change_give_up *give_up,
                         const struct cluster_map *map) {
    for (uint32_t i = 0; i < give_up->due.count; i++) {
        uint16_t place = cluster_map_find(map, give_up->due.items[i].id);
        if (place == MAP_MEMBER_NONE ||
            cluster_map_contents(map)->members[place].standing == STANDING_LOST)
            (void)fprintf(
                tool->err,
                "dunlin: %s is dead, and is given up. The others have every write that had "
                "its keyspace's quorum; one that asked for less may be lost with it\n",
                give_up->due.items[i].name);
    }
}

void change_give_up_deinit(struct change_give_up *give_up) {
    LIST_DEINIT(&give_up->due);
}
