/* series: every value that some runs gave, for exact percentiles.
 *
 *     run 1: 3 9 4 | run 2: 5 7 | ...      series_percentile(&series, 0.5)   ->   5, from 4 to 7
 *
 *     *LIST_ADD(&series.values) = nanoseconds;      // as often as needed
 *     series_end_run(&series);
 *     series_sort(&series);                         // before the questions
 */
#ifndef DUNLIN_REPORTS_SERIES_H
#define DUNLIN_REPORTS_SERIES_H

#include "engine/base/list.h"
#include "reports/interval.h"

enum { RUNS_MAX = 1000 };

struct series {
    LIST_OF(uint64_t) values;
    LIST_OF(uint32_t) ends; /* of each run's values */
    uint64_t *sorted;
};

void series_end_run(struct series *series);
void series_sort(struct series *series);
void series_deinit(struct series *series);

/* The least value that at least this share of all values does not exceed. Its interval are the
 * percentiles at both ends of the interval of that share (Woodruff, 1952). It is unknown with
 * too few values. */
struct interval series_percentile(const struct series *series, double share);

#endif
