/* The runs, and what is taken from them. */
#include "engine/base/min_max.h"
#include "harness/base/exit_code.h"
#include "harness/base/machine.h"
#include "harness/base/progress.h"
#include "harness/run/run.h"
#include "harness/runner/runner.h"
#include "harness/scenario/scenario_memory.h"
#include "reports/tradeoff/tradeoff_faults.h"
#include "reports/visibility.h"
#include "server/memory/machine_memory.h"
#include "server/text/quoting.h"
#include "sim/world_traffic.h"

#include <stdlib.h>

/* What a run is for. The first two have no faults, and keep the file's own `sloppy`; with STRICT
 * they have a strict keyspace. */
enum trial { TRIAL_CLIENTS, TRIAL_STALENESS, TRIAL_FAULTS, TRIAL_SPLIT };

/* One run of one setting. */
struct piece {
    struct tradeoff_row *row;
    uint64_t seed;
    enum trial trial;
    enum quorum quorum;
    struct scenario *scenario;
    struct buffer prefixes;
    struct split split;
    struct world *world; /* of the run under way */
    uint32_t place;      /* in the plan, before it was sorted */
    uint32_t seeds;      /* of its setting */
    uint64_t bytes_sent; /* by nodes */
};

/* What a child answers. The latencies of its clients, or its probes of staleness, follow. */
struct measured {
    uint64_t bytes_sent;
    uint32_t operation_count;
    struct split_answers split;
    struct run_answers answers;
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
    scenario->duration.nanoseconds = max_u64(load.low + needed, load.high);
}

static void make_linearizable(struct keyspace_config *keyspace) {
    struct setting_problem problem = {0};
    bool is_valid =
        keyspace_config_read(keyspace, &(struct keyspace_texts){.linearizable = "true"}, &problem);
    CHECK(is_valid);
}

/* A linearizable key takes no context. */
static void write_plainly(struct client_group *group) {
    group->mix[ACTION_SET] += group->mix[ACTION_PUT] + group->mix[ACTION_MERGE];
    group->mix[ACTION_REMOVE] += group->mix[ACTION_DELETE];
    group->mix[ACTION_PUT] = group->mix[ACTION_MERGE] = group->mix[ACTION_DELETE] = 0;
}

/* The scenario with this setting for every key, and its keys renamed for the seed. */
static struct scenario *copy_for(const struct scenario *scenario, struct piece *piece) {
    struct buffer *prefixes = &piece->prefixes;
    struct scenario *copy = malloc(sizeof *copy);
    size_t at[SCENARIO_GROUPS_MAX];
    CHECK(copy != NULL);
    *copy = *scenario;
    copy->cluster.node.keyspaces = copy->cluster.keyspaces;
    bool is_calm = piece->trial <= TRIAL_STALENESS;
    if (is_calm)
        copy->fault_count = 0;
    if (piece->trial == TRIAL_STALENESS)
        fit_probes(copy, count_probes(piece));
    if (piece->trial == TRIAL_SPLIT)
        split_arrange(&piece->split, copy);
    for (uint32_t i = 0; i < copy->cluster.node.keyspace_count; i++) {
        struct keyspace_config *keyspace = &copy->cluster.keyspaces[i];
        tradeoff_setting_apply(&piece->row->setting, &scenario->cluster, keyspace);
        keyspace->sloppy =
            piece->quorum == SLOPPY && (!is_calm || scenario->cluster.keyspaces[i].sloppy);
        keyspace->linearizable = false;
        if (piece->row->is_consensus)
            make_linearizable(keyspace);
        if (is_calm && piece->quorum == STRICT) {
            keyspace->strict = true;
            if (keyspace->dw < keyspace->w)
                keyspace_take_stored_dw(keyspace, DW_STORED_AS_W);
        }
    }
    for (uint32_t i = 0; i < copy->group_count; i++) {
        struct client_group *group = &copy->groups[i];
        group->r = group->w = group->dw = group->pr = group->pw = 0;
        if (piece->row->is_consensus)
            write_plainly(group);
        at[i] = prefixes->size;
        append_format(prefixes, "%s%llu.%c", group->key_prefix, (unsigned long long)piece->seed, 0);
    }
    for (uint32_t i = 0; i < copy->group_count; i++)
        copy->groups[i].key_prefix = (const char *)prefixes->data + at[i];
    probes_relax_oracles(copy, ORACLE_OFF);
    return copy;
}

static void take_ages(struct bytes probes, struct series *ages) {
    const struct probe *probe = (const void *)probes.data;
    for (size_t i = 0; i < probes.size / sizeof *probe; i++, probe++) {
        if (probe->is_answered && probe->kind == PROBE_REREAD)
            *LIST_ADD(&ages->values) =
                visibility_read(probe->sent - probe->written, probe->is_stale);
    }
    series_end_run(ages);
}

/* --- all of them ------------------------------------------------------------------------------ */

struct plan {
    const struct scenario *scenario;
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

/* A light load is repeated with other draws. A longer run would describe another cluster, with
 * warmer caches and more data. */
static void time_clients(struct piece *piece, struct child *child) {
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
        measured.operation_count += (uint32_t)(*operations - before);
        run_destroy(run);
    }
    measured.bytes_sent = piece->bytes_sent;
    child_answer(child, bytes_of(&measured, sizeof measured), bytes_of(&times, sizeof times));
}

