/* Makes times short and round. */
#include "engine/base/list.h"
#include "harness/shrink/shrink.h"
#include "harness/shrink/written_run.h"

#include <stdlib.h>

#define MILLISECOND ((uint64_t)1000000)
#define SECOND (1000 * MILLISECOND)

static const char *const LISTS[] = {"operations", "faults"};
enum { LIST_COUNT = 2, ENTRIES_MAX = 30 };

static void set_time(struct tree *tree, const char *key, uint64_t nanoseconds) {
    tree_set_duration(tree, key, (struct duration){nanoseconds});
}

static bool is_short(const struct tree *tree) {
    for (size_t i = 0; i < LIST_COUNT; i++) {
        const struct tree *list = tree_find(tree, LISTS[i]);
        if (list != NULL && list->count > ENTRIES_MAX)
            return false;
    }
    return true;
}

/* --- gaps ------------------------------------------------------------------------------------- */

/* Whatever happens after `from` happens earlier. */
struct cut {
    uint64_t from, by;
};

static uint64_t moved(const struct cut *cut, uint64_t time) {
    return time > cut->from ? time - cut->by : time;
}

static struct tree *with_cut(const struct tree *tree, const struct cut *cut) {
    struct tree *changed = tree_copy(tree);
    for (size_t i = 0; i < LIST_COUNT; i++) {
        const struct tree *list = tree_find(changed, LISTS[i]);
        for (uint32_t j = 0; list != NULL && j < list->count; j++) {
            struct tree *entry = list->children[j];
            uint64_t at = tree_nanoseconds(entry, "at"), lasts = tree_nanoseconds(entry, "for");
            set_time(entry, "at", moved(cut, at));
            if (lasts > 0)
                set_time(entry, "for", moved(cut, at + lasts) - moved(cut, at));
        }
    }
    set_time(changed, "duration", moved(cut, tree_nanoseconds(changed, "duration")));
    return changed;
}

static int compare_times(const void *left, const void *right) {
    uint64_t a = *(const uint64_t *)left, b = *(const uint64_t *)right;
    return (a > b) - (a < b);
}

typedef LIST_OF(uint64_t) moment_list;

/* When anything begins or ends, in order, from 0 to the whole duration. */
static void list_moments(const struct tree *tree, moment_list *moments) {
    *LIST_ADD(moments) = 0;
    *LIST_ADD(moments) = tree_nanoseconds(tree, "duration");
    for (size_t i = 0; i < LIST_COUNT; i++) {
        const struct tree *list = tree_find(tree, LISTS[i]);
        for (uint32_t j = 0; list != NULL && j < list->count; j++) {
            uint64_t at = tree_nanoseconds(list->children[j], "at");
            uint64_t lasts = tree_nanoseconds(list->children[j], "for");
            *LIST_ADD(moments) = at;
            if (lasts > 0)
                *LIST_ADD(moments) = at + lasts;
        }
    }
    qsort(moments->items, moments->count, sizeof moments->items[0], compare_times);
}

/* Lets less time pass between two moments: a hundredth, a tenth, half of it. */
static void close_gaps(struct shrinking *shrinking, uint64_t least) {
    static const uint64_t PARTS[] = {100, 10, 2};
    moment_list moments = {0};
    list_moments(shrinking->tree, &moments);
    for (uint32_t i = moments.count - 1; i > 0; i--) {
        uint64_t gap = moments.items[i] - moments.items[i - 1];
        bool closed = gap < least;
        for (size_t j = 0; j < sizeof PARTS / sizeof PARTS[0] && !closed; j++) {
            struct cut cut = {moments.items[i - 1], gap - gap / PARTS[j]};
            closed =
                shrink_is_over(shrinking) || shrink_try(shrinking, with_cut(shrinking->tree, &cut));
        }
    }
    LIST_DEINIT(&moments);
}

void shrink_long_gaps(struct shrinking *shrinking) {
    close_gaps(shrinking, SECOND);
}

/* --- waiting ---------------------------------------------------------------------------------- */

