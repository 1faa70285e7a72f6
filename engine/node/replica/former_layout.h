/* former_layout: under which layout (layout.h) this node's data was written, and what follows when
 * that is not the present one.
 *
 *     partitions, vnodes     fixed at the cluster's birth: the node says both values and ends
 *     members                may change when each partition keeps all of its nodes but one; else
 *                            the node ends
 *     n of a keyspace        changes only by the cluster map: the node ends
 *
 * The layout lies in the store as the entry "layout": one byte that says whether all sums are filed
 * under it, and how certain its placement is (peers/first_placement.h), then its bytes. It is
 * saved before the node serves, in one batch with the bits of trust.h.
 *
 *     if (!former_layout_take(node, saved, &why)) ...     // the node says why, and ends
 *     former_layout_held(node, partition)                 // did it own all that it owns now?
 */
#ifndef DUNLIN_NODE_FORMER_LAYOUT_H
#define DUNLIN_NODE_FORMER_LAYOUT_H

#include "engine/node/core/layout.h"

struct former_layout {
    bool is_other; /* than the present one; then: */
    struct buffer bytes;
    struct layout layout; /* borrows from these */
    struct ring ring;
    uint64_t digest;

    bool is_counted; /* all sums are filed under the present layout */
    bool unsaved;
};

/* What the store has of it; empty when nothing. False when the node cannot go on from this data,
 * for the reason that is appended. */
MUST_USE bool former_layout_take(struct node *node, struct bytes saved, struct buffer *why);
/* True when this node owned, under the former layout, all keys of the partition that it owns
 * now. */
bool former_layout_owned(const struct node *node, uint16_t partition);
/* True when each key had one replica: then its owner held it. */
bool former_layout_was_single(const struct node *node);
/* True when this process began with more replicas of keys that this node alone had had. */
bool former_layout_had_only_copy(const struct node *node, uint16_t partition);
/* All sums are filed anew. */
void former_layout_counted(struct node *node);
/* The placement, or its certainty, is to be saved again. */
void former_layout_changed(struct node *node);
/* For replica_save_records(). */
void former_layout_stage(struct node *node);
void former_layout_deinit(struct former_layout *former);
bool former_layout_is_counted(const struct node *node);

#endif
