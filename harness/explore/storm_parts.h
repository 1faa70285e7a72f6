/* storm_parts: what storms (storm.h) are made of. Each has the base, one load, one to three kinds
 * of gusts, and two or three features that it presses. Most other features are off.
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
    uint32_t weight;      /* with which it is chosen to be pressed */
    uint32_t percent;     /* of the other storms have it too, with fewer faults */
    uint32_t seconds_min; /* of the load, where its times or a slow protocol need them */
    unsigned traits;
    struct theme_setting settings[THEME_SETTINGS_MAX];
    const char *faults;  /* alternatives; null: none */
    uint32_t faults_max; /* from a third as many to so many; pressed, up to twice that */
    bool comes_early;    /* not in a squall: what they begin needs the rest of the run */
    /* They all hit the same node. Most guarantees hold beyond the loss of one disk, so the oracles
     * excuse little, however often it is harmed. */
    bool harms_disk;
};

extern const struct storm_load STORM_LOADS[];
extern const char *const STORM_GUSTS[];
extern const char STORM_STRIKES[]; /* alternatives for a fault that waits for a mark */
/* The first ones are the base, which every storm has. */
extern const struct storm_feature STORM_FEATURES[];
extern const uint32_t STORM_LOAD_COUNT, STORM_GUST_COUNT, STORM_FEATURE_COUNT;

#endif
