/* min_max: the smaller and the larger of two numbers. */
#ifndef DUNLIN_BASE_MIN_MAX_H
#define DUNLIN_BASE_MIN_MAX_H

#include <stdint.h>

static inline uint32_t min_u32(uint32_t one, uint32_t other) {
    return one < other ? one : other;
}

static inline uint64_t min_u64(uint64_t one, uint64_t other) {
    return one < other ? one : other;
}

static inline uint32_t max_u32(uint32_t one, uint32_t other) {
    return one > other ? one : other;
}

static inline uint64_t max_u64(uint64_t one, uint64_t other) {
    return one > other ? one : other;
}

#endif
