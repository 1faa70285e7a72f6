/* residency: which members may store a key at all.
 *
 * A keyspace that names data centres keeps its values there: also its hints, and what is set aside.
 * While it changes, the data centres before and after count. A plain n allows every one.
 *
 * Each node goes by its own map. One that has a key already may turn it into a hint to hand it
 * over, and a replica that `dunlin cluster place` has put elsewhere stays one until the move ends.
 *
 *     if (!residency_allows(node, keyspace_of(node, key), member)) ...     // choose another one
 */
#ifndef DUNLIN_NODE_RESIDENCY_H
#define DUNLIN_NODE_RESIDENCY_H

#include "engine/node/core/core.h"

static inline bool residency_allows(const struct node *node, const struct keyspace *keyspace,
                                    uint32_t member) {
    const struct centres *before = &keyspace->before.centres, *after = &keyspace->after.centres;
    struct bytes centre = node->members[member].datacentre;
    return before->count == 0 || after->count == 0 || centres_n(before, centre) > 0 ||
           centres_n(after, centre) > 0;
}

#endif
