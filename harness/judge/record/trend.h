/* trend: whether a quantity that comes and goes in waves has levelled off.
 *
 *                                      /\  /        The first quarter is for warming up. It grows
 *                         /\  /\  /\  /  \/         if all of the last quarter lies above all of
 *            /\  /\  /\  /  \/  \/  \/              the second, and its troughs rise at least half
 *       /\  /  \/  \/  \/                           as fast as they did before.
 *     |    1st    |    2nd    |    3rd    |    4th    |
 *
 *     struct trend trend = trend_of(samples, count, slack);
 *     if (trend.grows) ...
 */
#ifndef DUNLIN_HARNESS_TREND_H
#define DUNLIN_HARNESS_TREND_H

#include <stdint.h>

enum { TREND_SAMPLES_MIN = 16 };

struct trend {
    bool grows;
    uint64_t early_peak, late_trough; /* of the second and the last quarter */
};

/* The samples are evenly spaced. A rise by no more than `slack` is noise. */
struct trend trend_of(const uint64_t *samples, uint32_t count, uint64_t slack);

#endif
