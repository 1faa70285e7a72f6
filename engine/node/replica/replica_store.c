/* The way into the store, for data and for the node's own records. */
#include "engine/base/mark.h"
#include "engine/data/entry_key.h"
#include "engine/node/core/narration.h"
#include "engine/node/replica/replica_state.h"

static bool has_object(const struct store_batch *batch) {
    for (uint32_t i = 0; i < batch->count; i++) {
        uint8_t space = batch->entries[i].key.data[0];
        if ((space == ENTRY_DATA || space == ENTRY_HINT) && !batch->entries[i].removed)
            return true;
    }
    return false;
}

/* Deletes, their collection and the node's own records may use the disk's reserve. */
static bool adds_data(const struct store_batch *batch) {
    return has_object(batch) && gc_tombstone_entry_in(batch) == NULL;
}

bool replica_lacks_space(const struct node *node) {
    return store_condition(node->store) == STORE_CONDITION_FULL;
}

bool replica_may_use_reserve(const struct node *node) {
    enum { DELETES_KEEP_PERCENT = 50 };
    return replica_lacks_space(node) && store_has_reserve_left(node->store, DELETES_KEEP_PERCENT);
}

/* The group that will have to remove what the batch writes; GROUP_COUNT: none. A deadline that only
 * moves adds nothing. */
static enum task_group remover_of(const struct store_batch *batch) {
    int32_t deadlines = 0;
    for (uint32_t i = 0; i < batch->count; i++) {
        const struct store_entry *entry = &batch->entries[i];
        if (entry->key.data[0] == ENTRY_GRAVE && !entry->removed)
            return GROUP_TOMBSTONES;
        if (entry->key.data[0] == ENTRY_DEADLINE)
            deadlines += entry->removed ? -1 : 1;
    }
    return deadlines > 0 ? GROUP_EXPIRY : GROUP_COUNT;
}

/* Removals have no bytes to count by, so each counts as an entry of its own. */
static uint64_t work_of_write(const struct store_batch *batch) {
    uint64_t work = SCHEDULER_ENTRY_WORK;
    for (uint32_t i = 0; i < batch->count; i++)
        work += i > 0 && batch->entries[i].removed ? SCHEDULER_ENTRY_WORK
                                                   : batch->entries[i].value.size;
    return work;
}

static enum store_status write_batch(struct node *node, const struct store_batch *batch,
                                     uint64_t *sequence) {
    enum store_status status = has_object(batch)
                                   ? store_write(node->store, batch, node->now, sequence)
                                   : store_write_undelayed(node->store, batch, node->now, sequence);
    if (status == STORE_OK) {
        node->replica->last_sequence = *sequence;
        module_wake(node, MODULE_CLOCK_LEAD);
        scheduler_count(&node->scheduler, work_of_write(batch));
        recount_note_write(node, batch);
        if (node->replica->database_counts.is_scanning)
            database_counts_note_write(node, batch);
        scrub_note_write(&node->replica->scrub, node->store, batch);
        gc_on_write(node, batch);
        narrate_entries(node, batch);
        for (uint32_t i = 0; node->marks != NULL && i < batch->count; i++)
            MARK(node, ENTRY_STORED, .key = batch->entries[i].key, .value = batch->entries[i].value,
                 .number = *sequence);
    }
    return status;
}

enum store_status replica_store_write(struct node *node, const struct store_batch *batch,
                                      uint64_t *sequence) {
    if (adds_data(batch) && !store_admits_data(node->store))
        return STORE_FULL;
    enum task_group remover = remover_of(batch);
    if (remover != GROUP_COUNT && !scheduler_admits(&node->scheduler, remover)) {
        MARK(node, WRITE_WAITS_FOR_REMOVAL);
        return STORE_BUSY;
    }
    enum store_status status = replica_store_collect(node, batch, sequence);
    if (remover != GROUP_COUNT && status == STORE_OK)
        scheduler_note_added(&node->scheduler, remover);
    return status;
}

enum store_status replica_store_collect(struct node *node, const struct store_batch *batch,
                                        uint64_t *sequence) {
    voting_note_batch(node, batch);
    enum store_status status =
        node->replica->records.staged == 0 ? STORE_OK : replica_save_records(node);
    status = status == STORE_OK ? write_batch(node, batch, sequence) : status;
    if (status == STORE_OK)
        node->replica->rollback.last_write = *sequence;
    return status;
}

void replica_save_again(struct node *node) {
    node->replica->loss.incomplete.is_unsaved = true;
    node->replica->trust.unsaved = true;
    horizon_save_again(node);
    node->replica->clock_lead.due = (struct instant){0};
    node->replica->former.unsaved = true;
    node->replica->conversion.unsaved = !node->replica->conversion.is_due;
    module_wake(node, MODULE_CONVERSION);
    voting_save(node);
    rollback_save_again(node);
}

bool replica_has_unsaved_records(const struct node *node) {
    const struct replica *replica = node->replica;
    return replica->records.staged != 0 || replica->trust.unsaved || horizon_is_unsaved(node) ||
           replica->former.unsaved || loss_is_unsaved(node);
}

enum store_status replica_save_records(struct node *node) {
    struct records *records = &node->replica->records;
    /* During the start these have not been read yet. */
    if (node->phase != NODE_RECOVERING) {
        replica_stage_trust(node);
        former_layout_stage(node);
        horizon_stage(node);
        loss_stage(node);
    }
    if (records->staged == 0)
        return STORE_OK;
    struct store_batch batch;
    uint64_t sequence;
    records_fill_batch(records, &batch);
    enum store_status status = write_batch(node, &batch, &sequence);
    if (status == STORE_OK && records_note_written(records, sequence))
        store_want_durable(node->store, sequence);
    return status;
}

enum store_status replica_save_watermark(struct node *node, struct timestamp removed) {
    if (horizon_is_saved_for(node, removed))
        return STORE_OK;
    horizon_save_again(node);
    return replica_save_records(node);
}

enum store_status replica_get_to_collect(struct node *node, const struct placement *place,
                                         struct bytes key, uint64_t waiter, struct bytes *value) {
    enum store_status status = replica_find(node, place, 0, key, waiter, value);
    if (status == STORE_CORRUPT && value->size > 0 && only_copy_is_here(node, place))
        return status;
    return replica_take_older(status, *value);
}

void replica_stage_record(struct node *node, enum node_record_kind kind, struct bytes body) {
    records_stage(&node->replica->records, kind, body);
    records_want_sync(&node->replica->records);
}

bool replica_record_is_durable(const struct node *node, enum node_record_kind kind) {
    return records_is_durable(&node->replica->records, kind, store_durable(node->store));
}
