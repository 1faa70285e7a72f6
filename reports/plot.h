/* plot: a picture as SVG and PNG, drawn by gnuplot from a script that people can change.
 *
 *     plot_draw("out", "latency", PLOT_LATENCY, values, count)
 *         -> out/latency.gnuplot, which reads latency.csv, and out/latency.svg and .png
 *
 * The scripts are the *.gnuplot beside this file, as templates (template.h). All begin with
 * plot.gnuplot.
 */
#ifndef DUNLIN_REPORTS_PLOT_H
#define DUNLIN_REPORTS_PLOT_H

#include "reports/template.h"

/* By way of harness/CMakeLists.txt. */
extern const char PLOT_CHOICE[], PLOT_FRESHNESS[], PLOT_LATENCY[], PLOT_AVAILABILITY[],
    PLOT_LIKELIHOOD[], PLOT_COVERAGE[], PLOT_COMPARE[];

/* False, with a sentence on standard error, when it fails. It then leaves no picture.
 * The first value is TITLE, which may be any text. The others are script. */
bool plot_draw(const char *directory, const char *name, const char *script,
               const struct template_value *values, uint32_t count);
/* A user's words, for a field of a data file that stands between double quotes. Long ones are
 * broken between two words. Returns the number of lines. They must reach gnuplot only as data. */
uint32_t plot_append_label(struct bytes words, const char *line_break, struct buffer *to);
/* A user's text as a string of gnuplot, with its quotes: the only way for it into a script. */
void plot_append_string(const char *text, struct buffer *to);
void plot_remove(const char *directory, const char *name);
/* The SVG, without the lines that only a file of its own needs; or a note that there is none. */
void plot_append_picture(const char *directory, const char *name, struct buffer *to);

#endif
