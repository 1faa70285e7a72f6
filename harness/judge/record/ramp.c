#include "harness/judge/record/ramp.h"

#include "engine/base/min_max.h"
#include "harness/judge/record/objectives.h"

#include <math.h>

enum {
    STEPS = 1000,
    REQUESTS_MIN = 30,
    STRETCHES = 10,
    JUMP_STEPS = STEPS / 10,
    MILLION = 1000000
};

/* Requests count at the rate of their moment, so a load may rise and fall in stages. */
struct ramp {
    const struct scenario *scenario;
    const struct objective *objectives;
    uint32_t objective_count;
    double ceiling; /* the sum of all groups' highest rates */
    bool rises;     /* some group ramps up */
    struct ramp_step {
        double rate; /* the highest at which a request was due; 0: none was */
        uint64_t due[SCENARIO_OBJECTIVES_MAX], missed[SCENARIO_OBJECTIVES_MAX];
    } steps[STEPS + 1];
};

double ramp_rate_at(const struct scenario *scenario, uint64_t nanoseconds) {
    double rate = 0;
    for (uint32_t i = 0; i < scenario->group_count; i++) {
        const struct client_group *group = &scenario->groups[i];
        uint64_t start = group->start.nanoseconds;
        uint64_t stop = scenario_stop_of(scenario, group).nanoseconds;
        if (!client_group_is_load(group) || nanoseconds < start || nanoseconds >= stop)
            continue;
        double first = (double)group->rate_millis;
        double rise = group->ramp_millis == 0 ? 0 : (double)group->ramp_millis - first;
        double passed = (double)(nanoseconds - start) / (double)(stop - start);
        rate += (first + rise * passed) * group->count / 1000;
    }
    return rate;
}

struct ramp *ramp_create(const struct scenario *scenario) {
    static const struct objective ANSWERED = {.requests = REQUEST_TYPES,
                                              .least_per_million = 990000};
    bool has_ramp = false, rises = false;
    double ceiling = 0;
    for (uint32_t i = 0; i < scenario->group_count; i++) {
        const struct client_group *group = &scenario->groups[i];
        has_ramp |= group->ramp_millis != 0;
        rises |= group->ramp_millis > group->rate_millis;
        if (client_group_is_load(group))
            ceiling +=
                (double)max_u64(group->rate_millis, group->ramp_millis) * group->count / 1000;
    }
    if (!has_ramp)
        return NULL;
    struct ramp *ramp = memory_allocate_zeroed(1, sizeof *ramp);
    ramp->scenario = scenario;
    ramp->objectives =
        scenario->expect.objective_count > 0 ? scenario->expect.objectives : &ANSWERED;
    ramp->objective_count = max_u32(1, scenario->expect.objective_count);
    ramp->ceiling = ceiling;
    ramp->rises = rises;
    return ramp;
}

/* On the way down from a peak, requests wait behind the peak's queue whatever their own rate is. */
static bool is_past_a_peak(const struct ramp *ramp, uint64_t due, double rate) {
    const struct scenario *scenario = ramp->scenario;
    return ramp->rises && ramp_rate_at(scenario, due + 1) < rate &&
           rate > ramp_rate_at(scenario, scenario_load_time(scenario).low);
}

void ramp_count(struct ramp *ramp, const struct client_group *group,
                const struct request_record *request) {
    double rate = ramp_rate_at(ramp->scenario, request->due);
    if (is_past_a_peak(ramp, request->due, rate))
        return;
    struct ramp_step *step = &ramp->steps[(size_t)(rate / ramp->ceiling * STEPS)];
    step->rate = fmax(step->rate, rate);
    for (uint32_t i = 0; i < ramp->objective_count; i++) {
        const struct objective *objective = &ramp->objectives[i];
        step->due[i] += objective_concerns(objective, group, request);
        step->missed[i] += objective_is_missed_by(objective, group, request);
    }
}

/* A stretch ends at a jump in the load: calm requests of a far lower rate vouch for nothing. */
static bool is_met_below(const struct ramp *ramp, uint32_t objective, uint32_t top,
                         uint64_t stretch) {
    uint64_t due = 0, missed = 0;
    for (uint32_t step = top + 1, last = top;
         step-- > 0 && due < stretch && last - step <= JUMP_STEPS;) {
        if (ramp->steps[step].rate > 0)
            last = step;
        due += ramp->steps[step].due[objective];
        missed += ramp->steps[step].missed[objective];
    }
    return due >= stretch &&
           (due - missed) * MILLION >= due * ramp->objectives[objective].least_per_million;
}

static double limit_of(const struct ramp *ramp, uint32_t objective) {
    uint64_t all = 0;
    for (uint32_t step = 0; step <= STEPS; step++)
        all += ramp->steps[step].due[objective];
    uint64_t least =
        min_u64(REQUESTS_MIN, all / 4 + 1); /* a thin group still has several stretches */
    for (uint64_t stretch = max_u64(all / STRETCHES, least);;
         stretch = max_u64(stretch / 2, least)) {
        for (uint32_t top = STEPS + 1; top-- > 0;) {
            if (ramp->steps[top].due[objective] > 0 && is_met_below(ramp, objective, top, stretch))
                return ramp->steps[top].rate;
        }
        if (stretch == least)
            return 0;
    }
}

struct ramp_result ramp_find_limit(const struct ramp *ramp) {
    struct ramp_result result = {.highest_met = INFINITY};
    for (uint32_t i = 0; i <= STEPS; i++)
        result.highest_tried = fmax(result.highest_tried, ramp->steps[i].rate);
    for (uint32_t i = 0; i < ramp->objective_count; i++)
        result.highest_met = fmin(result.highest_met, limit_of(ramp, i));
    return result;
}
