/* The runs, and what is taken from them. */
#include "engine/base/min_max.h"
#include "harness/base/exit_code.h"
#include "harness/base/machine.h"
#include "harness/base/progress.h"
#include "harness/judge/record/objectives.h"
#include "harness/run/run.h"
#include "harness/runner/runner.h"
#include "harness/scenario/scenario_memory.h"
#include "reports/tradeoff/tradeoff_faults.h"
#include "reports/visibility.h"
#include "server/memory/machine_memory.h"
#include "server/text/quoting.h"
#include "sim/world_traffic.h"

#include <stdlib.h>

/* One run of one row. */
struct piece {
    struct tradeoff_row *row;
    uint64_t seed;
    uint32_t trial;
    struct scenario *scenario;
    struct buffer prefixes;
    struct world *world; /* of the run under way */
    uint32_t place;      /* in the plan, before it was sorted */
    uint32_t seeds;      /* of its setting */
    uint64_t bytes_sent; /* by nodes */
};

/* What a child answers. The latencies of its clients, or its probes of staleness, follow. */
struct measured {
    uint64_t bytes_sent;
    uint32_t operation_count;
    struct run_answers answers;
    struct clause_sample samples[CLAUSES_MAX]; /* only those of its trial count */
};

/* --- one run ---------------------------------------------------------------------------------- */

/* An interval needs thousands of fresh reads just beyond its moment, however few the seeds are. */
static uint32_t count_probes(const struct piece *piece) {
    enum { OF_RUN = 4000, IN_ALL = 12000 };
    return max_u32(OF_RUN, IN_ALL / piece->seeds);
}

/* A short run goes on until its probes fit in, unless that takes very long. */
static void fit_probes(struct scenario *scenario, uint32_t probes) {
    enum { SECONDS_MAX = 10 };
    uint64_t needed = (uint64_t)(1e9 * fmin(SECONDS_MAX, 1 + probes / probes_rate(scenario)));
    struct value_range load = scenario_load_time(scenario);
    uint64_t oldest = tradeoff_oldest_read(scenario, DURING_NO_FAULT);
    scenario->duration.nanoseconds = max_u64(load.low + needed + oldest, load.high);
}

/* Another keyspace keeps its own setting if the row's would refuse its clients' commands. */
static void set_keyspaces(const struct scenario *scenario, const struct tradeoff_row *row,
                          struct keyspace_config *keyspaces) {
    for (uint32_t i = 0; i < scenario->cluster.node.keyspace_count; i++) {
        const struct keyspace_config *own = &scenario->cluster.keyspaces[i];
        (void)tradeoff_setting_apply(&row->setting, row->mode, scenario, &keyspaces[i]);
        if (own != tradeoff_subject(scenario) &&
            load_refusal_of(scenario, own, &keyspaces[i]).command != NULL)
            keyspaces[i] = *own;
    }
}

/* The clients count the objectives of a trial without probes, in the order of its clauses. */
static void set_expectations(const struct tradeoff *tradeoff, uint32_t trial,
                             struct scenario *copy) {
    struct scenario_expectations *expect = &copy->expect;
    if (trial == TRIAL_AS_WRITTEN) {
        probes_relax_oracles(copy, expect->limit_count > 0 ? ORACLE_MEASURED : ORACLE_OFF);
        return;
    }
    probes_relax_oracles(copy, ORACLE_OFF);
    expect->objective_count = expect->limit_count = 0;
    for (uint32_t i = 0; i < tradeoff->need.count && trial == DURING_NO_FAULT; i++) {
        if (tradeoff->need.items[i].trial == trial)
            expect->objectives[expect->objective_count++] =
                copy->tradeoff.objectives[tradeoff->need.items[i].index].objective;
    }
}

