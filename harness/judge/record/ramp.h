/* ramp: up to which rate a load with `ramp_to` has met its objectives.
 *
 * A moment has too few requests to judge by. So a rate is judged by the stretch of the ramp just
 * below that rate, which has a tenth of all requests. Misses at lower rates, as after a fault, then
 * hide no capacity. A steep ramp has to make do with shorter stretches.
 *
 *     struct ramp *ramp = ramp_create(scenario);
 *     ramp_count(ramp, group, &request);               // for each request
 *     struct ramp_result result = ramp_find_limit(ramp);
 *     memory_release(ramp);
 */
#ifndef DUNLIN_HARNESS_RAMP_H
#define DUNLIN_HARNESS_RAMP_H

#include "harness/judge/record/request_log.h"

/* Rates are requests a second, of all groups that have a rate. */
enum { RESOURCE_NAME_SIZE = 5 * SCENARIO_NAME_MAX };

struct ramp_result {
    double highest_tried;               /* 0: the run had no ramp */
    double highest_met;                 /* 0: not even the lowest rate */
    char saturated[RESOURCE_NAME_SIZE]; /* saturated longest: "disk of n1"; empty: nothing */
    double saturated_at;
};

/* Whether the objectives held to the end, give or take the last few requests. */
static inline bool ramp_found_no_limit(const struct ramp_result *result) {
    return result->highest_met >= 0.98 * result->highest_tried;
}

/* Null if no group has `ramp_to`. A file without objectives must answer 99 % of its requests. */
struct ramp *ramp_create(const struct scenario *scenario);
void ramp_count(struct ramp *ramp, const struct client_group *group,
                const struct request_record *request);
/* Leaves the saturation to the caller. */
struct ramp_result ramp_find_limit(const struct ramp *ramp);
double ramp_rate_at(const struct scenario *scenario, uint64_t nanoseconds);

#endif
