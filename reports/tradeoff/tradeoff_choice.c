/* The main plot, latency against staleness: its lines and their bars. */
#include "engine/base/min_max.h"
#include "engine/base/text.h"
#include "reports/tradeoff/tradeoff_files.h"
#include "reports/tradeoff/tradeoff_words.h"
#include "server/text/quoting.h"

#include <math.h>
#include <stdlib.h>

#define MILLISECOND 1e6

/* Of more settings, the plot shows only some. */
enum { NAMES_MAX = 18 };

struct point {
    const struct tradeoff_row *row;
    struct interval time;
    const char *mark;
    bool is_named;
};

struct points {
    struct point *items;
    uint32_t count, capacity;
};

static bool overlaps(const struct tradeoff_row *row) {
    return (row->guarantees & GUARANTEE_BIT(OVERLAP)) != 0;
}

/* The CSV files have the 99.9th percentile, whichever one the bars show. */
static struct interval tail_of(const struct tradeoff_row *row) {
    return tradeoff_time_at(row, AT_999);
}

/* The least latency of the settings that are as fresh as this one. */
static double frontier_at(const struct tradeoff *tradeoff, const struct tradeoff_row *row) {
    double least = tail_of(row).value;
    for (uint32_t i = 0; i < tradeoff->setting_count; i++) {
        if (tradeoff->rows[i].fresh_after.value <= row->fresh_after.value)
            least = fmin(least, tail_of(&tradeoff->rows[i]).value);
    }
    return least;
}

static const char *mark_of(const struct tradeoff *tradeoff, const struct tradeoff_row *row) {
    for (uint32_t i = 0; i < tradeoff->answer.count; i++) {
        if (tradeoff->answer.rows[i] == row)
            return tradeoff->answer.fits ? "advised" : "nearest";
    }
    return "";
}

/* The settings in the mode of the answer, as the page shows them at first, and any other row of the
 * answer. */
static struct points points_find(const struct tradeoff *tradeoff) {
    struct points points = {0};
    for (const struct tradeoff_row *row = tradeoff->rows; row < tradeoff->rows + tradeoff->count;
         row++) {
        struct point point = {row, tradeoff_time_of(tradeoff, row), mark_of(tradeoff, row), true};
        point.is_named = point.mark[0] != 0 || tradeoff->setting_count <= NAMES_MAX ||
                         row->is_default || tradeoff_setting_has_place(&row->setting) ||
                         tail_of(row).value <= frontier_at(tradeoff, row);
        if (point.mark[0] != 0 || row->mode == tradeoff->answer.rows[0]->mode)
            *LIST_ADD(&points) = point;
    }
    return points;
}

static void append_place(const struct tradeoff *tradeoff, const struct tradeoff_row *row,
                         struct buffer *to) {
    tradeoff_append_name(tradeoff, row, to);
    tradeoff_append_interval(to, row->fresh_after, MILLISECOND);
    tradeoff_append_interval(to, tail_of(row), MILLISECOND);
}

/* No field has a comma. */
static void append_label(const struct tradeoff *tradeoff, const struct tradeoff_row *row,
                         struct buffer *to) {
    tradeoff_append_name(tradeoff, row, to);
    if (row->mode != tradeoff->answer.rows[0]->mode)
        append_format(to, " (%s)", MODE_TEXTS[row->mode]);
}

void tradeoff_choice_table(const struct tradeoff *tradeoff, struct buffer *to) {
    text_append(to, "setting,fresh_after_ms,low,high,read_and_write_ms,low,high,"
                    "frontier,strict_guaranteed,n,mark\n");
    for (uint32_t i = 0; i < tradeoff->setting_count; i++) {
        const struct tradeoff_row *row = &tradeoff->rows[i];
        const char *mark = "";
        for (int mode = 0; mode < MODES && mark[0] == 0; mode++)
            mark = mark_of(tradeoff, row->as[mode]);
        append_place(tradeoff, row, to);
        tradeoff_append_number(to, 6, frontier_at(tradeoff, row) / MILLISECOND);
        append_format(to, ",%d,%u,%s\n", overlaps(row), row->setting.n, mark);
    }
}

