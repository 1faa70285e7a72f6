/* The gnuplot scripts, and their pictures. */
#include "engine/base/text.h"
#include "reports/plot.h"
#include "reports/tradeoff/tradeoff_files.h"
#include "reports/tradeoff/tradeoff_words.h"
#include "server/text/quoting.h"

#include <inttypes.h>
#include <math.h>
#include <stdio.h>

static void append_names(const struct tradeoff *tradeoff, struct buffer *to) {
    for (uint32_t i = 0; i < tradeoff->setting_count; i++) {
        text_append(to, "\"");
        tradeoff_append_name(tradeoff, &tradeoff->rows[i], to);
        text_append(to, "\" ");
    }
}

/* From 1 on; 0: it was not measured. */
static uint32_t place_of_default(const struct tradeoff *tradeoff) {
    for (uint32_t i = 0; i < tradeoff->setting_count; i++) {
        if (tradeoff->rows[i].is_default)
            return i + 1;
    }
    return 0;
}

/* Of the settings that are ever stale. The others would lie on each other at 100 %; the first one
 * stands for them when there is nothing else to draw. */
static void append_curves(const struct tradeoff *tradeoff, struct buffer *to) {
    size_t before = to->size;
    for (uint32_t i = 0; i < tradeoff->setting_count; i++) {
        if (tradeoff->rows[i].fresh_after.value != 0)
            append_format(to, "%u ", i + 1);
    }
    if (to->size == before)
        text_append(to, "1");
}

/* Milliseconds: long after the last of the moments from which on reads are fresh. */
static void append_until(const struct tradeoff *tradeoff, struct buffer *to) {
    double latest = 0.2;
    for (uint32_t i = 0; i < tradeoff->setting_count; i++)
        latest = fmax(latest, tradeoff->rows[i].fresh_after.value / 1e6);
    append_format(to, "%g", 5 * latest);
}

static bool draw_choice(const struct tradeoff *tradeoff, const char *directory) {
    struct choice_layout layout = tradeoff_lay_out_choice(tradeoff);
    char lines[24], width[24], lead[24];
    (void)snprintf(lines, sizeof lines, "%" PRIu64, layout.lines);
    (void)snprintf(lead, sizeof lead, "%g", tradeoff_lead_percent(tradeoff));
    (void)snprintf(width, sizeof width, "%" PRIu64, layout.label_width);
    const struct template_value values[] = {{"TITLE", tradeoff->scenario->name},
                                            {"COUNT", lines},
                                            {"MODE", MODE_TEXTS[tradeoff->answer.rows[0]->mode]},
                                            {"LEAD", lead},
                                            {"LABEL_WIDTH", width}};
    bool good = tradeoff_write_file(directory, "choice_bars.csv", &layout.bars) &&
                plot_draw(directory, "choice", PLOT_CHOICE, values, sizeof values / sizeof *values);
    buffer_deinit(&layout.bars);
    return good;
}

/* The lines of script that tell availability.gnuplot which fault it draws. */
static void append_fault(const struct tradeoff *tradeoff, const struct fitted_fault *fault,
                         struct buffer *to) {
    struct fault_band band;
    append_format(to, "file = '%s'\nseconds = %g\nabout = ", tradeoff_file_of_fault(fault->during),
                  (double)fault->duration.nanoseconds / 1e9);
    plot_append_string((const char *)fault->about.data, to);
    for (uint32_t i = 0; topology_band(tradeoff->scenario, fault, i, &band); i++)
        append_format(
            to,
            "\nset object rectangle from %g,graph 0 to %g,graph 1 behind fc rgb '#f3dcdc' "
            "fs solid noborder",
            band.from, band.until);
    buffer_put_u8(to, 0);
}

/* Each word of a name has a line of its own, so that many fit side by side. Still more are turned
 * upright, and of very many only some are named. */
static void append_tics(const struct tradeoff *tradeoff, struct buffer *to) {
    enum { SIDE_BY_SIDE = 18, UPRIGHT = 54 };
    bool is_crowded = tradeoff->setting_count > SIDE_BY_SIDE;
    append_format(to, "is_crowded = %d\nset xtics (", is_crowded);
    for (uint32_t i = 0; i < tradeoff->setting_count;
         i += 1 + (tradeoff->setting_count - 1) / UPRIGHT) {
        struct buffer name = {0};
        tradeoff_append_name(tradeoff, &tradeoff->rows[i], &name);
        text_append(&name, tradeoff->rows[i].is_default && !is_crowded ? " (default)" : "");
        text_append(to, i == 0 ? "\"" : ", \"");
        for (size_t at = 0; at < name.size; at++)
            append_format(to, name.data[at] == ' ' && !is_crowded ? "\\n" : "%c", name.data[at]);
        append_format(to, "\" %u", i + 1);
        buffer_deinit(&name);
    }
    text_append(to, ") font ',10'");
}

/* The range of all known latencies, in milliseconds. */
static void append_times(const struct tradeoff *tradeoff, struct buffer *to) {
    double least = INFINITY, most = 0;
    for (const struct tradeoff_row *row = tradeoff->rows;
         row < tradeoff->rows + tradeoff->setting_count; row++) {
        for (uint32_t at = 0; at < PERCENTILES; at++) {
            least = fmin(least, fmin(row->reads[at].low, row->writes[at].low));
            most = fmax(most, fmax(row->reads[at].high, row->writes[at].high));
        }
    }
    append_format(to, "least = %f\nmost = %f", most > 0 ? least / 1e6 : 1,
                  most > 0 ? most / 1e6 : 10);
}

bool tradeoff_draw(const struct tradeoff *tradeoff, const char *directory) {
    enum { NAMES, CURVES, COUNT, DEFAULT, UNTIL, TICS, TIMES, FAULT, PARTS };
    static const char *const PART_NAMES[PARTS] = {"NAMES", "CURVES", "COUNT", "DEFAULT",
                                                  "UNTIL", "TICS",   "TIMES", "FAULT"};
    struct buffer parts[PARTS] = {0};
    struct template_value values[PARTS + 1] = {{"TITLE", tradeoff->scenario->name}};
    append_times(tradeoff, &parts[TIMES]);
    append_names(tradeoff, &parts[NAMES]);
    append_tics(tradeoff, &parts[TICS]);
    append_curves(tradeoff, &parts[CURVES]);
    append_format(&parts[COUNT], "%u", tradeoff->setting_count);
    append_format(&parts[DEFAULT], "%u", place_of_default(tradeoff));
    append_until(tradeoff, &parts[UNTIL]);
    for (int i = 0; i < PARTS; i++) {
        buffer_put_u8(&parts[i], 0);
        values[i + 1] = (struct template_value){PART_NAMES[i], (const char *)parts[i].data};
    }
    bool good = draw_choice(tradeoff, directory);
    good &= plot_draw(directory, "freshness", PLOT_FRESHNESS, values, PARTS + 1);
    good &= plot_draw(directory, "latency", PLOT_LATENCY, values, PARTS + 1);
    for (enum during during = DURING_NODE_DOWN; during < DURING_COUNT; during++) {
        if (!tradeoff->faults[during].exists)
            continue;
        buffer_clear(&parts[FAULT]);
        append_fault(tradeoff, &tradeoff->faults[during], &parts[FAULT]);
        values[FAULT + 1].value = (const char *)parts[FAULT].data;
        good &= plot_draw(directory, tradeoff_file_of_fault(during), PLOT_AVAILABILITY, values,
                          PARTS + 1);
    }
    for (int i = 0; i < PARTS; i++)
        buffer_deinit(&parts[i]);
    return good;
}
