/* first_placement: whether the founding members place partitions by the token ring or evenly.
 *
 * A cluster keeps for ever what it was born with, and earlier releases knew only the ring. So the
 * setting `placement` is only a guess: a node with an empty disk cannot tell a new cluster from one
 * that it belonged to before. In a handshake the less certain node follows the other.
 *
 *     the node has                                       it places    certainty
 *     a saved layout                                     as saved     as saved
 *     none, and its settings ask for the ring            by the ring  CERTAIN
 *     sound keys without a layout: release 0.1           by the ring  GUESSED_FROM_DATA
 *     no keys, and its settings ask for balance          evenly       GUESSED_FROM_SETTINGS
 *     keys, a damaged store, and `balanced`              evenly       GUESSED_FROM_SETTINGS
 *     the same, but `auto` in a large cluster            not at all   LOST
 *
 * A guess becomes certain when a confirmed member agrees, or all members do (gate.h). `auto` does
 * not say what an existing cluster was born with. So a node that is LOST links only with members
 * that know, and if none does, the operator must name the placement.
 */
#ifndef DUNLIN_NODE_FIRST_PLACEMENT_H
#define DUNLIN_NODE_FIRST_PLACEMENT_H

#include "engine/node/core/placement.h"

/* Stored and sent. The lower number wins. */
enum placement_certainty {
    PLACEMENT_CERTAIN,
    PLACEMENT_GUESSED_FROM_DATA,
    PLACEMENT_GUESSED_FROM_SETTINGS,
    PLACEMENT_LOST,
};

#define FIRST_PLACEMENT_LOST                                                                       \
    "has lost the record of its cluster's placement, and serves no key until it meets a member "   \
    "that has it. If none has, name `placement` in all files: see \"The placement is lost\" in "   \
    "the runbook"

struct first_placement {
    enum placement_certainty certainty;
    /* While the placement is a guess, this is the one that the node does not use. */
    struct ring other_ring;
    uint64_t other_digest;
    /* What a handshake has told, for the end of the step (shape/founding.h). */
    enum placement_certainty heard;
    bool must_follow;
};

/* Sets the node's layout, ring and digest. What follows from these is for the caller to renew. */
void first_placement_use(struct node *node, bool is_balanced, enum placement_certainty certainty);
/* For a node whose store has no layout, or that has not read its store yet. */
void first_placement_guess(struct node *node, bool has_keys);
/* For a node that has keys, and whose layout a damaged disk has lost. */
void first_placement_lose(struct node *node);
/* The node has met enough members that place keys as it does. */
void first_placement_confirm(struct node *node);
void first_placement_deinit(struct first_placement *first);

/* Appends this node's part of HELLO. */
void first_placement_encode(const struct node *node, struct buffer *to);
/* Takes that of a member whose layout has this digest. True when the two must not link yet: one has
 * guessed wrong, follows the other, and the next handshake succeeds; or one is LOST and the other
 * cannot help. */
MUST_USE bool first_placement_hear(struct node *node, uint64_t digest, struct reader *from);

bool first_placement_is_known(const struct node *node);
bool first_placement_is_lost(const struct node *node);
/* Whether these keys get other owners if the guess is wrong. */
bool first_placement_may_differ(const struct node *node, const struct keyspace *keyspace,
                                uint16_t partition);

#endif
