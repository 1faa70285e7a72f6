#include "harness/judge/record/ramp.h"

#include "engine/base/min_max.h"
#include "harness/judge/record/objectives.h"

#include <math.h>

enum { STEPS = 1000, REQUESTS_MIN = 100, MILLION = 1000000 };

/* Requests count at the rate of their moment, so a load may rise and fall in stages. */
struct ramp {
    const struct scenario *scenario;
    const struct objective *objectives;
    uint32_t objective_count;
    double ceiling; /* the sum of all groups' highest rates */
    struct ramp_step {
        double rate; /* the highest at which a request was due; 0: none was */
        int64_t budgets[SCENARIO_OBJECTIVES_MAX]; /* in millionths of a request */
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
    bool has_ramp = false;
    double ceiling = 0;
    for (uint32_t i = 0; i < scenario->group_count; i++) {
        const struct client_group *group = &scenario->groups[i];
        has_ramp |= group->ramp_millis != 0;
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
    return ramp;
}

void ramp_count(struct ramp *ramp, const struct client_group *group,
                const struct request_record *request) {
    double rate = ramp_rate_at(ramp->scenario, request->due);
    struct ramp_step *step = &ramp->steps[(size_t)(rate / ramp->ceiling * STEPS)];
    step->rate = fmax(step->rate, rate);
    for (uint32_t i = 0; i < ramp->objective_count; i++) {
        const struct objective *objective = &ramp->objectives[i];
        int64_t good = objective_is_missed_by(objective, group, request) ? 0 : MILLION;
        if (objective_concerns(objective, group, request))
            step->budgets[i] += good - objective->least_per_million;
    }
}

/* A lucky start is no rate that was met, so a limit takes some good requests. */
static double limit_of(const struct ramp *ramp, uint32_t objective) {
    int64_t budget = 0, most = 0;
    double limit = 0;
    for (const struct ramp_step *step = ramp->steps; step <= ramp->steps + STEPS; step++) {
        budget += step->budgets[objective];
        if (step->rate == 0 || budget < most)
            continue;
        most = budget;
        limit = step->rate;
    }
    int64_t each = MILLION - ramp->objectives[objective].least_per_million;
    return budget >= 0 || most >= REQUESTS_MIN * each ? limit : 0;
}

struct ramp_result ramp_find_limit(const struct ramp *ramp) {
    struct ramp_result result = {.highest_met = INFINITY};
    for (uint32_t i = 0; i <= STEPS; i++)
        result.highest_tried = fmax(result.highest_tried, ramp->steps[i].rate);
    for (uint32_t i = 0; i < ramp->objective_count; i++)
        result.highest_met = fmin(result.highest_met, limit_of(ramp, i));
    return result;
}
