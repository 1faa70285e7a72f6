/* The layout of the plots: their panels, scales and labels. The scripts only draw. */
#include "engine/base/min_max.h"
#include "engine/base/quantity.h"
#include "engine/base/text.h"
#include "harness/base/output.h"
#include "reports/compare/compare.h"
#include "reports/plot.h"
#include "reports/tradeoff/tradeoff_files.h"
#include "server/text/quoting.h"

#include <stdio.h>
#include <stdlib.h>

/* By way of harness/CMakeLists.txt. */
extern const char PLOT_VARIANTS[], PLOT_CURVES[];

struct drawing {
    const struct compare *compare;
    const char *title, *directory;
    struct buffer *page;
    uint32_t line_height; /* pixels for a variant */
    bool is_good;
};

struct panel {
    const char *heading;
    enum compare_column first, last;
};

static const char *const HEADINGS[COLUMN_COUNT] = {
    [COLUMN_READ_P50] = "read p50 (ms)",   [COLUMN_READ_P99] = "read p99 (ms)",
    [COLUMN_WRITE_P50] = "write p50 (ms)", [COLUMN_WRITE_P99] = "write p99 (ms)",
    [COLUMN_ANSWERED] = "answered (%)",    [COLUMN_STALE] = "stale reads (%)",
    [COLUMN_PROCESSOR] = "CPU busy (%)",   [COLUMN_DISK] = "disk busy (%)",
    [COLUMN_NETWORK] = "network busy (%)"};

/* --- scales ----------------------------------------------------------------------------------- */

struct scale {
    double low, high;
    double step; /* between tics; 0: it is logarithmic */
};

/* Plots have milliseconds and percentages. */
static double plotted_unit(enum compare_column column) {
    return column < COLUMN_TIMES ? 1e6 : column < COLUMN_COUNT ? 0.01 : 1;
}

static struct scale linear_scale(double low, double high) {
    double span = high - low, unit = pow(10, floor(log10(span / 2)));
    return (struct scale){low - span / 20, high + span / 20,
                          unit * (span >= 10 * unit ? 5
                                  : span > 4 * unit ? 2
                                                    : 1)};
}

static struct scale scale_from_zero(double least, double most) {
    enum { LOGARITHMIC_FROM = 20 };
    if (least > 0 && most > LOGARITHMIC_FROM * least)
        return (struct scale){least / 1.5, most * 1.5, 0};
    return linear_scale(fmin(0, least), most > 0 ? most : 1);
}

static struct scale scale_of(const struct compare *compare, const struct panel *panel) {
    double least = INFINITY, most = 0;
    for (uint32_t i = 0; i < compare->variants.count; i++) {
        for (enum compare_column column = panel->first; column <= panel->last; column++) {
            struct interval figure = compare->variants.items[i].figures[column];
            least = fmin(least, figure.low / plotted_unit(column));
            most = fmax(most, figure.high / plotted_unit(column));
        }
    }
    if (panel->first < COLUMN_TIMES || panel->first >= COLUMN_COUNT)
        return scale_from_zero(least, most);
    if (panel->first == COLUMN_STALE)
        return linear_scale(0, fmax(1, most));
    return linear_scale(panel->first == COLUMN_ANSWERED ? fmin(99, least) : 0, 100);
}

/* A list of words for each property of the panels. Figures begin in the third column of a file. */
static void append_panels(const struct compare *compare, const struct panel *panels, uint32_t count,
                          struct buffer *to) {
    static const char *const LISTS[] = {"firsts", "lasts", "lows", "highs", "steps"};
    append_format(to, "panels = %u\nheadings = '", count);
    for (uint32_t i = 0; i < count; i++)
        append_format(to, "\"%s\" ", panels[i].heading);
    for (size_t list = 0; list < sizeof LISTS / sizeof LISTS[0]; list++) {
        append_format(to, "'\n%s = '", LISTS[list]);
        for (uint32_t i = 0; i < count; i++) {
            struct scale scale = scale_of(compare, &panels[i]);
            const double values[] = {3.0 * (panels[i].first + 1), 3.0 * (panels[i].last + 1),
                                     scale.low, scale.high, scale.step};
            append_format(to, "%g ", values[list]);
        }
    }
    text_append(to, "'");
}

/* Whether no variant knows the figure, all answer everything, or all have next to none. */
static bool is_empty(const struct compare *compare, enum compare_column column) {
    struct extremes ends = compare_extremes(compare, column);
    double idle = column == COLUMN_DISK || column == COLUMN_NETWORK ? 0.01 : 0;
    return ends.lowest == NULL ||
           (column == COLUMN_ANSWERED ? ends.lowest->figures[column].value == 1
                                      : ends.highest->figures[column].value <= idle);
}

