/* Variations of when things happen. */
#include "harness/shrink/timeline.h"
#include "harness/shrink/variation.h"
#include "harness/shrink/written_run.h"

enum { SPAN_LEAST = 50000, SPAN_DOUBLINGS = 16 };

uint64_t variation_draw_span(const struct variation *variation) {
    uint64_t least = (uint64_t)SPAN_LEAST << variation_draw(variation, SPAN_DOUBLINGS);
    uint64_t span = prng_between(variation->prng, least, 2 * least), unit = 1;
    while (span / unit >= 100)
        unit *= 10;
    return span / unit * unit;
}

/* Before the moment or after it. */
static uint64_t draw_near(const struct variation *variation, uint64_t moment) {
    uint64_t span = variation_draw_span(variation);
    if (variation_draw(variation, 2) == 0)
        return moment + span;
    return moment > span ? moment - span : moment / 2;
}

/* A few faults weigh as much as many operations. */
static struct tree *draw_entry(const struct variation *variation) {
    uint32_t entries = entry_count(variation->tree), faults = tree_count(variation->tree, "faults");
    uint32_t last = faults > 0 && variation_draw(variation, 3) == 0 ? faults : entries;
    return entry_at(variation->tree, entries - 1 - variation_draw(variation, last));
}

/* Near where the entry is, or near where any entry begins or ends. */
static uint64_t draw_new_time(const struct variation *variation, const struct tree *entry) {
    const struct tree *near = variation_draw(variation, 2) == 0 ? entry : draw_entry(variation);
    return draw_near(variation, near != entry && variation_draw(variation, 2) == 0
                                    ? entry_last_moment(near)
                                    : tree_nanoseconds(near, "at"));
}

void variation_move_entry(const struct variation *variation) {
    struct tree *entry = draw_entry(variation);
    uint64_t time = draw_new_time(variation, entry), lasts = tree_nanoseconds(entry, "for");
    bool ends_then = time > lasts && variation_draw(variation, 2) == 0;
    tree_set_nanoseconds(entry, "at", ends_then ? time - lasts : time);
}

/* All of them, or all from one of them on. The faults stay where they are. */
void variation_move_operations(const struct variation *variation) {
    uint32_t count = tree_count(variation->tree, "operations");
    if (count == 0)
        return;
    const struct tree *last = entry_at(variation->tree, count - 1);
    uint64_t from = tree_nanoseconds(last, "at"), to = draw_new_time(variation, last);
    uint32_t first = variation_draw(variation, 2) == 0 ? 0 : variation_draw(variation, count);
    for (uint32_t i = first; i < count; i++) {
        struct tree *operation = entry_at(variation->tree, i);
        uint64_t at = tree_nanoseconds(operation, "at") + to;
        tree_set_nanoseconds(operation, "at", at > from ? at - from : 0);
    }
}

void variation_change_lasting(const struct variation *variation) {
    struct tree *entry = draw_entry(variation);
    if (tree_text(entry, "for") != NULL)
        tree_set_nanoseconds(entry, "for", variation_draw_span(variation));
}

/* --- gaps ------------------------------------------------------------------------------------- */

static void end_timeline(const struct variation *variation, struct timeline *timeline) {
    timeline_write(timeline, variation->tree);
    timeline_deinit(timeline);
}

void variation_change_gap(const struct variation *variation) {
    struct timeline timeline;
    timeline_read(&timeline, variation->tree);
    uint32_t gap = variation_draw(variation, timeline.gap_count);
    timeline.gaps[gap] = variation_draw_span(variation);
    end_timeline(variation, &timeline);
}

/* From an eighth to eight times as long. In the first gap the nodes meet, so it stays. */
void variation_scale_gaps(const struct variation *variation) {
    struct timeline timeline;
    timeline_read(&timeline, variation->tree);
    uint64_t eighths = 1u << variation_draw(variation, 6);
    eighths += variation_draw(variation, (uint32_t)eighths);
    for (uint32_t i = 1; i < timeline.gap_count; i++) {
        uint64_t gap = timeline.gaps[i] * eighths / 8 + 1;
        timeline.gaps[i] = gap < 10 * SECOND ? gap : timeline.gaps[i];
    }
    end_timeline(variation, &timeline);
}

/* --- cropping --------------------------------------------------------------------------------- */

/* What comes after `to` follows at once on `from`. */
static void cut_out(const struct variation *variation, uint64_t from, uint64_t to) {
    struct timeline timeline;
    timeline_read(&timeline, variation->tree);
    for (uint32_t i = 0; i < timeline.gap_count; i++) {
        if (timeline.moments.items[i] >= from && timeline.moments.items[i] < to)
            timeline.gaps[i] = SPAN_LEAST;
    }
    end_timeline(variation, &timeline);
}

/* In a chain of operations that must follow each other closely, their time must go with them. */
void variation_drop_entries(const struct variation *variation) {
    struct tree *tree = variation->tree;
    uint32_t entries = entry_count(tree);
    uint32_t count =
        1 + variation_draw(variation, 1 + (entries >> (2 + variation_draw(variation, 3))));
    uint32_t first = variation_draw(variation, entries - count + 1);
    if (first > 0 && variation_draw(variation, 3) == 0)
        cut_out(variation, tree_nanoseconds(entry_at(tree, first - 1), "at"),
                tree_nanoseconds(entry_at(tree, first + count - 1), "at"));
    for (; count > 0; count--)
        entry_remove(tree, first);
}

/* Stay: the faults among the operations, some of those before them, and some of those after. */
void variation_drop_far_faults(const struct variation *variation) {
    uint32_t operations = tree_count(variation->tree, "operations");
    if (operations == 0)
        return;
    uint64_t first = tree_nanoseconds(entry_at(variation->tree, 0), "at");
    uint64_t last = tree_nanoseconds(entry_at(variation->tree, operations - 1), "at");
    uint32_t before = variation_draw(variation, 3), after = variation_draw(variation, 3);
    for (uint32_t i = operations; i < entry_count(variation->tree); i++) {
        if (tree_nanoseconds(entry_at(variation->tree, i), "at") <= last)
            continue;
        if (after == 0)
            entry_remove(variation->tree, i--);
        else
            after--;
    }
    for (uint32_t i = entry_count(variation->tree); i-- > operations;) {
        if (entry_last_moment(entry_at(variation->tree, i)) >= first)
            continue;
        if (before == 0)
            entry_remove(variation->tree, i);
        else
            before--;
    }
}

/* No gap stays longer than a drawn time, from 50 ms to 3.2 s. */
void variation_drop_idle_time(const struct variation *variation) {
    struct timeline timeline;
    timeline_read(&timeline, variation->tree);
    uint64_t most = 50 * MILLISECOND << variation_draw(variation, 7);
    for (uint32_t i = 0; i < timeline.gap_count; i++)
        timeline.gaps[i] = timeline.gaps[i] < most ? timeline.gaps[i] : most;
    end_timeline(variation, &timeline);
}
