/* change_plan: what a plan would make of a cluster, before anybody commits it.
 *
 *     struct change_plan plan;
 *     if (change_plan_make(&plan, map, &problem))
 *         printf("%u partitions move\n", plan.moving);
 *     change_plan_free(&plan);
 */
#ifndef DUNLIN_SERVER_CHANGE_PLAN_H
#define DUNLIN_SERVER_CHANGE_PLAN_H

#include "engine/cluster/map/cluster_map.h"

enum { PLAN_MEMBERS_MAX = 2 * MAP_MEMBERS_MAX };

struct plan_member {
    const struct map_member *member; /* as it will be; as it is when it leaves */
    bool is_new, leaves;
    bool is_changed;                  /* in its weight or place */
    bool is_down;                     /* not known here: for who asks the nodes */
    uint32_t copies_now, copies_then; /* of partitions */
    uint32_t to_get;                  /* copies of which it lacks some keyspace */
    bool gets_from[PLAN_MEMBERS_MAX]; /* by place in the plan: those that have some of these */
    uint64_t free_bytes, percent_got; /* change_sizes.h; 0: not known */
};

/* The keys of one keyspace that get another replica. */
struct plan_keyspace {
    const struct keyspace_config *keyspace; /* as it will be */
    uint32_t partitions, to_get;            /* those with a new replica, and how many these are */
    uint32_t crossing; /* of `to_get`: into a data centre that has no copy of the partition yet */
};

struct change_plan {
    const struct map_contents *now;
    struct cluster_map *then;    /* after a commit of what is staged */
    struct plan_member *members; /* in the order of their names: n2 before n10 */
    uint32_t member_count;
    struct plan_keyspace keyspaces[MAP_KEYSPACES_MAX]; /* only those that move */
    uint32_t keyspace_count;
    uint32_t moving, to_get; /* partitions, and copies of them */
    bool compares; /* keyspaces promise something else: all copies are compared before that */
    uint32_t copies_now, copies_then; /* of all members together */
    uint64_t copy_bytes;              /* of one copy: change_sizes.h; 0: not known */
    struct buffer warnings;           /* a sentence a line */
};

/* What is staged in the map, or what moves already when nothing is. False: it cannot be committed,
 * and a sentence that is appended says why. The map must outlive the plan. */
MUST_USE bool change_plan_make(struct change_plan *plan, const struct cluster_map *map,
                               struct buffer *problem);
void change_plan_free(struct change_plan *plan);
/* Null when the plan has no such member. */
struct plan_member *change_plan_member(struct change_plan *plan, struct bytes name);

/* Appends "add n4 (peers 10.0.0.4:8000, clients 10.0.0.4:7000)" for each staged change, with a line
 * feed after it. */
void change_plan_describe(const struct map_contents *map, struct buffer *to);
/* For sorting: n2 before n10. */
int change_compare_names(struct bytes left, struct bytes right);
/* How many partitions wait for their next owners. */
uint32_t change_partitions_moving(const struct map_contents *map);

#endif
