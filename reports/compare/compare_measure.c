/* The runs, and the figures that they come to. */
#include "harness/base/machine.h"
#include "harness/base/progress.h"
#include "harness/runner/runner.h"
#include "harness/scenario/scenario_memory.h"
#include "reports/compare/compare.h"
#include "reports/latencies.h"
#include "reports/prober.h"
#include "reports/series.h"
#include "server/memory/machine_memory.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

/* What a child answers. Its latencies follow. */
struct run_figures {
    struct tally answered, stale;
    struct ramp_result ramp;
    double means[COLUMNS_MAX]; /* of the columns from COLUMN_PROCESSOR on, which are averaged */
    uint64_t metrics[FIGURE_COUNT];
    char miss[sizeof((struct variant *)0)->first_miss]; /* empty: it has met all objectives */
};

struct measurement {
    struct compare *compare;
    struct run_figures *runs;    /* by variant, and then by seed */
    struct latencies *latencies; /* the same */
    struct progress progress;
    uint64_t done;
    uint64_t preview_cpu; /* nanoseconds after which a run stops; 0: runs go to their end */
};

/* --- one run ---------------------------------------------------------------------------------- */

static void take_clients(const struct history *history, struct run_figures *figures) {
    for (uint32_t i = 0; i < history->scenario->group_count; i++) {
        const struct request_tally *tally = &history->requests->groups[i];
        uint64_t stale = history->group_figures[i][FIGURE_STALE_READS];
        uint64_t reads = history->group_reads[i];
        if (!client_group_is_load(&history->scenario->groups[i]))
            continue;
        figures->answered.hits += (uint32_t)tally->all.answered;
        figures->answered.all += (uint32_t)tally->all.due;
        figures->stale.hits += (uint32_t)(stale < reads ? stale : reads);
        figures->stale.all += (uint32_t)reads;
    }
}

static void take_metrics(const struct compare *compare, const struct run *run,
                         const struct run_result *result, struct run_figures *figures) {
    double *busiest = &figures->means[COLUMN_PROCESSOR];
    for (uint32_t i = 0; i < result->service.node_count; i++) {
        for (enum resource resource = 0; resource < RESOURCES; resource++)
            busiest[resource] =
                fmax(busiest[resource], result->service.nodes[i].busy_per_million[resource] / 1e6);
    }
    for (uint32_t i = 0; i < compare->metric_count; i++) {
        enum figure metric = compare->metrics[i];
        figures->means[COLUMN_COUNT + i] =
            run_has_samples(run, metric, NULL) ? (double)result->figures[metric] : NAN;
    }
    figures->means[compare_throughput(compare)] =
        result->service.load_seconds > 0 ? figures->answered.hits / result->service.load_seconds
                                         : NAN;
    figures->ramp = result->service.ramp;
    memcpy(figures->metrics, result->figures, sizeof figures->metrics);
}

static struct scenario *draw(const struct variant *variant, uint64_t seed) {
    struct buffer problem = {0};
    struct scenario *scenario = scenario_source_draw(variant->source, seed, &problem);
    if (scenario == NULL) {
        (void)fprintf(stderr, "%.*s\n", (int)problem.size, (const char *)problem.data);
        exit(EXIT_FAILURE);
    }
    return scenario;
}

/* Returns how far the run has come. */
static struct instant run_briefly(struct run *run, uint64_t cpu) {
    uint64_t until = cpu_nanoseconds() + cpu;
    struct instant at = {0};
    do
        at = instant_after(at, duration_of_milliseconds(50));
    while (run_go_to(run, at) && cpu_nanoseconds() < until);
    return at;
}

