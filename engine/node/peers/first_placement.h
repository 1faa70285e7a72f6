/* first_placement: whether the founding members place partitions by the token ring or evenly.
 *
 * A cluster keeps for ever what it was born with, and earlier releases knew only the ring. So the
 * setting `placement` is only a guess: a node with an empty disk cannot tell a new cluster from one
 * that it belonged to before. In a handshake the less certain node follows the other.
 *
 *     the node has                                  it places    certainty
 *     a saved layout                                as saved     as saved
 *     no keys, and its settings ask for the ring    by the ring  CERTAIN
 *     keys without a layout (0.1, or disk damage)   by the ring  GUESSED_FROM_DATA
 *     no keys, and its settings ask for balance     evenly       GUESSED_FROM_SETTINGS
 *
 * A guess becomes certain when a certain member agrees, or all members do. Until then a node that
 * began empty, or whose disk is damaged, serves only keys that both placements give the same
 * owners: they stay where they are if it has to follow another.
 */
#ifndef DUNLIN_NODE_FIRST_PLACEMENT_H
#define DUNLIN_NODE_FIRST_PLACEMENT_H

#include "engine/node/core/placement.h"

/* Stored and sent. The lower number wins. */
enum placement_certainty {
    PLACEMENT_CERTAIN,
    PLACEMENT_GUESSED_FROM_DATA,
    PLACEMENT_GUESSED_FROM_SETTINGS
};

struct first_placement {
    enum placement_certainty certainty;
    /* While it is a guess: the placement that this node does not use. */
    struct ring other_ring;
    uint64_t other_digest;
    /* What a handshake has told, for the end of the step (shape/founding.h). */
    enum placement_certainty heard;
    bool must_follow;
};

/* Sets the node's layout, ring and digest. What follows from these is for the caller to renew. */
void first_placement_use(struct node *node, bool is_balanced, enum placement_certainty certainty);
/* For a node whose store has no layout. */
void first_placement_guess(struct node *node, bool has_keys);
void first_placement_deinit(struct first_placement *first);

/* Appends this node's part of HELLO. */
void first_placement_encode(const struct node *node, struct buffer *to);
/* Takes that of a member whose layout has this digest. True when the two differ only in that one
 * has guessed wrong: it follows the other, and the next handshake succeeds. */
MUST_USE bool first_placement_hear(struct node *node, uint64_t digest, struct reader *from);
/* Whether these keys may have other owners soon, and must not be served yet. */
bool first_placement_is_open(const struct node *node, const struct keyspace *keyspace,
                             uint16_t partition);

#endif
