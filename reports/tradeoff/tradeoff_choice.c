/* The main plot, latency against staleness: its points, and where their names stand. */
#include "engine/base/min_max.h"
#include "engine/base/text.h"
#include "reports/tradeoff/tradeoff_files.h"
#include "server/text/quoting.h"

#include <math.h>
#include <stdlib.h>

#define MILLISECOND 1e6

/* Parts of the picture that a name takes. */
enum { NAME_HEIGHT = 19 };
/* Of more settings, the plot names only some. */
enum { NAMES_MAX = 18 };

/* A setting as measured. One that is advised for a strict keyspace has a second point, because that
 * keyspace takes longer. */
struct point {
    const struct tradeoff_row *row;
    enum keyspace_kind kind;
    struct interval stale, time;
    struct buffer mark;
    double name_at;
    bool is_named, is_placed;
};

/* Those of the rows come first, in their order. */
struct points {
    struct point *items;
    uint32_t count, capacity;
};

/* The CSV files have the 99.9th percentile, whichever one the bars show. */
static double tail_of(const struct tradeoff_row *row) {
    return tradeoff_add_times(row->reads[AT_999], row->writes[AT_999]).value;
}

/* The least latency of the settings that are as fresh as this one. */
static double frontier_at(const struct tradeoff *tradeoff, const struct tradeoff_row *row) {
    double least = tail_of(row);
    for (uint32_t i = 0; i < tradeoff->count; i++) {
        if (tradeoff->rows[i].fresh_after.value <= row->fresh_after.value)
            least = fmin(least, tail_of(&tradeoff->rows[i]));
    }
    return least;
}

static bool deserves_name(const struct tradeoff *tradeoff, const struct tradeoff_row *row) {
    return tradeoff->count <= NAMES_MAX || row->is_default ||
           tradeoff_setting_has_place(&row->setting) || tail_of(row) <= frontier_at(tradeoff, row);
}

static void add_point(const struct tradeoff *tradeoff, const struct tradeoff_row *row,
                      enum keyspace_kind kind, struct points *points) {
    struct point point = {.row = row, .kind = kind};
    tradeoff_append_mark(tradeoff, row, kind, &point.mark);
    if (kind == KEYSPACE_STRICT && point.mark.size == 0) {
        buffer_deinit(&point.mark);
        return;
    }
    if (kind == KEYSPACE_STRICT) {
        point.time = tradeoff_add_times(row->linearizable[A_READ][AT_999],
                                        row->linearizable[A_WRITE][AT_999]);
    } else {
        point.time = tradeoff_add_times(row->reads[AT_999], row->writes[AT_999]);
        point.stale = row->fresh_after;
    }
    point.name_at = point.time.value;
    point.is_named = point.mark.size > 0 || deserves_name(tradeoff, row);
    *LIST_ADD(points) = point;
}

static struct point *lowest_unplaced(const struct points *points) {
    struct point *lowest = NULL;
    for (uint32_t i = 0; i < points->count; i++) {
        struct point *point = &points->items[i];
        if (point->is_named && !point->is_placed && interval_is_known(point->time) &&
            (lowest == NULL || point->time.value < lowest->time.value))
            lowest = point;
    }
    return lowest;
}

/* Names stand in a column beside all points and lines. Each begins at the height of its point, and
 * moves up where it would cover another. */
static void place_names(struct points *points) {
    double lowest = INFINITY, highest = 0;
    for (uint32_t i = 0; i < points->count; i++) {
        lowest = fmin(lowest, points->items[i].time.value);
        highest = fmax(highest, points->items[i].time.value);
    }
    double height = (highest - lowest) / NAME_HEIGHT;
    for (struct point *next; (next = lowest_unplaced(points)) != NULL; next->is_placed = true) {
        for (uint32_t i = 0; i < points->count; i++) {
            const struct point *other = &points->items[i];
            if (other->is_placed)
                next->name_at = fmax(next->name_at, other->name_at + height);
        }
    }
}

static struct points points_find(const struct tradeoff *tradeoff) {
    struct points points = {0};
    for (enum keyspace_kind kind = 0; kind < KEYSPACE_KINDS; kind++) {
        for (uint32_t i = 0; i < tradeoff->count; i++)
            add_point(tradeoff, &tradeoff->rows[i], kind, &points);
    }
    place_names(&points);
    return points;
}

static void points_deinit(struct points *points) {
    for (uint32_t i = 0; i < points->count; i++)
        buffer_deinit(&points->items[i].mark);
    LIST_DEINIT(points);
}

static void append_place(const struct tradeoff *tradeoff, const struct point *point,
                         struct buffer *to) {
    tradeoff_append_name(tradeoff, point->row, to);
    tradeoff_append_interval(to, point->stale, MILLISECOND);
    tradeoff_append_interval(to, point->time, MILLISECOND);
    tradeoff_append_number(to, 6, point->name_at / MILLISECOND);
}

