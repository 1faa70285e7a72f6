/* replicas: how many replicas a key may have, and what is sized by that number.
 *
 *     n    1 ... 8      narrow: any cluster version
 *     n    9 ... 15     wide: from cluster version 8 on
 *
 * Preference lists and the bounds of an object are those of eight replicas in every narrow cluster,
 * as older programs have them, and follow n beyond that. So only wide clusters pay for the maximum.
 *
 *     replicas_sized_for(3) -> 8        replicas_sized_for(9) -> 9
 */
#ifndef DUNLIN_DATA_REPLICAS_H
#define DUNLIN_DATA_REPLICAS_H

#include <stdint.h>

/* The cluster map has four bits for a number of owners. */
enum { REPLICAS_NARROW_MAX = 8, REPLICAS_MAX = 15 };

static inline uint32_t replicas_sized_for(uint32_t replicas) {
    return replicas > REPLICAS_NARROW_MAX ? replicas : REPLICAS_NARROW_MAX;
}

#endif
