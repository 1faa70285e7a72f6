/* hint_shedding: takes expired values out of the hints that this node keeps (object_shed.h).
 *
 * The hint itself stays: its member may hold an older value, which the expired one must hide.
 *
 * Hints have no index of deadlines, so a sweep reads them all. It begins when a quarter of their
 * bytes may have expired, which keeps the work in proportion to what was written. For that estimate
 * values are counted by how far their deadline lies from the last sweep:
 *
 *     origin |1|2 | 4  |   8    |       16       | ...  milliseconds
 *                               ^ a span counts as expired once its earliest deadline has passed
 *
 *     gc_on_hint(node, &object);         // a hint was stored, or found at the start
 *     hint_shedding_on_timer(node);
 */
#ifndef DUNLIN_NODE_HINT_SHEDDING_H
#define DUNLIN_NODE_HINT_SHEDDING_H

#include "engine/data/object/object.h"
#include "engine/node/replica/gc/index_walk.h"

enum { HINT_SPANS = 64 };

struct hint_shedding {
    struct wall_time origin; /* 0: no value is counted */
    struct hint_span {
        uint64_t bytes, earliest;
    } spans[HINT_SPANS];
    struct index_walk walk;
};

void hint_shedding_init(struct hint_shedding *shedding);
void hint_shedding_deinit(struct hint_shedding *shedding);
/* Begins a sweep, if one is worth it. */
void hint_shedding_on_timer(struct node *node);
/* A slice of the sweep. */
void hint_shedding_continue(struct node *node);

#endif
