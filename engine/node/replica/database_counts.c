#include "engine/node/replica/database_counts.h"

#include "engine/base/mark.h"
#include "engine/data/entry_key.h"
#include "engine/node/replica/replica_state.h"

static_assert((int)DATABASES_MAX == (int)STORE_SUBTOTALS, "each database has a subtotal");

enum { RETRY_MILLISECONDS = 10 };

/* This runs for every key that comes or goes, so it does not decode the whole entry. */
static uint8_t database_of_entry(struct bytes entry) {
    CHECK(entry.size >= ENTRY_LEAF_PREFIX_SIZE && entry.data[0] == ENTRY_DATA);
    size_t leaf = ENTRY_LEAF_PREFIX_SIZE - 1;
    return full_key_split(full_key_in_leaf(bytes_slice(entry, leaf, entry.size - leaf))).database;
}

void database_counts_deinit(struct database_counts *counts) {
    live_scan_deinit(&counts->scan);
}

void database_counts_follow_version(struct node *node) {
    store_keep_subtotals(node->store,
                         cluster_allows(node, PROTOCOL_DEFAULTS) ? database_of_entry : NULL);
}

/* --- one partition ---------------------------------------------------------------------------- */

static uint32_t page_of(const struct node *node, uint32_t key_class, uint32_t partition) {
    return key_class * node->config.partition_count + partition;
}

static bool lacks_counts(const struct node *node, uint32_t partition) {
    for (uint32_t i = 0; i < KEY_CLASSES; i++) {
        if (store_subtotals(node->store, page_of(node, i, partition)) == NULL)
            return true;
    }
    return false;
}

static void begin_scan(struct node *node, struct database_counts *counts) {
    struct buffer prefix = {0};
    entry_key_partition_prefix((uint16_t)counts->partition, &prefix);
    live_scan_begin(&counts->scan, buffer_bytes(&prefix), LIVE_SCAN_SUMMARIES,
                    number_of_pool(NUMBER_DATABASE_COUNTS, ++counts->scans, 0));
    buffer_deinit(&prefix);
    memset(counts->counted, 0, sizeof counts->counted);
    counts->recounts_before = node->replica->recount.begun;
    counts->is_scanning = true;
}

void database_counts_note_write(struct node *node, const struct store_batch *batch) {
    struct database_counts *counts = &node->replica->database_counts;
    if (!batch->has_tally || batch->count == 0)
        return;
    uint32_t page = batch->tally.tally / STORE_TALLIES_PER_PAGE;
    if (page % node->config.partition_count != counts->partition)
        return;
    /* Streaming writes several objects with one change, and the cursor may lie between them. */
    if (batch->tally.count > 1) {
        counts->is_scanning = false;
    } else if (batch->tally.count != 0 &&
               live_scan_misses(&counts->scan, node->store, batch->entries[0].key)) {
        MARK(node, DATABASE_COUNT_MEETS_WRITE);
        counts->counted[page / node->config.partition_count]
                       [database_of_entry(batch->entries[0].key)] += batch->tally.count;
    }
}

/* STORE_ABSENT at the end of the partition. */
static enum store_status count_next(struct node *node, struct database_counts *counts) {
    struct store_entry entry;
    enum store_status status = live_scan_next(node, &counts->scan, &entry);
    if (status != STORE_OK)
        return status;
    struct entry_key key;
    struct object object;
    if (!entry_key_decode(entry.key, &key) || !object_decode(entry.value, &object))
        return STORE_CORRUPT;
    if (!live_scan_is_noted(&counts->scan, entry.key) && object_live_count(&object) > 0)
        counts->counted[keyspace_of(node, key.key)->key_class][database_of_entry(entry.key)]++;
    live_scan_pass(&counts->scan, entry.key);
    return STORE_OK;
}

/* Counts that do not add up to a tree's own stay unused. Scrubbing finds such a tree, and its
 * correction causes the next pass. */
static enum store_status save_counts(struct node *node, const struct database_counts *counts) {
    enum store_status status = STORE_OK;
    for (uint32_t i = 0; i < KEY_CLASSES && status == STORE_OK; i++) {
        uint32_t page = page_of(node, i, counts->partition);
        if (store_subtotals(node->store, page) == NULL)
            status = store_set_subtotals(node->store, page, counts->counted[i], node->now);
    }
    MARK_IF(node, status == STORE_OK, DATABASES_COUNTED, .partition = counts->partition);
    return status;
}

/* --- a pass over all partitions --------------------------------------------------------------- */

/* A recount, which follows each damage and each drop of a partition, would spoil the counts. */
static bool may_count(struct node *node) {
    struct store_damage damage;
    return node->phase == NODE_SERVING && store_keeps_subtotals(node->store) &&
           store_condition(node->store) == STORE_CONDITION_SOUND &&
           node->replica->recount.left == 0 && !store_next_damage(node->store, 0, &damage);
}

static void schedule(struct node *node, struct duration pause) {
    struct task *task = &node->replica->database_counts.task;
    task->timer.kind = TASK_DATABASE_COUNTS;
    scheduler_wake_at(&node->scheduler, task, GROUP_ANTI_ENTROPY, instant_after(node->now, pause));
}

/* False when the pass has ended. */
static bool find_partition(struct node *node, struct database_counts *counts) {
    while (counts->partition < node->config.partition_count &&
           !lacks_counts(node, counts->partition))
        counts->partition++;
    counts->is_passing = counts->partition < node->config.partition_count;
    counts->has_passed = !counts->is_passing;
    return counts->is_passing;
}

void database_counts_look(struct node *node) {
    struct database_counts *counts = &node->replica->database_counts;
    uint64_t lost = store_subtotals_lost(node->store);
    if ((counts->has_passed && counts->lost_before == lost) || !may_count(node))
        return;
    if (!counts->is_passing) {
        counts->lost_before = lost;
        counts->partition = 0;
        if (!find_partition(node, counts))
            return;
    }
    schedule(node, (struct duration){0});
}

static enum store_status advance(struct node *node, struct database_counts *counts) {
    if (!counts->is_scanning || counts->recounts_before != node->replica->recount.begun)
        begin_scan(node, counts);
    enum store_status status = count_next(node, counts);
    if (status != STORE_ABSENT && status != STORE_CORRUPT)
        return status;
    counts->is_scanning = false;
    status = status == STORE_ABSENT ? save_counts(node, counts) : STORE_OK;
    if (status == STORE_OK) {
        counts->partition++;
        (void)find_partition(node, counts);
    }
    return status;
}

void database_counts_continue(struct node *node) {
    struct database_counts *counts = &node->replica->database_counts;
    if (!counts->is_passing || !may_count(node)) {
        counts->is_scanning = false;
        return;
    }
    enum store_status status;
    do
        status = advance(node, counts);
    while (status == STORE_OK && counts->is_passing && scheduler_goes_on(&node->scheduler));
    if (counts->is_passing && status != STORE_NEED_BLOCK)
        schedule(node, duration_of_milliseconds(status == STORE_OK ? 0 : RETRY_MILLISECONDS));
}
