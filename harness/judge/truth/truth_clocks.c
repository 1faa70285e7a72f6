/* What each wall clock has shown, as its offset from the true time, and how far ahead of the true
 * time a timestamp can have been.
 *
 *     n1      0 ......... +60 s .... 0 ...........
 *     n2      0 ....................... -5 s .....      behind the timestamps by 65 s from here on
 *     ahead   0 ......... +60 s ..................      a node keeps its lead when it restarts
 */
#include "harness/judge/truth/truth_notes.h"

#include "engine/base/list.h"

/* Wall clocks count in milliseconds, so each of two readings may be off by one. */
enum { MILLION = 1000000, ROUNDING_MILLISECONDS = 2 };

struct offset {
    uint64_t from;
    int64_t milliseconds;
};

struct offsets {
    struct offset *items;
    uint32_t count, capacity;
};

struct truth_clocks {
    struct offsets shown[SCENARIO_NODES_MAX];
    int64_t leads[SCENARIO_NODES_MAX]; /* the most that timestamps were ahead of the node's clock */
    struct offsets ahead;              /* it only rises */
    int64_t least, most;               /* that any node has shown */
    struct clock_range ever[SCENARIO_NODES_MAX];
};

struct truth_clocks *truth_clocks_create(void) {
    return memory_allocate_zeroed(1, sizeof(struct truth_clocks));
}

void truth_clocks_destroy(struct truth_clocks *clocks) {
    for (uint32_t i = 0; i < SCENARIO_NODES_MAX; i++)
        LIST_DEINIT(&clocks->shown[i]);
    LIST_DEINIT(&clocks->ahead);
    memory_release(clocks);
}

static int64_t last_of(const struct offsets *offsets) {
    return offsets->items[offsets->count - 1].milliseconds;
}

/* docs/internals/causality.md, "Timestamps". */
static int64_t with_margin(int64_t lead) {
    return lead + (lead / 32 < 1000 ? lead / 32 : 1000);
}

static struct clock_range widened(struct clock_range range, int64_t offset) {
    return (struct clock_range){offset < range.least ? offset : range.least,
                                offset > range.most ? offset : range.most};
}

void truth_note_clock(struct history *history, uint32_t node, struct wall_time wall, bool starts,
                      uint64_t now) {
    struct truth_clocks *clocks = history->truth.clocks;
    struct offsets *shown = &clocks->shown[node];
    int64_t offset =
        (int64_t)(wall.milliseconds - history->scenario->world.epoch.milliseconds - now / MILLION);
    int64_t stamped = starts ? offset + with_margin(clocks->leads[node]) : offset;
    if (clocks->ahead.count == 0 || offset < clocks->least)
        clocks->least = offset;
    if (clocks->ahead.count == 0 || offset > clocks->most)
        clocks->most = offset;
    clocks->ever[node] = shown->count == 0 ? (struct clock_range){offset, offset}
                                           : widened(clocks->ever[node], offset);
    if (shown->count == 0 || last_of(shown) != offset)
        *LIST_ADD(shown) = (struct offset){now, offset};
    if (clocks->ahead.count == 0 || last_of(&clocks->ahead) < stamped)
        *LIST_ADD(&clocks->ahead) = (struct offset){now, stamped};
    if (last_of(&clocks->ahead) - offset > clocks->leads[node])
        clocks->leads[node] = last_of(&clocks->ahead) - offset;
}

/* The place of the offset that applies at this time, or of the first one. */
static uint32_t place_at(const struct offsets *offsets, uint64_t at) {
    uint32_t first = 0;
    for (uint32_t end = offsets->count; end - first > 1;) {
        uint32_t middle = first + (end - first) / 2;
        *(offsets->items[middle].from <= at ? &first : &end) = middle;
    }
    return first;
}

static int64_t least_in(const struct offsets *shown, struct span span, int64_t least) {
    for (uint32_t i = place_at(shown, span.from);
         i < shown->count && shown->items[i].from <= span.until; i++)
        least = shown->items[i].milliseconds < least ? shown->items[i].milliseconds : least;
    return least;
}

uint64_t truth_clock_lead(const struct history *history, uint64_t earlier, uint32_t node,
                          struct span later) {
    const struct truth_clocks *clocks = history->truth.clocks;
    const struct offsets *ahead = &clocks->ahead;
    int64_t most = ahead->count == 0 ? 0 : ahead->items[place_at(ahead, earlier)].milliseconds;
    int64_t least = most;
    if (node != ANY_NODE)
        least = least_in(&clocks->shown[node], later, least);
    else if (later.from == 0 && later.until == UINT64_MAX)
        least = clocks->least < least ? clocks->least : least;
    else if (clocks->least < most)
        for (uint32_t i = 0; i < history->scenario->cluster.node_count; i++)
            least = least_in(&clocks->shown[i], later, least);
    return (uint64_t)(most - least + ROUNDING_MILLISECONDS) * MILLION;
}

uint64_t truth_clock_skew(const struct history *history, struct span span) {
    return truth_clock_lead(history, span.until, ANY_NODE, span);
}

bool truth_clock_has_run(const struct history *history, uint32_t node) {
    return history->truth.clocks->shown[node].count > 0;
}

struct clock_range truth_clock_range(const struct history *history, uint32_t node, uint64_t since) {
    const struct offsets *shown = &history->truth.clocks->shown[node];
    if (since == 0)
        return history->truth.clocks->ever[node];
    struct clock_range range = {last_of(shown), last_of(shown)};
    for (uint32_t i = place_at(shown, since); i < shown->count; i++)
        range = widened(range, shown->items[i].milliseconds);
    return range;
}

int64_t truth_clock_spread(const struct history *history) {
    return history->truth.clocks->most - history->truth.clocks->least;
}
