#include "engine/node/coordinator/admission/window.h"

#include "engine/base/min_max.h"

/* The threshold is never 0. A base may be the queue that others have made, so it counts only up to
 * a bound. A request that times out is late, even if none has ever been quicker. */
static void set_threshold(struct window *window) {
    uint64_t target = window->rules.target.nanoseconds;
    uint64_t most =
        max_u64(window->rules.threshold_max.nanoseconds, window->least.nanoseconds + target);
    most = min_u64(most, window->rules.timeout.nanoseconds - target);
    window->threshold.nanoseconds = max_u64(1, min_u64(window->base.nanoseconds + target, most));
}

void window_init(struct window *window, const struct window_rules *rules) {
    CHECK(rules->target.nanoseconds <= rules->threshold_max.nanoseconds);
    CHECK(rules->threshold_max.nanoseconds + rules->target.nanoseconds <=
          rules->timeout.nanoseconds);
    CHECK(rules->limit_min > 0 && rules->limit_min <= rules->limit_first);
    *window = (struct window){.rules = *rules, .limit = rules->limit_first};
    set_threshold(window);
}

/* --- rounds ----------------------------------------------------------------------------------- */

/* Whether the round's quickest request shows that less load does not help. */
static bool is_late_without_queue(const struct window *window) {
    struct window_sample now = window->quickest, first = window->first_late;
    if (now.load == 0 || first.load == 0 ||
        now.took.nanoseconds > window->rules.threshold_max.nanoseconds)
        return false;
    return now.load <= max_u64(first.load / 2, 2 * (uint64_t)window->rules.limit_min) &&
           now.took.nanoseconds >= first.took.nanoseconds - first.took.nanoseconds / 4;
}

static enum window_pace pace_after_late_round(const struct window *window, uint64_t load) {
    if (window->saw_free_path)
        return PACE_TIMELY;
    bool has_sample = window->quickest.load != 0;
    bool is_slow = window->quickest.took.nanoseconds > window->rules.threshold_max.nanoseconds;
    if (window->pace == PACE_FAR_BEHIND)
        return is_slow || !has_sample ? PACE_FAR_BEHIND : PACE_LATE;
    return is_slow && load >= window->limit ? PACE_FAR_BEHIND : PACE_LATE;
}

static void end_late_round(struct window *window) {
    if (is_late_without_queue(window)) {
        window->base = window->quickest.took;
        return;
    }
    if (window->first_late.load == 0)
        window->first_late = window->quickest;
    window->congested_rounds++;
    if (window->quickest.load == 0 && window->limit_before_stall == 0)
        window->limit_before_stall = min_u32(window->limit, window->rules.limit_first);
    uint64_t load = max_u64(window->count, window->quickest.load);
    window->pace = pace_after_late_round(window, load);
    if (load > window->rules.limit_min)
        window->limit =
            (uint32_t)max_u64(min_u64(window->limit, load) / 2, window->rules.limit_min);
}

__attribute__((cold)) static void end_round(struct window *window, struct instant now) {
    bool has_sample = window->quickest.load != 0;
    if (has_sample && window->quickest.took.nanoseconds <= window->threshold.nanoseconds) {
        window->first_late = (struct window_sample){0};
        bool stays = window->congested_rounds > 0 && window->was_full;
        window->congested_rounds = stays ? window->congested_rounds + 1 : 0;
    } else if (has_sample || window->count > window->fresh) {
        end_late_round(window);
    }
    if (has_sample)
        window->base.nanoseconds = min_u64(window->base.nanoseconds, window->slowest.nanoseconds);
    set_threshold(window);
    window->recent = window->fresh;
    window->fresh = 0;
    window->round++;
    window->round_began = now;
    window->quickest = (struct window_sample){0};
    window->slowest_before = window->slowest;
    window->slowest = (struct duration){0};
    window->was_full = false;
    window->saw_free_path = false;
}

struct instant window_round_ends(const struct window *window) {
    return instant_after(window->round_began, window->threshold);
}

static inline void pass_time(struct window *window, struct instant now) {
    if (instant_reached(now, window_round_ends(window)))
        end_round(window, now);
}

/* --- questions -------------------------------------------------------------------------------- */

