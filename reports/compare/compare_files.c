/* The CSV files, the plots and the page. */
#include "engine/base/text.h"
#include "harness/base/output.h"
#include "reports/compare/compare.h"
#include "reports/plot.h"
#include "reports/tradeoff/tradeoff_files.h"
#include "server/text/quoting.h"

#include <inttypes.h>
#include <stdlib.h>

/* By way of harness/CMakeLists.txt. */
extern const char COMPARE_PAGE[];

/* --- tables ----------------------------------------------------------------------------------- */

/* RFC 4180. */
static void append_cell(const char *text, struct buffer *to) {
    bool is_quoted = strpbrk(text, ",\"\r\n") != NULL;
    text_append(to, is_quoted ? "\"" : "");
    for (; *text != 0; text++)
        append_format(to, *text == '"' ? "\"%c" : "%c", *text);
    text_append(to, is_quoted ? "\"," : ",");
}

static void append_headings(const struct compare *compare, struct buffer *to) {
    for (enum compare_column column = 0; column < compare_count_columns(compare); column++) {
        const char *name = compare_words(compare, column).name;
        append_format(to, ",%s,%s_low,%s_high", name, name, name);
    }
    text_append(to, "\n");
}

static void append_figures(const struct compare *compare, const struct variant *variant,
                           struct buffer *to) {
    for (enum compare_column column = 0; column < compare_count_columns(compare); column++)
        tradeoff_append_interval(to, variant->figures[column], compare_unit(column));
    text_append(to, "\n");
}

static void append_csv(const struct compare *compare, struct buffer *to) {
    text_append(to, "file,");
    for (uint32_t i = 0; i < compare->axes.count; i++)
        append_cell(compare->axes.items[i].key, to);
    text_append(to, "seeds,seeds_missed,requests");
    append_headings(compare, to);
    for (uint32_t i = 0; i < compare->variants.count; i++) {
        const struct variant *variant = &compare->variants.items[i];
        append_cell(scenario_source_path(variant->source), to);
        for (uint32_t axis = 0; axis < compare->axes.count; axis++)
            append_cell(compare_value(compare, variant, axis), to);
        append_format(to, "%u,%u,%" PRIu64, variant->runs, variant->missed,
                      variant->figures[COLUMN_ANSWERED].requests);
        append_figures(compare, variant, to);
    }
}

static void append_points(const struct compare *compare, struct buffer *to) {
    text_append(to, "label,missed");
    append_headings(compare, to);
    for (uint32_t i = 0; i < compare->variants.count; i++) {
        char *name = compare_name(compare, &compare->variants.items[i]);
        text_append(to, "\"");
        (void)plot_append_label(bytes_of_text(name), " ", to);
        append_format(to, "\",%u", compare->variants.items[i].missed);
        append_figures(compare, &compare->variants.items[i], to);
        free(name);
    }
}

static bool write_table(const struct compare *compare, const char *directory, const char *name,
                        void (*append)(const struct compare *, struct buffer *)) {
    struct buffer text = {0};
    append(compare, &text);
    bool is_written = output_file_write(directory, name, &text);
    buffer_deinit(&text);
    return is_written;
}

/* --- the page --------------------------------------------------------------------------------- */

static void append_heading(const char *text, struct buffer *to) {
    text_append(to, "<th>");
    append_xml_text(to, bytes_of_text(text));
    text_append(to, "</th>");
}

/* A phone shows each row as a card, with the column's name in each cell. */
static void append_value(const char *column, const char *text, struct buffer *to) {
    text_append(to, "<th data-name=\"");
    append_xml_text(to, bytes_of_text(column));
    text_append(to, "\">");
    append_xml_text(to, bytes_of_text(text));
    text_append(to, "</th>");
}

/* Not if all its cells would say "unknown", or a utilisation of 0.0 %. */
static bool has_column(const struct compare *compare, enum compare_column column) {
    const struct variant *highest = compare_extremes(compare, column).highest;
    bool is_utilisation = column >= COLUMN_PROCESSOR && column < COLUMN_COUNT;
    return highest != NULL && (!is_utilisation || highest->figures[column].value >= 0.0005);
}

static bool has_verdicts(const struct compare *compare) {
    bool has = false;
    for (uint32_t i = 0; i < compare->variants.count; i++)
        has |= compare->variants.items[i].has_objectives || compare->variants.items[i].missed > 0;
    return has;
}

