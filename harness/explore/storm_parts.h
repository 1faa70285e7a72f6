/* storm_parts: what storms (storm.h) are made of. Each has the base, one load, two to four kinds of
 * gusts, and any of the features.
 *
 * All times are written for a request_timeout of 200 ms, and are stretched with it. Alternatives
 * are as draft_set() takes them. A fault names its kind and any keys that matter; the others are
 * drawn as in any draft.
 */
#ifndef DUNLIN_HARNESS_STORM_PARTS_H
#define DUNLIN_HARNESS_STORM_PARTS_H

#include "harness/explore/themes.h"

struct storm_load {
    unsigned traits;     /* of themes */
    const char *clients; /* alternatives for the keys of a group */
    const char *ttl;     /* drawn for each group; null: none */
    const char *audits;  /* alternatives for the operation of an audit */
    struct theme_setting settings[THEME_SETTINGS_MAX];
};

struct storm_feature {
    uint32_t percent; /* of the storms have it */
    unsigned traits;
    struct theme_setting settings[THEME_SETTINGS_MAX];
    const char *faults;  /* alternatives; null: none */
    uint32_t faults_max; /* a storm gets from a third as many to so many */
    bool comes_early;    /* not in a squall: what they begin needs the rest of the run */
    /* They all hit the same node. Most guarantees hold beyond the loss of one disk, so the oracles
     * excuse little, however often it is harmed. */
    bool harms_disk;
};

extern const struct storm_load STORM_LOADS[];
extern const char *const STORM_GUSTS[];
/* The first ones are the base, which every storm has. */
extern const struct storm_feature STORM_FEATURES[];
extern const uint32_t STORM_LOAD_COUNT, STORM_GUST_COUNT, STORM_FEATURE_COUNT;

#endif
