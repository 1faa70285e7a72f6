/* The next key, for callers that keep no cursor: the store keeps a few, and finds the one that the
 * call continues. */
#include "engine/base/memory.h"
#include "engine/base/min_max.h"
#include "engine/store/read/read_state.h"
#include "engine/store/store_summary.h"

static void set_buffer(struct buffer *buffer, struct bytes bytes) {
    buffer_clear(buffer);
    buffer_append(buffer, bytes);
}

static void drop_scan(struct scan_state *scan) {
    if (scan->cursor != NULL)
        store_cursor_close(scan->cursor);
    scan->cursor = NULL;
    scan->waits = false;
}

void store_scans_deinit(struct store *store) {
    for (uint32_t i = 0; store->read->scans != NULL && i < STORE_SCANS_MAX; i++) {
        drop_scan(&store->read->scans[i]);
        buffer_deinit(&store->read->scans[i].prefix);
        buffer_deinit(&store->read->scans[i].from);
        buffer_deinit(&store->read->scans[i].last);
    }
    memory_release(store->read->scans);
    store->read->scans = NULL;
    store->read->scans_used = 0;
    buffer_deinit(&store->read->scan_from);
}

/* A scan that has answered is continued by anybody who asks for what comes after its answer. One
 * that waits is continued by the same question of the same waiter: it may have passed places where
 * something was written since, and whoever comes later must meet that. */
static bool scan_continues(const struct scan_state *scan, struct bytes prefix, struct bytes from,
                           bool after, uint64_t waiter) {
    if (scan->cursor == NULL || !bytes_equal(buffer_bytes(&scan->prefix), prefix))
        return false;
    if (scan->waits)
        return scan->waiter == waiter && scan->after == after &&
               bytes_equal(buffer_bytes(&scan->from), from);
    return after && bytes_equal(buffer_bytes(&scan->last), from);
}

static struct scan_state *older(struct scan_state *left, struct scan_state *right) {
    return left == NULL || right->used < left->used ? right : left;
}

/* The scan that these arguments continue, or else a place for a new one. One that waits has read
 * blocks that it would have to read again, so it makes way only when all places are taken by such:
 * with a small cache they would drive each other out for ever. */
static struct scan_state *choose_scan(struct store *store, struct bytes prefix, struct bytes from,
                                      bool after, uint64_t waiter) {
    struct scan_state *free = NULL, *idle = NULL, *waiting = NULL;
    uint32_t idle_count = 0;
    if (store->read->scans == NULL)
        store->read->scans = memory_allocate_zeroed(STORE_SCANS_MAX, sizeof *store->read->scans);
    for (uint32_t i = 0; i < STORE_SCANS_MAX; i++) {
        struct scan_state *scan = &store->read->scans[i];
        if (scan_continues(scan, prefix, from, after, waiter))
            return scan;
        if (scan->cursor == NULL) {
            free = free == NULL ? scan : free; /* the first: it is found again soonest */
        } else if (scan->waits) {
            waiting = older(waiting, scan);
        } else {
            idle = older(idle, scan);
            idle_count++;
        }
    }
    struct scan_state *chosen = idle != NULL && idle_count >= STORE_SCANS_KEPT ? idle : free;
    if (chosen == NULL)
        chosen = idle != NULL ? idle : waiting;
    drop_scan(chosen);
    store->read->scans_used =
        max_u32(store->read->scans_used, (uint32_t)(chosen - store->read->scans) + 1);
    return chosen;
}

static void begin_scan(struct store *store, struct scan_state *scan, struct bytes prefix,
                       struct bytes from, bool after) {
    struct buffer bound = {0};
    set_buffer(&scan->prefix, prefix);
    bool bounded = removed_ranges_prefix_end(prefix, &bound);
    scan->cursor = store_cursor_open_within(
        store, prefix, bounded ? buffer_bytes(&bound) : (struct bytes){0}, false);
    set_buffer(&bound, from);
    if (after)
        buffer_put_u8(&bound, 0);
    store_cursor_seek(scan->cursor, buffer_bytes(&bound));
    buffer_deinit(&bound);
}

static enum store_status scan_next(struct store *store, struct bytes prefix, struct bytes from,
                                   bool after, bool takes_summaries, uint64_t waiter,
                                   struct store_entry *entry, struct effects *effects) {
    /* First: `from` may be a key that a scan lent out. */
    set_buffer(&store->read->scan_from, from);
    from = buffer_bytes(&store->read->scan_from);
    struct scan_state *scan = choose_scan(store, prefix, from, after, waiter);
    scan->used = ++store->read->scan_uses;
    if (scan->cursor == NULL)
        begin_scan(store, scan, prefix, from, after);
    scan->after = after;
    scan->waiter = waiter;
    scan->cursor->takes_summaries = takes_summaries;
    enum store_status status = store_cursor_next(scan->cursor, waiter, entry, effects);
    scan->waits = status == STORE_NEED_BLOCK || status == STORE_BUSY;
    if (status == STORE_OK)
        set_buffer(&scan->last, entry->key);
    else if (scan->waits)
        set_buffer(&scan->from, from);
    else
        drop_scan(scan);
    return status;
}

enum store_status store_scan_all(struct store *store, struct bytes prefix, struct bytes from,
                                 bool after, uint64_t waiter, struct store_entry *entry,
                                 struct effects *effects) {
    return scan_next(store, prefix, from, after, false, waiter, entry, effects);
}

/* The first key that is not the store's own. */
static const uint8_t FIRST_KEY[] = {1};

static enum store_status scan_for_owner(struct store *store, struct bytes prefix, struct bytes from,
                                        bool after, bool takes_summaries, uint64_t waiter,
                                        struct store_entry *entry, struct effects *effects) {
    CHECK(waiter != BLOCK_WAITER_OWN && (prefix.size == 0 || prefix.data[0] != 0));
    if (store->live->phase != STORE_PHASE_SERVING)
        return store->live->phase == STORE_PHASE_FAILED ? STORE_FAILED : STORE_BUSY;
    if (from.size == 0 || from.data[0] == 0) {
        from = bytes_of(FIRST_KEY, sizeof FIRST_KEY);
        after = false;
    }
    return scan_next(store, prefix, from, after, takes_summaries, waiter, entry, effects);
}

enum store_status store_scan(struct store *store, struct bytes prefix, struct bytes from,
                             bool after, uint64_t waiter, struct store_entry *entry,
                             struct effects *effects) {
    return scan_for_owner(store, prefix, from, after, false, waiter, entry, effects);
}

enum store_status store_scan_summaries(struct store *store, struct bytes prefix, struct bytes from,
                                       bool after, uint64_t waiter, struct store_entry *entry,
                                       struct effects *effects) {
    return scan_for_owner(store, prefix, from, after, true, waiter, entry, effects);
}

struct bytes store_scan_position(const struct store *store, uint64_t waiter) {
    for (uint32_t i = 0; i < store->read->scans_used; i++) {
        const struct scan_state *scan = &store->read->scans[i];
        if (scan->waits && scan->waiter == waiter)
            return store_cursor_position(scan->cursor);
    }
    return (struct bytes){0};
}
