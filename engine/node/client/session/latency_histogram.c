#include "engine/node/client/session/latency_histogram.h"

static uint64_t upper_bound(uint32_t bucket) {
    uint64_t scale = 1;
    for (; bucket > 100; bucket -= LATENCY_DECADE_BUCKETS)
        scale *= 10;
    return bucket * scale;
}

uint64_t latency_histogram_up_to(const struct latency_histogram *histogram, uint64_t microseconds) {
    uint32_t last = latency_bucket(microseconds);
    uint64_t count = 0;
    for (uint32_t i = 0; i <= last; i++)
        count += histogram->buckets[i];
    return count;
}

uint64_t latency_histogram_percentile(const struct latency_histogram *histogram,
                                      uint32_t permille) {
    uint64_t rank = (histogram->count * permille + 999) / 1000, seen = 0;
    for (uint32_t i = 0; i < LATENCY_OVERFLOW; i++) {
        seen += histogram->buckets[i];
        if (seen >= rank && upper_bound(i) < histogram->longest_microseconds)
            return upper_bound(i);
        if (seen >= rank)
            break;
    }
    return histogram->longest_microseconds;
}
