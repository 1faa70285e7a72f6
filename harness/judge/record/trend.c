#include "harness/judge/record/trend.h"

#include "engine/base/check.h"

struct extremes {
    uint64_t trough, peak;
};

static struct extremes of_quarter(const uint64_t *samples, uint32_t count, uint32_t quarter) {
    struct extremes found = {.trough = UINT64_MAX};
    for (uint32_t i = count * quarter / 4; i < count * (quarter + 1) / 4; i++) {
        found.trough = samples[i] < found.trough ? samples[i] : found.trough;
        found.peak = samples[i] > found.peak ? samples[i] : found.peak;
    }
    return found;
}

struct trend trend_of(const uint64_t *samples, uint32_t count, uint64_t slack) {
    CHECK(count >= TREND_SAMPLES_MIN);
    struct extremes second = of_quarter(samples, count, 1), third = of_quarter(samples, count, 2),
                    last = of_quarter(samples, count, 3);
    bool keeps_rising = 2 * last.trough + second.trough >= 3 * third.trough;
    return (struct trend){.grows = last.trough > second.peak + slack && keeps_rising,
                          .early_peak = second.peak,
                          .late_trough = last.trough};
}
