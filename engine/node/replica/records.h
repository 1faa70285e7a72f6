/* records: writes one of the node's own records (engine/data/node_record.h) to its store.
 * node_start.c reads them.
 *
 *     if (record_save(node, NODE_RECORD_HELD, buffer_bytes(&body), &sequence) == STORE_OK)
 *         store_want_durable(node->store, sequence);
 */
#ifndef DUNLIN_NODE_RECORDS_H
#define DUNLIN_NODE_RECORDS_H

#include "engine/data/node_record.h"
#include "engine/store/store.h"

struct node;

/* Stores the body in the record's current version. */
MUST_USE enum store_status record_save(struct node *node, enum node_record_kind kind,
                                       struct bytes body, uint64_t *sequence);
/* The same, in one atomic write with the entries that `batch` has already. */
MUST_USE enum store_status record_save_with(struct node *node, enum node_record_kind kind,
                                            struct bytes body, struct store_batch *batch,
                                            uint64_t *sequence);

#endif
