/* change_stage: what an operator asks for, as edits of the map (change_client.h).
 *
 *     struct change_request request = {.kind = MAP_WEIGHT, .name = "n1", .weight = 2};
 *     if (change_client_edit(&client, change_stage, &request)) ...
 *
 * Whoever asks for the same twice gets the same answer: nothing is planned a second time,
 * also when the first was committed since.
 */
#ifndef DUNLIN_SERVER_CHANGE_STAGE_H
#define DUNLIN_SERVER_CHANGE_STAGE_H

#include "engine/cluster/give_up.h"

/* What is null, or 0, was not given. */
struct change_request {
    enum map_change_kind kind;
    /* Of the member that is there; of the newcomer with MAP_ADD; of a keyspace, or null: the one
     * for all other keys. */
    const char *name;
    const char *newcomer; /* with MAP_REPLACE */
    const char *peers, *clients, *host, *rack, *datacentre;
    uint32_t weight;
    char **settings; /* of a keyspace: "n=5", "r=3" */
    int setting_count;
};

/* What a commit rests on. */
struct change_decision {
    struct buffer plan; /* in words (change_plan_describe()), as the operator saw it */
    struct give_up_survey survey;
};

/* `wanted` is a request. */
struct cluster_map *change_stage(const struct cluster_map *map, const void *wanted,
                                 struct buffer *problem);
/* `wanted` is null. */
struct cluster_map *change_cancel(const struct cluster_map *map, const void *wanted,
                                  struct buffer *problem);
/* `wanted` is a decision. A plan that has changed since is not committed. */
struct cluster_map *change_commit(const struct cluster_map *map, const void *wanted,
                                  struct buffer *problem);

#endif
