/* hint_copies: whether a write keeps its W copies in a move, although its hint is not delivered.
 *
 * A fallback's hint has counted as a copy. Two copies become one if a leaving fallback gives it to
 * the replica that has the other, or if the fallback itself takes that replica's place. Some next
 * replica has the write, but the node does not know which:
 *
 *     copies = hosts that have the hint, and one more if none of them has a replica of the key
 *
 *     if (!hint_copies_suffice(node, key, receivers, count)) ...     // one more member must get it
 */
#ifndef DUNLIN_NODE_HINT_COPIES_H
#define DUNLIN_NODE_HINT_COPIES_H

#include "engine/base/bytes.h"

struct node;

/* Of the receivers, only those have the hint that may store its key (core/residency.h). */
bool hint_copies_suffice(const struct node *node, struct bytes key, const uint32_t *receivers,
                         uint32_t receiver_count);

#endif
