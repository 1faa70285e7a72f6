/* storm: a scenario with a steady load through every node, and many short faults at random times.
 *
 *     load     ||||||||||||||||||||||||||||||||||||||||||||||||||||   audit  loss  audit
 *     faults        - -- -  --- -                 -- - ---- -  -
 *              lull |-- squall --|----- lull -----|-- squall --| lull
 *
 * A dense draft (draft.h) has so few requests that a fault seldom meets one in flight. In a storm
 * most faults do, so the branches that handle lost and late messages run in nearly every one. The
 * lulls let tombstone GC and moves advance, and availability be judged.
 *
 * Its clients draw their operations, so a storm is never mutated, and stays out of the corpus.
 *
 *     storm_draw(&prng, &plan, &text);
 *     ... run it with seed 1 ...
 */
#ifndef DUNLIN_HARNESS_STORM_H
#define DUNLIN_HARNESS_STORM_H

#include "engine/base/bytes.h"
#include "engine/base/mark.h"
#include "engine/base/prng.h"

enum { STORM_FEATURES_MAX = 64, STORM_AIMS = 4 };

struct storm_plan {
    uint64_t pressed;           /* features: bits, by their places in STORM_FEATURES */
    enum mark aims[STORM_AIMS]; /* some faults wait for these */
};

static inline bool storm_presses(const struct storm_plan *plan, uint32_t feature) {
    return (plan->pressed >> feature & 1) != 0;
}

/* Appends the scenario. The loader refuses a few, whose settings contradict each other. */
void storm_draw(struct prng *prng, const struct storm_plan *plan, struct buffer *text);

#endif