bool window_has_room(struct window *window, struct instant now) {
    pass_time(window, now);
    uint32_t young = window->fresh + window->recent;
    if (window->pace == PACE_TIMELY)
        return young < window->limit;
    return young == 0 || (window->pace == PACE_LATE && window->count < window->limit);
}

bool window_is_behind(struct window *window, struct instant now) {
    pass_time(window, now);
    return window->congested_rounds > 0 && window->count >= window->limit;
}

bool window_overflows(struct window *window, uint32_t coming, struct instant now) {
    pass_time(window, now);
    return window->count + coming >= window->limit + (uint64_t)window->limit / 2;
}

bool window_is_jammed(struct window *window, struct instant now) {
    return window_overflows(window, 0, now) && window->congested_rounds > 1;
}

/* --- requests --------------------------------------------------------------------------------- */

struct window_ticket window_enter(struct window *window, struct instant now) {
    pass_time(window, now);
    window->fresh++;
    window->count++;
    window->was_full |= window->count >= window->limit;
    return (struct window_ticket){.at = now, .load = window->count, .round = window->round};
}

void window_abandon(struct window *window, struct window_ticket ticket) {
    CHECK(ticket.load > 0 && window->count > 0);
    window->count--;
    if (ticket.round == window->round)
        window->fresh--;
    else if (ticket.round + 1 == window->round)
        window->recent--;
    CHECK(window->fresh <= window->count && window->recent <= window->count - window->fresh);
}

void window_note_free_path(struct window *window) {
    window->saw_free_path = true;
    window->pace = PACE_TIMELY;
}

/* Answers come in bursts, so a single quick one that has stood in a queue proves little. */
static void widen(struct window *window, struct window_sample timely, struct instant now) {
    enum { PARTS = 64 };
    uint64_t took = timely.took.nanoseconds, margin = window->rules.target.nanoseconds / 8;
    bool met_no_queue = took - window->least.nanoseconds <= margin;
    if (met_no_queue && window->limit_before_stall != 0) {
        window->limit = max_u32(window->limit, window->limit_before_stall);
        window->limit_before_stall = 0;
    }
    if (2 * (uint64_t)timely.load <= window->limit)
        return;
    uint64_t parts = 2 * (uint64_t)PARTS;
    if (met_no_queue) {
        window->doubles_until = instant_after(now, window->threshold);
    } else {
        uint64_t slowest = max_u64(window->slowest.nanoseconds, window->slowest_before.nanoseconds);
        /* If a full window adds nothing to the base, slower requests have made more round trips. */
        uint64_t base = window->base.nanoseconds;
        if (timely.load >= window->limit && took <= base + margin && took + margin >= base)
            slowest = took;
        parts = min_u64(parts, window->threshold.nanoseconds / max_u64(1, slowest / PARTS));
    }
    window->limit = (uint32_t)max_u64(window->limit, timely.load * parts / PARTS);
}

static void take_least(struct window *window, struct duration took) {
    /* Until the first request has ended, a long way could not be told from a queue. */
    if (window->least.nanoseconds == 0) {
        window->base = took;
        window->limit = window->rules.limit_first;
        window->congested_rounds = 0;
    }
    window->least = took;
    set_threshold(window);
}

void window_leave(struct window *window, struct window_ticket ticket, struct instant now) {
    struct window_sample sample = {.took = duration_between(ticket.at, now), .load = ticket.load};
    /* Where work is done in batches, those that came later hold it up as well. */
    struct window_sample amid = {sample.took, (uint32_t)max_u64(ticket.load, window->count)};
    pass_time(window, now);
    window_abandon(window, ticket);
    /* What ends in the step that began it has stood in no queue. */
    if (sample.took.nanoseconds == 0)
        return;
    if (window->least.nanoseconds == 0 || sample.took.nanoseconds < window->least.nanoseconds)
        take_least(window, sample.took);
    if (window->quickest.load == 0 || sample.took.nanoseconds < window->quickest.took.nanoseconds)
        window->quickest = amid;
    window->slowest.nanoseconds = max_u64(window->slowest.nanoseconds, sample.took.nanoseconds);
    if (sample.took.nanoseconds > window->threshold.nanoseconds)
        return;
    window->pace = PACE_TIMELY;
    widen(window, sample, now);
}
