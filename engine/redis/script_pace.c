#include "engine/redis/script_pace.h"

#include "engine/base/hash.h"

/* A step takes some 4 ns, so long scripts get about a fifth of the time. */
enum { NANOSECONDS_TO_PAY_A_STEP = 20, LARGE_DEBT_IN_SCRIPTS = 4 };

static bool is_runaway(const struct script_pace *pace, uint64_t hash) {
    for (uint32_t i = 0; i < SCRIPT_RUNAWAYS; i++) {
        if (pace->runaways[i] == hash)
            return true;
    }
    return false;
}

uint64_t script_pace_allow(struct script_pace *pace, struct bytes source, uint64_t steps_max,
                           struct instant now) {
    uint64_t paid = duration_between(pace->paid_until, now).nanoseconds / NANOSECONDS_TO_PAY_A_STEP;
    pace->debt -= paid < pace->debt ? paid : pace->debt;
    pace->paid_until = now;
    bool is_held_back = pace->debt > LARGE_DEBT_IN_SCRIPTS * steps_max ||
                        (pace->debt > steps_max && is_runaway(pace, hash64(source)));
    return is_held_back && steps_max > SCRIPT_SHORT_STEPS ? SCRIPT_SHORT_STEPS : steps_max;
}

void script_pace_charge(struct script_pace *pace, struct bytes source, uint64_t steps,
                        bool has_run_away) {
    if (steps > SCRIPT_SHORT_STEPS)
        pace->debt += steps;
    if (has_run_away && !is_runaway(pace, hash64(source)))
        pace->runaways[pace->runaway_count++ % SCRIPT_RUNAWAYS] = hash64(source);
}
