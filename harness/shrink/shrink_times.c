/* Makes times short and round. */
#include "harness/shrink/shrink.h"
#include "harness/shrink/timeline.h"
#include "harness/shrink/written_run.h"

enum { ENTRIES_MAX = 80 };

/* --- gaps ------------------------------------------------------------------------------------- */

/* Lets less time pass between two moments: a hundredth, a tenth, half of it. */
static void close_gaps(struct shrinking *shrinking, uint64_t least) {
    static const uint64_t PARTS[] = {100, 10, 2};
    struct tree *before = tree_copy(shrinking->tree);
    struct timeline timeline;
    timeline_read(&timeline, before);
    for (uint32_t i = timeline.gap_count; i-- > 0;) {
        uint64_t gap = timeline.gaps[i];
        bool closed = gap < least;
        for (size_t j = 0;
             j < sizeof PARTS / sizeof PARTS[0] && !closed && !shrink_is_over(shrinking); j++) {
            struct tree *changed = tree_copy(before);
            timeline.gaps[i] = gap / PARTS[j];
            timeline_write(&timeline, changed);
            closed = shrink_try(shrinking, changed);
        }
        timeline.gaps[i] = closed ? timeline.gaps[i] : gap;
    }
    timeline_deinit(&timeline);
    tree_free(before);
}

/* --- round numbers ---------------------------------------------------------------------------- */

static bool round_time(struct tree *tree, const char *key, uint64_t unit) {
    uint64_t time = tree_nanoseconds(tree, key);
    uint64_t rounded = (time + unit / 2) / unit * unit;
    if (time == 0 || rounded == time)
        return false;
    tree_set_nanoseconds(tree, key, rounded == 0 ? unit : rounded);
    return rounded != 0 || time != unit;
}

static bool round_entry(struct tree *entry, uint64_t unit) {
    bool changes = round_time(entry, "at", unit);
    return round_time(entry, "for", unit) || changes;
}

/* A client does what it does in the order of the list, so times must not go back. */
static bool is_in_order(const struct tree *tree) {
    const struct tree *operations = tree_find(tree, "operations");
    for (uint32_t i = 1; operations != NULL && i < operations->count; i++) {
        if (tree_nanoseconds(operations->children[i - 1], "at") >
            tree_nanoseconds(operations->children[i], "at"))
            return false;
    }
    return true;
}

/* All at once, or one entry by itself; true when there was nothing to do, too. */
static bool try_round(struct shrinking *shrinking, uint32_t only, uint64_t unit) {
    struct tree *changed = tree_copy(shrinking->tree);
    bool changes = only == UINT32_MAX && round_time(changed, "duration", unit);
    for (uint32_t i = 0; i < entry_count(changed); i++) {
        if (only == UINT32_MAX || only == i)
            changes |= round_entry(entry_at(changed, i), unit);
    }
    if (changes && is_in_order(changed) && !shrink_is_over(shrinking))
        return shrink_try(shrinking, changed);
    tree_free(changed);
    return !changes;
}

static void round_all(struct shrinking *shrinking) {
    static const uint64_t UNITS[] = {100 * MILLISECOND, 10 * MILLISECOND, MILLISECOND,
                                     MILLISECOND / 10};
    enum { UNIT_COUNT = sizeof UNITS / sizeof UNITS[0] };
    uint32_t entries = entry_count(shrinking->tree);
    size_t unit = 0;
    while (unit < UNIT_COUNT && !try_round(shrinking, UINT32_MAX, UNITS[unit]))
        unit++;
    /* Where all together can only be so round, some may be rounder. */
    for (uint32_t i = 0; unit > 0 && i < entries; i++) {
        for (size_t j = 0; j < unit && !try_round(shrinking, i, UNITS[j]);)
            j++;
    }
}

void shrink_times(struct shrinking *shrinking) {
    if (entry_count(shrinking->tree) > ENTRIES_MAX)
        return;
    close_gaps(shrinking, 20 * MILLISECOND);
    round_all(shrinking);
}
