#include "reports/series.h"

#include "engine/base/check.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

void series_end_run(struct series *series) {
    *LIST_ADD(&series->ends) = series->values.count;
    CHECK(series->ends.count <= RUNS_MAX);
}

void series_deinit(struct series *series) {
    LIST_DEINIT(&series->values);
    LIST_DEINIT(&series->ends);
    free(series->sorted);
    series->sorted = NULL;
}

static int compare(const void *left, const void *right) {
    uint64_t a = *(const uint64_t *)left, b = *(const uint64_t *)right;
    return (a > b) - (a < b);
}

static uint64_t *sorted_copy(const uint64_t *values, uint32_t count) {
    uint64_t *copy = malloc((count + (size_t)1) * sizeof *copy);
    CHECK(copy != NULL);
    if (count > 0)
        memcpy(copy, values, count * sizeof *copy);
    qsort(copy, count, sizeof *copy, compare);
    return copy;
}

void series_sort(struct series *series) {
    free(series->sorted);
    series->sorted = sorted_copy(series->values.items, series->values.count);
}

static double value_at(const struct series *series, double share) {
    uint32_t count = series->values.count;
    double rank = ceil(share * count - 1e-6);
    uint32_t place = rank < 1 ? 0 : rank > count ? count - 1 : (uint32_t)rank - 1;
    return (double)series->sorted[place];
}

struct interval series_percentile(const struct series *series, double share) {
    struct tally runs[RUNS_MAX];
    if (!percentile_is_known(series->values.count, share))
        return interval_if(false, (struct interval){.requests = series->values.count});
    double value = value_at(series, share);
    for (uint32_t i = 0, at = 0; i < series->ends.count; i++) {
        runs[i] = (struct tally){.all = series->ends.items[i] - at};
        for (; at < series->ends.items[i]; at++)
            runs[i].hits += (double)series->values.items[at] <= value;
    }
    struct interval below = share_of(runs, series->ends.count);
    return (struct interval){.value = value,
                             .low = fmin(value, value_at(series, below.low)),
                             .high = fmax(value, value_at(series, below.high)),
                             .requests = series->values.count};
}
