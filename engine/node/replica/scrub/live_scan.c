#include "engine/node/replica/scrub/live_scan.h"

#include "engine/node/replica/replica_state.h"

static void assign(struct buffer *to, struct bytes bytes) {
    buffer_clear(to);
    buffer_append(to, bytes);
}

void live_scan_begin(struct live_scan *scan, struct bytes prefix, enum live_scan_depth depth,
                     uint64_t waiter) {
    CHECK(waiter != scan->waiter && prefix.size > 0);
    scan->waiter = waiter;
    scan->depth = depth;
    assign(&scan->prefix, prefix);
    buffer_clear(&scan->cursor);
    buffer_clear(&scan->noted);
}

void live_scan_deinit(struct live_scan *scan) {
    buffer_deinit(&scan->prefix);
    buffer_deinit(&scan->cursor);
    buffer_deinit(&scan->noted);
}

enum store_status live_scan_next(struct node *node, const struct live_scan *scan,
                                 struct store_entry *entry) {
    bool has_passed = scan->cursor.size > 0;
    struct bytes prefix = buffer_bytes(&scan->prefix);
    struct bytes from = has_passed ? buffer_bytes(&scan->cursor) : prefix;
    if (scan->depth == LIVE_SCAN_VALUES)
        return replica_scan(node, prefix, from, has_passed, scan->waiter, entry);
    return replica_scan_summaries(node, prefix, from, has_passed, scan->waiter, entry);
}

void live_scan_pass(struct live_scan *scan, struct bytes entry) {
    assign(&scan->cursor, entry);
}

/* A scan of the store that begins again at the cursor meets writes that it had passed. */
bool live_scan_is_noted(const struct live_scan *scan, struct bytes entry) {
    return bytes_compare(entry, buffer_bytes(&scan->noted)) <= 0;
}

/* While the store's scan waits for a block it may have passed removed entries, and it does not
 * look back. */
bool live_scan_misses(struct live_scan *scan, const struct store *store, struct bytes entry) {
    if (live_scan_is_noted(scan, entry))
        return true;
    if (bytes_compare(entry, buffer_bytes(&scan->cursor)) > 0 &&
        bytes_compare(entry, store_scan_position(store, scan->waiter)) >= 0)
        return false;
    assign(&scan->noted, entry);
    return true;
}
