/* key_flush: deletes all keys of some databases, page by page, for FLUSHDB and FLUSHALL.
 *
 * It deletes what is older than its cutoff (flush_cutoff.h). The listing passes over newer keys,
 * and the replica that mints a delete looks again. Keys with the same replicas are deleted together
 * (flush_pages.h), and the others one by one.
 *
 * Flushes of the same keys run one after the other, and all that wait share the next listing.
 *
 * The node owns a flush, so it goes on when its client leaves. Whatever fails is tried again
 * after a pause. Keys that keep failing are left behind, and a page that cannot be listed ends it.
 * After a page with a gap (listing_merge.h) it deletes all that it finds, and then fails.
 *
 * The operation has the user's key patterns in `value`, each with its size. The result has the
 * number of deleted keys in `cursor`, and is in doubt if only some were.
 *
 *     key_flush_begin(node, operation);
 *     if (key_flush_owns(tag)) key_flush_take(node, tag, result);    // for each result
 */
#ifndef DUNLIN_NODE_KEY_FLUSH_H
#define DUNLIN_NODE_KEY_FLUSH_H

#include "engine/node/coordinator/operation.h"
#include "engine/node/listing/flush_cutoff.h"

void key_flush_begin(struct node *node, const struct operation *operation);
static inline bool key_flush_owns(uint64_t tag) {
    return tag >> 63 != 0;
}
void key_flush_take(struct node *node, uint64_t tag, const struct operation_result *result);
/* Takes PEER_CLOCK_REPLY. */
void key_flush_hear(struct node *node, uint32_t member, const struct peer_message *reply);
void key_flush_on_timer(struct node *node, uint64_t tag);
void key_flush_deinit(struct node *node);

#endif
