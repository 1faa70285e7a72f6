/* The table for a terminal, and the findings below it. */
#include "engine/base/text.h"
#include "harness/run/caveats.h"
#include "reports/compare/compare.h"
#include "reports/tradeoff/tradeoff_words.h"
#include "server/text/quoting.h"

#include <inttypes.h>
#include <stdlib.h>

/* Rounded so that 100 % answered means all, and 0 % stale means none. */
void compare_append_figure(enum compare_column column, double value, struct buffer *to) {
    if (column < COLUMN_TIMES || isnan(value))
        tradeoff_append_time(to, value);
    else if (column >= COLUMN_COUNT)
        append_format(to, "%.*f", value < 100 && value != floor(value), value);
    else if (column == COLUMN_ANSWERED)
        append_format(to, "%g %%", floor(value * 1e4 + 1e-6) / 100);
    else if (column == COLUMN_STALE)
        append_format(to, "%g %%", fabs(ceil(value * 1e4 - 1e-6)) / 100);
    else
        append_format(to, "%.*f %%", value < 0.0995, value * 100);
}

void compare_append_verdict(const struct variant *variant, struct buffer *to) {
    if (variant->missed > 0)
        append_format(to, "missed %u/%u", variant->missed, variant->runs);
    else
        text_append(to, variant->has_objectives && variant->runs > 0 ? "met" : "-");
}

/* --- the table -------------------------------------------------------------------------------- */

/* Two lines head the table, and each variant has two: its figures, and how far they may be off. */
enum { LINES_EACH = 2 };

static void append_margin(enum compare_column column, struct interval figure, struct buffer *to) {
    double margin = fmax(figure.high - figure.value, figure.value - figure.low);
    margin *= column < COLUMN_TIMES ? 1e-6 : column < COLUMN_COUNT ? 100 : 1;
    if (interval_is_known(figure))
        append_format(to, "+-%.*f", margin < 0.995 ? 2 : margin < 9.95, fmax(margin, 0.01));
}

/* The last two parts of the key, one on each line. */
static void append_key(const char *key, uint32_t line, struct buffer *to) {
    const char *dot = strrchr(key, '.');
    const char *before = dot == NULL ? NULL : memrchr(key, '.', (size_t)(dot - key));
    before = before == NULL ? key : before + 1;
    if (line == 1)
        text_append(to, dot == NULL ? key : dot + 1);
    else if (dot != NULL)
        buffer_append(to, bytes_of(before, (size_t)(dot - before)));
}

/* The columns are the file, the axes, the figures and the verdict. */
static void append_heading(const struct compare *compare, uint32_t line, uint32_t column,
                           struct buffer *to) {
    uint32_t figure = column - 1 - compare->axes.count;
    if (column == 0 || figure == compare_count_columns(compare))
        text_append(to, line == 0 ? "" : column == 0 ? "file" : "objectives");
    else if (column <= compare->axes.count)
        append_key(compare->axes.items[column - 1].key, line, to);
    else
        text_append(to, compare_words(compare, figure).heading[line]);
}

static void fill_cell(const struct compare *compare, uint32_t line, uint32_t column,
                      struct buffer *cell) {
    uint32_t figure = column - 1 - compare->axes.count;
    buffer_clear(cell);
    if (line < LINES_EACH) {
        append_heading(compare, line, column, cell);
        return;
    }
    const struct variant *variant = &compare->variants.items[line / LINES_EACH - 1];
    if (line % LINES_EACH == 1) {
        if (figure < compare_count_columns(compare))
            append_margin(figure, variant->figures[figure], cell);
    } else if (column == 0) {
        append_one_line(cell, bytes_of_text(scenario_source_path(variant->source)));
    } else if (column <= compare->axes.count) {
        append_one_line(cell, bytes_of_text(compare_value(compare, variant, column - 1)));
    } else if (figure < compare_count_columns(compare)) {
        compare_append_figure(figure, variant->figures[figure].value, cell);
    } else {
        compare_append_verdict(variant, cell);
    }
}

/* To fit a terminal, the table leaves these to the page and the files. */
static bool is_left_out(const struct compare *compare, uint32_t column) {
    uint32_t figure = column - 1 - compare->axes.count;
    return (column == 0 && compare->file_count == 1) || figure == COLUMN_READ_P999 ||
           figure == COLUMN_WRITE_P999;
}

