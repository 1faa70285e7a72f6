/* owner_order: the order in which every node tries the replicas of a key as the owner of its
 * updates.
 *
 * It is that of the preference list, unless keyspaces name data centres. Then that list takes them
 * by their names, which say nothing of where an update is fast. So they are ranked:
 *
 *     1. the keyspace's `home`
 *     2. those with more replicas of the key, which need fewer distant votes. A tie-breaker is last
 *     3. a draw for each partition, so that equal data centres own equally many
 *
 * Before cluster version 14 the list alone decides, because older members go by it.
 *
 *     struct owner_order order = owner_order_of(node, quorum->keyspace, quorum->partition);
 *     ask(order.members[0]);
 */
#ifndef DUNLIN_NODE_OWNER_ORDER_H
#define DUNLIN_NODE_OWNER_ORDER_H

#include "engine/node/coordinator/quorum/quorum_needs.h"
#include "engine/node/core/placement.h"

struct owner_order {
    uint16_t members[RING_LIST_MAX]; /* In a move, those that answer no reads come last. */
    uint8_t count;
};

struct owner_order owner_order_of(const struct node *node, const struct keyspace *keyspace,
                                  uint16_t partition);
/* Only an owner that is filled can apply an update. One elsewhere does not know which replicas are
 * local here, so it is told to wait for all. */
bool update_goes_elsewhere(const struct quorum *quorum);
/* The one of the `usable` owners that applies the key's updates, or MEMBER_NONE. `slow` has the
 * places of those that have stepped back. */
uint32_t update_first_owner(struct node *node, const struct quorum *quorum, uint32_t usable,
                            uint32_t slow, bool from_peer);

#endif
