/* database_counts: keeps the count of each database's keys in each Merkle tree.
 *
 * The counts are the store's subtotals (store_subtotals.h), so a write keeps them right by itself.
 * A tree lacks them if it has keys from before cluster version 14, and after a recount has
 * corrected it. This module then counts the tree's partition in the background, while writes go
 * on. What it has finished is in the log, so a restart goes on with the rest.
 *
 *     database_counts_follow_version(node);
 *     database_counts_look(node);                  // with each heartbeat
 *     database_counts_note_write(node, &batch);    // with every write while it scans
 */
#ifndef DUNLIN_NODE_DATABASE_COUNTS_H
#define DUNLIN_NODE_DATABASE_COUNTS_H

#include "engine/node/core/key_class.h"
#include "engine/node/core/scheduler.h"
#include "engine/node/replica/scrub/live_scan.h"
#include "engine/store/store_subtotals.h"

struct node;

struct database_counts {
    /* No tree lacked its counts when the last pass ended, or else it could not be counted. */
    bool has_passed;
    uint64_t lost_before; /* store_subtotals_lost(), when that pass began */

    bool is_passing, is_scanning;
    uint32_t partition;
    uint64_t scans, recounts_before;
    struct live_scan scan;
    int64_t counted[KEY_CLASSES][STORE_SUBTOTALS];
    struct task task;
};

void database_counts_deinit(struct database_counts *counts);
void database_counts_follow_version(struct node *node);
/* Begins a pass over the partitions if one is needed, or wakes the one that runs. */
void database_counts_look(struct node *node);
void database_counts_note_write(struct node *node, const struct store_batch *batch);
/* A slice of TASK_DATABASE_COUNTS. */
void database_counts_continue(struct node *node);

#endif