static void append_row(const struct compare *compare, const struct variant *variant,
                       struct buffer *to) {
    text_append(to, "<tr>");
    if (compare->file_count > 1)
        append_value("file", scenario_source_path(variant->source), to);
    for (uint32_t axis = 0; axis < compare->axes.count; axis++)
        append_value(compare->axes.items[axis].key, compare_value(compare, variant, axis), to);
    if (has_verdicts(compare)) {
        append_format(to, "<td data-name=\"objectives\" class=\"%s\">",
                      variant->missed > 0 ? "missed" : "met");
        compare_append_verdict(variant, to);
    }
    for (enum compare_column column = 0; column < compare_count_columns(compare); column++) {
        struct interval figure = variant->figures[column];
        double unit = column < COLUMN_TIMES ? 1e6 : column < COLUMN_COUNT ? 0.01 : 1;
        int decimals =
            column == COLUMN_ANSWERED || figure.high / unit < 10 ? 2 : figure.high / unit < 100;
        struct column_words words = compare_words(compare, column);
        if (!has_column(compare, column))
            continue;
        append_format(to, "<td data-name=\"%s %s\">", words.heading[0], words.heading[1]);
        compare_append_figure(column, figure.value, to);
        if (interval_is_known(figure))
            append_format(to, "<small>%.*f&ndash;%.*f</small>", decimals, figure.low / unit,
                          decimals, figure.high / unit);
    }
    text_append(to, "</tr>\n");
}

static void append_rows(const struct compare *compare, struct buffer *to) {
    text_append(to, compare->file_count > 1 ? "<thead><tr><th>file</th>" : "<thead><tr>");
    for (uint32_t i = 0; i < compare->axes.count; i++)
        append_heading(compare->axes.items[i].key, to);
    if (has_verdicts(compare))
        append_heading("objectives", to);
    for (enum compare_column column = 0; column < compare_count_columns(compare); column++) {
        struct column_words words = compare_words(compare, column);
        if (has_column(compare, column))
            append_format(to, "<th>%s<br>%s</th>", words.heading[0], words.heading[1]);
    }
    text_append(to, "</tr></thead>\n");
    for (uint32_t i = 0; i < compare->variants.count; i++)
        append_row(compare, &compare->variants.items[i], to);
}

static void append_about(const struct compare *compare, struct buffer *to) {
    append_format(to, "Each variant %s on the seeds %" PRIu64 " to %" PRIu64,
                  compare_is_complete(compare) ? "ran" : "is to run", compare->first_seed,
                  compare->first_seed + compare->runs - 1);
    for (uint32_t i = 0; i < compare->fixed.count; i++) {
        text_append(to, i == 0 ? ", with " : " and ");
        append_xml_text(to, bytes_of_text(compare->fixed.items[i]));
    }
}

/* A scenario's name needs no quoting. */
static bool write_page(const struct compare *compare, struct bytes findings,
                       const char *directory) {
    enum { TITLE, ANSWER, ABOUT, ROWS, FINDINGS, PLOTS, PARTS };
    static const char *const NAMES[PARTS] = {"TITLE", "ANSWER",   "ABOUT",
                                             "ROWS",  "FINDINGS", "PLOTS"};
    const char *title = compare->file_count > 1
                            ? "several files"
                            : scenario_source_name(compare->variants.items[0].source);
    struct buffer parts[PARTS] = {0}, page = {0};
    text_append(&parts[TITLE], title);
    compare_append_answer(compare, &page);
    append_xml_text(&parts[ANSWER], buffer_bytes(&page));
    buffer_clear(&page);
    append_about(compare, &parts[ABOUT]);
    append_rows(compare, &parts[ROWS]);
    append_xml_text(&parts[FINDINGS], findings);
    bool good = compare_draw(compare, title, directory, &parts[PLOTS]);
    template_fill_parts(COMPARE_PAGE, NAMES, parts, PARTS, &page);
    good &= output_file_write(directory, "page.html", &page);
    buffer_deinit(&page);
    return good;
}

bool compare_write(const struct compare *compare, struct bytes findings, const char *directory) {
    return write_table(compare, directory, "compare.csv", append_csv) &&
           write_table(compare, directory, "points.csv", append_points) &&
           (!compare_is_complete(compare) || compare_write_baseline(compare, directory)) &&
           write_page(compare, findings, directory);
}
