/* Where the blocks come from that a cursor walks through: the cache, a read of its own, or, when it
 * goes through a table from block to block, larger reads ahead of it. */
#include "engine/base/memory.h"
#include "engine/base/prefetch.h"
#include "engine/store/read/read_state.h"

static void abandon(struct store *store, struct read_ahead *ahead) {
    if (!read_ahead_is_reading(ahead)) {
        read_ahead_destroy(&store->read->aheads, ahead);
        return;
    }
    ahead->abandoned = true;
    ahead->next_abandoned = store->read->abandoned;
    if (ahead->next_abandoned != NULL)
        ahead->next_abandoned->previous_abandoned = ahead;
    store->read->abandoned = ahead;
}

static void forget_abandoned(struct store *store, struct read_ahead *ahead) {
    if (ahead->next_abandoned != NULL)
        ahead->next_abandoned->previous_abandoned = ahead->previous_abandoned;
    if (ahead->previous_abandoned != NULL)
        ahead->previous_abandoned->next_abandoned = ahead->next_abandoned;
    else
        store->read->abandoned = ahead->next_abandoned;
    read_ahead_destroy(&store->read->aheads, ahead);
}

void store_drop_read_ahead(struct store_cursor *cursor) {
    for (uint32_t i = 0; cursor->feeds != NULL && i < cursor->merge.count; i++) {
        if (cursor->feeds[i].ahead != NULL)
            abandon(cursor->store, cursor->feeds[i].ahead);
    }
    memory_release(cursor->feeds);
    cursor->feeds = NULL;
}

void store_abandoned_deinit(struct store *store) {
    while (store->read->abandoned != NULL) {
        struct table_file *file = store->read->abandoned->read_file;
        if (table_file_release(file))
            table_file_destroy(file);
        forget_abandoned(store, store->read->abandoned);
    }
}

static void on_read_ahead(struct store *store, struct disk_wait *wait, const struct disk_done *done,
                          struct effects *effects) {
    (void)effects;
    struct read_ahead *ahead = wait->owner;
    struct table_file *file = read_ahead_on_done(ahead, done->status, done->bytes);
    /* Also when the cursor has released its sources meanwhile, because it still waits. */
    if (ahead->waiter != 0)
        block_reads_add_ready(&store->cache->reads, ahead->waiter);
    ahead->waiter = 0;
    if (ahead->abandoned)
        forget_abandoned(store, ahead);
    live_release_table(store, file);
}

/* The row that the source's block belongs to; null for partitions of an index, and for the store
 * itself, which reads no more than it needs. */
static struct block_row *row_of(struct store_cursor *cursor, uint32_t source, uint64_t waiter) {
    const struct run_cursor *run = &cursor->merge.sources[source].run;
    if (run->handle.kind != BLOCK_DATA || waiter == BLOCK_WAITER_OWN)
        return NULL;
    if (cursor->feeds == NULL)
        cursor->feeds = memory_allocate_zeroed(cursor->merge.count, sizeof *cursor->feeds);
    return &cursor->feeds[source].row;
}

/* What was read for a short scan is kept for the next one. */
static void feed_and_keep(struct store *store, struct run_cursor *run, struct bytes raw) {
    struct table_file *file = run_cursor_table(run);
    struct buffer contents = block_pool_spare(&store->cache->pool, block_plain_size(raw));
    if (table_block_unpack(file->table, &run->handle, raw, &contents) != TABLE_OK) {
        buffer_deinit(&contents);
        run_cursor_feed_raw(run, raw);
        return;
    }
    struct block *block = block_create(&store->cache->pool, &contents);
    struct lent_block lent = block_lend(block);
    block_cache_put(cache_kept(store->cache), file->number, run->handle.offset,
                    block_acquire(block));
    run_cursor_feed_block(run, &lent);
    block_release(block);
}