/* The entry with this number, operations first. */
static struct tree *entry_at(const struct tree *tree, uint32_t number, struct tree **list) {
    for (size_t i = 0; i < LIST_COUNT; i++) {
        *list = tree_find(tree, LISTS[i]);
        uint32_t count = *list == NULL ? 0 : (*list)->count;
        if (number < count)
            return (*list)->children[number];
        number -= count;
    }
    return NULL;
}

static void delay(struct tree *tree, const char *key, uint64_t by) {
    set_time(tree, key, tree_nanoseconds(tree, key) + by);
}

/* Without one entry, and with another so much later than the rest, or earlier. */
static bool try_instead(struct shrinking *shrinking, uint32_t gone, uint32_t other,
                        int64_t milliseconds) {
    struct tree *changed = tree_copy(shrinking->tree), *list;
    uint64_t by = (uint64_t)(milliseconds < 0 ? -milliseconds : milliseconds) * MILLISECOND;
    struct tree *entry;
    for (uint32_t i = 0; (entry = entry_at(changed, i, &list)) != NULL; i++) {
        if ((i == other) == (milliseconds > 0))
            delay(entry, "at", by);
    }
    delay(changed, "duration", by);
    entry = entry_at(changed, gone, &list);
    for (uint32_t i = list->count; i > 0; i--) {
        if (list->children[i - 1] == entry)
            tree_remove(list, i - 1);
    }
    return shrink_try(shrinking, changed);
}

/* Some entries only make another one wait, for a connection for instance. A time can say that. */
void shrink_waiting(struct shrinking *shrinking) {
    static const int64_t MILLISECONDS[] = {-3, 3, -10, 10, -30, 30};
    enum { FEW = 12, MOVES = sizeof MILLISECONDS / sizeof MILLISECONDS[0] };
    struct run_size size = shrink_size(shrinking);
    uint32_t count = (uint32_t)(size.operations + size.faults);
    uint64_t until = shrinking->cpu_nanoseconds + SECOND;
    for (uint32_t i = 0; i < count * count * MOVES && count <= FEW; i++) {
        uint32_t gone = i / MOVES / count, other = i / MOVES % count;
        if (gone == other)
            continue;
        if (shrink_is_over(shrinking) || shrinking->cpu_nanoseconds > until ||
            try_instead(shrinking, gone, other, MILLISECONDS[i % MOVES]))
            return;
    }
}

/* --- round numbers ---------------------------------------------------------------------------- */

static bool round_time(struct tree *tree, const char *key, uint64_t unit) {
    uint64_t time = tree_nanoseconds(tree, key);
    uint64_t rounded = (time + unit / 2) / unit * unit;
    if (time == 0 || rounded == time)
        return false;
    set_time(tree, key, rounded == 0 ? unit : rounded);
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
    uint32_t entries = 0;
    bool changes = only == UINT32_MAX && round_time(changed, "duration", unit);
    for (size_t i = 0; i < LIST_COUNT; i++) {
        const struct tree *list = tree_find(changed, LISTS[i]);
        for (uint32_t j = 0; list != NULL && j < list->count; j++, entries++) {
            if (only == UINT32_MAX || only == entries)
                changes |= round_entry(list->children[j], unit);
        }
    }
    if (changes && is_in_order(changed) && !shrink_is_over(shrinking))
        return shrink_try(shrinking, changed);
    tree_free(changed);
    return !changes;
}

static void round_all(struct shrinking *shrinking) {
    static const uint64_t UNITS[] = {100 * MILLISECOND, 10 * MILLISECOND, MILLISECOND};
    enum { UNIT_COUNT = sizeof UNITS / sizeof UNITS[0] };
    uint32_t entries = 0;
    for (size_t i = 0; i < LIST_COUNT; i++) {
        const struct tree *list = tree_find(shrinking->tree, LISTS[i]);
        entries += list == NULL ? 0 : list->count;
    }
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
    if (!is_short(shrinking->tree))
        return;
    close_gaps(shrinking, 20 * MILLISECOND);
    round_all(shrinking);
}
