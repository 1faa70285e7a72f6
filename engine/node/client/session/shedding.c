#include "engine/node/client/session/shedding.h"

enum { FLOOD_REFUSALS_MIN = 16 }; /* in half of a timeout */

static struct instant after_halves(struct instant now, struct duration timeout, uint64_t halves) {
    return instant_after(now, (struct duration){halves * (timeout.nanoseconds / 2)});
}

static void pass_time(struct shedding *shedding, struct duration timeout, struct instant now) {
    if (instant_before(now, shedding->period_ends))
        return;
    shedding->refuses_most =
        shedding->refused >= FLOOD_REFUSALS_MIN && shedding->refused > shedding->served;
    if (!shedding->refuses_most)
        shedding->flooded_until = now;
    if (!shedding->was_empty || shedding->served > shedding->served_before)
        shedding->served_before = shedding->served;
    shedding->was_empty = shedding->waiting == 0;
    shedding->served = shedding->refused = 0;
    shedding->period_ends = after_halves(now, timeout, 1);
}

/* After a flood, refusals at each pause of a disk must not keep the wait short for the next. */
void shedding_note_waiter(struct shedding *shedding, struct duration timeout, struct instant now) {
    pass_time(shedding, timeout, now);
    shedding->was_empty |= shedding->waiting == 0;
    uint64_t left = duration_between(now, shedding->overloaded_until).nanoseconds;
    if (shedding->waiting == 0 && left < timeout.nanoseconds / 4 * 3)
        shedding->overloaded_until = now;
    bool was_short = shedding->short_until.nanoseconds != 0;
    uint64_t servable = (uint64_t)shedding->served_before * 3 / 2;
    if (++shedding->waiting <= (was_short ? 1 : 2) * servable)
        return;
    if (was_short && instant_reached(now, shedding->short_until))
        shedding->flooded_until = after_halves(now, timeout, 16);
    shedding->short_until = after_halves(now, timeout, 1);
}

void shedding_note_served(struct shedding *shedding, struct duration timeout, struct instant now) {
    pass_time(shedding, timeout, now);
    shedding->served++;
}

/* The rate before the first refusal may have been that of a pause, so it is measured anew. */
void shedding_note_refusal(struct shedding *shedding, struct duration timeout, struct instant now) {
    if (instant_reached(now, shedding->overloaded_until))
        *shedding = (struct shedding){.waiting = shedding->waiting,
                                      .served_before = UINT32_MAX,
                                      .period_ends = after_halves(now, timeout, 1)};
    shedding->refused++;
    shedding->overloaded_until = after_halves(now, timeout, 2);
}

/* With what a timely request takes, the client has its answer within the timeout. */
struct duration shedding_patience(const struct shedding *shedding, struct duration timeout,
                                  bool has_left, struct instant now) {
    bool is_overloaded = instant_before(now, shedding->overloaded_until);
    bool is_impatient = has_left && is_overloaded;
    if (is_impatient && shedding->refuses_most)
        return (struct duration){timeout.nanoseconds / 32};
    bool is_crowded =
        instant_before(now, shedding->short_until) || instant_before(now, shedding->flooded_until);
    bool is_short = is_impatient || (is_overloaded && is_crowded);
    return (struct duration){timeout.nanoseconds / 8 * (is_short ? 1 : 6)};
}