void tradeoff_points_table(const struct tradeoff *tradeoff, struct buffer *to) {
    struct points points = points_find(tradeoff);
    text_append(to, "setting,fresh_after_ms,fresh_after_low,fresh_after_high,read_and_write_ms,"
                    "read_and_write_low,read_and_write_high,named,overlaps,n,advised,label\n");
    for (const struct point *point = points.items; point < points.items + points.count; point++) {
        append_place(tradeoff, point->row, to);
        append_format(to, ",%d,%d,%u,%d,", point->is_named, overlaps(point->row),
                      point->row->setting.n, point->mark[0] != 0);
        append_label(tradeoff, point->row, to);
        text_append(to, "\n");
    }
    LIST_DEINIT(&points);
}

/* --- the bars of the plot --------------------------------------------------------------------- */

enum { PANEL_TIME, PANEL_STALE, PANELS };

/* The named ones come first, from the quickest on. */
static int by_line(const void *left, const void *right) {
    const struct point *a = left, *b = right;
    double first = fmin(a->time.value, INFINITY), second = fmin(b->time.value, INFINITY);
    if (a->is_named != b->is_named)
        return b->is_named - a->is_named;
    if (first != second)
        return first < second ? -1 : 1;
    return (int)(a->row - b->row);
}

/* With few runs, an interval can reach far beyond the bars. It is cut, and its end is told. */
static void append_bar(struct interval figure, double most, struct buffer *to) {
    static const double REACH = 1.08;
    const double ends[] = {figure.value, figure.low, figure.high};
    for (size_t i = 0; i < sizeof ends / sizeof ends[0]; i++)
        append_format(to, "%.4f,", most > 0 && ends[i] > 0 ? fmin(REACH, ends[i] / most) : 0);
    tradeoff_append_staleness(to, figure.value);
    if (most > 0 && figure.high > REACH * most) {
        text_append(to, " (to ");
        tradeoff_append_time(to, figure.high);
        text_append(to, ")");
    }
}

/* A line's first row has its name, and the second its mark. No text is empty: gnuplot 5.4 may give
 * an empty one the text of its neighbour. */
static void add_row(const struct tradeoff *tradeoff, const struct point *point, uint64_t line,
                    int panel, double most, struct choice_layout *layout) {
    enum { GREEN = 0x7cc49a, BLUE = 0x8fabee, ORANGE = 0xc2410c, BLACK = 0x1d2433, GAP = 3 };
    struct buffer *to = &layout->bars;
    bool is_marked = point->mark[0] != 0;
    double at = (double)line;
    double label_at = is_marked ? at + 0.44 * (panel - 0.5) : panel == PANEL_TIME ? at : -1.0;
    append_format(to, "%g,%d,", at, panel);
    append_bar(panel == PANEL_TIME ? point->time : point->row->fresh_after, most, to);
    append_format(to, ",%d,%d,%g,", overlaps(point->row) ? GREEN : BLUE, is_marked ? ORANGE : BLACK,
                  label_at);
    size_t from = to->size;
    if (panel == PANEL_STALE && is_marked)
        text_append(to, point->mark);
    else
        append_label(tradeoff, point->row, to);
    layout->label_width = max_u64(layout->label_width, to->size - from + GAP);
    text_append(to, "\n");
}

struct choice_layout tradeoff_lay_out_choice(const struct tradeoff *tradeoff) {
    struct choice_layout layout = {0};
    struct points points = points_find(tradeoff);
    double most[PANELS] = {0};
    CHECK(points.items != NULL);
    qsort(points.items, points.count, sizeof *points.items, by_line);
    for (; layout.lines < points.count && points.items[layout.lines].is_named; layout.lines++) {
        const struct point *point = &points.items[layout.lines];
        most[PANEL_TIME] = fmax(most[PANEL_TIME], point->time.value);
        most[PANEL_STALE] = fmax(most[PANEL_STALE], point->row->fresh_after.value);
    }
    text_append(&layout.bars, "line,panel,bar,low,high,text,fill,ink,label_at,label\n");
    for (uint64_t i = 0; i < layout.lines; i++) {
        for (int panel = 0; panel < PANELS; panel++)
            add_row(tradeoff, &points.items[i], i + 1, panel, most[panel], &layout);
    }
    LIST_DEINIT(&points);
    return layout;
}
