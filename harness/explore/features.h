/* features: what a run reached, as a set of numbers. A run with a number that no other run had is
 * worth keeping.
 *
 *     counts     a mark or a metric, and roughly how often: 1, 2-3, 4-15, 16 or more times
 *     settings   a mark under one kind of quorum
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

#include "harness/shrink/trial.h"
#include "harness/tables/mark_names.h"

enum {
    FEATURE_BUCKETS = 4,
    FEATURE_QUORUMS = 32,
    FEATURE_FIRST_OF_SETTINGS = ((int)MARK_COUNT + FIGURE_COUNT) * FEATURE_BUCKETS,
    FEATURE_SLOTS = FEATURE_FIRST_OF_SETTINGS + MARK_COUNT * FEATURE_QUORUMS, /* all are below it */
    FEATURES_MAX = 2 * MARK_COUNT + FIGURE_COUNT,                             /* of one run */
};

/* A node reached a mark. */
struct sighting {
    uint64_t at;
    uint16_t mark, node;
};

struct features {
    struct trial_observer observer;
    uint32_t count, items[FEATURES_MAX]; /* each once */
    uint32_t hits[MARK_COUNT];
    /* For each mark, a late hit while faults could strike. `at` is 0 if there was none. */
    struct sighting sightings[MARK_COUNT];
    /* What the child remembers during a run. */
    uint64_t faults_end;
};

struct features *features_create(void);
void features_destroy(struct features *features);

#endif
