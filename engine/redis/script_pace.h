/* script_pace: keeps long scripts from taking a node's time, however many of them clients send.
 *
 * Nothing else happens while a script runs. So each long one adds its steps to a debt, which time
 * pays off. Under a small debt, scripts that have lately used up their steps get only those of a
 * short one. Under a large debt, all do. A lock or a rate limiter is short, and always runs.
 *
 *     run.steps_max = script_pace_allow(&pace, script, steps_max, now);
 *     ...
 *     script_pace_charge(&pace, script, run.steps, has_used_all_steps);
 */
#ifndef DUNLIN_REDIS_SCRIPT_PACE_H
#define DUNLIN_REDIS_SCRIPT_PACE_H

#include "engine/base/bytes.h"
#include "engine/base/units.h"

enum { SCRIPT_SHORT_STEPS = 5000, SCRIPT_RUNAWAYS = 8 };

/* The zero value has no debt. */
struct script_pace {
    uint64_t debt; /* steps */
    struct instant paid_until;
    uint64_t runaways[SCRIPT_RUNAWAYS]; /* Hashes of the sources of the scripts that ran away. */
    uint32_t runaway_count;             /* ever */
};

/* How many steps the script may take now. */
uint64_t script_pace_allow(struct script_pace *pace, struct bytes source, uint64_t steps_max,
                           struct instant now);
void script_pace_charge(struct script_pace *pace, struct bytes source, uint64_t steps,
                        bool has_run_away);

#endif
