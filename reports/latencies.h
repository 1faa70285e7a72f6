/* latencies: what the scenario's own clients saw, over several runs. These are the histograms that
 * `run` reports from (request_log.h), so all commands time the same requests in the same way.
 *
 *     latencies_take(run_history(run), &runs[i]);
 *     struct interval p99 = latencies_percentile(runs, count, REQUEST_READ, 0.99);
 */
#ifndef DUNLIN_REPORTS_LATENCIES_H
#define DUNLIN_REPORTS_LATENCIES_H

#include "harness/judge/history.h"
#include "reports/interval.h"

/* The latencies of one seed. */
struct latencies {
    struct histogram of[REQUEST_WRITE + 1];
};

/* Adds the run's latencies to those in `to`. */
void latencies_take(const struct history *history, struct latencies *to);
/* In nanoseconds; unknown with too few requests. */
struct interval latencies_percentile(const struct latencies *runs, uint32_t count,
                                     enum request_type kind, double share);
/* The percentile of one seed however few its requests are, to compare it with the same seed. */
double latencies_of_seed(const struct latencies *run, enum request_type kind, double share);

#endif