/* The scenario with this setting for every key, and its keys renamed for the seed. */
static struct scenario *copy_for(struct tradeoff *tradeoff, struct piece *piece) {
    struct buffer *prefixes = &piece->prefixes;
    struct scenario *copy = malloc(sizeof *copy);
    size_t at[SCENARIO_GROUPS_MAX];
    CHECK(copy != NULL);
    *copy = *tradeoff->scenario;
    copy->cluster.node.keyspaces = copy->cluster.keyspaces;
    if (piece->trial == DURING_NO_FAULT || piece->trial == TRIAL_STALENESS)
        copy->fault_count = 0;
    else if (piece->trial != TRIAL_AS_WRITTEN)
        topology_stage(&tradeoff->faults[piece->trial], copy);
    if (piece->trial == TRIAL_STALENESS)
        fit_probes(copy, count_probes(piece));
    set_keyspaces(tradeoff->scenario, piece->row, copy->cluster.keyspaces);
    for (uint32_t i = 0; i < copy->group_count; i++) {
        struct client_group *group = &copy->groups[i];
        at[i] = prefixes->size;
        append_format(prefixes, "%s%llu.%c", group->key_prefix, (unsigned long long)piece->seed, 0);
    }
    for (uint32_t i = 0; i < copy->group_count; i++)
        copy->groups[i].key_prefix = (const char *)prefixes->data + at[i];
    set_expectations(tradeoff, piece->trial, copy);
    return copy;
}

/* So many reads of one age would outweigh the others. */
static bool is_for_objective(const struct scenario_tradeoff *asked, const struct probe *probe) {
    for (uint32_t i = 0; i < asked->objective_count; i++) {
        const struct tradeoff_objective *one = &asked->objectives[i];
        if (one->during == DURING_NO_FAULT && one->fresh_after.nanoseconds > 0 &&
            probe->due - probe->written == one->fresh_after.nanoseconds)
            return true;
    }
    return false;
}

static void take_ages(const struct scenario *scenario, struct bytes probes, struct series *ages) {
    const struct probe *probe = (const void *)probes.data;
    for (size_t i = 0; i < probes.size / sizeof *probe; i++, probe++) {
        if (probe->is_answered && probe->kind == PROBE_REREAD &&
            !is_for_objective(&scenario->tradeoff, probe))
            *LIST_ADD(&ages->values) =
                visibility_read(probe->sent - probe->written, probe->is_stale);
    }
    series_end_run(ages);
}

/* --- all of them ------------------------------------------------------------------------------ */

struct plan {
    LIST_OF(struct piece) pieces;
    struct progress *progress;
    struct tradeoff *tradeoff;
};

static void note_sent(void *context, struct instant at, uint32_t host,
                      const struct effect *effect) {
    struct piece *piece = context;
    (void)at;
    if (effect->kind == EFFECT_SEND && host < piece->scenario->cluster.node_count)
        piece->bytes_sent += effect->bytes.size;
    else if (effect->kind == EFFECT_SEND)
        world_redraw_latencies(piece->world);
}

/* A 99.9th percentile needs 3,000 requests. */
static bool lacks_requests(const struct histogram *histogram) {
    enum { ENOUGH = 3100 };
    return histogram->count > 0 && histogram->count < ENOUGH;
}

/* A short run is cheap, and so is repeated more often. Few seeds make up for their number. */
static uint64_t most_repeats(const struct piece *piece) {
    enum { AT_LEAST = 16, AT_MOST = 200, SECONDS_OF_SEED = 300, SEEDS = 3 };
    uint64_t fit =
        duration_of_seconds(SECONDS_OF_SEED).nanoseconds / piece->scenario->duration.nanoseconds;
    return min_u64(max_u64(fit, AT_LEAST), AT_MOST) * max_u32(1, SEEDS / piece->seeds);
}

static void add_objectives(const struct need *need, const struct run *run, uint32_t trial,
                           struct measured *measured) {
    for (uint32_t i = 0, place = 0; i < need->count; i++) {
        if (need->items[i].trial != trial || need->items[i].kind == CLAUSE_BOUND)
            continue;
        struct objective_result worst =
            objective_worst(&run_history(run)->requests->objectives[place],
                            &run_scenario(run)->expect.objectives[place]);
        measured->samples[i].tally.hits += (uint32_t)worst.good;
        measured->samples[i].tally.all += (uint32_t)worst.due;
        place++;
    }
}

/* A light load is repeated with other draws. A longer run would describe another cluster, with
 * warmer caches and more data. */
