/* health: the one rule for where clients and updates go.
 *
 * Sentinel, the slots of cluster clients, readiness and a key's owner all take the healthiest
 * candidate, and among equals the one that they prefer. So a node steps aside only for a healthier
 * one, and nodes that know the same choose the same. This module knows no node or clock.
 *
 *     struct candidate best = {0};
 *     health_consider(&best, (struct candidate){member, health, preference});    // for each
 *     if (best.health != HEALTH_NONE) ... best.member
 */
#ifndef DUNLIN_NODE_HEALTH_H
#define DUNLIN_NODE_HEALTH_H

#include "engine/base/check.h"

#include <stdint.h>

/* From worst to best. Notices between nodes carry STALLED, READS_ONLY and SLOW as these numbers. */
enum health {
    HEALTH_NONE,       /* there is no candidate */
    HEALTH_DOWN,       /* silent, stopping, or not ready by its own word */
    HEALTH_NO_QUORUM,  /* The node answers, but with errors. */
    HEALTH_UNKNOWN,    /* out of reach of a node that is cut off, and so probably better off */
    HEALTH_STALLED,    /* The node's disk does not answer, or its clock stands alone. */
    HEALTH_READS_ONLY, /* The node's disk is full, or it is short of memory. */
    HEALTH_SLOW,       /* The node is slow, or has only just recovered. */
    HEALTH_SOUND,
};

struct candidate {
    uint32_t member;
    enum health health;
    uint64_t preference; /* the greater, the better */
};

static inline bool health_is_better(struct candidate one, struct candidate other) {
    CHECK(one.health > HEALTH_NONE && one.health <= HEALTH_SOUND && other.health <= HEALTH_SOUND);
    return one.health != other.health ? one.health > other.health
                                      : one.preference > other.preference;
}

/* Of equal candidates, the first stays. */
static inline void health_consider(struct candidate *best, struct candidate next) {
    if (health_is_better(next, *best))
        *best = next;
}

#endif
