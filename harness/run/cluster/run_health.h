/* run_health: the cluster as it truly is, for the oracles of what `dunlin cluster health` says; and
 * the fault `await_health`, which runs that command, and holds later faults back until it succeeds.
 *
 *     struct look look;
 *     if (look_take(&look, run) && look_at_copies(&look, &copies)) ...
 */
#ifndef DUNLIN_HARNESS_RUN_HEALTH_H
#define DUNLIN_HARNESS_RUN_HEALTH_H

#include "engine/node/coordinator/quorum/verdict.h"
#include "harness/run/run_internal.h"

struct look {
    struct run *run;
    uint32_t seed;           /* the node with the newest map */
    struct node_set members; /* of that map */
    struct node_set serving; /* the members that run and serve */
    uint64_t digest;         /* the same for looks that give the same margins */
};

/* False if no node serves, and where the command would name nodes with other settings first. */
MUST_USE bool look_take(struct look *look, struct run *run);
/* False, with nothing to release, while the members change. */
MUST_USE bool look_at_copies(const struct look *look, struct copies *copies);
/* Whether the serving members have one map, and have all met each other since they started. */
bool look_is_linked(const struct look *look);
/* For the due action of an `await_health`. True when this and all later actions were put off. */
bool run_awaits_health(struct run *run);

#endif
