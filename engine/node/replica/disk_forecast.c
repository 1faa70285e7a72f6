#include "engine/node/replica/disk_forecast.h"

#include "engine/base/check.h"

enum { MILLISECOND_NANOSECONDS = 1000000, SECOND_MILLISECONDS = 1000 };

static uint64_t milliseconds_between(struct disk_sample earlier, struct disk_sample later) {
    return duration_between(earlier.at, later.at).nanoseconds / MILLISECOND_NANOSECONDS;
}

uint64_t disk_forecast_growth(struct disk_forecast *forecast, struct disk_sample sample,
                              struct duration waited) {
    /* The wait goes by the time of day, which may lag a little behind the samples' clock. */
    uint64_t longest = waited.nanoseconds / MILLISECOND_NANOSECONDS + SECOND_MILLISECONDS;
    if (!forecast->has_samples || waited.nanoseconds == 0 ||
        milliseconds_between(forecast->from, sample) > longest)
        *forecast = (struct disk_forecast){waited.nanoseconds > 0, sample, sample};
    if (milliseconds_between(forecast->next_from, sample) / SECOND_MILLISECONDS >=
        DISK_FORECAST_PERIOD_SECONDS)
        *forecast = (struct disk_forecast){true, forecast->next_from, sample};
    uint64_t span = milliseconds_between(forecast->from, sample);
    if (span / SECOND_MILLISECONDS < DISK_FORECAST_SECONDS_MIN ||
        sample.stored_bytes <= forecast->from.stored_bytes)
        return 0;
    return (sample.stored_bytes - forecast->from.stored_bytes) * SECOND_MILLISECONDS / span;
}

uint64_t disk_forecast_seconds(uint64_t growth, uint64_t free_bytes, uint64_t reserve_bytes) {
    CHECK(growth > 0);
    return free_bytes > reserve_bytes ? (free_bytes - reserve_bytes) / growth : 0;
}
