/* probe_times: what `dunlin cluster probe` has measured, in the order in which it happened.
 *
 *     struct probe_times ways = {0};
 *     probe_times_add(&ways, 113.2);                       // microseconds
 *     struct probe_times sorted = {0};
 *     probe_times_merge(&sorted, &ways);
 *     probe_times_at(&sorted, 0.99);
 *     probe_times_error(&ways, 0.99);                      // 0.05: to 5 %
 *     probe_times_deinit(&ways);
 */
#ifndef DUNLIN_SERVER_PROBE_TIMES_H
#define DUNLIN_SERVER_PROBE_TIMES_H

#include <stdint.h>

struct probe_times {
    double *items;
    uint32_t count, capacity;
};

void probe_times_add(struct probe_times *times, double time);
/* Adds all of them, and sorts the whole. */
void probe_times_merge(struct probe_times *to, const struct probe_times *from);
void probe_times_deinit(struct probe_times *times);

/* Of sorted times; 0 when there are none. */
double probe_times_at(const struct probe_times *sorted, double share);
/* How far off the time within which this share lies may be, as a part of it, in 95 of 100 cases. A
 * busy machine is slow for a while and then quick again, so what counts is how much one stretch of
 * time differs from the next. */
double probe_times_error(const struct probe_times *times, double share);

#endif