/* The variants take turns, so that an early page has something of each. */
static bool simulate(void *context, uint64_t job, struct child *child) {
    const struct compare *compare = ((struct measurement *)context)->compare;
    uint64_t seed = compare->first_seed + job / compare->variants.count;
    struct scenario *scenario = draw(&compare->variants.items[job % compare->variants.count], seed);
    struct run_figures figures = {0};
    struct latencies latencies = {0};
    struct run_result result;
    enum oracle_mode *modes = scenario->expect.modes;
    /* Only the oracles can count a write that a fault destroys, and a later one covers. */
    bool needs_metrics =
        compare->metric_count + scenario->expect.limit_count + scenario->fault_count > 0;
    probes_relax_oracles(scenario, needs_metrics ? ORACLE_MEASURED : ORACLE_OFF);
    modes[ORACLE_OBJECTIVES] = modes[ORACLE_FIGURES] = modes[ORACLE_ACTIVITY] = ORACLE_CHECKED;
    child_progress(child)->total = scenario->duration.nanoseconds;
    struct run *run = run_create_with(scenario, seed,
                                      &(struct run_setup){.reached = &child_progress(child)->done});
    uint64_t cpu = ((struct measurement *)context)->preview_cpu;
    run_execute(run, cpu == 0 ? INSTANT_NEVER : run_briefly(run, cpu), &result);
    latencies_take(run_history(run), &latencies);
    take_clients(run_history(run), &figures);
    take_metrics(compare, run, &result, &figures);
    if (result.status == RUN_FAILED)
        memcpy(figures.miss, result.sentence, sizeof figures.miss - 1);
    child_answer(child, bytes_of(&figures, sizeof figures), bytes_of(&latencies, sizeof latencies));
    run_destroy(run);
    scenario_destroy(scenario);
    return true;
}

/* --- the runs of one variant ------------------------------------------------------------------ */

/* One run does not tell how much runs differ, so a share may then be anything. */
static struct interval mean_of_runs(const struct run_figures *runs, uint32_t count,
                                    enum compare_column column) {
    double values[RUNS_MAX];
    for (uint32_t i = 0; i < count; i++)
        values[i] = runs[i].means[column];
    struct interval mean = interval_of_mean(values, count);
    bool is_share = column < COLUMN_COUNT;
    mean.low = is_share && count < 2 ? 0 : fmax(0, mean.low);
    mean.high = !is_share ? mean.high : count < 2 ? 1 : fmin(1, mean.high);
    return interval_if(interval_is_known(mean), mean);
}

static const double SHARES[COLUMN_TIMES] = {0.5, 0.99, 0.999, 0.5, 0.99, 0.999};

static enum request_type kind_of(enum compare_column column) {
    return column < COLUMN_WRITE_P50 ? REQUEST_READ : REQUEST_WRITE;
}

static void keep_seed(const struct run_figures *run, const struct latencies *latencies,
                      double *figures) {
    memcpy(figures, run->means, sizeof run->means);
    for (enum compare_column column = 0; column < COLUMN_TIMES; column++)
        figures[column] = latencies_of_seed(latencies, kind_of(column), SHARES[column]);
    figures[COLUMN_ANSWERED] = share_if_known(&run->answered, 1).value;
    figures[COLUMN_STALE] = share_if_known(&run->stale, 1).value;
}

static void sum_up(const struct run_figures *runs, const struct latencies *latencies,
                   uint32_t count, struct interval *figures) {
    struct tally answered[RUNS_MAX], stale[RUNS_MAX];
    for (enum compare_column column = 0; column < COLUMN_TIMES; column++)
        figures[column] = latencies_percentile(latencies, count, kind_of(column), SHARES[column]);
    for (uint32_t i = 0; i < count; i++) {
        answered[i] = runs[i].answered;
        stale[i] = runs[i].stale;
    }
    figures[COLUMN_ANSWERED] = share_if_known(answered, count);
    figures[COLUMN_STALE] = share_if_known(stale, count);
    for (enum compare_column column = COLUMN_PROCESSOR; column < COLUMNS_MAX; column++)
        figures[column] = mean_of_runs(runs, count, column);
}

/* --- all of them ------------------------------------------------------------------------------ */

