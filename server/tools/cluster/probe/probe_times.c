#include "server/tools/cluster/probe/probe_times.h"

#include "engine/base/check.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

enum { STRETCHES = 20 };

static void reserve(struct probe_times *times, uint32_t more) {
    if (times->count + more <= times->capacity)
        return;
    times->capacity = 2 * times->capacity + more + 64;
    times->items = realloc(times->items, times->capacity * sizeof *times->items);
    CHECK(times->items != NULL);
}

void probe_times_add(struct probe_times *times, double time) {
    reserve(times, 1);
    times->items[times->count++] = time;
}

static int compare(const void *left, const void *right) {
    double a = *(const double *)left, b = *(const double *)right;
    return (a > b) - (a < b);
}

void probe_times_merge(struct probe_times *to, const struct probe_times *from) {
    if (from->count == 0)
        return;
    reserve(to, from->count);
    memcpy(to->items + to->count, from->items, from->count * sizeof *to->items);
    to->count += from->count;
    qsort(to->items, to->count, sizeof *to->items, compare);
}

void probe_times_deinit(struct probe_times *times) {
    free(times->items);
    *times = (struct probe_times){0};
}

double probe_times_at(const struct probe_times *sorted, double share) {
    share = fmin(1, fmax(0, share));
    return sorted->count == 0 ? 0 : sorted->items[(uint32_t)(share * (sorted->count - 1) + 0.5)];
}

/* The standard error of the share that lies beyond the limit. */
static double error_beyond(const struct probe_times *times, double limit) {
    double sum = 0, squares = 0;
    for (uint32_t i = 0; i < STRETCHES; i++) {
        uint32_t begin = (uint32_t)((uint64_t)times->count * i / STRETCHES);
        uint32_t end = (uint32_t)((uint64_t)times->count * (i + 1) / STRETCHES), beyond = 0;
        for (uint32_t j = begin; j < end; j++)
            beyond += times->items[j] > limit;
        double share = (double)beyond / (end - begin);
        sum += share;
        squares += share * share;
    }
    return sqrt((squares - sum * sum / STRETCHES) / (STRETCHES - 1) / STRETCHES);
}

double probe_times_error(const struct probe_times *times, double share) {
    struct probe_times sorted = {0};
    if (times->count < STRETCHES / (1 - share)) /* a stretch needs one beyond */
        return 1;
    probe_times_merge(&sorted, times);
    double time = probe_times_at(&sorted, share), reach = 2.1 * error_beyond(times, time);
    double low = probe_times_at(&sorted, share - reach);
    double high = probe_times_at(&sorted, share + reach);
    probe_times_deinit(&sorted);
    return time > 0 ? (high - low) / 2 / time : 1;
}
