/* mark_wait: a fault or an operation of one run that waits for a mark (`when` in a scenario).
 *
 *     at: 1s   when: {mark: hint_stored, occurrence: 2, delay: 3ms}
 *
 *     ----x------|-----x--------x--|----->        x: a hit; only those from `at` on count
 *                at    1        2  due
 *
 *     struct mark_wait wait = mark_wait_begin(scenario, &fault->when, at, prng, order);
 *     if (mark_wait_hear(&wait, mark, node, now)) ...          // wait.due, wait.node
 */
#ifndef DUNLIN_HARNESS_MARK_WAIT_H
#define DUNLIN_HARNESS_MARK_WAIT_H

#include "harness/scenario/name_set.h"

/* Times are virtual nanoseconds. */
struct mark_wait {
    const struct scenario_trigger *when;
    struct host_set nodes; /* whose hits count */
    uint64_t from;
    uint32_t hits;
    uint64_t last_hit, hit_before; /* two different moments, or `from` */
    bool is_over;
    uint64_t due;  /* set once the wait is over */
    uint32_t node; /* the node that reached the mark */
};

/* `prng` and `order` are for the set of nodes, as in name_set_resolve(). */
struct mark_wait mark_wait_begin(const struct scenario *scenario,
                                 const struct scenario_trigger *when, uint64_t from,
                                 struct prng *prng, const uint32_t *order);
/* True for the one hit that ends the wait. */
bool mark_wait_hear(struct mark_wait *wait, uint32_t mark, uint32_t node, uint64_t now);
/* For a wait that is over: a start time from which the hit that ended the wait is the first. It
 * lies halfway between that hit and the one before, so it survives small changes of the run. */
uint64_t mark_wait_anchor(const struct mark_wait *wait);

#endif