/* Takes the layout. Without a heading, the plot stays off the page. */
static void draw(struct drawing *drawing, const char *name, const char *heading, const char *script,
                 struct buffer *layout) {
    buffer_put_u8(layout, 0);
    const struct template_value values[] = {{"TITLE", drawing->title},
                                            {"LAYOUT", (const char *)layout->data}};
    drawing->is_good &= plot_draw(drawing->directory, name, script, values, 2);
    buffer_deinit(layout);
    if (heading == NULL)
        return;
    char narrow[128];
    (void)snprintf(narrow, sizeof narrow, "%s_narrow", name);
    append_format(drawing->page, "<h2>%s</h2>\n<div class=\"broad\">", heading);
    plot_append_picture(drawing->directory, name, drawing->page);
    text_append(drawing->page, "</div>\n<div class=\"narrow\">");
    plot_append_picture(drawing->directory, narrow, drawing->page);
    text_append(drawing->page, "</div>\n");
}

/* --- a line for each variant ------------------------------------------------------------------ */

static uint32_t append_label(const struct compare *compare, uint32_t variant, struct buffer *to) {
    char *name = compare_name(compare, &compare->variants.items[variant]);
    uint32_t lines = plot_append_label(bytes_of_text(name), "\\n", to);
    free(name);
    return lines;
}

static void write_labels(struct drawing *drawing) {
    enum { TEXT_HEIGHT = 18, GAP = 10, RED = 0xb3232a, BLACK = 0x1d2433 };
    const struct compare *compare = drawing->compare;
    struct buffer text = {0};
    uint32_t tallest = 2;
    for (uint32_t i = 0; i < compare->variants.count; i++)
        tallest = max_u32(tallest, append_label(compare, i, &text));
    drawing->line_height = GAP + TEXT_HEIGHT * tallest;
    buffer_clear(&text);
    text_append(&text, "label,first_line_at,ink\n");
    for (uint32_t i = 0; i < compare->variants.count; i++) {
        text_append(&text, "\"");
        double above = (append_label(compare, i, &text) - 1) / 2.0;
        append_format(&text, "\",%g,%d\n", i + 1 - above * TEXT_HEIGHT / drawing->line_height,
                      compare->variants.items[i].missed > 0 ? RED : BLACK);
    }
    drawing->is_good &= output_file_write(drawing->directory, "labels.csv", &text);
    buffer_deinit(&text);
}

static void draw_variants(struct drawing *drawing, const char *name, const char *heading,
                          const struct panel *all, uint32_t all_count) {
    enum { MARGINS = 110 };
    const struct compare *compare = drawing->compare;
    struct panel panels[COLUMNS_MAX] = {all[0]};
    uint32_t count = 0;
    for (uint32_t i = 0; i < all_count; i++) {
        struct panel panel = all[i];
        while (panel.last > panel.first && is_empty(compare, panel.last))
            panel.last--;
        if (panel.first == panel.last && all[i].first != all[i].last) /* it gets no legend */
            panel.heading = HEADINGS[panel.first];
        if (!is_empty(compare, panel.last))
            panels[count++] = panel;
    }
    struct buffer layout = {0};
    append_format(&layout, "name = '%s'\ncount = %u\nheight = %u\nscale = %g\nlegends = '", name,
                  compare->variants.count, MARGINS + compare->variants.count * drawing->line_height,
                  compare_unit(panels->first) / plotted_unit(panels->first));
    for (enum compare_column column = 0; column < compare_count_columns(compare); column++)
        append_format(&layout, "%s ",
                      compare_words(compare, column).heading[column < COLUMN_TIMES]);
    text_append(&layout, "'\n");
    append_panels(compare, panels, max_u32(1, count), &layout);
    draw(drawing, name, count > 0 ? heading : NULL, PLOT_VARIANTS, &layout);
}

/* --- curves ----------------------------------------------------------------------------------- */

struct stop {
    double at;
    uint32_t value; /* of the axis */
};

struct numeric_axis {
    uint32_t axis, count;
    const char *unit;
    struct stop stops[COMPARE_VARIANTS_MAX]; /* ascending */
};

/* Null: it is no number. */
static const char *read_number(const char *text, double *number) {
    struct duration time;
    uint64_t bytes;
    char *rest;
    *number = strtod(text, &rest);
    if (rest != text && isfinite(*number) && (*rest == 0 || strcmp(rest, "%") == 0))
        return *rest == 0 ? "" : " (%)";
    if (quantity_parse_duration(bytes_of_text(text), &time)) {
        *number = (double)time.nanoseconds / 1e6;
        return " (ms)";
    }
    if (!quantity_parse_size(bytes_of_text(text), &bytes))
        return NULL;
    *number = (double)bytes;
    return "";
}

static int by_place(const void *left, const void *right) {
    const struct stop *a = left, *b = right;
    return (a->at > b->at) - (a->at < b->at);
}

/* The one with the most values. Its count is below 2 if there is none. */
static struct numeric_axis find_numeric_axis(const struct compare *compare) {
    struct numeric_axis best = {0};
    for (uint32_t axis = 0; axis < compare->axes.count; axis++) {
        const struct compare_axis *values = &compare->axes.items[axis];
        struct numeric_axis found = {.axis = axis, .count = values->overrides.count, .unit = ""};
        for (uint32_t i = 0; found.unit != NULL && i < found.count; i++) {
            const char *unit =
                read_number(strchr(values->overrides.items[i], '=') + 1, &found.stops[i].at);
            found.unit = unit == NULL || unit[0] != 0 ? unit : found.unit;
            found.stops[i].value = i;
        }
        if (found.unit != NULL && found.count >= best.count)
            best = found;
    }
    qsort(best.stops, best.count, sizeof *best.stops, by_place);
    return best;
}

