/* recount: counts anew what a partition's trees sum up, from what is readable, while writes go on.
 *
 * What the tallies differ by from the sums (live_scan.h) is then written as a change to them. Until
 * then no member may compare the partition's trees.
 *
 * On its way it clears away what was left of keys that have other owners now.
 *
 *     recount_want(node, partition);
 *     recount_note_write(node, &batch);       // with every write
 *     status = recount_advance(node);         // until recount.left is 0
 */
#ifndef DUNLIN_NODE_RECOUNT_H
#define DUNLIN_NODE_RECOUNT_H

#include "engine/node/replica/scrub/live_scan.h"

struct node;

enum recount_phase {
    RECOUNT_IDLE,
    RECOUNT_COUNTING,
    RECOUNT_CORRECTING, /* all was counted, the tallies are being put right */
};

struct leaf_sum {
    uint64_t digest;
    int64_t count;
};

struct recount {
    uint8_t *wanted; /* a bit per partition that is still to be recounted */
    uint32_t left;   /* how many these are */
    enum recount_phase phase;
    uint16_t partition;    /* that is being recounted */
    struct leaf_sum *sums; /* by class and leaf; null until the first recount */
    struct live_scan scan;
    uint32_t corrected; /* sums that were compared with their tally */
    uint64_t begun;     /* counts of a partition, in this life */
    uint64_t done;      /* partitions, in this life */
    /* A key moves between trees in two writes. If only one may have been made, or an earlier
     * release made the trees, then digests that differ show no loss. */
    bool digests_may_differ;
};

static inline bool recount_is_wanted(const struct recount *recount, uint32_t partition) {
    return (recount->wanted[partition / 8] >> partition % 8 & 1) != 0;
}

void recount_init(struct node *node);
void recount_deinit(struct recount *recount);
void recount_want(struct node *node, uint32_t partition);
/* Until nothing is left, only the numbers of live keys show a loss. */
void recount_distrust_digests(struct recount *recount);
/* True while the partition's trees do not say what is there. */
bool recount_is_due(const struct node *node, uint16_t partition);
/* Whether the node relies on the partition's GC watermark, and a count that is due gives that up
 * if it misses keys. That holds whatever the reason for the count is. */
bool recount_guards_watermark(const struct node *node, uint16_t partition);
/* A batch was written to the store. */
void recount_note_write(struct node *node, const struct store_batch *batch);
/* The next slice, when something is left. STORE_NEED_BLOCK: NUMBER_RECOUNT is woken when it can go
 * on. Any other status: it can go on soon. */
MUST_USE enum store_status recount_advance(struct node *node);
void recount_check(const struct node *node);

#endif
