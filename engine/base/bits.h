/* bits: sets of up to 64 small numbers, a bit for each. */
#ifndef DUNLIN_BASE_BITS_H
#define DUNLIN_BASE_BITS_H

#include <stdint.h>

/* How many numbers the set has. */
static inline uint32_t bits_count(uint64_t bits) {
    uint32_t count = 0;
    for (; bits != 0; bits &= bits - 1)
        count++;
    return count;
}

#endif