/* Through the variants that differ from `first` only by the axis. Its name heads the block. */
static void append_curve(const struct compare *compare, const struct numeric_axis *axis,
                         const struct variant *first, struct buffer *to) {
    struct buffer name = {0};
    compare_append_name(compare, first, axis->axis, &name);
    text_append(to, "\"");
    (void)plot_append_label(name.size > 0 ? buffer_bytes(&name) : bytes_of_text("all"), " ", to);
    text_append(to, "\",missed\n");
    buffer_deinit(&name);
    for (uint32_t i = 0; i < axis->count; i++) {
        const struct variant *variant =
            first + (size_t)axis->stops[i].value * compare_stride(compare, axis->axis);
        append_format(to, "%.10g,%u", axis->stops[i].at, variant->missed);
        for (enum compare_column column = 0; column < compare_count_columns(compare); column++)
            tradeoff_append_interval(to, variant->figures[column], plotted_unit(column));
        text_append(to, "\n");
    }
    text_append(to, "\n\n");
}

/* Those that have anything to show. */
static uint32_t choose_panels(const struct compare *compare, struct panel panels[COLUMNS_MAX]) {
    uint32_t count = 0;
    for (enum compare_column column = 0; column < compare_count_columns(compare); column++) {
        const char *heading =
            column < COLUMN_COUNT ? HEADINGS[column] : compare_words(compare, column).name;
        if (heading != NULL && !is_empty(compare, column))
            panels[count++] = (struct panel){heading, column, column};
    }
    return count;
}

static void draw_curves(struct drawing *drawing, const struct numeric_axis *axis) {
    enum { LEGEND_HEIGHT = 20 };
    const struct compare *compare = drawing->compare;
    struct panel panels[COLUMNS_MAX];
    struct buffer text = {0};
    for (uint32_t i = 0; i < compare->variants.count; i++) {
        if (i / compare_stride(compare, axis->axis) % axis->count == 0)
            append_curve(compare, axis, &compare->variants.items[i], &text);
    }
    drawing->is_good &= output_file_write(drawing->directory, "curves.csv", &text);
    buffer_clear(&text);
    uint32_t count = choose_panels(compare, panels), curves = compare->variants.count / axis->count;
    if (count == 0) /* a plot needs a panel */
        panels[count++] = (struct panel){"answered (%)", COLUMN_ANSWERED, COLUMN_ANSWERED};
    uint32_t legend = curves > 1 ? curves * LEGEND_HEIGHT : 0;
    struct scale scale = scale_from_zero(axis->stops[0].at, axis->stops[axis->count - 1].at);
    append_format(&text, "count = %u\nlegend_height = %u\nset xrange [%g:%g]\n", curves, legend,
                  scale.low, scale.high);
    append_format(&text, scale.step > 0 ? "set xtics %g\n" : "set logscale x\n", scale.step);
    text_append(&text, "set xlabel ");
    plot_append_string(compare->axes.items[axis->axis].key, &text);
    append_format(&text, ".'%s' offset 0, .5 noenhanced\n", axis->unit);
    append_panels(compare, panels, count, &text);
    draw(drawing, "curves", "Curves", PLOT_CURVES, &text);
}

bool compare_draw(const struct compare *compare, const char *title, const char *directory,
                  struct buffer *to) {
    static const struct panel TIMES[] = {{"reads (ms)", COLUMN_READ_P50, COLUMN_READ_P999},
                                         {"writes (ms)", COLUMN_WRITE_P50, COLUMN_WRITE_P999}};
    static const struct panel SHARES[] = {{"answered (%)", COLUMN_ANSWERED, COLUMN_ANSWERED},
                                          {"stale reads (%)", COLUMN_STALE, COLUMN_STALE},
                                          {"busiest node (%)", COLUMN_PROCESSOR, COLUMN_NETWORK}};
    struct drawing drawing = {compare, title, directory, to, .is_good = true};
    struct numeric_axis axis = find_numeric_axis(compare);
    if (axis.count > 1)
        draw_curves(&drawing, &axis);
    write_labels(&drawing);
    draw_variants(&drawing, "latency", "Latency", TIMES, sizeof TIMES / sizeof *TIMES);
    bool is_flawless = is_empty(compare, COLUMN_ANSWERED) && is_empty(compare, COLUMN_STALE);
    draw_variants(&drawing, "shares", is_flawless ? "Utilisation" : "Answers and utilisation",
                  SHARES, sizeof SHARES / sizeof *SHARES);
    for (enum compare_column column = COLUMN_COUNT; column < compare_count_columns(compare);
         column++) {
        const char *name = compare_words(compare, column).name;
        draw_variants(&drawing, name, name, &(struct panel){name, column, column}, 1);
    }
    return drawing.is_good;
}
