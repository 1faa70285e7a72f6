/* slots: where clients of Redis Cluster are sent (core/health.h).
 *
 * No such library looks for another node after -UNAVAILABLE. So a node that cannot serve a key
 * gives up its slots, and answers -MOVED. Plain clients must not get that, and a pool's connections
 * do not say what they are. One counts as a cluster client if it has asked for the slots, or if all
 * of many refused keys were this node's. With `redirects: hosts` it is enough that its host
 * has asked any node for the slots. Gossip spreads a Bloom filter of those hosts.
 *
 *     struct slot_view view = slots_view(node);
 *     count = slots_rank(&view, partition, members);       // the master comes first
 */
#ifndef DUNLIN_NODE_SLOTS_H
#define DUNLIN_NODE_SLOTS_H

#include "engine/base/bytes.h"
#include "engine/data/ring.h"
#include "engine/node/core/health.h"

struct node;
struct session;

struct slot_view {
    const struct node *node;
    struct bytes centre; /* The data centre whose members are preferred as masters. */
    bool is_cut_off;
};

struct slot_view slots_view(struct node *node);
/* What a member's rank goes by. */
enum health slots_health(const struct slot_view *view, uint32_t member);
/* The partition's replicas that have an address for clients, the best first. Returns how many. */
uint32_t slots_rank(const struct slot_view *view, uint16_t partition,
                    uint16_t members[RING_LIST_MAX]);
/* False if this client is to take the node for a single server. */
bool slots_are_offered(const struct session *session);
/* A client wants the slots. False if they are not offered to it. */
bool slots_are_asked_for(struct session *session);
/* Adds another node's filter of the hosts that have asked. */
void slots_hear_of_hosts(struct node *node, uint64_t filter);
/* Appends -MOVED and returns true, if this client is better served elsewhere for this key. */
bool slots_redirect(struct session *session, struct bytes key, bool writes, struct buffer *out);

#endif
