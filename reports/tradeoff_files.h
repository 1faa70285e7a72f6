/* tradeoff_files: the measurements as files: CSV for programs, gnuplot scripts with the SVG and PNG
 * that they draw, and the page.
 *
 *     out/page.html   settings.csv  latency_summary.csv  availability_summary.csv
 *         choice  freshness  staleness  latency  availability  partition
 *                                                              each .csv .gnuplot .svg .png
 */
#ifndef DUNLIN_REPORTS_TRADEOFF_FILES_H
#define DUNLIN_REPORTS_TRADEOFF_FILES_H

#include "reports/tradeoff.h"

/* False, with a sentence on stderr, when something cannot be written or drawn. */
bool tradeoff_write(const struct tradeoff *tradeoff, const char *directory);
bool tradeoff_write_tables(const struct tradeoff *tradeoff, const char *directory);
bool tradeoff_draw(const struct tradeoff *tradeoff, const char *directory);
/* With the pictures that lie in the directory. */
bool tradeoff_write_page(const struct tradeoff *tradeoff, const char *directory);

/* The columns of release 0.1, with the end of the line. They describe a whole setting, and follow
 * today's columns in each of its rows. Availability is under the scenario's own kind of quorum. */
extern const char TRADEOFF_LATENCY_COLUMNS[], TRADEOFF_AVAILABILITY_COLUMNS[];
void tradeoff_append_latency(const struct tradeoff_row *row, struct buffer *to);
void tradeoff_append_availability(const struct tradeoff *tradeoff, const struct tradeoff_row *row,
                                  struct buffer *to);
/* Whole tables in the layout of release 0.1. */
void tradeoff_latency_summary(const struct tradeoff *tradeoff, struct buffer *to);
void tradeoff_availability_summary(const struct tradeoff *tradeoff, struct buffer *to);
void tradeoff_staleness_table(const struct tradeoff *tradeoff, struct buffer *to);

/* "N3R2W2" */
void tradeoff_append_configuration(const struct tradeoff_row *row, struct buffer *to);
/* A share and its interval as three columns, which are empty if no request counts for it. */
void tradeoff_append_columns(struct buffer *to, struct interval share);
/* The beginning of a row of the page's tables, and one of its cells. */
void tradeoff_append_row_head(const struct tradeoff *tradeoff, const struct tradeoff_row *row,
                              struct buffer *to);
void tradeoff_append_cell(struct buffer *to, struct interval interval, double unit, int digits);

/* The partition with clients on both sides: what happens, what a setting makes of it, the rows of
 * its table on the page, and partition.csv. */
void tradeoff_append_split_about(const struct tradeoff *tradeoff, struct buffer *to);
void tradeoff_append_split(const struct tradeoff *tradeoff, const struct tradeoff_row *row,
                           enum quorum quorum, struct buffer *to);
void tradeoff_append_split_rows(const struct tradeoff *tradeoff, struct buffer *to);
void tradeoff_split_table(const struct tradeoff *tradeoff, struct buffer *to);

/* "R=2 W=2", and with N where settings differ in it. */
void tradeoff_append_name(const struct tradeoff *tradeoff, const struct tradeoff_row *row,
                          struct buffer *to);
/* What holds whatever the measurements say, in one sentence. */
const char *tradeoff_guarantee(const struct tradeoff_row *row);
void tradeoff_append_latencies(const struct tradeoff_row *row, struct buffer *to);
/* What the setting was measured to cost and buy, in one sentence. */
void tradeoff_append_sentence(const struct tradeoff *tradeoff, const struct tradeoff_row *row,
                              struct buffer *to);
/* "0.70 ms"; "99.8 %", rounded down. */
void tradeoff_append_time(struct buffer *to, double nanoseconds);
void tradeoff_append_share(struct buffer *to, double share);
/* What the faults are, after "while". */
const char *tradeoff_faults_mean(const struct tradeoff *tradeoff);

/* A shopping cart, sessions, an order book. */
enum { USE_CART, USE_SESSIONS, USE_ORDERS, TRADEOFF_USES };
/* The setting to begin with; null when none of those that were measured will do. */
const struct tradeoff_row *tradeoff_choose(const struct tradeoff *tradeoff, uint32_t use);
/* The same as a table, and as a node's file has them. */
void tradeoff_append_uses(const struct tradeoff *tradeoff, struct buffer *to);

/* The setting that gives one of the scenario's keyspaces fresh reads with `sloppy: false`, and
 * takes no copy away from its writes; null when none that was measured does. */
const struct tradeoff_row *tradeoff_choose_guarantee(const struct tradeoff *tradeoff,
                                                     uint32_t keyspace);
/* On each of those keyspaces, for the page and for a terminal. */
void tradeoff_append_advice_table(const struct tradeoff *tradeoff, struct buffer *to);
void tradeoff_append_advice_lines(const struct tradeoff *tradeoff, struct buffer *to);
/* Writes the text into a file of the directory. */
bool tradeoff_write_file(const char *directory, const char *name, const struct buffer *text);

#endif
