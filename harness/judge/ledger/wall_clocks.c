#include "harness/judge/ledger/wall_clocks.h"

void wall_clocks_deinit(struct wall_clocks *clocks) {
    for (uint32_t i = 0; i < SCENARIO_NODES_MAX; i++)
        LIST_DEINIT(&clocks->readings[i]);
}

uint64_t wall_clocks_last(const struct wall_clocks *clocks, uint32_t node) {
    uint32_t count = clocks->readings[node].count;
    return count == 0 ? 0 : clocks->readings[node].items[count - 1].milliseconds;
}

void wall_clocks_note(struct wall_clocks *clocks, uint32_t node, uint64_t now,
                      uint64_t milliseconds) {
    uint32_t count = clocks->readings[node].count;
    if (count > 0 && wall_clocks_last(clocks, node) == milliseconds) {
        clocks->readings[node].items[count - 1].until = now;
        return;
    }
    *LIST_ADD(&clocks->readings[node]) = (struct wall_reading){now, now, milliseconds};
    if (milliseconds > clocks->highest[node])
        clocks->highest[node] = milliseconds;
    if (milliseconds > clocks->highest_of_all)
        clocks->highest_of_all = milliseconds;
}

/* The first reading that lasted until then, or longer. */
static uint32_t find_reading(const struct wall_reading *readings, uint32_t count, uint64_t at) {
    uint32_t first = 0;
    for (uint32_t end = count; first < end;) {
        uint32_t middle = first + (end - first) / 2;
        if (readings[middle].until < at)
            first = middle + 1;
        else
            end = middle;
    }
    return first;
}

bool wall_clocks_had_shown(const struct wall_clocks *clocks, uint32_t node, uint64_t milliseconds,
                           uint64_t by) {
    const struct wall_reading *readings = clocks->readings[node].items;
    for (uint32_t i = find_reading(readings, clocks->readings[node].count, by + 1) + 1; i-- > 0;) {
        if (i < clocks->readings[node].count && readings[i].from <= by &&
            readings[i].milliseconds >= milliseconds)
            return true;
    }
    return false;
}

void wall_range_widen(struct wall_range *range, const struct wall_reading *readings, uint32_t count,
                      uint64_t from, uint64_t until) {
    uint32_t first = find_reading(readings, count, from);
    for (uint32_t i = first; i < count && readings[i].from <= until; i++) {
        uint64_t shown = readings[i].milliseconds;
        range->least = shown < range->least ? shown : range->least;
        range->most = shown > range->most ? shown : range->most;
    }
}

struct wall_range wall_clocks_range(const struct wall_clocks *clocks, uint32_t node, uint64_t from,
                                    uint64_t until) {
    struct wall_range range = {.least = UINT64_MAX};
    wall_range_widen(&range, clocks->readings[node].items, clocks->readings[node].count, from,
                     until);
    return range;
}
