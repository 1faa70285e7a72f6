/* bench_child: one workload on one engine in a process of its own, so that processor time and peak
 * memory are that engine's alone.
 *
 *     parent --fork--> child: pinned, runs the workload --pipe: struct bench_result--> parent
 */
#ifndef DUNLIN_TESTS_BENCH_BENCH_CHILD_H
#define DUNLIN_TESTS_BENCH_BENCH_CHILD_H

#include "tests/bench/store/bench_workload.h"

/* Never fails to fill *result: a child that died says so in it. */
void bench_child_run(const struct bench_workload *workload, const struct bench_engine *engine,
                     const struct bench_setup *setup, struct bench_result *result);

#endif
