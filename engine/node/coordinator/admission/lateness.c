#include "engine/node/coordinator/admission/lateness.h"

#include "engine/base/min_max.h"

static uint64_t debt_max(const struct lateness_rules *rules) {
    return LATENESS_PATIENCES * rules->patience.nanoseconds;
}

/* A member may have been slow from the first answer on, so only so much passes for distance. The
 * margin is below the threshold of the member's lanes, at which admission holds a queue. */
static uint64_t timely_max(const struct lateness *lateness, const struct lateness_rules *rules) {
    uint64_t timeout = rules->timeout.nanoseconds, least = lateness->least.nanoseconds;
    return (least == 0 ? timeout / 4 : min_u64(least, timeout / 4)) + timeout / 16;
}

static void take_timely(struct lateness *lateness, uint64_t took, struct instant now) {
    uint64_t fallen = lateness->usual.nanoseconds - lateness->usual.nanoseconds / 16;
    lateness->usual.nanoseconds = took > fallen ? took : fallen;
    if (lateness->least.nanoseconds == 0 || took < lateness->least.nanoseconds)
        lateness->least.nanoseconds = took;
    lateness->debt.nanoseconds -=
        min_u64(lateness->debt.nanoseconds, duration_between(lateness->judged_at, now).nanoseconds);
}

bool lateness_hear(struct lateness *lateness, const struct lateness_rules *rules, uint64_t request,
                   struct instant now) {
    if (lateness->request == 0)
        return false;
    uint64_t took = duration_between(lateness->asked_at, now).nanoseconds + 1;
    if (request != lateness->request && took <= rules->timeout.nanoseconds)
        return false;
    bool is_late = took > timely_max(lateness, rules);
    if (is_late)
        lateness->debt.nanoseconds =
            min_u64(lateness->debt.nanoseconds + min_u64(took, rules->patience.nanoseconds),
                    debt_max(rules));
    else
        take_timely(lateness, took, now);
    lateness->request = 0;
    lateness->judged_at = now;
    return is_late;
}

bool lateness_is_overdue(const struct lateness *lateness, const struct lateness_rules *rules,
                         struct instant now) {
    return lateness->request != 0 &&
           duration_between(lateness->asked_at, now).nanoseconds > timely_max(lateness, rules);
}

bool lateness_is_notable(const struct lateness *lateness, const struct lateness_rules *rules) {
    return lateness->debt.nanoseconds >= rules->patience.nanoseconds;
}

bool lateness_lasts(const struct lateness *lateness, const struct lateness_rules *rules) {
    return lateness->debt.nanoseconds >= debt_max(rules);
}

bool lateness_is_known(const struct lateness *lateness, const struct lateness_rules *rules,
                       struct instant now) {
    return lateness->judged_at.nanoseconds != 0 &&
           duration_between(lateness->judged_at, now).nanoseconds <= debt_max(rules);
}