static void probe(const struct plan *plan, struct piece *piece, struct child *child) {
    struct measured measured = {0};
    struct instant end = {piece->scenario->duration.nanoseconds};
    struct run *run =
        run_create_with(piece->scenario, piece->seed,
                        &(struct run_setup){.keeps_log = piece->trial == TRIAL_SPLIT});
    struct prober *prober = prober_create(run, piece->seed);
    const struct probes *probes = prober_probes(prober);
    if (piece->trial == TRIAL_STALENESS)
        prober_plan(prober, PROBE_WRITE, count_probes(piece),
                    scenario_load_time(piece->scenario).low, end.nanoseconds, PROBE_ANY_AGE);
    if (piece->trial == TRIAL_FAULTS)
        tradeoff_probe_faults(run, prober, &measured.answers);
    else if (run_go_to(run, end) && piece->trial == TRIAL_SPLIT)
        split_take_answers(run_history(run)->log, split_times_of(&plan->scenario->cluster),
                           &measured.split);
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
    piece->scenario = copy_for(plan->scenario, piece);
    if (piece->trial == TRIAL_CLIENTS)
        time_clients(piece, child);
    else
        probe(plan, piece, child);
    free(piece->scenario);
    buffer_deinit(&piece->prefixes);
    split_deinit(&piece->split);
    return true;
}

static void take_traffic(const struct measured *measured, struct traffic *traffic) {
    traffic->bytes += measured->bytes_sent;
    traffic->requests += measured->operation_count;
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
    if (piece->trial == TRIAL_CLIENTS && piece->quorum == STRICT) {
        memcpy(LIST_ADD(&row->linearizable_times), rest.data, rest.size);
        take_traffic(measured, &row->linearizable_traffic);
    } else if (piece->trial == TRIAL_CLIENTS) {
        memcpy(LIST_ADD(&row->times), rest.data, rest.size);
        take_traffic(measured, &row->traffic);
        row->runs++;
    } else if (piece->trial == TRIAL_STALENESS) {
        take_ages(rest, &row->read_ages);
    } else if (piece->trial == TRIAL_SPLIT) {
        *LIST_ADD(&row->splits[piece->quorum]) = measured->split;
    } else {
        *LIST_ADD(&row->answers[piece->quorum]) = measured->answers;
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

/* Seed by seed. In each, the main plot comes first, then what the advice needs, then the rest. */
static uint32_t urgency_of(const struct piece *piece) {
    if (piece->row->is_consensus || piece->trial == TRIAL_SPLIT)
        return 3;
    return piece->quorum == STRICT ? 2 : piece->trial == TRIAL_FAULTS;
}

static int by_urgency(const void *left, const void *right) {
    const struct piece *a = left, *b = right;
    if (a->seed != b->seed)
        return a->seed < b->seed ? -1 : 1;
    if (urgency_of(a) != urgency_of(b))
        return urgency_of(a) < urgency_of(b) ? -1 : 1;
    return (a->place > b->place) - (a->place < b->place);
}

static void add_piece(struct plan *plan, struct tradeoff_row *row, uint64_t seed, enum trial trial,
                      enum quorum quorum) {
    if (row != NULL)
        *LIST_ADD(&plan->pieces) =
            (struct piece){.row = row, .seed = seed, .trial = trial, .quorum = quorum};
}

/* Linearizable keys are never stale, and have no sloppy quorums. */
static void plan_seed(struct plan *plan, struct tradeoff_row *row, uint64_t seed, bool has_split) {
    uint32_t first = plan->pieces.count;
    if (tradeoff_setting_can_be_linearizable(&row->setting))
        add_piece(plan, row, seed, TRIAL_CLIENTS, STRICT);
    add_piece(plan, row, seed, TRIAL_CLIENTS, SLOPPY);
    add_piece(plan, row->consensus, seed, TRIAL_CLIENTS, SLOPPY);
    add_piece(plan, row, seed, TRIAL_STALENESS, SLOPPY);
    for (enum trial trial = TRIAL_FAULTS; trial <= (has_split ? TRIAL_SPLIT : TRIAL_FAULTS);
         trial++) {
        add_piece(plan, row, seed, trial, SLOPPY);
        add_piece(plan, row, seed, trial, STRICT);
        add_piece(plan, row->consensus, seed, trial, STRICT);
    }
    for (uint32_t i = first; i < plan->pieces.count; i++) {
        plan->pieces.items[i].seeds = row->wanted;
        plan->pieces.items[i].place = i;
    }
}

void tradeoff_measure(struct tradeoff *tradeoff, uint64_t first_seed, struct progress *progress) {
    struct plan plan = {.scenario = tradeoff->scenario, .progress = progress, .tradeoff = tradeoff};
    progress->total = 0;
    for (uint32_t i = 0; i < tradeoff->count; i++) {
        struct tradeoff_row *row = &tradeoff->rows[i];
        uint32_t most = row->runs == 0 ? row->wanted : 2 * row->runs;
        struct plan of_seed = {0};
        plan_seed(&of_seed, row, 0, tradeoff_has_split(tradeoff));
        progress->total += max_u64(row->wanted, row->runs) * of_seed.pieces.count;
        LIST_DEINIT(&of_seed.pieces);
        for (uint32_t run = row->runs; run < row->wanted && run < most; run++)
            plan_seed(&plan, row, first_seed + run, tradeoff_has_split(tradeoff));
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