void compare_append_table(const struct compare *compare, struct buffer *to) {
    uint32_t columns = compare->axes.count + compare_count_columns(compare) + 2;
    uint32_t lines = LINES_EACH * (compare->variants.count + 1);
    size_t *widths = memory_allocate_zeroed(columns, sizeof *widths);
    struct buffer cell = {0};
    for (uint32_t i = 0; i < lines * columns; i++) {
        fill_cell(compare, i / columns, i % columns, &cell);
        widths[i % columns] = cell.size > widths[i % columns] ? cell.size : widths[i % columns];
    }
    for (uint32_t line = 0; line < lines; line++) {
        for (uint32_t column = 0; column < columns; column++) {
            fill_cell(compare, line, column, &cell);
            if (!is_left_out(compare, column))
                append_format(to, "%*.*s  ", (int)widths[column], (int)cell.size,
                              (const char *)cell.data);
        }
        while (to->data[to->size - 1] == ' ')
            to->size--;
        text_append(to, "\n");
    }
    append_format(
        to,
        "\n+- spans the 95 %% interval of %s%u seed%s. Utilisation is that of the busiest node.\n",
        compare_is_complete(compare) ? "" : "up to ", compare->runs, compare->runs == 1 ? "" : "s");
    buffer_deinit(&cell);
    memory_release(widths);
}

/* --- findings --------------------------------------------------------------------------------- */

void compare_append_highest_rate(const struct compare *compare, const struct variant *first,
                                 uint32_t axis, struct buffer *to) {
    const struct variant *best = NULL;
    double lowest_missed = INFINITY;
    for (size_t i = 0; i < compare->axes.items[axis].overrides.count; i++) {
        const struct variant *variant = first + i * compare_stride(compare, axis);
        if (variant->missed > 0)
            lowest_missed = fmin(lowest_missed, variant->rate);
        else if (variant->runs > 0 && (best == NULL || variant->rate > best->rate))
            best = variant;
    }
    if (!first->has_objectives)
        text_append(to, "unknown, because the file has no expect.objectives");
    else if (best == NULL)
        text_append(to, "none of these");
    else
        append_format(to, "%s%s", compare_value(compare, best, axis),
                      isinf(lowest_missed)         ? " (the highest that was tried)"
                      : lowest_missed < best->rate ? " (but a lower one misses them)"
                                                   : "");
}

static void append_notes(const struct compare *compare, struct buffer *to) {
    uint32_t overloaded = 0;
    bool finds_nothing = false;
    for (uint32_t i = 0; i < compare->variants.count; i++) {
        const struct variant *variant = &compare->variants.items[i];
        finds_nothing |= caveats_find_nothing(variant->metrics);
        if (!caveats_name_overload(variant->metrics))
            continue;
        char *name = compare_name(compare, variant);
        append_format(to, "%s  %s: ", overloaded++ == 0 ? "\nOverload:\n" : "", name);
        caveats_append_overload(variant->metrics, to);
        text_append(to, "\n");
        free(name);
    }
    if (finds_nothing)
        text_append(to, "\nMost reads found no value.\n" CAVEATS_STORE_KEYS "\n");
}

void compare_append_findings(const struct compare *compare, struct buffer *to) {
    uint32_t axis = compare_rate_axis(compare), missed = 0;
    for (uint32_t i = 0; i < compare->variants.count; i++) {
        const struct variant *variant = &compare->variants.items[i];
        char *name = compare_name(compare, variant);
        if (variant->missed > 0)
            append_format(to, "%s  %s, seed %" PRIu64 ":\n    %s\n",
                          missed++ == 0 ? "\nMissed:\n" : "", name, variant->first_missed_seed,
                          variant->first_miss);
        free(name);
    }
    append_notes(compare, to);
    if (axis == COMPARE_NO_AXIS || !compare_is_complete(compare))
        return;
    append_format(to, "\nThe highest %s that meets the objectives on all seeds:\n",
                  compare->axes.items[axis].key);
    for (uint32_t i = 0; i < compare->variants.count; i++) {
        if (i / compare_stride(compare, axis) % compare->axes.items[axis].overrides.count != 0)
            continue;
        text_append(to, "  ");
        size_t from = to->size;
        compare_append_name(compare, &compare->variants.items[i], axis, to);
        text_append(to, to->size > from ? ": " : "");
        compare_append_highest_rate(compare, &compare->variants.items[i], axis, to);
        text_append(to, "\n");
    }
}
