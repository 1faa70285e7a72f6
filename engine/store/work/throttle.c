#include "engine/store/work/throttle.h"

#include "engine/base/min_max.h"

enum {
    MILLISECONDS_PER_SECOND = 1000,
    PRICE_AT_HALF = 32, /* of the pressure */
    /* What writers may save up covers a host that wakes them late. */
    SAVED_MILLISECONDS_MAX = 20,
    /* A huge write does not hold all others up for longer. */
    OWED_MILLISECONDS_MAX = 200,
    PASSED_MILLISECONDS_MAX = 1000 * MILLISECONDS_PER_SECOND,
};
/* Bytes a second: beyond any disk, and far from an overflow. */
static const uint64_t RATE_MAX = (uint64_t)1 << 40;

void throttle_init(struct throttle *throttle, uint64_t rate_min) {
    rate_min = rate_min < MILLISECONDS_PER_SECOND ? MILLISECONDS_PER_SECOND : rate_min;
    *throttle = (struct throttle){.rate_min = rate_min, .resumes_at = INSTANT_NEVER};
}

static uint64_t rate_at(const struct throttle *throttle, uint32_t pressure) {
    CHECK(pressure > 0 && pressure <= THROTTLE_PRESSURE_FULL);
    uint64_t rate = throttle->worked * (THROTTLE_PRESSURE_FULL - pressure) /
                    ((uint64_t)PRICE_AT_HALF * pressure);
    return min_u64(rate < throttle->rate_min ? throttle->rate_min : rate, RATE_MAX);
}

static int64_t bytes_in(const struct throttle *throttle, uint64_t milliseconds) {
    return (int64_t)(throttle->rate * milliseconds / MILLISECONDS_PER_SECOND);
}

/* Whole milliseconds since the last call; the rest counts next time. */
static uint64_t take_milliseconds(struct throttle *throttle, struct instant now) {
    uint64_t one = duration_of_milliseconds(1).nanoseconds;
    if (now.nanoseconds < throttle->counted_at.nanoseconds + one)
        return 0;
    uint64_t passed = duration_between(throttle->counted_at, now).nanoseconds / one;
    throttle->counted_at.nanoseconds += passed * one;
    return min_u64(passed, PASSED_MILLISECONDS_MAX);
}

void throttle_pass_time(struct throttle *throttle, uint32_t pressure, struct instant now) {
    uint64_t passed = take_milliseconds(throttle, now);
    if (passed > 0)
        throttle->worked = min_u64(throttle->worked, RATE_MAX) * MILLISECONDS_PER_SECOND /
                           (MILLISECONDS_PER_SECOND + passed);
    if (instant_reached(now, throttle->resumes_at))
        throttle->resumes_at = INSTANT_NEVER;
    if (pressure == 0) {
        throttle->rate = 0;
        throttle->balance = 0;
        return;
    }
    throttle->rate = rate_at(throttle, pressure);
    int64_t most = bytes_in(throttle, SAVED_MILLISECONDS_MAX);
    int64_t least = -bytes_in(throttle, OWED_MILLISECONDS_MAX);
    int64_t balance = throttle->balance + bytes_in(throttle, passed);
    throttle->balance = balance > most ? most : balance < least ? least : balance;
}

bool throttle_admits(struct throttle *throttle, struct instant now) {
    if (throttle->balance >= 0)
        return true;
    throttle->resumes_at =
        instant_earlier(throttle->resumes_at, instant_after(now, duration_of_milliseconds(1)));
    return false;
}

void throttle_note_written(struct throttle *throttle, uint64_t bytes) {
    if (throttle->rate > 0)
        throttle->balance -= (int64_t)bytes;
}
