#include "harness/shrink/timeline.h"

#include "harness/shrink/written_run.h"

#include <stdlib.h>

/* --- entries ---------------------------------------------------------------------------------- */

uint32_t entry_count(const struct tree *tree) {
    return tree_count(tree, "operations") + tree_count(tree, "faults");
}

/* Makes of an entry's number its place in the list. */
static struct tree *list_of(const struct tree *tree, uint32_t *number) {
    uint32_t operations = tree_count(tree, "operations");
    if (*number < operations)
        return tree_find(tree, "operations");
    *number -= operations;
    return tree_find(tree, "faults");
}

struct tree *entry_at(const struct tree *tree, uint32_t number) {
    const struct tree *list = list_of(tree, &number);
    return list->children[number];
}

void entry_remove(struct tree *tree, uint32_t number) {
    struct tree *list = list_of(tree, &number);
    tree_remove(list, number);
}

uint64_t entry_last_moment(const struct tree *entry) {
    return tree_nanoseconds(entry, "at") + tree_nanoseconds(entry, "for");
}

/* --- gaps ------------------------------------------------------------------------------------- */

static int compare_moments(const void *left, const void *right) {
    uint64_t a = *(const uint64_t *)left, b = *(const uint64_t *)right;
    return (a > b) - (a < b);
}

void timeline_read(struct timeline *timeline, const struct tree *tree) {
    *timeline = (struct timeline){0};
    *LIST_ADD(&timeline->moments) = 0;
    *LIST_ADD(&timeline->moments) = tree_nanoseconds(tree, "duration");
    for (uint32_t i = entry_count(tree); i-- > 0;) {
        *LIST_ADD(&timeline->moments) = tree_nanoseconds(entry_at(tree, i), "at");
        *LIST_ADD(&timeline->moments) = entry_last_moment(entry_at(tree, i));
    }
    uint64_t *moments = timeline->moments.items;
    qsort(moments, timeline->moments.count, sizeof *moments, compare_moments);
    timeline->gaps = calloc(timeline->moments.count, sizeof *timeline->gaps);
    CHECK(timeline->gaps != NULL);
    for (uint32_t i = 1; i < timeline->moments.count; i++) {
        uint64_t gap = moments[i] - moments[timeline->gap_count];
        if (gap > 0) {
            timeline->gaps[timeline->gap_count++] = gap;
            moments[timeline->gap_count] = moments[i];
        }
    }
    timeline->moments.count = timeline->gap_count + 1;
}

static uint64_t moved(const struct timeline *timeline, const uint64_t *anew, uint64_t moment) {
    const uint64_t *found = bsearch(&moment, timeline->moments.items, timeline->moments.count,
                                    sizeof moment, compare_moments);
    CHECK(found != NULL);
    return anew[found - timeline->moments.items];
}

void timeline_write(const struct timeline *timeline, struct tree *tree) {
    uint64_t *anew = calloc(timeline->moments.count, sizeof *anew);
    CHECK(anew != NULL);
    for (uint32_t i = 0; i < timeline->gap_count; i++)
        anew[i + 1] = anew[i] + timeline->gaps[i];
    for (uint32_t i = entry_count(tree); i-- > 0;) {
        struct tree *entry = entry_at(tree, i);
        uint64_t at = moved(timeline, anew, tree_nanoseconds(entry, "at"));
        uint64_t end = moved(timeline, anew, entry_last_moment(entry));
        tree_set_nanoseconds(entry, "at", at);
        if (tree_text(entry, "for") != NULL)
            tree_set_nanoseconds(entry, "for", end - at);
    }
    tree_set_nanoseconds(tree, "duration",
                         moved(timeline, anew, tree_nanoseconds(tree, "duration")));
    free(anew);
}

void timeline_deinit(struct timeline *timeline) {
    LIST_DEINIT(&timeline->moments);
    free(timeline->gaps);
}

/* --- mending ---------------------------------------------------------------------------------- */

/* By insertion: few entries are out of place, and those of one moment must keep their order. */
static void sort_list(struct tree *list) {
    for (uint32_t i = 1; list != NULL && i < list->count; i++) {
        struct tree *entry = list->children[i];
        uint64_t at = tree_nanoseconds(entry, "at");
        uint32_t place = i;
        for (; place > 0 && tree_nanoseconds(list->children[place - 1], "at") > at; place--)
            list->children[place] = list->children[place - 1];
        list->children[place] = entry;
    }
}

void timeline_mend(struct tree *tree) {
    uint64_t duration = tree_nanoseconds(tree, "duration");
    sort_list(tree_find(tree, "operations"));
    sort_list(tree_find(tree, "faults"));
    for (uint32_t i = entry_count(tree); i-- > 0;) {
        uint64_t at = tree_nanoseconds(entry_at(tree, i), "at");
        uint64_t end = entry_last_moment(entry_at(tree, i));
        duration = duration > at ? duration : at + MILLISECOND;
        duration = duration > end ? duration : end;
    }
    tree_set_nanoseconds(tree, "duration", duration);
}
