/* load_series: a run's load over time, for the dashboard of its page (reports/views/dashboard.js).
 * Each series cuts the time of the load into equal windows. Sampling changes nothing in the run.
 *
 *     struct load_series *series = load_series_create(run);
 *     load_series_sample(series, at);                   // before each step
 *     json_t *load = load_series_json(series, &result);
 *     memory_release(series);
 */
#ifndef DUNLIN_HARNESS_LOAD_SERIES_H
#define DUNLIN_HARNESS_LOAD_SERIES_H

#include "harness/run/run.h"
#include "server/text/json_values.h"

/* The run must keep a log. */
struct load_series *load_series_create(const struct run *run);
void load_series_sample(struct load_series *series, struct instant now);
/* Null if the run had too few requests to plot. */
json_t *load_series_json(const struct load_series *series, const struct run_result *result);

#endif
