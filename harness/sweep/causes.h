/* causes: the failures of a sweep, those with the same cause together.
 *
 *     seed 3    lost_writes   write #121 to k3 is gone          \  one cause, twice; shown by
 *     seed 17   lost_writes   write #8 to cart:1 is gone        /  the shorter run
 *     seed 20   convergence   the cluster did not converge ...     another cause
 *
 * Runs have one cause if their signatures (signature.h) have the same failures. The claims of two
 * scenarios are two causes, and so are a known failure and a new one.
 *
 *     struct causes causes = {0};
 *     causes_add(&causes, &report);       // of any run; one that has not failed changes nothing
 *     causes_append(&causes, &text);
 *     causes_deinit(&causes);
 */
#ifndef DUNLIN_HARNESS_CAUSES_H
#define DUNLIN_HARNESS_CAUSES_H

#include "engine/base/list.h"
#include "harness/run/run_report.h"

#define CAUSE_HOW_TO_ACCEPT "To accept it, add this under known_failures: in a file for --known:"

struct cause {
    struct buffer shape;
    struct buffer entries; /* the lines that would make it known */
    struct buffer folders; /* of those runs that have left one, each with a zero behind it */
    uint64_t count;
    LIST_OF(struct affected_scenario {
        char *name;
        uint64_t count;
    })
    scenarios;
    /* The run with the fewest events, with memory of its own. */
    struct run_report shortest;
    struct buffer memory;
};

struct causes {
    struct cause *items;
    uint32_t count, capacity;
};

void causes_deinit(struct causes *causes);
/* True when the cause is new. */
bool causes_add(struct causes *causes, const struct run_report *report);
/* Of a run that failed. Null: it is new. */
const struct cause *causes_find(const struct causes *causes, const struct run_report *report);
/* Whether the run has failed and would show its cause best: the cause is new, or known only from
 * longer runs. */
bool causes_want(const struct causes *causes, const struct run_report *report);
/* Each cause once: how often, where, and its shortest run. */
void causes_append(const struct causes *causes, struct buffer *to);
/* "shop 3, carts 1" */
void cause_append_scenarios(const struct cause *cause, struct buffer *to);
/* "lost_writes: write … to … was acknowledged and is gone" */
void cause_shape(const struct run_report *report, struct buffer *to);

#endif
