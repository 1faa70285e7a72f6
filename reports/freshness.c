#include "reports/freshness.h"

#include "harness/base/exit_code.h"
#include "harness/base/machine.h"
#include "harness/base/progress.h"
#include "harness/run/run.h"
#include "harness/runner/runner.h"
#include "harness/scenario/scenario_memory.h"
#include "reports/visibility.h"
#include "server/memory/machine_memory.h"

#include <math.h>
#include <stdlib.h>

struct freshness *freshness_create(const struct scenario *scenario) {
    struct freshness *freshness = calloc(1, sizeof *freshness);
    CHECK(freshness != NULL);
    freshness->scenario = scenario;
    return freshness;
}

void freshness_destroy(struct freshness *freshness) {
    for (uint32_t i = 0; i < SCENARIO_GROUPS_MAX; i++) {
        series_deinit(&freshness->groups[i].read_times);
        series_deinit(&freshness->groups[i].write_times);
        series_deinit(&freshness->groups[i].reads);
    }
    free(freshness);
}

/* --- one run ---------------------------------------------------------------------------------- */

static struct group_freshness *group_of(struct freshness *freshness, uint32_t client) {
    uint32_t group = 0;
    while (client >= freshness->scenario->groups[group].count)
        client -= freshness->scenario->groups[group++].count;
    return &freshness->groups[group];
}

static void take_operation(struct freshness *freshness, const struct logged_operation *operation) {
    struct group_freshness *group = group_of(freshness, operation->client);
    if (operation->end != OPERATION_DONE) {
        freshness->failed += operation->end != OPERATION_UNDER_WAY;
        return;
    }
    freshness->operations++;
    struct series *times = operation->write != 0 ? &group->write_times : &group->read_times;
    *LIST_ADD(&times->values) = operation->ended - operation->begun;
    if (operation->write == 0 && operation->since_write != UINT64_MAX)
        *LIST_ADD(&group->reads.values) =
            visibility_read(operation->since_write, operation->is_stale);
}

static void take_run(struct freshness *freshness, struct bytes answer) {
    const struct logged_operation *operations = (const void *)answer.data;
    for (size_t i = 0; i < answer.size / sizeof *operations; i++)
        take_operation(freshness, &operations[i]);
    for (uint32_t i = 0; i < freshness->scenario->group_count; i++) {
        series_end_run(&freshness->groups[i].read_times);
        series_end_run(&freshness->groups[i].write_times);
        series_end_run(&freshness->groups[i].reads);
    }
}

/* --- all of them ------------------------------------------------------------------------------ */

struct seeds {
    struct freshness *freshness;
    uint64_t first;
    struct progress *progress;
};

static bool run_seed(void *context, uint64_t job, struct child *child) {
    const struct seeds *seeds = context;
    const struct scenario *scenario = seeds->freshness->scenario;
    struct run_result result;
    struct run *run =
        run_create_with(scenario, seeds->first + job, &(struct run_setup){.keeps_log = true});
    run_execute(run, (struct instant){scenario->duration.nanoseconds}, &result);
    const struct operation_log *log = run_history(run)->log;
    child_answer(child, bytes_of(log->operations, log->count * sizeof *log->operations),
                 (struct bytes){0});
    run_destroy(run);
    return true;
}

static bool take_seed(void *context, const struct job_end *end) {
    const struct seeds *seeds = context;
    runner_insist(end);
    take_run(seeds->freshness, buffer_bytes(&end->answer));
    progress_show(seeds->progress, ++seeds->freshness->runs, "measured");
    return true;
}

void freshness_measure(struct freshness *freshness, uint64_t first_seed, uint64_t last_seed,
                       struct progress *progress) {
    struct seeds seeds = {freshness, first_seed, progress};
    uint64_t jobs =
        scenario_jobs_that_fit(freshness->scenario, machine_memory(), machine_count_processors());
    if (!runner_run(&(struct runner_task){.context = &seeds,
                                          .work = run_seed,
                                          .take = take_seed,
                                          .count = last_seed - first_seed + 1,
                                          .at_once = jobs}))
        exit(EXIT_PROGRAM_FAILED);
    for (uint32_t i = 0; i < freshness->scenario->group_count; i++) {
        series_sort(&freshness->groups[i].read_times);
        series_sort(&freshness->groups[i].write_times);
        series_sort(&freshness->groups[i].reads);
    }
}

/* Times to 1.5 % each way, so that hardly any is 3 % off. Moments to 5 %, or to half the time that
 * a read usually takes: those that are 0 cannot be known to a share of themselves. */
uint32_t freshness_runs_wanted(const struct freshness *freshness) {
    double most = 0;
    for (uint32_t i = 0; i < freshness->scenario->group_count; i++) {
        const struct group_freshness *group = &freshness->groups[i];
        struct interval reads = series_percentile(&group->read_times, 1 - 1.0 / FRESHNESS_RARE);
        struct interval writes = series_percentile(&group->write_times, 1 - 1.0 / FRESHNESS_RARE);
        struct interval fresh = freshness_moment(&group->reads, FRESHNESS_RARE);
        double usual = series_percentile(&group->read_times, 0.5).value;
        most = fmax(most, interval_excess(reads, reads.value * 0.03));
        most = fmax(most, interval_excess(writes, writes.value * 0.03));
        most = fmax(most, interval_excess(fresh, fmax(fresh.value * 0.1, usual)));
    }
    return interval_runs_wanted(freshness->runs, most);
}
