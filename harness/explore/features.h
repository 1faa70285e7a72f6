/* features: what a run reached, as a set of numbers. A run with a number that no other run had is
 * worth keeping.
 *
 *     counts     a mark or a metric, and roughly how often: 1, 2-3, 4-15, 16 or more times
 *     settings   a mark under one kind of quorum
 *     pairs      a mark, the last fault before it, and whether that hit its node
 *     states     an abstract state of the cluster (harness/run/cluster/coverage.h)
 *     sequences  two marks that one node reached for the first time, one after the other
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

enum feature_family {
    FEATURE_COUNTS,
    FEATURE_SETTINGS,
    FEATURE_PAIRS,
    FEATURE_STATES,
    FEATURE_SEQUENCES,
    FEATURE_FAMILIES,
};

/* A feature is a number below FEATURE_SLOTS. Each family has its own range. */
enum {
    FEATURE_SLOTS_PER_FAMILY = 1 << 16,
    FEATURE_SLOTS = FEATURE_FAMILIES * FEATURE_SLOTS_PER_FAMILY,
    FEATURES_MAX = 8192,
    FEATURE_SIGHTINGS_MAX = 8 * MARK_COUNT,
};

/* A node reached a mark, and that gave the run a pair which it did not have yet. */
struct sighting {
    uint64_t at;
    uint32_t feature;
    uint16_t mark, node;
    uint16_t partner; /* the other node that had last reached one */
};

struct features {
    struct trial_observer observer;
    uint32_t count, items[FEATURES_MAX]; /* each once */
    uint32_t sighting_count;
    struct sighting sightings[FEATURE_SIGHTINGS_MAX]; /* in the order of their times */
    bool has_mark[MARK_COUNT];
    /* What the child remembers during a run. */
    struct feature_trail {
        uint64_t fault; /* the last one: its kind, and whether it began or ended; 0: none yet */
        struct host_set victims;
        uint16_t last_node, node_before;
        uint16_t last_new_mark[SCENARIO_NODES_MAX]; /* plus one */
        uint8_t has_feature[FEATURE_SLOTS / 8];
    } trail;
    bool has_reached[SCENARIO_NODES_MAX][MARK_COUNT]; /* likewise, for the nodes that it has */
};

struct features *features_create(void);
void features_destroy(struct features *features);

#endif
