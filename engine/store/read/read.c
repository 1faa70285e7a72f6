#include "engine/store/read/read.h"

#include "engine/base/disk_status.h"
#include "engine/base/memory.h"
#include "engine/store/read/read_state.h"

struct read *read_create(void) {
    return memory_allocate_zeroed(1, sizeof(struct read));
}

void read_destroy(struct store *store) {
    struct read *read = store->read;
    store_scans_deinit(store);
    CHECK(read->cursors == NULL && read->snapshot == NULL);
    store_abandoned_deinit(store);
    read_ahead_pool_deinit(&read->aheads);
    value_windows_deinit(&read->windows);
    lookup_notes_deinit(&read->lookups);
    arena_deinit(&read->prefetched.keys);
    memory_release(read);
}

uint64_t read_count(const struct store *store) {
    return store->read->count;
}

/* A read that fails once is asked for once more before its waiters are told. A recovery takes
 * its time. A block that the system refuses to read is not lost: its readers wait if the shortage
 * may pass. Otherwise the store fails, and leaves its files as they are. */
static bool is_read_again(struct store *store, struct block_fetch *fetch,
                          const struct disk_done *done, struct effects *effects) {
    if (store->live->phase == STORE_PHASE_RECOVERING)
        return trouble_asks_again(store, &fetch->failures, "read", table_file_id(fetch->file),
                                  done->status, effects);
    if (trouble_may_pass(store, done->status)) {
        if (!trouble_waits(&store->live->troubles, TROUBLE_READ))
            trouble_note(store, TROUBLE_READ, "read", table_file_id(fetch->file), done->status,
                         effects);
        return true;
    }
    bool is_refused = disk_status_is_refusal(done->status);
    if (done->status != DISK_ERROR && !is_refused)
        return false;
    if (fetch->failures++ == 0) {
        block_reads_repeat(&store->cache->reads, fetch, effects);
        return true;
    }
    if (is_refused)
        live_fail_disk(store, "read", table_file_id(fetch->file), done->status);
    return is_refused;
}

void read_repeat_refused(struct store *store, struct effects *effects) {
    if (!trouble_waits(&store->live->troubles, TROUBLE_READ))
        block_reads_repeat_all(&store->cache->reads, effects);
}

void read_on_block(struct store *store, struct disk_wait *wait, const struct disk_done *done,
                   struct effects *effects) {
    struct block_fetch *fetch = wait->owner;
    if (is_read_again(store, fetch, done, effects))
        return;
    struct table_file *file = block_reads_on_done(&store->cache->reads, fetch, done->status,
                                                  done->bytes, cache_kept(store->cache));
    live_release_table(store, file);
    if (store->live->troubles.of[TROUBLE_READ].failures > 0 &&
        !trouble_waits(&store->live->troubles, TROUBLE_READ)) {
        block_reads_repeat_all(&store->cache->reads, effects);
        trouble_over(store, TROUBLE_READ, effects);
    }
}

static void check_cursors(const struct read *read) {
    const struct store_cursor *previous = NULL;
    for (const struct store_cursor *cursor = read->cursors; cursor != NULL; cursor = cursor->next) {
        CHECK(cursor->previous == previous);
        CHECK(cursor->attached == (cursor->version != NULL));
        CHECK(cursor->snapshot == NULL || cursor->snapshot->references > 0);
        previous = cursor;
    }
}

void read_check(const struct store *store) {
    const struct read *read = store->read;
    const struct read_ahead *previous = NULL;
    for (const struct read_ahead *ahead = read->abandoned; ahead != NULL;
         ahead = ahead->next_abandoned) {
        CHECK(ahead->previous_abandoned == previous);
        CHECK(ahead->abandoned && read_ahead_is_reading(ahead));
        previous = ahead;
    }
    check_cursors(read);
    read_check_rows(store);
    for (uint32_t i = 0; read->scans != NULL && i < STORE_SCANS_MAX; i++)
        CHECK(!read->scans[i].waits || read->scans[i].cursor != NULL);
}
