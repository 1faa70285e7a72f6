/* unknown_peers: peer links whose other end has not said yet which member it is.
 *
 *     accepted --> stranger --the proof, and its HELLO-> member's link
 *                     |
 *                     +-- says anything else, is silent for peer_greeting_time(), or is the oldest
 *                         of too many --> closed
 *
 * Any program that reaches the port can open links. So a stranger has room for one greeting and no
 * more, has it for a short while, and there are never more of them than a bound that leaves every
 * member a place. The oldest goes first: a member says its greeting at once, and the link that
 * waits longest is least likely to be one's.
 *
 *     unknown_peers_admit(node, link);         // a peer link was accepted
 *     unknown_peers_on_timer(node);            // closes those that have said nothing
 *     if (unknown_peers_may_be_told(node)) narrate(...)     // not for each of many strangers
 */
#ifndef DUNLIN_NODE_UNKNOWN_PEERS_H
#define DUNLIN_NODE_UNKNOWN_PEERS_H

#include "engine/base/deadlines.h"

struct node;
struct node_link;

enum {
    UNKNOWN_PEERS_MAX = 64, /* beside one for each member */
    UNKNOWN_PEERS_TOLD_EVERY_SECONDS = 10,
};

struct unknown_peer {
    uint64_t link;
    struct instant until;
    uint16_t awaits; /* the member whose dial its HELLO waits for (dial_back.h), or MEMBER_NONE */
    bool has_news;   /* of that dial */
};

struct unknown_peers {
    struct unknown_peer *waiting; /* oldest first; any but the first may be a stranger no longer */
    uint32_t count, capacity;
    bool has_news; /* any of them may */
    struct deadline timer;
    struct instant told_at; /* zero: not yet */
    uint64_t turned_away;
};

void unknown_peers_init(struct node *node);
void unknown_peers_deinit(struct unknown_peers *unknown);
/* For one more member. */
void unknown_peers_make_room(struct node *node);
void unknown_peers_admit(struct node *node, const struct node_link *link);
/* It has proven the secret: its time begins again. */
void unknown_peers_renew(struct node *node, const struct node_link *link);
void unknown_peers_on_timer(struct node *node);
/* True now and then: for notes about links whose other end has not shown that it is a member. */
bool unknown_peers_may_be_told(struct node *node);

#endif
