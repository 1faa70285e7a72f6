/* live_scan: a scan that sums entries up while writes go on.
 *
 *     entries    a b c d | e f g h
 *                 passed ^ cursor
 *
 * The user adds each entry that is not noted, and the change of each write that the scan misses.
 * At the end, its sums are those of what the store holds then.
 *
 *     live_scan_begin(&scan, prefix, LIVE_SCAN_VALUES, waiter);
 *     while (live_scan_next(node, &scan, &entry) == STORE_OK)
 *         live_scan_pass(&scan, entry.key);
 */
#ifndef DUNLIN_NODE_LIVE_SCAN_H
#define DUNLIN_NODE_LIVE_SCAN_H

#include "engine/store/store.h"

struct node;

/* A summary (object_summary.h) has all that trees and indexes need. */
enum live_scan_depth { LIVE_SCAN_SUMMARIES, LIVE_SCAN_VALUES };

struct live_scan {
    enum live_scan_depth depth;
    uint64_t waiter;
    struct buffer prefix;
    struct buffer cursor; /* the last entry that was passed; empty before the first */
    struct buffer noted;  /* the greatest entry whose write was missed */
};

/* Each scan needs a new waiter, or it could continue where a former one has waited. */
void live_scan_begin(struct live_scan *scan, struct bytes prefix, enum live_scan_depth depth,
                     uint64_t waiter);
void live_scan_deinit(struct live_scan *scan);
/* Gives the same entry again until it is passed. */
MUST_USE enum store_status live_scan_next(struct node *node, const struct live_scan *scan,
                                          struct store_entry *entry);
void live_scan_pass(struct live_scan *scan, struct bytes entry);
/* Whether the entry is already in the sums, as a write that was missed. */
bool live_scan_is_noted(const struct live_scan *scan, struct bytes entry);
/* Called for each write below the prefix. True when the user must add its change. */
MUST_USE bool live_scan_misses(struct live_scan *scan, const struct store *store,
                               struct bytes entry);

#endif
