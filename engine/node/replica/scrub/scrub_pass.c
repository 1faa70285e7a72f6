/* The background scrub: when a pass over all trees and tables begins, and how it goes on. */
#include "engine/base/hash.h"
#include "engine/base/mark.h"
#include "engine/base/min_max.h"
#include "engine/node/core/core.h"
#include "engine/node/replica/replica_state.h"
#include "engine/node/replica/scrub/scrub_bookmark.h"

enum {
    FIRST_PASS_SECONDS = 600, /* after a start, when hints and repairs have had their turn */
    BOOKMARK_SECONDS = 60,
    PARTITION_BYTES = 4096, /* what comparing a partition's leaves counts as, for the rate */
};

/* Each process begins elsewhere, so a node that restarts often still comes to every partition. */
void scrub_start(struct node *node) {
    struct scrub *scrub = &node->replica->scrub;
    for (uint32_t lane = 0; lane < SCRUB_LANES; lane++)
        scrub->tasks[lane].timer = (struct deadline){.kind = TASK_SCRUB, .owner = lane};
    scrub->partition = (uint32_t)(hash_mix(node->identity.actor, 0) % node->config.partition_count);
    scrub->seeks_bookmark = !store_was_born(node->store);
    uint64_t wait = min_u64(node->config.scrub_interval.nanoseconds,
                            duration_of_seconds(FIRST_PASS_SECONDS).nanoseconds);
    if (wait > 0)
        scrub_schedule(node, SCRUB_IN_BACKGROUND, (struct duration){wait});
}

static void leave_bookmark(struct node *node, struct scrub *scrub) {
    CHECK(scrub->pin == NULL); /* Otherwise the table has yet to be read. */
    scrub->has_bookmark = true;
    scrub->bookmark_due = instant_after(node->now, duration_of_seconds(BOOKMARK_SECONDS));
    scrub_bookmark_write(node, &(struct scrub_bookmark){.written = node->wall,
                                                        .partition = scrub->partition,
                                                        .left = scrub->left,
                                                        .table = scrub->table.file.number});
}

/* Returns whether a pass is due now. One that was asked for meanwhile covers everything. */
static bool follow_bookmark(struct node *node, struct scrub *scrub) {
    struct scrub_bookmark bookmark;
    enum store_status status =
        scrub_bookmark_read(node, number_of_pool(NUMBER_SCRUB, 0, SCRUB_IN_BACKGROUND), &bookmark);
    scrub->seeks_bookmark = status == STORE_NEED_BLOCK;
    if (status != STORE_OK)
        return !scrub->seeks_bookmark;
    scrub->has_bookmark = true;
    scrub->bookmark_due = node->now;
    if (scrub->left > 0 || scrub->is_restored)
        return true;
    scrub->partition = bookmark.partition;
    scrub->left = bookmark.left;
    scrub->table.file.number = bookmark.table;
    uint64_t age = node->wall.milliseconds - bookmark.written.milliseconds;
    uint64_t interval =
        node->config.scrub_interval.nanoseconds / duration_of_milliseconds(1).nanoseconds;
    if (bookmark.left > 0 || age >= interval)
        return true;
    scrub_schedule(node, SCRUB_IN_BACKGROUND, duration_of_milliseconds(interval - age));
    return false;
}

static void begin_pass(struct node *node, struct scrub *scrub) {
    scrub->left = node->config.partition_count;
    scrub->table.file.number = 0;
    scrub->bookmark_due =
        instant_after(node->now, duration_of_seconds(scrub->has_bookmark ? 0 : BOOKMARK_SECONDS));
}

void scrub_all(struct node *node) {
    begin_pass(node, &node->replica->scrub);
    scrub_schedule(node, SCRUB_IN_BACKGROUND, (struct duration){0});
}

