/* latency_histogram: counts durations in buckets of two significant decimal digits.
 *
 *     upper bounds in microseconds: 0 1 2 ... 100, 110 120 ... 1000, 1100 ... up to 100 s
 *
 * So round bounds such as 2.5 ms are exact, and a percentile is less than 10 % too high.
 *
 *     latency_histogram_add(&histogram, duration_of_milliseconds(3));
 *     uint64_t p99 = latency_histogram_percentile(&histogram, 990);
 */
#ifndef DUNLIN_NODE_LATENCY_HISTOGRAM_H
#define DUNLIN_NODE_LATENCY_HISTOGRAM_H

#include "engine/base/units.h"

enum {
    LATENCY_DECADE_BUCKETS = 90,
    LATENCY_OVERFLOW = 100 + 6 * LATENCY_DECADE_BUCKETS + 1, /* the bucket above 100 s */
};

/* The zero value is empty. */
struct latency_histogram {
    uint64_t count, sum_microseconds, longest_microseconds;
    uint64_t buckets[LATENCY_OVERFLOW + 1];
};

static inline uint64_t latency_microseconds(struct duration time) {
    return (time.nanoseconds + 999) / 1000;
}

static inline uint32_t latency_bucket(uint64_t microseconds) {
    uint64_t first = 0;
    for (; microseconds > 100; microseconds = (microseconds + 9) / 10)
        first += LATENCY_DECADE_BUCKETS;
    uint64_t bucket = first + microseconds;
    return bucket < LATENCY_OVERFLOW ? (uint32_t)bucket : LATENCY_OVERFLOW;
}

static inline void latency_histogram_add(struct latency_histogram *histogram,
                                         struct duration time) {
    uint64_t microseconds = latency_microseconds(time);
    histogram->count++;
    histogram->sum_microseconds += microseconds;
    histogram->buckets[latency_bucket(microseconds)]++;
    if (microseconds > histogram->longest_microseconds)
        histogram->longest_microseconds = microseconds;
}

/* How many took at most so long. The bound has two significant digits. */
uint64_t latency_histogram_up_to(const struct latency_histogram *histogram, uint64_t microseconds);
/* The microseconds that so many of a thousand did not exceed. */
uint64_t latency_histogram_percentile(const struct latency_histogram *histogram, uint32_t permille);

#endif