static void time_clients(const struct need *need, struct piece *piece, struct child *child) {
    uint64_t repeats = most_repeats(piece);
    struct measured measured = {0};
    struct latencies times = {0};
    for (uint64_t i = 0; i == 0 || (i < repeats && (lacks_requests(&times.of[REQUEST_READ]) ||
                                                    lacks_requests(&times.of[REQUEST_WRITE])));
         i++) {
        struct run *run = run_create(piece->scenario, piece->seed + (i << 32));
        const uint64_t *operations = &run_history(run)->figures[FIGURE_OPERATIONS];
        struct value_range load = scenario_load_time(piece->scenario);
        probes_await_cluster(run);
        (void)run_go_to(run, (struct instant){load.low});
        uint64_t before = *operations;
        piece->world = run_world(run);
        world_observe(run_world(run),
                      &(struct world_observer){.context = piece, .effect = note_sent});
        (void)run_go_to(run, (struct instant){load.high});
        run_await_clients(run, INSTANT_NEVER);
        latencies_take(run_history(run), &times);
        add_objectives(need, run, DURING_NO_FAULT, &measured);
        measured.operation_count += (uint32_t)(*operations - before);
        run_destroy(run);
    }
    measured.bytes_sent = piece->bytes_sent;
    child_answer(child, bytes_of(&measured, sizeof measured), bytes_of(&times, sizeof times));
}

static void run_as_written(const struct need *need, struct piece *piece, struct child *child) {
    struct measured measured = {0};
    struct run_result result;
    struct run *run = run_create(piece->scenario, piece->seed);
    run_execute(run, INSTANT_NEVER, &result);
    add_objectives(need, run, TRIAL_AS_WRITTEN, &measured);
    for (uint32_t i = 0; i < need->count; i++) {
        uint32_t index = need->items[i].index;
        if (need->items[i].kind != CLAUSE_BOUND || index >= result.service.bound_count)
            continue;
        const struct bound_result *bound = &result.service.bounds[index];
        measured.samples[i].metric = (double)bound->value;
        measured.samples[i].tally.all =
            run_has_samples(run, bound->figure, piece->scenario->expect.limits[index].clients);
    }
    measured.operation_count = (uint32_t)result.figures[FIGURE_OPERATIONS];
    child_answer(child, bytes_of(&measured, sizeof measured), (struct bytes){0});
    run_destroy(run);
}

static void probe_staleness(const struct piece *piece, struct run *run, struct prober *prober) {
    struct span time = {scenario_load_time(piece->scenario).low,
                        piece->scenario->duration.nanoseconds};
    prober_plan(prober, PROBE_WRITE, count_probes(piece), time.from, time.until, PROBE_ANY_AGE);
    tradeoff_plan_rereads(prober, piece->scenario, DURING_NO_FAULT, count_probes(piece) / 2, time);
    (void)run_go_to(run, (struct instant){time.until});
}

static void probe(const struct tradeoff *tradeoff, struct piece *piece, struct child *child) {
    struct measured measured = {0};
    struct run *run = run_create(piece->scenario, piece->seed);
    struct prober *prober = prober_create(run, piece->seed);
    const struct probes *probes = prober_probes(prober);
    prober_imitate_clients(prober);
    if (piece->trial == TRIAL_STALENESS)
        probe_staleness(piece, run, prober);
    else
        tradeoff_probe_fault(run, prober, (enum during)piece->trial, &measured.answers);
    for (uint32_t i = 0; i < tradeoff->need.count; i++) {
        if (tradeoff->need.items[i].trial != piece->trial)
            continue;
        struct tradeoff_objective asked =
            piece->scenario->tradeoff.objectives[tradeoff->need.items[i].index];
        if (topology_replaces_clients(&tradeoff->faults[asked.during]))
            asked.objective.clients = NULL;
        measured.samples[i].tally = tradeoff_count_probes(run, prober, &asked);
    }
    measured.operation_count =
        probes->count + (uint32_t)run_history(run)->figures[FIGURE_OPERATIONS];
    size_t size = piece->trial == TRIAL_STALENESS ? probes->count * sizeof *probes->items : 0;
    child_answer(child, bytes_of(&measured, sizeof measured), bytes_of(probes->items, size));
    run_destroy(run);
    prober_destroy(prober);
}

static bool simulate(void *context, uint64_t job, struct child *child) {
    const struct plan *plan = context;
    struct piece *piece = &plan->pieces.items[job];
    piece->scenario = copy_for(plan->tradeoff, piece);
    if (piece->trial == DURING_NO_FAULT)
        time_clients(&plan->tradeoff->need, piece, child);
    else if (piece->trial == TRIAL_AS_WRITTEN)
        run_as_written(&plan->tradeoff->need, piece, child);
    else
        probe(plan->tradeoff, piece, child);
    free(piece->scenario);
    buffer_deinit(&piece->prefixes);
    return true;
}

