/* compare: variants of a scenario on the same seeds, side by side.
 *
 *     files x values of each axis --> variants x seeds --> runs --> figures with intervals
 *
 * The figures are what the workload's own clients saw, timed from each request's arrival.
 *
 *     struct compare compare = {.first_seed = 1, .runs = 5};
 *     compare_add_axis(&compare, "cluster.nodes=3,6");
 *     if (compare_open(&compare, paths, count, &problem) && compare_measure(&compare, jobs))
 *         compare_append_table(&compare, &text);
 *     compare_deinit(&compare);
 */
#ifndef DUNLIN_REPORTS_COMPARE_H
#define DUNLIN_REPORTS_COMPARE_H

#include "harness/judge/record/ramp.h"
#include "harness/scenario/scenario_source.h"
#include "harness/tables/figures.h"
#include "reports/drafts.h"
#include "reports/interval.h"

enum { COMPARE_VARIANTS_MAX = 256, COMPARE_METRICS_MAX = 8 };

/* Times are nanoseconds, and shares are from 0 to 1. */
enum compare_column {
    COLUMN_READ_P50,
    COLUMN_READ_P99,
    COLUMN_READ_P999,
    COLUMN_WRITE_P50,
    COLUMN_WRITE_P99,
    COLUMN_WRITE_P999,
    COLUMN_ANSWERED,
    COLUMN_STALE,
    COLUMN_PROCESSOR,
    COLUMN_DISK,
    COLUMN_NETWORK,
    COLUMN_COUNT, /* the metrics that were asked for follow, and then the throughput */
    COLUMNS_MAX = COLUMN_COUNT + COMPARE_METRICS_MAX + 1,
    COLUMN_TIMES = COLUMN_ANSWERED,
};

struct column_words {
    const char *name;       /* in files */
    const char *heading[2]; /* its lines */
};

/* The unit of a column in files, which give times in milliseconds. */
static inline double compare_unit(enum compare_column column) {
    return column < COLUMN_TIMES ? 1e6 : 1;
}

/* One key that is varied. */
struct compare_axis {
    char *key;
    LIST_OF(char *) overrides; /* KEY=VALUE */
};

struct variant {
    struct scenario_source *source;
    struct scenario_overrides overrides; /* the fixed ones, and then one of each axis */
    double rate;                         /* requests a second, of all groups that have one */
    bool has_objectives;                 /* or bounds */
    struct interval figures[COLUMNS_MAX];
    double (*of_seed)[COLUMNS_MAX]; /* `figures` for each run alone; NaN: unknown */
    uint64_t metrics[FIGURE_COUNT]; /* of all runs: figures_join() */
    uint32_t runs;                  /* so far, from the first seed on */
    bool has_preview; /* until its first run has ended, the figures are of that run's start */
    struct ramp_result ramp; /* of the run with the lowest limit */
    uint32_t missed;         /* runs that miss an objective or a bound */
    uint64_t first_missed_seed;
    char first_miss[256];
};

struct compare {
    struct scenario_overrides fixed;
    LIST_OF(struct compare_axis) axes;
    LIST_OF(struct variant) variants; /* by file, and then by each axis in turn */
    enum figure metrics[COMPARE_METRICS_MAX];
    uint32_t metric_count;
    bool has_throughput; /* some clients have no rate, so the cluster decides how much they send */
    uint32_t file_count;
    uint64_t first_seed;
    uint32_t runs; /* runs that each variant is to have */
    struct drafts drafts;
};

/* --- compare.c */

