/* records: the node's own records (engine/data/node_record.h) on their way to the store.
 *
 * Each owner stages its record when that has changed, and all that are staged go to the log in one
 * atomic batch: at the end of the step, or before the next write of data. So a crash never leaves a
 * new map with the old bits of trust.h, and no data overtakes a record. The records stay entries of
 * their own, so that one bad block does not take them all. node_start.c reads them.
 *
 *     records_stage(records, NODE_RECORD_MAP, body);
 *     records_want_sync(records);
 *     ... replica_save_records(node);          // when the store has no room, they stay staged
 *     if (records_is_durable(records, NODE_RECORD_MAP, store_durable(store))) ...
 */
#ifndef DUNLIN_NODE_RECORDS_H
#define DUNLIN_NODE_RECORDS_H

#include "engine/data/node_record.h"
#include "engine/store/store.h"

/* The zero value has nothing staged. */
struct records {
    struct staged_record {
        struct buffer key, value; /* an empty value removes the record */
        uint64_t sequence;        /* The sequence number of the last batch that had the record. */
    } list[NODE_RECORD_COUNT];
    uint32_t staged; /* a bit for each kind */
    bool wants_sync;
};

void records_deinit(struct records *records);
/* Copies the body, in the record's current version. It replaces one that is staged already. */
void records_stage(struct records *records, enum node_record_kind kind, struct bytes body);
void records_stage_removal(struct records *records, enum node_record_kind kind);
/* Somebody waits until what is staged is durable. */
void records_want_sync(struct records *records);
/* All that is staged. The batch borrows from the records. */
void records_fill_batch(const struct records *records, struct store_batch *batch);
/* The store has taken that batch. True when it is to be synced. */
MUST_USE bool records_note_written(struct records *records, uint64_t sequence);
/* Whether the record, as it was staged last, is within the store's durable sequence number. */
bool records_is_durable(const struct records *records, enum node_record_kind kind,
                        uint64_t durable);

#endif
