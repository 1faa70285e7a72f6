/* tradeoff_files: what is told of the measurements, all from the same rows: text for a terminal,
 * JSON, which the page draws its views from, CSV files, and gnuplot scripts with their pictures.
 *
 *     out/page.html   tradeoff.json   settings.csv  choice_points.csv  choice_bars.csv
 *         choice  freshness  latency, and one for each fault      each .csv .gnuplot .svg .png
 */
#ifndef DUNLIN_REPORTS_TRADEOFF_FILES_H
#define DUNLIN_REPORTS_TRADEOFF_FILES_H

#include "reports/tradeoff/tradeoff.h"

/* False, with a sentence on stderr, when something cannot be written or drawn. */
bool tradeoff_write(const struct tradeoff *tradeoff, const char *directory);
bool tradeoff_write_tables(const struct tradeoff *tradeoff, const char *directory);
bool tradeoff_draw(const struct tradeoff *tradeoff, const char *directory);
/* Writes the text into a file of the directory. */
bool tradeoff_write_file(const char *directory, const char *name, const struct buffer *text);
/* The name of the fault's table and plot, without an ending. */
const char *tradeoff_file_of_fault(enum during during);

/* choice.csv has a line for each setting, choice_points.csv one for each line of its plot. */
void tradeoff_choice_table(const struct tradeoff *tradeoff, struct buffer *to);
void tradeoff_points_table(const struct tradeoff *tradeoff, struct buffer *to);
/* What choice.gnuplot draws. The caller frees the buffer. */
struct choice_layout {
    struct buffer bars; /* choice_bars.csv */
    uint64_t lines;
    uint64_t label_width; /* characters */
};
struct choice_layout tradeoff_lay_out_choice(const struct tradeoff *tradeoff);

/* A column after a comma, which is empty if the number is unknown. */
void tradeoff_append_number(struct buffer *to, int decimals, double number);
/* Three columns, each after a comma. */
void tradeoff_append_interval(struct buffer *to, struct interval interval, double unit);

/* One line. For the page it also has sentences, curves, and what its reader can choose by. */
void tradeoff_append_json(const struct tradeoff *tradeoff, bool is_for_page, struct buffer *to);
/* The setting that meets the need, or the nearest ones. */
void tradeoff_append_answer(const struct tradeoff *tradeoff, struct buffer *to);
/* The settings that the scenario's keyspaces have now. */
void tradeoff_append_keyspaces_in_use(const struct tradeoff *tradeoff, struct buffer *to);
/* The main figures in columns of text. */
void tradeoff_append_text_table(const struct tradeoff *tradeoff, struct buffer *to);
/* The key `keyspaces` of a node's file, with this row for the clients' keyspace. */
void tradeoff_append_config(const struct tradeoff *tradeoff, const struct tradeoff_row *row,
                            struct buffer *to);
/* The command that plans the same change in a running cluster. */
void tradeoff_append_command(const struct tradeoff *tradeoff, const struct tradeoff_row *row,
                             struct buffer *to);
/* Both of these, with what else it takes to put the setting in force, in order. */
void tradeoff_append_steps(const struct tradeoff *tradeoff, const struct tradeoff_row *row,
                           struct buffer *to);
/* The latencies of network and disks, in one sentence of plain text. */
void tradeoff_append_assumed(const struct scenario *scenario, struct buffer *to);

#endif
