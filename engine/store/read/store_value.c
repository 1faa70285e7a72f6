/* From a reference to its value, through the cache like any block. */
#include "engine/store/read/read_state.h"

enum { VALUES_AHEAD_MAX = 16, VALUES_AHEAD_BYTES_MAX = BLOCK_ARRIVALS_BYTES_MAX / 2 };

enum store_status store_value_at_hand(struct store *store, struct version *version,
                                      struct bytes key, const struct value_reference *reference,
                                      struct lent_block *lent, struct bytes *value) {
    const struct table_file *file = version_value_table(version, reference);
    if (file == NULL)
        return STORE_ABSENT;
    bool is_there = store_block_at_hand(store, file, &reference->block, lent) &&
                    block_find_value(lent->contents, key, value);
    return is_there ? STORE_OK : STORE_NEED_BLOCK;
}

/* A block that is in memory all the same does not hold the key. */
enum store_status store_ask_for_value(struct store *store, struct version *version,
                                      struct bytes key, const struct value_reference *reference,
                                      uint64_t waiter, struct effects *effects) {
    struct table_file *file = version_value_table(version, reference);
    struct block_reads *reads = &store->cache->reads;
    struct lent_block lent;
    store->figures.cache_misses++;
    if (!cache_find(store->cache, file->number, reference->block.offset, &lent) &&
        !block_reads_take_failure(reads, waiter, file->number, reference->block.offset))
        return block_reads_ask(reads, file, &reference->block, waiter, effects) ? STORE_NEED_BLOCK
                                                                                : STORE_BUSY;
    quarantine_value(store, file, &reference->block, key, effects);
    quarantine_wait(store, waiter);
    return STORE_NEED_BLOCK;
}

/* Neighbours in key order lie in different files, so their reads go out together. A cursor asks for
 * no more than it has used so far. */
static void ask_ahead(struct store_cursor *cursor, struct effects *effects) {
    struct cache *cache = cursor->store->cache;
    struct value_reference next[VALUES_AHEAD_MAX];
    uint32_t most = cursor->values_met < VALUES_AHEAD_MAX ? cursor->values_met : VALUES_AHEAD_MAX;
    uint32_t count = value_references_after(&cursor->merge.current->run.block, next, most);
    uint64_t room = cache->bytes_max / READ_AHEAD_CACHE_DIVISOR;
    room = room < VALUES_AHEAD_BYTES_MAX ? room : VALUES_AHEAD_BYTES_MAX;
    for (uint32_t i = 0; i < count && next[i].block.size <= room; i++) {
        struct table_file *file = version_value_table(cursor->version, &next[i]);
        struct lent_block lent;
        room -= next[i].block.size;
        if (file != NULL && !cache_find(cache, file->number, next[i].block.offset, &lent))
            block_reads_ask_ahead(&cache->reads, file, &next[i].block, effects);
    }
}

enum store_status store_cursor_follow(struct store_cursor *cursor, uint64_t waiter,
                                      struct effects *effects) {
    struct merge *merge = &cursor->merge;
    struct value_reference reference = value_reference_of(merge->value);
    if (cursor->takes_summaries && value_reference_summary(merge->value).size > 0) {
        merge->value = value_reference_summary(merge->value);
        return version_value_table(cursor->version, &reference) != NULL ? STORE_OK : STORE_ABSENT;
    }
    struct lent_block lent;
    enum store_status status = store_value_at_hand(cursor->store, cursor->version, merge->key,
                                                   &reference, &lent, &merge->value);
    if (status == STORE_OK) {
        block_acquire(lent.block);
        block_release(cursor->value);
        cursor->value = lent.block;
        cursor->values_met++;
    }
    if (status != STORE_NEED_BLOCK)
        return status;
    /* First, so that they have mostly come when the waiter is woken. */
    if (!cursor->reverse)
        ask_ahead(cursor, effects);
    merge_step_back(merge);
    return store_ask_for_value(cursor->store, cursor->version, merge->key, &reference, waiter,
                               effects);
}
