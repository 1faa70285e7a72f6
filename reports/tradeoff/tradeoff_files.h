/* tradeoff_files: the measurements as files: CSV for programs, gnuplot scripts with the SVG and PNG
 * that they draw, and the page.
 *
 *     out/page.html   settings.csv  choice_points.csv  choice_bars.csv
 *         choice  freshness  latency  availability  partition      each .csv .gnuplot .svg .png
 */
#ifndef DUNLIN_REPORTS_TRADEOFF_FILES_H
#define DUNLIN_REPORTS_TRADEOFF_FILES_H

#include "reports/tradeoff/tradeoff_advice.h"

/* False, with a sentence on stderr, when something cannot be written or drawn. */
bool tradeoff_write(const struct tradeoff *tradeoff, const char *directory);
bool tradeoff_write_tables(const struct tradeoff *tradeoff, const char *directory);
bool tradeoff_draw(const struct tradeoff *tradeoff, const char *directory);
/* Uses the pictures that are already in the directory. */
bool tradeoff_write_page(const struct tradeoff *tradeoff, const char *directory);

/* choice.csv has a row for each setting, choice_points.csv one for each point of its plot. */
void tradeoff_choice_table(const struct tradeoff *tradeoff, struct buffer *to);
void tradeoff_points_table(const struct tradeoff *tradeoff, struct buffer *to);
/* What choice.gnuplot draws. The caller frees both buffers. */
struct choice_layout {
    struct buffer bars, names; /* choice_bars.csv; the setting of each line, in quotes */
    uint64_t label_width;      /* characters */
};
struct choice_layout tradeoff_lay_out_choice(const struct tradeoff *tradeoff);

/* A column after a comma, which is empty if the number is unknown. */
void tradeoff_append_number(struct buffer *to, int decimals, double number);
/* Three columns, each after a comma. */
void tradeoff_append_interval(struct buffer *to, struct interval interval, double unit);
/* A share and its interval as three columns, which are empty if no request counts for it. */
void tradeoff_append_columns(struct buffer *to, struct interval share);
/* Parts of the page: an R by W grid for each N, and the table of all figures. */
void tradeoff_append_grids(const struct tradeoff *tradeoff, struct buffer *to);
void tradeoff_append_table(const struct tradeoff *tradeoff, struct buffer *to);
/* The main figures in columns of text. */
void tradeoff_append_text_table(const struct tradeoff *tradeoff, struct buffer *to);

/* The partition with clients on both sides: what happens, what a setting makes of it, how long
 * reads stay stale after it, and partition.csv. */
void tradeoff_append_split_about(const struct tradeoff *tradeoff, struct buffer *to);
void tradeoff_append_split(const struct tradeoff *tradeoff, const struct tradeoff_row *row,
                           enum quorum quorum, struct buffer *to);
void tradeoff_append_last_stale(const struct tradeoff *tradeoff, uint64_t last, struct buffer *to);
void tradeoff_split_table(const struct tradeoff *tradeoff, struct buffer *to);

/* The latencies of network and disks, in one sentence of plain text. */
void tradeoff_append_assumed(const struct scenario *scenario, struct buffer *to);
bool tradeoff_compares_n(const struct tradeoff *tradeoff);
/* "R=2 W=2", and with N where settings differ in it. */
void tradeoff_append_name(const struct tradeoff *tradeoff, const struct tradeoff_row *row,
                          struct buffer *to);
/* What holds whatever the measurements say, in one sentence. */
const char *tradeoff_guarantee(const struct tradeoff_row *row);
void tradeoff_append_latencies(const struct tradeoff_row *row, struct buffer *to);
/* What the setting was measured to cost and buy, in one sentence. */
void tradeoff_append_sentence(const struct tradeoff *tradeoff, const struct tradeoff_row *row,
                              struct buffer *to);
/* "0.70 ms"; "99.8 %", rounded down; or "unknown". */
void tradeoff_append_time(struct buffer *to, double nanoseconds);
void tradeoff_append_share(struct buffer *to, double share);
/* "1.2 kB"; "3 times the data on disk, 1.2 kB of traffic per request". */
void tradeoff_append_traffic(struct buffer *to, struct traffic traffic);
void tradeoff_append_cost(struct buffer *to, uint32_t n, struct traffic traffic);
/* Which setting beats this one, and in what. */
void tradeoff_append_beaten(const struct tradeoff *tradeoff, const struct tradeoff_row *row,
                            struct buffer *to);
/* What the faults are, after "while". */
const char *tradeoff_faults_mean(const struct tradeoff *tradeoff);

/* Writes the text into a file of the directory. */
bool tradeoff_write_file(const char *directory, const char *name, const struct buffer *text);

#endif
