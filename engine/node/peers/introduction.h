/* introduction: what a process says about itself: a random token, its cluster's identity, and the
 * addresses in its own settings. The message also has its versions (protocol_range.h).
 *
 * HELLO carries the dialler's introduction. The other side answers with PEER_INTRODUCTION before it
 * decides on the link, again when it is asked, and whenever its identity changes. A node keeps only
 * what it hears on a link that it has dialled: that comes from the address on record.
 *
 *     introduction_send(node, accepted_link);
 *     if (!introduction_take(node, link, &message)) peer_give_up(node, link);
 */
#ifndef DUNLIN_NODE_INTRODUCTION_H
#define DUNLIN_NODE_INTRODUCTION_H

#include "engine/cluster/peer_message.h"
#include "engine/node/core/cluster_id.h"

struct node;
struct node_link;

struct introduction {
    uint64_t process;
    struct cluster_id cluster;
    struct bytes address, client_address; /* borrowed; empty: not known */
};

/* What is kept of the process that last answered at a member's address. */
struct acquaintance {
    bool is_met;
    uint64_t process;
    uint64_t answers; /* introductions heard so far */
    struct cluster_id cluster;
    struct buffer address, client_address;
};

/* Appends this node's own. */
void introduction_encode(const struct node *node, struct buffer *to);
struct introduction introduction_decode(struct reader *from);
/* A question on a dialled link, an answer on an accepted one. */
void introduction_send(struct node *node, struct node_link *link);
/* False when the link must close: another member or another cluster is at its other end. */
MUST_USE bool introduction_take(struct node *node, struct node_link *link,
                                const struct peer_message *message);
/* Whether this node may link with a process that has this identity. Logs a refusal. `member` may
 * be MEMBER_NONE. */
MUST_USE bool introduction_is_of_cluster(struct node *node, const struct node_link *link,
                                         uint32_t member, const struct cluster_id *other);

#endif
