/* leavers: when an owner that leaves and is dead may be passed over.
 *
 *     a write with w = 2 is on    n1 (dead, leaves)   and   n2
 *     the next owner gets it from                           n2, if n2 still has it
 *
 * That holds while fewer than w owners are dead or given up, and while the others vouch for what
 * they have acknowledged. An owner does not when it has lost its copy. Nor does it after a restart,
 * which may have cost it unsynced writes, until it has compared with the leaver again.
 *
 *     uint32_t places = leavers_to_compare_with(node, partition);     // of the preference list
 */
#ifndef DUNLIN_NODE_LEAVERS_H
#define DUNLIN_NODE_LEAVERS_H

#include "engine/base/bytes.h"

struct node;

/* With whom the partition must have been compared: a bit for each other owner of the same keys, but
 * for those that are given up or passed over. */
uint32_t leavers_to_compare_with(const struct node *node, uint16_t partition);
/* This node has yet to compare with a leaver for which it does not vouch. A comparison with this
 * node must not count for others until then: they may pass that leaver over. */
bool leavers_are_awaited(const struct node *node, uint16_t partition);
/* Whether a leaver other than this node and `but` owns the partition. */
bool leavers_share(const struct node *node, uint16_t partition, uint32_t but);
/* An exchange of all that this node shares with the member is complete. */
void leavers_note_compared(struct node *node, uint32_t member);
/* Whether a restart may have cost this node writes that it shared with the member alone. */
bool leavers_may_have_more(const struct node *node, uint32_t member);
/* Whether leavers_may_have_more() holds for a leaver that owns the partition. */
bool leavers_may_have_more_of(const struct node *node, uint16_t partition);
/* A member leaves, and a keyspace is sloppy. Its hints may be the second copies of writes, in any
 * partition. So all owners compare before it goes. */
bool leavers_may_take_hints_along(const struct node *node);
/* This node may have lost keys or hints. */
void leavers_note_loss(struct node *node);
/* Whether the member may keep a hint that is the last copy of a write which this node has lost: a
 * keyspace is sloppy, and this node has not seen the member since its start or its last damage. */
bool leavers_may_keep_more(const struct node *node, uint32_t member);
/* Counts the leavers for which leavers_may_keep_more() holds. The moves wait for them. */
uint32_t leavers_count_unseen(const struct node *node);

#endif
