/* sentinel: which node this one names as the "master" when a client asks it as a Redis Sentinel.
 *
 *     client --which node?--> n1 --are you ready? (twice per gossip interval)--> n2
 *        +---------------------------------- commands -------------------------> n2
 *
 * Any ready node can serve, so nodes need not agree. A node prefers another one to itself, because
 * libraries count on their Sentinel to outlive the master: if both froze together, they would wait
 * for two timeouts, and node-redis for ever. The order of preference is
 *
 *     another host of this data centre, another node of this host, this node, another data centre
 *
 * Among equals it takes its successor, which spreads the clients. The answer changes only for a
 * better class, because pools close their connections whenever it does.
 *
 * Nothing here runs until a client has used some node as a Sentinel.
 *
 * Source: Redis, "Sentinel client spec".
 */
#ifndef DUNLIN_NODE_SENTINEL_H
#define DUNLIN_NODE_SENTINEL_H

#include "engine/base/close_reason.h"
#include "engine/base/event.h"
#include "engine/cluster/peer_message.h"
#include "engine/node/core/node_config.h"

struct node;

/* A member that leaves the question unanswered for so long is down. */
static inline struct duration sentinel_down_after(const struct node_config *config) {
    return (struct duration){config->suspect_after_min.nanoseconds / 2};
}

/* A client asks, by this name or by an empty one. If no member is ready, the answer is this node,
 * whose errors say why; or MEMBER_NONE if it is cut off from most others, which may know better. */
uint32_t sentinel_master(struct node *node, struct bytes name);
/* A client may see its master die before this node does, and node-redis never recovers from being
 * sent back there. So a question waits until the master has answered once more, for `hedge_after`
 * at most. If true, session_resume_login() follows, as for a delayed login. */
bool sentinel_delays_answer(struct node *node, struct link_id client);
/* Whether the member is ready, as far as this node knows. Only after sentinel_master(). */
bool sentinel_is_up(const struct node *node, uint32_t member);
/* A PEER_PROBE or its reply with the field `readiness`. */
void sentinel_hear(struct node *node, uint32_t member, const struct peer_message *message);
void sentinel_on_timer(struct node *node);
/* Whether some node has named this one to a client, and another could take its place. */
bool sentinel_can_hand_over(struct node *node);
/* This node has just ceased to be ready: tells all members and its subscribers. */
void sentinel_withdraw(struct node *node);
/* Most libraries ask a Sentinel again only when their connection closes. So each present one closes
 * with its next reply about keys: then a client that waits for its replies has no command on the
 * way. CLOSE_NO_REASON takes that back. */
void sentinel_dismiss_clients(struct node *node, enum close_reason reason);
void sentinel_deinit(struct node *node);

#endif