void tradeoff_choice_table(const struct tradeoff *tradeoff, struct buffer *to) {
    struct points points = points_find(tradeoff);
    text_append(to, "setting,fresh_after_ms,low,high,read_and_write_ms,low,high,name_at,"
                    "frontier,strict_guaranteed,n,mark\n");
    for (uint32_t i = 0; i < points.count && points.items[i].kind == KEYSPACE_PLAIN; i++) {
        const struct tradeoff_row *row = points.items[i].row;
        append_place(tradeoff, &points.items[i], to);
        tradeoff_append_number(to, 6, frontier_at(tradeoff, row) / MILLISECOND);
        append_format(to, ",%d,%u,", tradeoff_setting_overlaps(&row->setting), row->setting.n);
        buffer_append(to, buffer_bytes(&points.items[i].mark));
        for (uint32_t j = i + 1; j < points.count; j++) {
            if (points.items[j].row != row)
                continue;
            text_append(to, points.items[i].mark.size > 0 ? " + " : "");
            buffer_append(to, buffer_bytes(&points.items[j].mark));
        }
        text_append(to, "\n");
    }
    points_deinit(&points);
}

/* No text is empty: gnuplot 5.4 may give an empty one the text of its neighbour. */
void tradeoff_points_table(const struct tradeoff *tradeoff, struct buffer *to) {
    struct points points = points_find(tradeoff);
    text_append(to, "setting,fresh_after_ms,fresh_after_low,fresh_after_high,read_and_write_ms,"
                    "read_and_write_low,read_and_write_high,name_at,named,overlaps,n,advised,"
                    "label\n");
    for (uint32_t i = 0; i < points.count; i++) {
        const struct point *point = &points.items[i];
        append_place(tradeoff, point, to);
        append_format(to, ",%d,%d,%u,%d,", point->is_named,
                      tradeoff_setting_overlaps(&point->row->setting), point->row->setting.n,
                      point->mark.size > 0);
        tradeoff_append_name(tradeoff, point->row, to);
        text_append(to, point->kind == KEYSPACE_STRICT ? " strict" : "");
        text_append(to, point->mark.size > 0 ? ": " : "");
        buffer_append(to, buffer_bytes(&point->mark));
        text_append(to, "\n");
    }
    points_deinit(&points);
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
    return a->row != b->row ? (int)(a->row - b->row) : (int)a->kind - (int)b->kind;
}

/* With few runs, an interval can reach far beyond the bars. It is cut there. */
static void append_bar(struct interval figure, double most, struct buffer *to) {
    static const double REACH = 1.08;
    const double ends[] = {figure.value, figure.low, figure.high};
    for (size_t i = 0; i < sizeof ends / sizeof ends[0]; i++)
        append_format(to, "%.4f,", figure.value > 0 ? fmin(REACH, ends[i] / most) : 0);
    if (figure.value == 0)
        text_append(to, "at once");
    else
        tradeoff_append_time(to, figure.value);
}

/* A line's first row has its name, and the second what it is advised for. */
static void add_row(const struct tradeoff *tradeoff, const struct point *point, uint32_t line,
                    int panel, double most, struct choice_layout *layout) {
    enum { GREEN = 0x7cc49a, BLUE = 0x8fabee, ORANGE = 0xc2410c, BLACK = 0x1d2433, GAP = 3 };
    struct buffer *to = &layout->bars;
    bool is_advised = point->mark.size > 0;
    double label_at = is_advised ? line + 0.44 * (panel - 0.5) : panel == PANEL_TIME ? line : -1.0;
    append_format(to, "%u,%d,", line, panel);
    append_bar(panel == PANEL_TIME ? point->time : point->stale, most, to);
    append_format(to, ",%d,%d,%g,", tradeoff_setting_overlaps(&point->row->setting) ? GREEN : BLUE,
                  is_advised ? ORANGE : BLACK, label_at);
    size_t from = to->size;
    if (panel == PANEL_STALE && is_advised) {
        buffer_append(to, buffer_bytes(&point->mark));
    } else {
        tradeoff_append_name(tradeoff, point->row, to);
        text_append(to, point->kind == KEYSPACE_STRICT ? " strict" : "");
    }
    layout->label_width = max_u64(layout->label_width, to->size - from + GAP);
    text_append(to, "\n");
}

struct choice_layout tradeoff_lay_out_choice(const struct tradeoff *tradeoff) {
    struct choice_layout layout = {0};
    struct points points = points_find(tradeoff);
    double most[PANELS] = {0};
    uint32_t lines = 0;
    for (uint32_t i = 0; i < points.count; i++)
        points.items[i].time =
            tradeoff_time_of(points.items[i].row, points.items[i].kind == KEYSPACE_STRICT);
    if (points.count > 0)
        qsort(points.items, points.count, sizeof *points.items, by_line);
    for (; lines < points.count && (lines == 0 || points.items[lines].is_named); lines++) {
        most[PANEL_TIME] = fmax(most[PANEL_TIME], points.items[lines].time.value);
        most[PANEL_STALE] = fmax(most[PANEL_STALE], points.items[lines].stale.value);
    }
    text_append(&layout.bars, "line,panel,bar,low,high,text,fill,ink,label_at,label\n");
    for (uint32_t i = 0; i < lines; i++) {
        for (int panel = 0; panel < PANELS; panel++)
            add_row(tradeoff, &points.items[i], i + 1, panel, most[panel], &layout);
        text_append(&layout.names, "\"");
        tradeoff_append_name(tradeoff, points.items[i].row, &layout.names);
        text_append(&layout.names, "\" ");
    }
    points_deinit(&points);
    return layout;
}
