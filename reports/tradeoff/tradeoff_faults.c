#include "reports/tradeoff/tradeoff_faults.h"

#include "engine/base/min_max.h"
#include "harness/faults/schedule.h"
#include "harness/judge/record/objectives.h"

/* Of each kind: over the whole run, and as many again during its faults. */
enum { PROBES = 400, READ_AFTER = 1000000000 };

struct periods {
    struct span *items;
    uint32_t count, capacity;
};

/* Faults that are all over at once, such as a lost node, last from the first one on. */
static struct periods periods_of_faults(const struct run *run) {
    const struct schedule *schedule = run_schedule(run);
    uint64_t end = run_scenario(run)->duration.nanoseconds;
    struct periods periods = {0};
    for (uint32_t i = 0, active = 0; i < schedule->count && schedule->items[i].at < end; i++) {
        const struct action *action = &schedule->items[i];
        if (action->begins && !action->ends && active++ == 0)
            *LIST_ADD(&periods) = (struct span){action->at, end};
        if (action->ends && !action->begins && active > 0 && --active == 0)
            periods.items[periods.count - 1].until = action->at;
    }
    if (periods.count == 0 && schedule->count > 0 && schedule->items[0].at < end)
        *LIST_ADD(&periods) = (struct span){schedule->items[0].at, end};
    return periods;
}

static void plan(struct prober *prober, double share, struct span time) {
    uint32_t count = (uint32_t)ceil(share * PROBES);
    prober_plan(prober, PROBE_WRITE, count, time.from, time.until, READ_AFTER);
    prober_plan(prober, PROBE_READ, count, time.from, time.until, 0);
}

void tradeoff_plan_rereads(struct prober *prober, const struct scenario *scenario,
                           enum during during, uint32_t count, struct span time) {
    for (uint32_t i = 0; i < scenario->tradeoff.objective_count; i++) {
        const struct tradeoff_objective *asked = &scenario->tradeoff.objectives[i];
        uint64_t age = asked->fresh_after.nanoseconds;
        if (asked->is_of_freshness && asked->during == during && age < time.until)
            prober_plan(prober, PROBE_WRITE, count, time.from, time.until - age, age);
    }
}

/* Some writes of a partition are first read after it has healed, when only repair can have made
 * them visible. */
static void plan_in_faults(const struct run *run, struct prober *prober, enum during during) {
    struct periods periods = periods_of_faults(run);
    double all = 1;
    for (uint32_t i = 0; i < periods.count; i++)
        all += (double)(periods.items[i].until - periods.items[i].from);
    for (uint32_t i = 0; i < periods.count; i++) {
        struct span time = periods.items[i];
        double share = (double)(time.until - time.from) / all;
        plan(prober, share, time);
        tradeoff_plan_rereads(prober, run_scenario(run), during, (uint32_t)ceil(share * PROBES),
                              time);
        if (during == DURING_PARTITION)
            prober_plan(prober, PROBE_WRITE, PROBES / 2, time.from, time.until,
                        time.until - time.from);
    }
    LIST_DEINIT(&periods);
}

/* Null: no fault went on then. */
static const struct span *period_at(const struct periods *periods, uint64_t at) {
    for (uint32_t i = 0; i < periods->count; i++) {
        if (at >= periods->items[i].from && at < periods->items[i].until)
            return &periods->items[i];
    }
    return NULL;
}

static bool is_answered_in(const struct span *fault, const struct probe *probe) {
    return probe->is_answered && (fault == NULL || probe->ended < fault->until);
}

static uint64_t slowest_answer(const struct periods *periods, const struct probes *probes) {
    uint64_t slowest = 0;
    for (uint32_t i = 0; i < probes->count; i++) {
        const struct probe *probe = &probes->items[i];
        if (is_answered_in(period_at(periods, probe->due), probe) &&
            probe->ended - probe->due > slowest)
            slowest = probe->ended - probe->due;
    }
    return slowest;
}

/* The first half of a fault always counts. */
static bool had_time(const struct span *fault, const struct probe *probe, uint64_t needed) {
    return fault->until - probe->due > needed ||
           fault->until - probe->due > probe->due - fault->from;
}

/* Whether the reread and its write both fell into one fault, and it was answered there. */
static bool is_reread_in(const struct span *fault, const struct probe *probe, uint64_t age) {
    return fault != NULL && is_answered_in(fault, probe) && probe->written >= fault->from &&
           probe->due - probe->written == age;
}

