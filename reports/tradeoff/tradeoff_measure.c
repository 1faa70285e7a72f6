/* The runs, and what is taken from them. */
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

#include <stdlib.h>

enum { CALM_PROBES = 4000 };

/* What a run is for. Calm runs have sloppy quorums, or else are linearizable. */
enum trial { TRIAL_CALM, TRIAL_FAULTS, TRIAL_SPLIT };

/* One run of one setting. */
struct piece {
    struct tradeoff_row *row;
    uint64_t seed;
    enum trial trial;
    enum quorum quorum;
    struct scenario *scenario;
    struct buffer prefixes;
    struct split split;
    uint64_t bytes_sent; /* by nodes */
};

/* What a child answers. Of a calm run, its requests follow. */
struct measured {
    uint64_t bytes_sent;
    uint32_t operation_count;
    struct split_answers split;
    struct run_answers answers;
};

/* --- one run ---------------------------------------------------------------------------------- */

/* A short run goes on until its probes fit in, unless that takes very long. */
static void make_calm(struct scenario *scenario) {
    enum { SECONDS_MAX = 10 };
    uint64_t needed = (uint64_t)(1e9 * fmin(SECONDS_MAX, 1 + CALM_PROBES / probes_rate(scenario)));
    struct value_range load = scenario_load_time(scenario);
    scenario->fault_count = 0;
    scenario->duration.nanoseconds = load.low + needed > load.high ? load.low + needed : load.high;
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
    if (piece->trial == TRIAL_CALM)
        make_calm(copy);
    if (piece->trial == TRIAL_SPLIT)
        split_arrange(&piece->split, copy);
    for (uint32_t i = 0; i < copy->cluster.node.keyspace_count; i++) {
        struct keyspace_config *keyspace = &copy->cluster.keyspaces[i];
        tradeoff_setting_apply(&piece->row->setting, &scenario->cluster, keyspace);
        keyspace->sloppy = piece->quorum == SLOPPY;
        keyspace->linearizable = false;
        if (piece->row->is_consensus)
            make_linearizable(keyspace);
        if (piece->trial == TRIAL_CALM && piece->quorum == STRICT) {
            keyspace->strict = true;
            keyspace->dw = tradeoff_setting_linearizable_dw(&piece->row->setting);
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
    probes_relax_oracles(copy);
    return copy;
}

/* `ages` may be null. */
static void take_times(struct bytes requests, struct series *reads, struct series *writes,
                       struct series *ages) {
    const struct probe *request = (const void *)requests.data;
    for (size_t i = 0; i < requests.size / sizeof *request; i++, request++) {
        struct series *times = request->kind == PROBE_WRITE ? writes : reads;
        if (!request->is_answered)
            continue;
        *LIST_ADD(&times->values) = request->ended - request->sent;
        if (ages != NULL && request->kind == PROBE_REREAD)
            *LIST_ADD(&ages->values) =
                visibility_read(request->sent - request->written, request->is_stale);
    }
    series_end_run(reads);
    series_end_run(writes);
    if (ages != NULL)
        series_end_run(ages);
}

/* --- all of them ------------------------------------------------------------------------------ */

struct plan {
    const struct scenario *scenario;
    LIST_OF(struct piece) pieces;
    struct progress *progress;
    uint64_t done; /* runs, with those of earlier plans */
};

static void count_sent(void *context, struct instant at, uint32_t host,
                       const struct effect *effect) {
    struct piece *piece = context;
    (void)at;
    if (effect->kind == EFFECT_SEND && host < piece->scenario->cluster.node_count)
        piece->bytes_sent += effect->bytes.size;
}

/* Linearizable keys are never stale, and a read right behind its write would be unusually slow. */
static void probe_calm(struct piece *piece, struct run *run, struct prober *prober) {
    enum { SETTLED = 250000000 };
    uint64_t end = piece->scenario->duration.nanoseconds;
    (void)run_go_to(run, (struct instant){scenario_load_time(piece->scenario).low});
    uint64_t from = world_now(run_world(run)).nanoseconds;
    world_observe(run_world(run), &(struct world_observer){.context = piece, .effect = count_sent});
    prober_plan(prober, PROBE_WRITE, CALM_PROBES, from, end,
                piece->quorum == STRICT || piece->row->is_consensus ? SETTLED : PROBE_ANY_AGE);
    (void)run_go_to(run, (struct instant){end});
    probes_add_workload(prober_probes(prober), run, from, PROBE_READ);
}

static bool simulate(void *context, uint64_t job, struct child *child) {
    const struct plan *plan = context;
    struct piece *piece = &plan->pieces.items[job];
    struct measured measured = {0};
    piece->scenario = copy_for(plan->scenario, piece);
    struct run *run =
        run_create_with(piece->scenario, piece->seed,
                        &(struct run_setup){.keeps_log = piece->trial != TRIAL_FAULTS});
    struct prober *prober = prober_create(run, piece->seed);
    const struct probes *probes = prober_probes(prober);
    if (piece->trial == TRIAL_CALM)
        probe_calm(piece, run, prober);
    else if (piece->trial == TRIAL_SPLIT &&
             run_go_to(run, (struct instant){piece->scenario->duration.nanoseconds}))
        split_take_answers(run_history(run)->log, split_times_of(&plan->scenario->cluster),
                           &measured.split);
    else if (piece->trial == TRIAL_FAULTS)
        tradeoff_probe_faults(run, prober, &measured.answers);
    measured.bytes_sent = piece->bytes_sent;
    measured.operation_count = probes->count;
    if (piece->trial != TRIAL_CALM)
        measured.operation_count += (uint32_t)run_history(run)->figures[FIGURE_OPERATIONS];
    size_t size = piece->trial == TRIAL_CALM ? probes->count * sizeof *probes->items : 0;
    child_answer(child, bytes_of(&measured, sizeof measured), bytes_of(probes->items, size));
    run_destroy(run);
    prober_destroy(prober);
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
    runner_insist(end);
    struct measured *measured = (void *)end->answer.data;
    struct bytes requests = bytes_of(measured + 1, end->answer.size - sizeof *measured);
    row->operations += measured->operation_count;
    if (piece->trial == TRIAL_CALM && piece->quorum == STRICT) {
        take_times(requests, &row->linearizable_times[A_READ], &row->linearizable_times[A_WRITE],
                   NULL);
        take_traffic(measured, &row->linearizable_traffic);
    } else if (piece->trial == TRIAL_CALM) {
        take_times(requests, &row->read_times, &row->write_times, &row->read_ages);
        take_traffic(measured, &row->traffic);
        row->runs++;
    } else if (piece->trial == TRIAL_SPLIT) {
        *LIST_ADD(&row->splits[piece->quorum]) = measured->split;
    } else {
        *LIST_ADD(&row->answers[piece->quorum]) = measured->answers;
    }
    progress_show(plan->progress, ++plan->done, "measured");
    return true;
}

void tradeoff_measure(struct tradeoff *tradeoff, uint64_t first_seed, struct progress *progress) {
    /* Consensus needs only every second one. */
    static const struct piece OF_SEED[] = {
        {.trial = TRIAL_CALM, .quorum = STRICT},   {.trial = TRIAL_CALM, .quorum = SLOPPY},
        {.trial = TRIAL_FAULTS, .quorum = SLOPPY}, {.trial = TRIAL_FAULTS, .quorum = STRICT},
        {.trial = TRIAL_SPLIT, .quorum = SLOPPY},  {.trial = TRIAL_SPLIT, .quorum = STRICT}};
    uint64_t pieces = sizeof OF_SEED / sizeof OF_SEED[0];
    pieces -= tradeoff_has_split(tradeoff) ? 0 : QUORUMS;
    struct plan plan = {.scenario = tradeoff->scenario, .progress = progress};
    progress->total = 0;
    for (uint32_t i = 0; i < tradeoff->count; i++) {
        struct tradeoff_row *row = &tradeoff->rows[i];
        uint32_t most = row->runs == 0 ? row->wanted : 2 * row->runs;
        uint32_t first = tradeoff_setting_can_be_linearizable(&row->setting) ? 0 : 1;
        for (uint32_t run = row->runs; run < row->wanted && run < most; run++) {
            for (uint32_t j = first; j < pieces; j++) {
                struct piece *piece = LIST_ADD(&plan.pieces);
                *piece = OF_SEED[j];
                piece->row = row;
                piece->seed = first_seed + run;
            }
            for (uint32_t j = 1; row->consensus != NULL && j < pieces; j += 2)
                *LIST_ADD(&plan.pieces) = (struct piece){.row = row->consensus,
                                                         .seed = first_seed + run,
                                                         .trial = OF_SEED[j].trial,
                                                         .quorum = OF_SEED[j].quorum};
        }
        uint64_t of_run = pieces - first + (row->consensus != NULL ? pieces / 2 : 0);
        plan.done += row->runs * of_run;
        progress->total += (row->wanted > row->runs ? row->wanted : row->runs) * of_run;
    }
    uint64_t jobs = tradeoff->jobs != 0 ? tradeoff->jobs : machine_count_processors();
    jobs = scenario_jobs_that_fit(tradeoff->scenario, machine_memory(), jobs);
    if (!runner_run(&(struct runner_task){.context = &plan,
                                          .work = simulate,
                                          .take = take,
                                          .count = plan.pieces.count,
                                          .at_once = jobs}))
        exit(EXIT_PROGRAM_FAILED);
    LIST_DEINIT(&plan.pieces);
}
