#include "harness/judge/ledger/clock_bounds.h"

#include "harness/judge/ledger/updates.h"

#include <stdlib.h>

/* The readings of all nodes, by what they showed. `from` is the earliest of this one and all that
 * showed more, and `until` the latest of this one and all that showed less. */
struct clock_bounds {
    LIST_OF(struct wall_reading) readings;
};

static int compare_readings(const void *left, const void *right) {
    const struct wall_reading *one = left, *other = right;
    return (one->milliseconds > other->milliseconds) - (one->milliseconds < other->milliseconds);
}

struct clock_bounds *clock_bounds_create(const struct history *history) {
    if (history->updates == NULL || history->truth.is_real)
        return NULL;
    struct clock_bounds *bounds = memory_allocate_zeroed(1, sizeof *bounds);
    const struct wall_clocks *clocks = &history->updates->clocks;
    for (uint32_t node = 0; node < history->scenario->cluster.node_count; node++) {
        for (uint32_t i = 0; i < clocks->readings[node].count; i++)
            *LIST_ADD(&bounds->readings) = clocks->readings[node].items[i];
    }
    struct wall_reading *items = bounds->readings.items;
    uint32_t count = bounds->readings.count;
    if (count > 0)
        qsort(items, count, sizeof *items, compare_readings);
    for (uint32_t i = 1; i < count; i++) {
        items[i].until = larger_of(items[i].until, items[i - 1].until);
        if (items[count - i].from < items[count - i - 1].from)
            items[count - i - 1].from = items[count - i].from;
    }
    return bounds;
}

void clock_bounds_destroy(struct clock_bounds *bounds) {
    if (bounds != NULL)
        LIST_DEINIT(&bounds->readings);
    memory_release(bounds);
}

static uint32_t count_below(const struct clock_bounds *bounds, uint64_t milliseconds) {
    uint32_t low = 0;
    for (uint32_t high = bounds->readings.count; low < high;) {
        uint32_t middle = low + (high - low) / 2;
        if (bounds->readings.items[middle].milliseconds < milliseconds)
            low = middle + 1;
        else
            high = middle;
    }
    return low;
}

uint64_t clock_bounds_first(const struct clock_bounds *bounds, uint64_t milliseconds) {
    if (bounds == NULL)
        return 0;
    uint32_t first = count_below(bounds, milliseconds);
    return first < bounds->readings.count ? bounds->readings.items[first].from : UINT64_MAX;
}

uint64_t clock_bounds_last(const struct clock_bounds *bounds, uint64_t milliseconds) {
    if (bounds == NULL)
        return UINT64_MAX;
    uint32_t count = count_below(bounds, milliseconds + 1);
    return count > 0 ? bounds->readings.items[count - 1].until : 0;
}