/* Adds an axis from "KEY=A,B,C". Returns what is wrong with the text, or null. */
const char *compare_add_axis(struct compare *compare, const char *text);
/* Adds a metric of the simulator as a further column. Returns an error text, or null. */
const char *compare_add_metric(struct compare *compare, const char *name);
/* The column of the answers a second. It is shown only with `has_throughput`. */
static inline enum compare_column compare_throughput(const struct compare *compare) {
    /* NOLINTNEXTLINE(*.EnumCastOutOfRange): the columns after COLUMN_COUNT have no enumerators. */
    return COLUMN_COUNT + compare->metric_count;
}
static inline uint32_t compare_count_columns(const struct compare *compare) {
    return compare_throughput(compare) + compare->has_throughput;
}
struct column_words compare_words(const struct compare *compare, enum compare_column column);
/* Reads every variant, so that nothing runs if one is wrong. */
bool compare_open(struct compare *compare, char *const *paths, uint32_t count,
                  struct buffer *problem);
void compare_deinit(struct compare *compare);
const char *compare_value(const struct compare *compare, const struct variant *variant,
                          uint32_t axis);
/* "shop.yaml cluster.nodes=3", with the file only if there are several, and without the axis
 * `left_out`. It is empty if nothing is left. */
#define COMPARE_NO_AXIS UINT32_MAX
void compare_append_name(const struct compare *compare, const struct variant *variant,
                         uint32_t left_out, struct buffer *to);
/* The whole name, which is never empty. The caller frees it. */
char *compare_name(const struct compare *compare, const struct variant *variant);
/* How far apart two variants lie that differ by one step of this axis alone. */
uint32_t compare_stride(const struct compare *compare, uint32_t axis);
/* The last axis that varies a group's rate, or COMPARE_NO_AXIS. */
uint32_t compare_rate_axis(const struct compare *compare);

/* The runs of all variants so far. */
uint32_t compare_count_runs(const struct compare *compare);
static inline bool compare_has_figures(const struct compare *compare) {
    return compare_count_runs(compare) > 0 || compare->variants.items[0].has_preview;
}
static inline bool compare_is_complete(const struct compare *compare) {
    return compare_count_runs(compare) == compare->variants.count * compare->runs;
}
/* The variants with the lowest and the highest figure; null if no variant has it. */
struct extremes {
    const struct variant *lowest, *highest;
};
struct extremes compare_extremes(const struct compare *compare, enum compare_column column);

/* --- compare_answer.c */

/* What the comparison comes to, in one sentence. */
void compare_append_answer(const struct compare *compare, struct buffer *to);

/* --- compare_measure.c */

/* False, with a sentence on standard error, when a run could not be done.
 * An interrupt leaves the figures of the runs so far. */
bool compare_measure(struct compare *compare, uint64_t jobs);

/* --- compare_text.c */

/* "1.2 ms", "99.8 %" or "unknown". */
void compare_append_figure(enum compare_column column, double value, struct buffer *to);
/* "met", "missed 2/5" or "-". */
void compare_append_verdict(const struct variant *variant, struct buffer *to);
void compare_append_table(const struct compare *compare, struct buffer *to);
/* Appends the highest rate among the variants that differ from `first` only by this axis. */
void compare_append_highest_rate(const struct compare *compare, const struct variant *first,
                                 uint32_t axis, struct buffer *to);
/* Lines on what was missed, and on the highest rates that meet the objectives. */
void compare_append_findings(const struct compare *compare, struct buffer *to);

/* --- compare_files.c */

/* page.html, compare.csv, baseline.json and the plots. `findings` go onto the page.
 * Only a complete comparison is a baseline. */
bool compare_write(const struct compare *compare, struct bytes findings, const char *directory);

/* --- compare_plots.c */

/* Draws all plots, and appends them with their headings as HTML. False if one has failed. */
bool compare_draw(const struct compare *compare, const char *title, const char *directory,
                  struct buffer *to);

/* --- compare_baseline.c */

struct json_t;
bool compare_write_baseline(const struct compare *compare, const char *directory);
/* Null unless the baseline has one of the variants. The caller releases the result. */
struct json_t *compare_read_baseline(const struct compare *compare, const char *directory,
                                     struct buffer *problem);
/* Appends a line for each figure that is worse beyond the noise, and returns their number. */
uint32_t compare_find_regressions(const struct compare *compare, const struct json_t *baseline,
                                  struct buffer *to);

#endif
