/* conversion: brings what an earlier release stored into today's form, while the node serves.
 *
 * Release 0.1 wrote objects in format 1, summed them up with another digest, and kept no index of
 * its tombstones. A recount (recount.h) of every partition corrects all three: it rewrites each
 * such object, indexes its tombstone and computes the Merkle leaves again. Old objects are read and
 * merged meanwhile; only anti-entropy waits for a partition's turn. Directories of 0.2 are
 * recounted too, because 0.2 starts on objects of 0.1 and leaves them out of its trees.
 *
 * The record "converted" is written last. Without it the next start begins again, and finds less
 * to rewrite.
 *
 *     conversion_load(node, saved);
 *     if (conversion_is_due(node)) ...    // recount all partitions
 *     conversion_settle(node);                     // when woken
 */
#ifndef DUNLIN_NODE_CONVERSION_H
#define DUNLIN_NODE_CONVERSION_H

#include "engine/store/store.h"

struct node;

struct conversion {
    bool is_due;
    bool unsaved;
    bool has_begun;
    bool samples_first;   /* only partition 0 has keys */
    uint32_t tenths_told; /* of all partitions, in the log */
    uint64_t rewritten;   /* objects, by this process */
};

void conversion_load(struct node *node, struct bytes saved);
/* Release 0.1 did not store its number of partitions, but its keys show it. STORE_OK when they fit
 * the configuration, and STORE_FAILED with a sentence when they do not. Otherwise ask again. */
MUST_USE enum store_status conversion_check_partitions(struct node *node, uint64_t waiter,
                                                       struct buffer *why);
/* Partitions that are still to be converted. */
uint32_t conversion_left(const struct node *node);
/* Logs the progress, and stores the end. */
bool conversion_is_pending(const struct node *node);
void conversion_settle(struct node *node);
bool conversion_is_due(const struct node *node);

#endif
