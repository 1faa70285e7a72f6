/* reachable_quorum: whether a request has all that it needs, although nodes are down or cut off.
 *
 *     client --- n1 --- n2   x   n3        n = 3, w = 2: a write through n1 must succeed,
 *                                          and one through n3 only with a fallback on its side
 *
 * Two hosts reach each other when both directions are open. A node that is no owner may forward a
 * write to any owner that it reaches, so that owner's view counts.
 */
#ifndef DUNLIN_HARNESS_REACHABLE_QUORUM_H
#define DUNLIN_HARNESS_REACHABLE_QUORUM_H

#include "harness/judge/oracle.h"

/* The key's owners must be known, and stay the same. */
bool quorum_is_reachable(const struct history *history, const struct failed_request *request);
/* Whether the node reaches more than half of the key's replicas, be it through other nodes. */
bool majority_is_on_side_of(const struct history *history, uint32_t key, uint32_t node);

#endif
