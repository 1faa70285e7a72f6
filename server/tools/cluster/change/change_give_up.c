#include "server/tools/cluster/change/change_give_up.h"

#include "engine/cluster/map/cluster_map_change.h"
#include "server/tools/cluster/change/change_survey.h"

#include <poll.h>
#include <stdio.h>
#include <string.h>

/* Twice the time that the failure detector takes by default. */
enum { VERDICT_MILLISECONDS = 15000, PAUSE_MILLISECONDS = 300 };

/* Marks the leaving members that do not answer, and that the asked node calls dead. Returns one
 * that does not answer and is not called dead; null: there is none. */
static const struct map_member *find_dead(struct change_client *client,
                                          const struct map_contents *map, bool *is_dead) {
    const struct map_member *leavers[MAP_MEMBERS_MAX] = {0}, *undecided = NULL;
    redisReply *infos[MAP_MEMBERS_MAX];
    for (uint32_t i = 0; i < map->member_count; i++)
        leavers[i] = map->members[i].standing == STANDING_LEAVING ? &map->members[i] : NULL;
    change_members_ask(leavers, map->member_count, "INFO", infos);
    redisReply *rows = client_ask(&client->node, "CLUSTER MEMBERS");
    for (uint32_t i = 0; i < map->member_count; i++) {
        const redisReply *row = leavers[i] == NULL ? NULL : map_named(rows, leavers[i]->name);
        bool is_silent = row != NULL && !change_member_has_said(leavers[i], infos[i]);
        is_dead[i] = is_silent && strcmp(map_text(row, "status"), "dead") == 0;
        undecided = is_silent && !is_dead[i] ? leavers[i] : undecided;
        freeReplyObject(infos[i]);
    }
    freeReplyObject(rows);
    return undecided;
}

/* False when no leaving member is dead. */
static bool await_verdict(struct change_client *client, const struct map_contents *map,
                          bool *is_dead) {
    uint64_t until = change_milliseconds_now() + VERDICT_MILLISECONDS;
    const struct map_member *undecided = find_dead(client, map, is_dead);
    if (undecided != NULL)
        (void)fprintf(stderr, "dunlin: %.*s does not answer: waiting to see whether it is dead\n",
                      (int)undecided->name.size, (const char *)undecided->name.data);
    while (undecided != NULL && change_milliseconds_now() < until) {
        poll(NULL, 0, PAUSE_MILLISECONDS);
        undecided = find_dead(client, map, is_dead);
    }
    return memchr(is_dead, true, map->member_count) != NULL;
}

static void find_due(struct change_give_up *give_up, const struct map_contents *map,
                     const bool *is_dead, struct give_up_survey *found) {
    struct change_survey survey = {0};
    struct buffer why = {0};
    change_survey_take(&survey, map, is_dead);
    for (uint32_t i = 0; i < map->member_count; i++) {
        const struct map_member *member = &map->members[i];
        if (!is_dead[i] || change_survey_objects(&survey, map, i, &why))
            continue;
        *LIST_ADD(&survey.found.unneeded) = member->id;
        struct given_up *due = LIST_ADD(&give_up->due);
        due->id = member->id;
        (void)snprintf(due->name, sizeof due->name, "%.*s", (int)member->name.size,
                       (const char *)member->name.data);
    }
    *found = survey.found;
    survey.found = (struct give_up_survey){0};
    change_survey_deinit(&survey);
    buffer_deinit(&why);
}

/* A plan that cannot be committed gives nobody up, and the commit says why. */
void change_give_up_ask(struct change_give_up *give_up, struct change_client *client,
                        struct give_up_survey *survey) {
    bool is_dead[MAP_MEMBERS_MAX] = {0};
    struct buffer problem = {0};
    struct cluster_map *committed = cluster_map_commit(client->map, &problem);
    const struct map_contents *then =
        cluster_map_contents(committed != NULL ? committed : client->map);
    *give_up = (struct change_give_up){0};
    if (then->staged_count == 0 && await_verdict(client, then, is_dead))
        find_due(give_up, then, is_dead, survey);
    cluster_map_destroy(committed);
    buffer_deinit(&problem);
}

void change_give_up_tell(const struct change_give_up *give_up, const struct cluster_map *map) {
    for (uint32_t i = 0; i < give_up->due.count; i++) {
        uint16_t place = cluster_map_find(map, give_up->due.items[i].id);
        if (place == MAP_MEMBER_NONE ||
            cluster_map_contents(map)->members[place].standing == STANDING_LOST)
            (void)fprintf(
                stderr,
                "dunlin: %s is dead, and is given up. The others have every write that had "
                "its keyspace's quorum; one that asked for less may be lost with it\n",
                give_up->due.items[i].name);
    }
}

void change_give_up_deinit(struct change_give_up *give_up) {
    LIST_DEINIT(&give_up->due);
}