static void count_reread(const struct periods *periods, const struct probe *probe, uint64_t step,
                         struct run_answers *answers) {
    const struct span *fault = period_at(periods, probe->written);
    if (!probe->is_answered)
        return;
    if (fault != NULL || probe->due - probe->written == READ_AFTER)
        tally_count(&answers->stale_at[probe->due / step], probe->is_stale);
    if (is_reread_in(period_at(periods, probe->due), probe, READ_AFTER))
        tally_count(&answers->stale, probe->is_stale);
    if (fault == NULL || probe->due < fault->until)
        return;
    tally_count(&answers->stale_after, probe->is_stale);
    if (probe->is_stale)
        answers->last_stale = max_u64(answers->last_stale, probe->due - fault->until);
}

/* Such a write was planned for its reread. To count it would outweigh the reads. */
static bool is_extra(const struct probe *probe) {
    return probe->kind == PROBE_WRITE && probe->read_after != READ_AFTER;
}

/* The schedule now also has the faults that have waited for a mark. */
static void count_answers(const struct run *run, const struct probes *probes,
                          struct run_answers *answers) {
    struct periods periods = periods_of_faults(run);
    uint64_t needed = slowest_answer(&periods, probes);
    uint64_t step = run_scenario(run)->duration.nanoseconds / MOMENTS + 1;
    for (uint32_t i = 0; i < probes->count; i++) {
        const struct probe *probe = &probes->items[i];
        const struct span *fault = period_at(&periods, probe->due);
        bool is_answered = is_answered_in(fault, probe);
        if (probe->kind == PROBE_REREAD)
            count_reread(&periods, probe, step, answers);
        if (probe->kind == PROBE_REREAD || is_extra(probe))
            continue;
        bool counts = fault != NULL && had_time(fault, probe, needed);
        if (counts)
            tally_count(&answers->by_kind[probe->kind == PROBE_WRITE ? A_WRITE : A_READ],
                        is_answered);
        if (probe->is_beyond_mix)
            continue;
        if (counts || probe->ended != UINT64_MAX)
            tally_count(&answers->answered_at[probe->due / step],
                        counts ? is_answered : probe->is_answered);
        if (counts)
            tally_count(&answers->answered, is_answered);
    }
    LIST_DEINIT(&periods);
}

void tradeoff_probe_fault(struct run *run, struct prober *prober, enum during during,
                          struct run_answers *answers) {
    const struct scenario *scenario = run_scenario(run);
    plan(prober, 1,
         (struct span){scenario->world.free_until.nanoseconds, scenario->duration.nanoseconds});
    plan_in_faults(run, prober, during);
    if (run_go_to(run, (struct instant){scenario->duration.nanoseconds}))
        count_answers(run, prober_probes(prober), answers);
}

/* Probes are judged as requests are. For an objective on freshness, a stale read has failed. */
struct tally tradeoff_count_probes(const struct run *run, struct prober *prober,
                                   const struct tradeoff_objective *asked) {
    const struct probes *probes = prober_probes(prober);
    struct periods periods = periods_of_faults(run);
    struct objective_windows windows = {0};
    if (asked->during == DURING_NO_FAULT)
        *LIST_ADD(&periods) = (struct span){0, UINT64_MAX};
    uint64_t needed = slowest_answer(&periods, probes);
    for (const struct probe *probe = probes->items; probe < probes->items + probes->count;
         probe++) {
        const struct span *fault = period_at(&periods, probe->due);
        bool counts = probe->kind == PROBE_REREAD
                          ? is_reread_in(fault, probe, asked->fresh_after.nanoseconds)
                          : fault != NULL && !is_extra(probe) && had_time(fault, probe, needed);
        if (!counts || asked->is_of_freshness != (probe->kind == PROBE_REREAD) ||
            (probe->is_beyond_mix && asked->objective.requests == REQUEST_TYPES))
            continue;
        bool is_good = is_answered_in(fault, probe) && !probe->is_stale;
        objective_count(&windows, &asked->objective, &run_scenario(run)->groups[probe->group],
                        &(struct request_record){
                            .due = probe->due,
                            .ended = probe->ended,
                            .outcome = is_good ? REQUEST_ANSWERED : REQUEST_FAILED,
                            .kind = probe->kind == PROBE_WRITE ? REQUEST_WRITE : REQUEST_READ});
    }
    struct objective_result worst = objective_worst(&windows, &asked->objective);
    LIST_DEINIT(&windows);
    LIST_DEINIT(&periods);
    return (struct tally){.hits = (uint32_t)worst.good, .all = (uint32_t)worst.due};
}