static void rest(struct node *node, struct scrub *scrub, uint64_t bytes) {
    uint64_t second = duration_of_seconds(1).nanoseconds;
    scrub->rests_until =
        instant_after(node->now, (struct duration){bytes * second / node->config.scrub_rate});
    scheduler_note_bulk(&node->scheduler, BULK_SCRUB, bytes);
    struct instant turn = scheduler_bulk_due(&node->scheduler, BULK_SCRUB);
    if (instant_before(scrub->rests_until, turn))
        scrub->rests_until = turn;
}

static void check_next_tree(struct node *node, struct scrub *scrub) {
    enum tree_verdict verdict =
        scrub_advance(node, SCRUB_IN_BACKGROUND, (uint16_t)scrub->partition, TREE_CHECK_ALL_LEAVES);
    if (verdict != TREE_IS_UNREADABLE)
        rest(node, scrub,
             scrub->checks[SCRUB_IN_BACKGROUND].slice_bytes +
                 (verdict == TREE_IS_RIGHT ? PARTITION_BYTES : 0));
    if (scrub_is_settled(verdict)) {
        scrub->partition = (scrub->partition + 1) % node->config.partition_count;
        /* The last partition stands for the tables too. */
        if (scrub->left > 1)
            scrub->left--;
        else
            scrub->table.file.number = UINT64_MAX;
    }
    scrub_go_on(node, SCRUB_IN_BACKGROUND, verdict);
}

/* Caches may have answered for the trees. A table with an unreadable block is read again. */
static void await_table(struct node *node, struct scrub *scrub) {
    enum disk_status status;
    struct bytes none;
    if (store_pin_outcome(scrub->pin, &status, &none)) {
        store_pin_close(scrub->pin);
        scrub->pin = NULL;
        scrub->table.file.number += status != DISK_OK && scrub->table.file.number != 0;
        rest(node, scrub, scrub->table.size);
    }
    scrub_schedule(node, SCRUB_IN_BACKGROUND, duration_of_milliseconds(SCRUB_RETRY_MILLISECONDS));
}

static void continue_pass(struct node *node, struct scrub *scrub) {
    if (scrub->seeks_bookmark && !follow_bookmark(node, scrub))
        return;
    if (scrub->left == 0)
        begin_pass(node, scrub);
    if (scrub->pin == NULL && instant_reached(node->now, scrub->bookmark_due))
        leave_bookmark(node, scrub);
    if (scrub->pin == NULL && scrub->table.file.number == 0) {
        check_next_tree(node, scrub);
        return;
    }
    if (scrub->pin == NULL)
        scrub->pin = store_pin_scrub_older(node->store, &scrub->table, node->effects);
    if (scrub->pin != NULL) {
        await_table(node, scrub);
        return;
    }
    scrub->left = 0;
    scrub->table.file.number = 0;
    if (scrub->has_bookmark)
        leave_bookmark(node, scrub);
    MARK(node, SCRUB_ENDED);
    node->figures.scrubs++;
    if (node->config.scrub_interval.nanoseconds > 0)
        scrub_schedule(node, SCRUB_IN_BACKGROUND, node->config.scrub_interval);
}

/* --- both lanes ------------------------------------------------------------------------------- */

void scrub_continue(struct node *node, enum scrub_lane lane) {
    struct scrub *scrub = &node->replica->scrub;
    if (scrub->mismatch != 0)
        scrub_go_on(node, lane, TREE_IS_WRONG);
    else if (lane == SCRUB_ON_DEMAND && scrub->demands.count > 0)
        scrub_serve_demand(node, scrub);
    else if (lane == SCRUB_IN_BACKGROUND && node->phase == NODE_SERVING)
        continue_pass(node, scrub);
}

/* The check that waited may have ended meanwhile. Its lane must go on all the same. */
void scrub_wake(struct node *node, uint64_t waiter) {
    enum scrub_lane lane = (enum scrub_lane)number_index(waiter);
    CHECK(lane < SCRUB_LANES);
    const struct scrub *scrub = &node->replica->scrub;
    if (lane == SCRUB_ON_DEMAND || scrub->left > 0 || scrub->seeks_bookmark)
        scrub_schedule(node, lane, (struct duration){0});
}
