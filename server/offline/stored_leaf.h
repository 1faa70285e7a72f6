/* stored_leaf: compares a Merkle leaf of a stopped node's store with the entries that it sums up,
 * as engine/node/replica/scrub/tree_check.h does in a running node.
 *
 *     if (!stored_leaf_matches(view, 1024, partition, leaf)) ...    // it may lack keys
 */
#ifndef DUNLIN_SERVER_STORED_LEAF_H
#define DUNLIN_SERVER_STORED_LEAF_H

#include "server/offline/store_view.h"

/* Covers all key classes. Also returns false when an entry cannot be read. */
bool stored_leaf_matches(struct store_view *view, uint32_t partition_count, uint16_t partition,
                         uint8_t leaf);

#endif
