/* The runs, and what is taken from them. */
#include "harness/faults/schedule.h"
#include "harness/run/run.h"
#include "harness/sweep/progress.h"
#include "reports/crew.h"
#include "reports/tradeoff.h"
#include "reports/visibility.h"
#include "server/text/quoting.h"

#include <stdlib.h>

enum { CALM = QUORUMS, RUNS_OF_SEED };

/* --- one run ---------------------------------------------------------------------------------- */

/* A client waits for its answer before it asks again, and so one that gets none asks less often
 * than the others: most failures would not show. In faults each client asks so seldom that it has
 * its answer, or has given up, before its next request is due. */
static void ask_seldom(struct client_group *group, struct duration timeout) {
    uint64_t most = duration_of_seconds(1000).nanoseconds / timeout.nanoseconds;
    if (group->rate_millis == 0 || group->rate_millis > most)
        group->rate_millis = most > 0 ? most : 1;
}

/* The scenario with this setting for every key, and its keys renamed for the seed. */
static struct scenario *copy_for(const struct scenario *scenario, struct tradeoff_setting setting,
                                 int how, uint64_t seed, struct buffer *prefixes) {
    struct scenario *copy = malloc(sizeof *copy);
    size_t at[SCENARIO_GROUPS_MAX];
    CHECK(copy != NULL);
    *copy = *scenario;
    copy->cluster.node.keyspaces = copy->cluster.keyspaces;
    for (uint32_t i = 0; i < copy->cluster.node.keyspace_count; i++) {
        struct keyspace_config *keyspace = &copy->cluster.keyspaces[i];
        keyspace->n = setting.n;
        keyspace->r = setting.r;
        keyspace->w = setting.w;
        keyspace->dw = keyspace->pr = keyspace->pw = 0;
        keyspace->sloppy = how != STRICT;
    }
    for (uint32_t i = 0; i < copy->group_count; i++) {
        struct client_group *group = &copy->groups[i];
        group->r = group->w = group->dw = group->pr = group->pw = 0;
        if (how != CALM)
            ask_seldom(group, copy->cluster.node.request_timeout);
        at[i] = prefixes->size;
        append_format(prefixes, "%s%llu.%c", group->key_prefix, (unsigned long long)seed, 0);
    }
    for (uint32_t i = 0; i < copy->group_count; i++)
        copy->groups[i].key_prefix = (const char *)prefixes->data + at[i];
    for (uint32_t i = 0; i < ORACLE_COUNT; i++)
        copy->expect.modes[i] = ORACLE_MEASURED;
    copy->expect.sample_every = (struct duration){0};
    copy->fault_count = how == CALM ? 0 : scenario->fault_count;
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

/* Goes through the faults as time goes on. */
struct trouble {
    const struct schedule *schedule;
    uint32_t next, active;
};

static bool is_trouble(struct trouble *trouble, uint64_t at) {
    const struct schedule *schedule = trouble->schedule;
    for (; trouble->next < schedule->count && schedule->items[trouble->next].at <= at;
         trouble->next++) {
        trouble->active += schedule->items[trouble->next].begins;
        trouble->active -= schedule->items[trouble->next].ends && trouble->active > 0;
    }
    return trouble->active > 0;
}

static void count(struct tally *tally, bool hits) {
    tally->all++;
    tally->hits += hits;
}

static void take_answers(const struct run *run, struct run_answers *answers) {
    const struct operation_log *log = run_history(run)->log;
    struct trouble trouble = {.schedule = run_schedule(run)};
    uint64_t step = run_scenario(run)->duration.nanoseconds / MOMENTS + 1;
    for (uint32_t i = 0; i < log->count; i++) {
        const struct logged_operation *operation = &log->operations[i];
        bool is_answered = operation->end == OPERATION_DONE;
        if (operation->end == OPERATION_UNDER_WAY)
            continue;
        count(&answers->moments[operation->begun / step], is_answered);
        if (!is_trouble(&trouble, operation->begun))
            continue;
        count(&answers->in_faults[operation->write != 0 ? A_WRITE : A_READ], is_answered);
        if (operation->write == 0 && is_answered && operation->since_write != UINT64_MAX)
            count(&answers->stale, operation->is_stale);
    }
}

/* --- all of them ------------------------------------------------------------------------------ */

/* One run of one setting. */
struct piece {
    struct tradeoff_row *row;
    uint64_t seed;
    int how;
    struct scenario *scenario;
    struct buffer prefixes;
    struct run *run;
};

struct plan {
    const struct scenario *scenario;
    LIST_OF(struct piece) pieces;
    struct progress *progress;
    uint64_t done; /* runs, with those of earlier plans */
};

static void *simulate(void *context, uint32_t number) {
    const struct plan *plan = context;
    struct piece *piece = &plan->pieces.items[number];
    struct run_result result;
    piece->scenario =
        copy_for(plan->scenario, piece->row->setting, piece->how, piece->seed, &piece->prefixes);
    piece->run =
        run_create_with(piece->scenario, piece->seed, &(struct run_setup){.keeps_log = true});
    run_execute(piece->run, (struct instant){piece->scenario->duration.nanoseconds}, &result);
    return piece;
}

static void take(void *context, uint32_t number, void *result) {
    struct plan *plan = context;
    struct piece *piece = result;
    struct tradeoff_row *row = piece->row;
    (void)number;
    row->operations += run_history(piece->run)->log->count;
    if (piece->how == CALM) {
        take_times(run_history(piece->run)->log, row);
        row->runs++;
    } else {
        struct run_answers *answers = LIST_ADD(&row->answers[piece->how]);
        *answers = (struct run_answers){0};
        take_answers(piece->run, answers);
    }
    run_destroy(piece->run);
    free(piece->scenario);
    buffer_deinit(&piece->prefixes);
    progress_show(plan->progress, ++plan->done, "measured");
}

void tradeoff_measure(struct tradeoff *tradeoff, uint64_t first_seed, struct progress *progress) {
    struct plan plan = {.scenario = tradeoff->scenario, .progress = progress};
    progress->total = 0;
    for (uint32_t i = 0; i < tradeoff->count; i++) {
        struct tradeoff_row *row = &tradeoff->rows[i];
        uint32_t most = row->runs == 0 ? row->wanted : 2 * row->runs;
        for (uint32_t run = row->runs; run < row->wanted && run < most; run++) {
            for (int how = 0; how < RUNS_OF_SEED; how++)
                *LIST_ADD(&plan.pieces) =
                    (struct piece){.row = row, .seed = first_seed + run, .how = how};
        }
        plan.done += (uint64_t)row->runs * RUNS_OF_SEED;
        progress->total +=
            (uint64_t)(row->wanted > row->runs ? row->wanted : row->runs) * RUNS_OF_SEED;
    }
    crew_work(&(struct crew_task){
        .context = &plan, .count = plan.pieces.count, .work = simulate, .take = take});
    LIST_DEINIT(&plan.pieces);
}
