/* steering: chooses the features of the next storm by what earlier storms have reached.
 *
 * A pair is two marks that one node reaches one after the other. The pairs that only one storm has
 * reached estimate how many new ones the next storm of its kind will reach (Good-Turing). So a
 * feature is chosen by its number of such pairs for the work that its storms have cost. Faults
 * are aimed at the marks that are typical of the chosen features, which makes new pairs.
 *
 *     struct storm_plan plan = steering_plan(steering, &prng);
 *     storm_draw(&prng, &plan, &text);
 *     ... run it ...
 *     steering_learn(steering, &plan, features, cost);
 */
#ifndef DUNLIN_HARNESS_STEERING_H
#define DUNLIN_HARNESS_STEERING_H

#include "harness/explore/features.h"
#include "harness/explore/storm.h"

/* The zero value knows of no storm. */
struct steering {
    uint64_t storms, work;
    uint64_t mark_storms[MARK_COUNT];
    struct feature_yield {
        uint64_t storms, work, sole_pairs;
        uint64_t mark_storms[MARK_COUNT];
    } yields[STORM_FEATURES_MAX];
    uint64_t sole_pairs;
    bool is_reached[MARK_PAIRS];
    uint64_t sole_storm[MARK_PAIRS]; /* its pressed features; 0 unless exactly one has the pair */
};

struct storm_plan steering_plan(const struct steering *steering, struct prng *prng);
/* `work` is what the storm has cost, in events. */
void steering_learn(struct steering *steering, const struct storm_plan *plan,
                    const struct features *reached, uint64_t work);

#endif
