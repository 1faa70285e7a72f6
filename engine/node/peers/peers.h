/* peers: the links of this node, and the members at their other ends.
 *
 *     node_link.h       a link, what has come on it and what waits to go out
 *     unknown_peers.h   links on which there was no greeting yet
 *     settings_match.h       whether all mean the same cluster
 *     peer.h            one other member: dialling, sending
 *     peer_proof.h      whether the other end knows the peers' secret
 *     greeting.h        the first words on a link
 *     protocol_range.h  which versions of the protocol the two ends speak
 *     introduction.h    which process of which cluster is at the other end
 *     dial_back.h       whether it is the one at the member's address
 *     peer_input.h      the messages that a peer's link brings
 *     newer_members.h   whether members may exist of which the disk knows nothing
 *     write_floor.h     how new a write must be, as members tell each other
 *     gate.h            whether this node has met enough members to serve
 *     clock_skew.h      how far their clocks are apart
 *     lone_clock.h      whether this node's clock is the wrong one
 *     settings_drift.h  in which other settings they differ
 *     pace.h            how much may be under way on a link
 */
#ifndef DUNLIN_NODE_PEERS_H
#define DUNLIN_NODE_PEERS_H

#include "engine/base/list.h"
#include "engine/node/peers/gate.h"
#include "engine/node/peers/greeting.h"
#include "engine/node/peers/newer_members.h"
#include "engine/node/peers/pace.h"
#include "engine/node/peers/peer.h"
#include "engine/node/peers/peer_input.h"
#include "engine/node/peers/settings_match.h"
#include "engine/node/peers/unknown_peers.h"
#include "engine/node/peers/write_floor.h"

struct peers {
    struct link_table links;
    struct unknown_peers unknown;
    struct newer_members newer;
    struct peer_secrets secrets;
    struct protocol_range protocol;
    struct settings_match settings_match;
    struct settings_drift drift;
    struct lone_clock clock;
    struct peer **members; /* by index; the one at self has only health and leaves */
    LIST_OF(struct peer_change) changes;
    uint32_t changes_told; /* of these, by peers_next_change() */
    struct instant expected_until; /* no member is expected later: member_health_expect() */
    struct buffer position;        /* of this node's log: replica/loss/rollback.h */
    uint64_t position_changes;
    uint32_t retired_links;
    bool was_minority;       /* at the last heartbeat: member_health_is_minority() */
    bool has_heard_identity; /* from any member, of any cluster, since the start */
};

void peers_init(struct node *node);
void peers_deinit(struct node *node);
/* It is dialled at once, if the node serves. */
void peers_add_member(struct node *node, uint32_t member);
/* Its links are closed, and peers_next_change() tells of them. It is never dialled again. */
void peers_remove_member(struct node *node, uint32_t member);

/* An empty buffer for the position of this node's log, which each link then carries once. */
static inline struct buffer *peers_renew_position(struct peers *peers) {
    peers->position_changes++;
    buffer_clear(&peers->position);
    return &peers->position;
}

/* Whether the link or the floor of an expected member has yet to come. */
bool peers_expect_any(struct node *node);

/* Between two steps. */
void peers_check(const struct node *node);

/* This node has heard all members since its start, so even an old disk has its floor. */
bool write_floor_has_heard_all(const struct node *node);

#endif
