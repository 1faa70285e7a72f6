/* scrub: finds Merkle trees that do not match this node's entries.
 *
 * A tree that claims a missing key agrees with the other replicas' trees. The node then believes
 * that it has every old write, takes the key for deleted, and would delete the sound copies. So:
 *
 *     on demand           a leaf is verified before its absence of a live value counts
 *     in the background   every partition is, in each `scrub_interval` (scrub_bookmark.h)
 *
 * A mismatch is damage (repair/healing.h). Nothing that has waited goes on before that is taken.
 *
 *     if (scrub_awaits_leaf(node, partition, leaf, waiter))
 *         return ATTEMPT_NEEDS_BLOCK;
 */
#ifndef DUNLIN_NODE_SCRUB_H
#define DUNLIN_NODE_SCRUB_H

#include "engine/base/id_map.h"
#include "engine/base/list.h"
#include "engine/node/core/scheduler.h"
#include "engine/node/replica/scrub/tree_check.h"
#include "engine/store/store_pin.h"

/* Requests wait for the first, so it does not queue behind the second. */
enum scrub_lane { SCRUB_ON_DEMAND, SCRUB_IN_BACKGROUND, SCRUB_LANES };

struct scrub_demand {
    uint32_t position; /* partition << 8 | leaf */
    uint64_t waiter;
};

struct scrub {
    struct tree_check checks[SCRUB_LANES];
    struct task tasks[SCRUB_LANES];
    uint64_t checks_begun;
    uint32_t mismatch; /* the partition that is yet to be treated as damaged, plus 1; 0: none */

    LIST_OF(struct scrub_demand) demands; /* the first one's leaf is being checked */
    uint32_t demands_before_check;
    uint64_t demand_slices; /* This count grows while checks on demand advance. */
    struct id_map verified; /* by the hash of waiter and position */
    struct instant verified_until;

    uint32_t partition; /* of the background pass */
    uint32_t left;      /* partitions; 0 between two passes */
    /* After the trees, the pass reads each table from the disk, the newest first. */
    struct file_entry table; /* Its number is 0 until then. */
    struct store_pin *pin;
    struct instant rests_until;

    bool seeks_bookmark; /* The background lane has yet to read it. */
    bool has_bookmark;   /* A pass of less than a minute leaves none, unless there was one. */
    bool is_restored;    /* The bookmark of a restored or repaired store speaks of other files. */
    struct instant bookmark_due;
};

/* The node begins to serve. */
void scrub_start(struct node *node);
void scrub_deinit(struct scrub *scrub);
/* False when the leaf has just been verified for `waiter`, or the partition is already being
 * repaired. Otherwise `waiter` is woken when it should ask again. */
MUST_USE bool scrub_awaits_leaf(struct node *node, uint16_t partition, uint8_t leaf,
                                uint64_t waiter);
/* Checks every partition, beginning now. */
void scrub_all(struct node *node);
void scrub_continue(struct node *node, enum scrub_lane lane);
/* A block has come. */
void scrub_wake(struct node *node, uint64_t waiter);
/* Has no effect while another mismatch is yet to be taken. */
void scrub_report_mismatch(struct node *node, uint16_t partition);
/* The caller must have the partition recounted. */
MUST_USE bool scrub_take_mismatch(struct scrub *scrub, uint16_t *partition);
void scrub_check(const struct scrub *scrub);

static inline void scrub_note_write(struct scrub *scrub, const struct store *store,
                                    const struct store_batch *batch) {
    for (uint32_t lane = 0; lane < SCRUB_LANES; lane++) {
        if (tree_check_is_running(&scrub->checks[lane]))
            tree_check_note_write(&scrub->checks[lane], store, batch);
    }
}

/* The partition's entries or trees change other than by writes, so its checks begin again. */
static inline void scrub_note_recount(struct scrub *scrub, uint32_t partition) {
    for (uint32_t lane = 0; lane < SCRUB_LANES; lane++) {
        if (scrub->checks[lane].partition == partition)
            tree_check_end(&scrub->checks[lane]);
    }
}

/* --- shared by the files of this module */

enum { SCRUB_RETRY_MILLISECONDS = 10 };

void scrub_schedule(struct node *node, enum scrub_lane lane, struct duration after);
enum tree_verdict scrub_advance(struct node *node, enum scrub_lane lane, uint16_t partition,
                                uint16_t leaf);
bool scrub_is_settled(enum tree_verdict verdict);
void scrub_go_on(struct node *node, enum scrub_lane lane, enum tree_verdict verdict);
void scrub_serve_demand(struct node *node, struct scrub *scrub);

#endif
