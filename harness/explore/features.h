/* features: what a run reached, as a set of numbers. A run with a number that no other run had is
 * worth keeping.
 *
 *     counts     a mark or a metric, and roughly how often: 1, 2-3, 4-15, 16 or more times
 *     settings   a mark under one kind of quorum
 *     pairs      a mark and the fault before it; a fault and the mark just before it
 *     states     an abstract state of the cluster (harness/run/coverage.h)
 *
 * The run is in a child process, so the result lies in memory that is shared with it.
 *
 *     struct features *features = features_create();
 *     struct trial trial = {.seed = 1, .observer = &features->observer};
 *     trial_run(laboratory, &trial, text, &outcome);
 *     ... features->items[i] ...
 */
#ifndef DUNLIN_HARNESS_FEATURES_H
#define DUNLIN_HARNESS_FEATURES_H

#include "harness/scenario/mark_names.h"
#include "harness/shrink/trial.h"

enum feature_family {
    FEATURE_COUNTS,
    FEATURE_SETTINGS,
    FEATURE_PAIRS,
    FEATURE_STATES,
    FEATURE_FAMILIES,
};

/* A feature is a number below FEATURE_SLOTS. Each family has its own range. */
enum {
    FEATURE_SLOTS_PER_FAMILY = 1 << 16,
    FEATURE_SLOTS = FEATURE_FAMILIES * FEATURE_SLOTS_PER_FAMILY,
    FEATURES_MAX = 8192,
    FEATURE_SIGHTINGS_MAX = 8 * MARK_COUNT,
    FEATURE_ACTIONS_MAX = 128,
};

/* A node reached a mark. */
struct sighting {
    uint64_t at;
    uint16_t mark, node;
};

struct features {
    struct trial_observer observer;
    uint32_t count, items[FEATURES_MAX]; /* some may be there twice */
    uint32_t sighting_count;
    struct sighting sightings[FEATURE_SIGHTINGS_MAX]; /* in the order of their times */
    uint32_t action_count;
    struct performed_action {
        uint64_t at, nodes;
        enum action_kind kind;
    } actions[FEATURE_ACTIONS_MAX];
};

struct features *features_create(void);
void features_destroy(struct features *features);

#endif