static bool take(void *context, const struct job_end *end) {
    struct plan *plan = context;
    const struct piece *piece = &plan->pieces.items[end->job];
    struct tradeoff_row *row = piece->row;
    if (!end->is_done && machine_interrupt() != 0)
        return true;
    runner_insist(end);
    struct measured *measured = (void *)end->answer.data;
    struct bytes rest = bytes_of(measured + 1, end->answer.size - sizeof *measured);
    row->operations += measured->operation_count;
    if (piece->trial == DURING_NO_FAULT) {
        memcpy(LIST_ADD(&row->times), rest.data, rest.size);
        row->sent.bytes += measured->bytes_sent;
        row->sent.requests += measured->operation_count;
        row->runs++;
    } else if (piece->trial == TRIAL_STALENESS) {
        take_ages(plan->tradeoff->scenario, rest, &row->read_ages);
    } else if (piece->trial != TRIAL_AS_WRITTEN) {
        *LIST_ADD(&row->answers[piece->trial]) = measured->answers;
    }
    for (uint32_t i = 0; i < plan->tradeoff->need.count; i++) {
        measured->samples[i].clause = i;
        if (plan->tradeoff->need.items[i].trial == piece->trial)
            *LIST_ADD(&row->samples) = measured->samples[i];
    }
    progress_show(plan->progress, ++plan->tradeoff->runs_done, "measured");
    drafts_note_work(&plan->tradeoff->drafts, end->cpu_nanoseconds, plan->progress);
    return true;
}

static void wait_for_run(void *context, const struct job_progress *run) {
    struct plan *plan = context;
    (void)run;
    if (plan->tradeoff->runs_done > 0)
        drafts_note_work(&plan->tradeoff->drafts, 0, plan->progress);
}

/* Seed by seed. In each, the runs without faults come first, and strict modes last. */
static uint32_t urgency_of(const struct piece *piece) {
    if (piece->row->mode >= MODE_STRICT)
        return 2;
    return piece->trial != DURING_NO_FAULT && piece->trial != TRIAL_STALENESS;
}

static int by_urgency(const void *left, const void *right) {
    const struct piece *a = left, *b = right;
    if (a->seed != b->seed)
        return a->seed < b->seed ? -1 : 1;
    if (urgency_of(a) != urgency_of(b))
        return urgency_of(a) < urgency_of(b) ? -1 : 1;
    return (a->place > b->place) - (a->place < b->place);
}

static void plan_seed(struct plan *plan, const struct tradeoff_row *first, uint64_t seed) {
    for (uint32_t i = 0; i < MODES * TRIALS; i++) {
        struct piece piece = {.row = first->as[i / TRIALS],
                              .seed = seed,
                              .trial = i % TRIALS,
                              .place = plan->pieces.count,
                              .seeds = first->wanted};
        if (piece.row != NULL && piece.row->sources[piece.trial] == piece.row)
            *LIST_ADD(&plan->pieces) = piece;
    }
}

void tradeoff_measure(struct tradeoff *tradeoff, uint64_t first_seed, struct progress *progress) {
    struct plan plan = {.progress = progress, .tradeoff = tradeoff};
    progress->total = 0;
    for (uint32_t i = 0; i < tradeoff->setting_count; i++) {
        struct tradeoff_row *row = &tradeoff->rows[i];
        uint32_t most = row->runs == 0 ? row->wanted : 2 * row->runs;
        struct plan of_seed = {0};
        plan_seed(&of_seed, row, 0);
        progress->total += max_u64(row->wanted, row->runs) * of_seed.pieces.count;
        LIST_DEINIT(&of_seed.pieces);
        for (uint32_t run = row->runs; run < row->wanted && run < most; run++)
            plan_seed(&plan, row, first_seed + run);
    }
    tradeoff->runs_planned = progress->total;
    if (plan.pieces.count > 0)
        qsort(plan.pieces.items, plan.pieces.count, sizeof *plan.pieces.items, by_urgency);
    uint64_t jobs = tradeoff->jobs != 0 ? tradeoff->jobs : machine_count_processors();
    jobs = scenario_jobs_that_fit(tradeoff->scenario, machine_memory(), jobs);
    if (!runner_run(&(struct runner_task){.context = &plan,
                                          .work = simulate,
                                          .take = take,
                                          .wait = wait_for_run,
                                          .is_interruptible = true,
                                          .count = plan.pieces.count,
                                          .at_once = jobs}))
        exit(EXIT_PROGRAM_FAILED);
    LIST_DEINIT(&plan.pieces);
}