static bool take(void *context, const struct job_end *end) {
    struct measurement *measurement = context;
    struct compare *compare = measurement->compare;
    struct variant *variant = &compare->variants.items[end->job % compare->variants.count];
    uint64_t run = end->job / compare->variants.count;
    size_t first = end->job % compare->variants.count * compare->runs;
    if (run != variant->runs || (!end->is_done && machine_interrupt() != 0))
        return true; /* an interrupt has ended this run, or the one before */
    if (!end->is_done) {
        char *name = compare_name(compare, variant);
        progress_hide(&measurement->progress);
        (void)fprintf(stderr, "dunlin-sim: %s broke off on seed %" PRIu64 "\n", name,
                      compare->first_seed + run);
        free(name);
    }
    runner_insist(end);
    struct run_figures *figures =
        memcpy(&measurement->runs[first + run], end->answer.data, sizeof *figures);
    memcpy(&measurement->latencies[first + run], end->answer.data + sizeof *figures,
           sizeof(struct latencies));
    variant->has_preview = measurement->preview_cpu != 0;
    if (variant->has_preview) {
        sum_up(figures, &measurement->latencies[first], 1, variant->figures);
        return true;
    }
    if (run == 0 || figures->ramp.highest_met < variant->ramp.highest_met)
        variant->ramp = figures->ramp;
    if (figures->miss[0] != 0 && variant->missed++ == 0) {
        variant->first_missed_seed = compare->first_seed + run;
        memcpy(variant->first_miss, figures->miss, sizeof figures->miss);
    }
    keep_seed(figures, &measurement->latencies[first + run], variant->of_seed[run]);
    figures_join(variant->metrics, figures->metrics, run == 0);
    sum_up(&measurement->runs[first], &measurement->latencies[first], ++variant->runs,
           variant->figures);
    drafts_note_work(&compare->drafts, end->cpu_nanoseconds, &measurement->progress);
    progress_show(&measurement->progress, ++measurement->done, "measured");
    return true;
}

static void show_run(void *context, const struct job_progress *run) {
    struct measurement *measurement = context;
    if (measurement->preview_cpu == 0 && compare_has_figures(measurement->compare))
        drafts_note_work(&measurement->compare->drafts, 0, &measurement->progress);
    progress_show_run(&measurement->progress, measurement->done, "measured", run->done, run->total);
}

/* Where not even one run would end in time for the first page, that page shows how runs begin. */
static bool preview(struct measurement *measurement, struct runner_task task) {
    enum { SECONDS = 8, REQUESTS_IN_TIME = 300000 };
    const struct compare *compare = measurement->compare;
    struct scenario *first = draw(compare->variants.items, compare->first_seed);
    struct value_range load = scenario_load_time(first);
    double requests =
        ramp_rate_at(first, (load.low + load.high) / 2) * (double)(load.high - load.low) / 1e9;
    scenario_destroy(first);
    if (compare->drafts.directory == NULL || requests < REQUESTS_IN_TIME)
        return true;
    task.count = compare->variants.count < SECONDS ? compare->variants.count : SECONDS;
    measurement->preview_cpu = duration_of_seconds(SECONDS).nanoseconds / task.count;
    bool is_done = runner_run(&task);
    measurement->preview_cpu = 0;
    return is_done;
}

bool compare_measure(struct compare *compare, uint64_t jobs) {
    size_t total = (size_t)compare->variants.count * compare->runs;
    struct measurement measurement = {
        .compare = compare,
        .latencies = memory_allocate_zeroed(total, sizeof *measurement.latencies),
        .runs = memory_allocate_zeroed(total, sizeof *measurement.runs)};
    for (uint32_t i = 0; i < compare->variants.count; i++) {
        struct scenario *scenario = draw(&compare->variants.items[i], compare->first_seed);
        jobs = scenario_jobs_that_fit(scenario, machine_memory(), jobs);
        scenario_destroy(scenario);
    }
    progress_begin(&measurement.progress, total);
    struct runner_task task = {.context = &measurement,
                               .work = simulate,
                               .take = take,
                               .wait = show_run,
                               .count = measurement.progress.total,
                               .at_once = jobs,
                               .is_interruptible = true};
    bool is_done = preview(&measurement, task) && runner_run(&task);
    progress_hide(&measurement.progress);
    memory_release(measurement.runs);
    memory_release(measurement.latencies);
    return is_done;
}
