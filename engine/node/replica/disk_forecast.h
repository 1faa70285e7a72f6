/* disk_forecast: how fast the store grows while expired keys wait, and how long the disk has room.
 *
 *     stored bytes   __________/\/''''''/'''''''
 *                             ^ from         ^ now
 *                             the oldest key that waits has expired
 *
 * Growth from before the wait says nothing: keys were removed as fast as they came. So it is
 * measured from the beginning of the wait, and over the last one or two hours of a long one, which
 * evens out flushes and compactions.
 *
 *     uint64_t growth = disk_forecast_growth(&forecast, (struct disk_sample){now, bytes}, waited);
 *     if (growth > 0) ... disk_forecast_seconds(growth, free_bytes, reserve_bytes) ...
 */
#ifndef DUNLIN_NODE_DISK_FORECAST_H
#define DUNLIN_NODE_DISK_FORECAST_H

#include "engine/base/units.h"

enum { DISK_FORECAST_SECONDS_MIN = 10, DISK_FORECAST_PERIOD_SECONDS = 3600 };

struct disk_sample {
    struct instant at;
    uint64_t stored_bytes;
};

/* The zero value has no sample. */
struct disk_forecast {
    bool has_samples;
    struct disk_sample from, next_from;
};

/* Takes a sample, and returns bytes a second: 0 when the store does not grow, or it is too early
 * to say. `waited`: for how long the oldest expired key has. */
uint64_t disk_forecast_growth(struct disk_forecast *forecast, struct disk_sample sample,
                              struct duration waited);
/* Until only the reserve is left, and writes are refused. */
uint64_t disk_forecast_seconds(uint64_t growth, uint64_t free_bytes, uint64_t reserve_bytes);

#endif
