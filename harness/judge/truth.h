/* truth: the ground truth of a run, which is what the simulator did and saw. Every excuse of an
 * oracle is a question to it about one key or node and one span of time. It holds nothing that a
 * node believes.
 *
 *     if (!truth_may_miss(history, id, unasked, (struct span){read->begun, now}))
 *         history_fail(...);
 */
#ifndef DUNLIN_HARNESS_TRUTH_H
#define DUNLIN_HARNESS_TRUTH_H

#include "harness/judge/node_set.h"

struct history;
struct uptime;

/* Nanoseconds of virtual time, both ends included. `until` may be UINT64_MAX. */
struct span {
    uint64_t from, until;
};

static inline bool spans_overlap(struct span left, struct span right) {
    return left.from <= right.until && right.from <= left.until;
}

struct truth {
    struct uptime *uptime; /* who was up, and who reached whom */
};

/* Whether faults had destroyed so many copies of the write that a read in this span, of all
 * replicas but `unasked`, may miss it. */
bool truth_may_miss(const struct history *history, uint32_t id, uint32_t unasked, struct span read);
/* Whether some node lacked, in this span, a copy of the key that a fault had destroyed. */
bool truth_key_has_lost(const struct history *history, uint32_t key, struct span span);
/* When a fault last took synced data from the node, which may rightly put it out of sync for any
 * key; 0: never. While its disk goes on doing harm, that is UINT64_MAX. */
uint64_t truth_data_lost_at(const struct history *history, uint32_t node);
/* Nanoseconds by which a wall clock in this span was behind the fastest one up to its end. */
uint64_t truth_clock_skew(const struct history *history, struct span span);

#endif
