#include "reports/tradeoff/tradeoff_faults.h"

#include "harness/faults/schedule.h"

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

static void plan_in_faults(const struct run *run, struct prober *prober) {
    struct periods periods = periods_of_faults(run);
    double all = 1;
    for (uint32_t i = 0; i < periods.count; i++)
        all += (double)(periods.items[i].until - periods.items[i].from);
    for (uint32_t i = 0; i < periods.count; i++)
        plan(prober, (double)(periods.items[i].until - periods.items[i].from) / all,
             periods.items[i]);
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
        if (probe->kind == PROBE_REREAD && fault != NULL && is_answered &&
            probe->written >= fault->from)
            tally_count(&answers->stale, probe->is_stale);
        if (probe->kind == PROBE_REREAD)
            continue;
        bool counts = fault != NULL && had_time(fault, probe, needed);
        if (counts || probe->ended != UINT64_MAX)
            tally_count(&answers->moments[probe->due / step],
                        counts ? is_answered : probe->is_answered);
        if (counts)
            tally_count(&answers->in_faults[probe->kind == PROBE_WRITE ? A_WRITE : A_READ],
                        is_answered);
    }
    LIST_DEINIT(&periods);
}

void tradeoff_probe_faults(struct run *run, struct prober *prober, struct run_answers *answers) {
    const struct scenario *scenario = run_scenario(run);
    plan(prober, 1,
         (struct span){scenario->world.free_until.nanoseconds, scenario->duration.nanoseconds});
    plan_in_faults(run, prober);
    if (run_go_to(run, (struct instant){scenario->duration.nanoseconds}))
        count_answers(run, prober_probes(prober), answers);
}
