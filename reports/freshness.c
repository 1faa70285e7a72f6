#include "reports/freshness.h"

#include "harness/base/exit_code.h"
#include "harness/base/machine.h"
#include "harness/base/progress.h"
#include "harness/run/run.h"
#include "harness/runner/runner.h"
#include "harness/scenario/scenario_memory.h"
#include "reports/prober.h"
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
        LIST_DEINIT(&freshness->groups[i].answers);
    }
    free(freshness);
}

/* --- one run ---------------------------------------------------------------------------------- */

static void take_request(struct freshness *freshness, const struct probe *request) {
    struct group_freshness *group = &freshness->groups[request->group];
    if (!request->is_answered) {
        freshness->failed += request->ended != UINT64_MAX;
        return;
    }
    freshness->operations++;
    struct series *times = request->kind == PROBE_WRITE ? &group->write_times : &group->read_times;
    *LIST_ADD(&times->values) = request->ended - request->sent;
    if (request->kind == PROBE_REREAD)
        *LIST_ADD(&group->reads.values) =
            visibility_read(request->sent - request->written, request->is_stale);
}

/* A tally of each group's probes comes first, and then all requests. */
static void take_run(struct freshness *freshness, struct bytes answer) {
    const struct tally *answers = (const void *)answer.data;
    const struct probe *request = (const void *)(answers + SCENARIO_GROUPS_MAX);
    for (; (const uint8_t *)request < answer.data + answer.size; request++)
        take_request(freshness, request);
    for (uint32_t i = 0; i < freshness->scenario->group_count; i++) {
        *LIST_ADD(&freshness->groups[i].answers) = answers[i];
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

/* Rereads are left out, because only a write that was answered has one. */
static void count_answers(const struct probes *probes, struct tally *answers) {
    for (uint32_t i = 0; i < probes->count; i++) {
        const struct probe *probe = &probes->items[i];
        if (probe->kind != PROBE_REREAD && probe->ended != UINT64_MAX)
            tally_count(&answers[probe->group], probe->is_answered);
    }
}

static bool run_seed(void *context, uint64_t job, struct child *child) {
    enum { PROBES_PER_GROUP = 4000 };
    const struct seeds *seeds = context;
    bool is_passive = seeds->freshness->is_passive;
    struct scenario scenario = *seeds->freshness->scenario;
    struct value_range load = scenario_load_time(&scenario);
    struct tally answers[SCENARIO_GROUPS_MAX] = {0};
    uint32_t count = is_passive ? 0 : PROBES_PER_GROUP * scenario.group_count;
    if (!is_passive)
        probes_relax_oracles(&scenario, ORACLE_OFF);
    struct run *run =
        run_create_with(&scenario, seeds->first + job, &(struct run_setup){.keeps_log = true});
    struct prober *prober = prober_create(run, seeds->first + job);
    struct probes *probes = prober_probes(prober);
    uint64_t formed = is_passive ? 0 : world_now(run_world(run)).nanoseconds;
    prober_plan(prober, PROBE_WRITE, count, load.low, load.high, PROBE_ANY_AGE);
    prober_plan(prober, PROBE_READ, count, load.low, load.high, 0);
    (void)run_go_to(run, (struct instant){scenario.duration.nanoseconds});
    count_answers(probes, answers);
    probes_add_workload(probes, run, formed, is_passive ? PROBE_REREAD : PROBE_READ);
    child_answer(child, bytes_of(answers, sizeof answers),
                 bytes_of(probes->items, probes->count * sizeof *probes->items));
    run_destroy(run);
    prober_destroy(prober);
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
        struct interval fresh = visibility_if_known(
            &group->reads, FRESHNESS_RARE, freshness_moment(&group->reads, FRESHNESS_RARE));
        double usual = series_percentile(&group->read_times, 0.5).value;
        most = fmax(most, interval_excess(reads, reads.value * 0.03));
        most = fmax(most, interval_excess(writes, writes.value * 0.03));
        most = fmax(most, interval_excess(fresh, fmax(fresh.value * 0.1, usual)));
    }
    return interval_runs_wanted(freshness->runs, most);
}
