/* The runs, and what is taken from them. */
#include "harness/base/exit_code.h"
#include "harness/base/machine.h"
#include "harness/base/progress.h"
#include "harness/judge/record/request_log.h"
#include "harness/run/run.h"
#include "harness/runner/runner.h"
#include "harness/scenario/scenario_memory.h"
#include "reports/tradeoff/tradeoff.h"
#include "reports/visibility.h"
#include "server/memory/machine_memory.h"
#include "server/text/quoting.h"

#include <stdlib.h>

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

/* What a child answers. Of a calm run, the operations follow. */
struct measured {
    uint64_t bytes_sent;
    uint32_t operation_count;
    uint32_t early_count; /* the first ones, which met the cluster's start */
    struct split_answers split;
    struct run_answers answers;
};

/* --- one run ---------------------------------------------------------------------------------- */

/* A client waits for its answer before it asks again, and so one that gets none asks less often
 * than the others: most failures would not show. In faults each client asks so seldom that a node
 * has answered before the next request is due. The groups keep the proportions of their rates. */
static void ask_seldom(struct scenario *scenario) {
    uint64_t timeout = scenario->cluster.node.request_timeout.nanoseconds;
    uint64_t most = duration_of_seconds(1000).nanoseconds / timeout, highest = most > 0 ? most : 1;
    for (uint32_t i = 0; i < scenario->group_count; i++) {
        if (scenario->groups[i].rate_millis > highest)
            highest = scenario->groups[i].rate_millis;
    }
    for (uint32_t i = 0; i < scenario->group_count; i++) {
        struct client_group *group = &scenario->groups[i];
        uint64_t rate = group->rate_millis == 0 ? most : group->rate_millis * most / highest;
        group->rate_millis = rate > 0 ? rate : 1;
    }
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
        copy->fault_count = 0;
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
    if (piece->trial != TRIAL_CALM)
        ask_seldom(copy);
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
    for (uint32_t i = 0; i < ORACLE_COUNT; i++)
        copy->expect.modes[i] = ORACLE_MEASURED;
    copy->expect.sample_every = (struct duration){0};
    return copy;
}

static void take_times(const struct operation_log *log, struct tradeoff_row *row) {
    for (uint32_t i = 0; i < log->count; i++) {
        const struct logged_operation *operation = &log->operations[i];
        if (operation->end != OPERATION_DONE)
            continue;
        struct series *times = operation->write != 0 ? &row->write_times : &row->read_times;
        *LIST_ADD(&times->values) = operation->ended - operation->begun;
        if (operation->write == 0 && operation->since_write != UINT64_MAX)
            *LIST_ADD(&row->read_ages.values) =
                visibility_read(operation->since_write, operation->is_stale);
    }
    series_end_run(&row->read_times);
    series_end_run(&row->write_times);
    series_end_run(&row->read_ages);
}

static void take_linearizable_times(const struct operation_log *log, struct series *times) {
    for (uint32_t i = 0; i < log->count; i++) {
        const struct logged_operation *operation = &log->operations[i];
        if (operation->end == OPERATION_DONE)
            *LIST_ADD(&times[operation->write != 0 ? A_WRITE : A_READ].values) =
                operation->ended - operation->begun;
    }
    series_end_run(&times[A_READ]);
    series_end_run(&times[A_WRITE]);
}

/* A client's request, which may take several attempts. */
struct asked {
    uint64_t begun;
    uint32_t failures;
    bool is_in_trouble;
};

static void count_answer(const struct run *run, uint64_t due, enum request_type type,
                         bool is_answered, struct run_answers *answers) {
    uint64_t step = run_scenario(run)->duration.nanoseconds / MOMENTS + 1;
    tally_count(&answers->moments[due / step], is_answered);
    if (request_log_is_in_faults(run_history(run)->requests, due))
        tally_count(&answers->in_faults[type == REQUEST_WRITE ? A_WRITE : A_READ], is_answered);
}

/* What became of one client's requests of one type, during the faults. */
struct fates {
    uint64_t sent, answered, credit;
};

/* True for the share of the calls in which the sent requests were answered. */
static bool next_fate(struct fates *fates) {
    fates->credit += fates->answered;
    bool is_answered = fates->credit >= fates->sent;
    fates->credit -= is_answered ? fates->sent : 0;
    return is_answered;
}

/* A client whose nodes are silent waits longer than its gaps, and so leaves requests out. They
 * would have fared like those that it sent. */