static enum read_ahead_answer take_ahead(struct store_cursor *cursor, uint32_t source,
                                         uint64_t waiter, struct effects *effects) {
    struct run_cursor *run = &cursor->merge.sources[source].run;
    struct cursor_feed *feed = &cursor->feeds[source];
    struct bytes raw;
    if (feed->ahead == NULL)
        feed->ahead =
            read_ahead_create(&cursor->store->read->aheads, &cursor->store->tickets, on_read_ahead);
    enum read_ahead_answer answer = read_ahead_take(feed->ahead, &feed->row, run_cursor_table(run),
                                                    &run->handle, waiter, &raw, effects);
    if (answer == READ_AHEAD_DECLINES)
        block_row_met(&feed->row);
    if (answer == READ_AHEAD_READY && feed->row.is_long)
        run_cursor_feed_raw(run, raw);
    else if (answer == READ_AHEAD_READY)
        feed_and_keep(cursor->store, run, raw);
    return answer;
}

/* Asks the processor for what tells whether the next blocks are in the cache. */
static void expect_next(const struct store_cursor *cursor, const struct run_cursor *run) {
    const struct table_file *file = run_cursor_table(run);
    const struct block_cache *kept = cursor->store->cache->kept;
    struct block_handle next;
    /* Before the first there is none: a number beyond the last. */
    const uint32_t step = cursor->reverse ? UINT32_MAX : 1;
    if (run->handle.kind != BLOCK_DATA ||
        table_block_at(file->table, &run->window, run->position + step, &next) != TABLE_HAS_BLOCK)
        return;
    block_cache_expect(kept, file->number, next.offset);
    if (table_block_at(file->table, &run->window, run->position + 2 * step, &next) ==
        TABLE_HAS_BLOCK)
        block_cache_expect_later(kept, file->number, next.offset);
}

/* Asks the processor for a block's count of references and for both its ends. */
static inline void expect_block(const struct lent_block *lent) {
    prefetch(lent->block);
    prefetch(lent->contents.data);
    prefetch(lent->contents.data + lent->contents.size - 1);
}

/* Hands the source the block that it needs. STORE_NEED_BLOCK: it has been asked for. */
static enum store_status feed_block(struct store_cursor *cursor, uint32_t source, uint64_t waiter,
                                    struct effects *effects) {
    struct store *store = cursor->store;
    struct run_cursor *run = &cursor->merge.sources[source].run;
    struct table_file *file = run_cursor_table(run);
    struct lent_block lent;
    struct block_row *row = row_of(cursor, source, waiter);
    bool is_next = row != NULL && block_row_note(row, file, &run->handle, cursor->reverse,
                                                 store->config.cache_bytes);
    bool at_hand = store_block_at_hand(store, file, &run->handle, &lent);
    if (at_hand)
        expect_block(&lent);
    expect_next(cursor, run);
    if (at_hand) {
        if (is_next)
            block_row_met(row);
        run_cursor_feed_block(run, &lent);
        return STORE_OK;
    }
    if (row != NULL && block_row_reads_ahead(row)) {
        enum read_ahead_answer answer = take_ahead(cursor, source, waiter, effects);
        if (answer != READ_AHEAD_DECLINES)
            return answer == READ_AHEAD_READY ? STORE_OK : STORE_NEED_BLOCK;
    }
    enum store_status status = store_block(store, file, &run->handle, waiter, &lent, effects);
    if (status == STORE_OK)
        run_cursor_feed_block(run, &lent);
    return status;
}

enum store_status store_feed(struct store_cursor *cursor, uint64_t waiter,
                             struct effects *effects) {
    enum store_status worst = STORE_OK;
    for (uint32_t i = 0; i < cursor->merge.count; i++) {
        struct merge_source *source = &cursor->merge.sources[i];
        /* Ends: every block that is fed moves the source on. */
        while (merge_source_needs_block(source)) {
            if (run_cursor_pass_lost(&source->run))
                continue;
            enum store_status status = feed_block(cursor, i, waiter, effects);
            if (status != STORE_OK) {
                worst = worst == STORE_OK || status == STORE_CORRUPT ? status : worst;
                break;
            }
        }
    }
    return worst;
}