static void take_unsent(const struct run *run, struct fates fates[][REQUEST_TYPES],
                        struct run_answers *answers) {
    const struct request_log *log = run_history(run)->requests;
    for (uint32_t i = 0; i < log->records.count; i++) {
        const struct request_record *request = &log->records.items[i];
        struct fates *like = &fates[request->client][request->kind];
        for (enum request_type other = 0; like->sent == 0 && other < REQUEST_TYPES; other++)
            like = &fates[request->client][other];
        bool has_model = like->sent > 0 && request_log_is_in_faults(log, request->due);
        for (uint32_t j = 0; !request->was_sent && j < request->count; j++)
            count_answer(run, request->due, request->kind,
                         has_model ? next_fate(like) : request->outcome == REQUEST_ANSWERED,
                         answers);
    }
}

/* A read and the write that follows it are one request, as in a run's own figures. */
static void take_answers(const struct run *run, struct run_answers *answers) {
    const struct history *history = run_history(run);
    struct asked requests[SCENARIO_CLIENTS_MAX] = {0};
    struct fates fates[SCENARIO_CLIENTS_MAX][REQUEST_TYPES] = {0};
    for (uint32_t i = 0; i < history->log->count; i++) {
        const struct logged_operation *operation = &history->log->operations[i];
        struct asked *request = &requests[operation->client];
        bool is_in_trouble = request_log_is_in_faults(history->requests, operation->begun);
        if (operation->write == 0 && operation->end == OPERATION_DONE && is_in_trouble)
            tally_count(&answers->stale, operation->is_stale);
        if (!operation->ends_attempt && !operation->is_retried &&
            operation->end != OPERATION_UNDER_WAY)
            continue;
        if (request->failures == 0)
            *request = (struct asked){.begun = operation->begun, .is_in_trouble = is_in_trouble};
        uint32_t failures = request->failures;
        request->failures = operation->is_retried ? failures + 1 : 0;
        /* Waiting for a fault to end is no failover. If the fault ends during the first attempt,
         * nobody knows what the second would have got. */
        bool has_outlasted = request->is_in_trouble && !is_in_trouble;
        if (operation->is_retried || (has_outlasted && failures == 1) ||
            (operation->end == OPERATION_UNDER_WAY && failures < 2))
            continue;
        bool is_answered = operation->end == OPERATION_DONE && !has_outlasted;
        count_answer(run, request->begun, operation->request, is_answered, answers);
        struct fates *own = &fates[operation->client][operation->request];
        own->sent += request->is_in_trouble;
        own->answered += request->is_in_trouble && is_answered;
    }
    take_unsent(run, fates, answers);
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

static uint32_t count_early(const struct history *history) {
    uint64_t formed_at = history->requests->formed_at;
    uint32_t count = 0;
    formed_at = formed_at < FORMING_NANOSECONDS_MAX ? formed_at : FORMING_NANOSECONDS_MAX;
    while (count < history->log->count && history->log->operations[count].begun < formed_at)
        count++;
    return count;
}

static bool simulate(void *context, uint64_t job, struct child *child) {
    const struct plan *plan = context;
    struct piece *piece = &plan->pieces.items[job];
    struct run_result result;
    piece->scenario = copy_for(plan->scenario, piece);
    struct run *run =
        run_create_with(piece->scenario, piece->seed, &(struct run_setup){.keeps_log = true});
    world_observe(run_world(run), &(struct world_observer){.context = piece, .effect = count_sent});
    run_execute(run, (struct instant){piece->scenario->duration.nanoseconds}, &result);
    const struct operation_log *log = run_history(run)->log;
    struct measured measured = {.bytes_sent = piece->bytes_sent,
                                .operation_count = log->count,
                                .early_count = count_early(run_history(run))};
    if (piece->trial == TRIAL_SPLIT)
        split_take_answers(log, split_times_of(&plan->scenario->cluster), &measured.split);
    if (piece->trial == TRIAL_FAULTS)
        take_answers(run, &measured.answers);
    size_t size = piece->trial == TRIAL_CALM ? log->count * sizeof *log->operations : 0;
    child_answer(child, bytes_of(&measured, sizeof measured), bytes_of(log->operations, size));
    run_destroy(run);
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
    struct logged_operation *operations = (void *)(measured + 1);
    struct operation_log log = {0};
    if (piece->trial == TRIAL_CALM)
        log = (struct operation_log){.operations = operations + measured->early_count,
                                     .count = measured->operation_count - measured->early_count};
    row->operations += measured->operation_count;
    if (piece->trial == TRIAL_CALM && piece->quorum == STRICT) {
        take_linearizable_times(&log, row->linearizable_times);
        take_traffic(measured, &row->linearizable_traffic);
    } else if (piece->trial == TRIAL_CALM) {
        take_times(&log, row);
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
