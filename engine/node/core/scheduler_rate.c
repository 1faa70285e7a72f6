/* While the node answers requests, what repairs send and ask for goes in small pieces, at
 * `limits.repair_rate` at most. Else requests would wait behind it on a link.
 *
 *     requests    ---x--x-xx-x---x-x-------------------------
 *     repairs     #  #  #  #  #  #  #   ######################
 *                                    |   the node is idle
 *
 * It goes slower while the machine is busy: a piece that comes late would have made a request late,
 * too. */
#include "engine/base/min_max.h"
#include "engine/node/core/repair_rate.h"
#include "engine/node/core/scheduler.h"

enum {
    LATE_MICROSECONDS = 1000, /* more than a timer's own error, also in a virtual machine */
    GROWTH = 128,             /* each piece in time adds one in so many to the rate */
    CREDIT_MILLISECONDS = 20, /* of a piece's delay, which the next pause makes up for */
};

static bool is_limited(const struct scheduler *scheduler) {
    return scheduler->config.repair_rate > 0 && !scheduler_is_idle(scheduler);
}

static uint64_t rate_now(const struct scheduler *scheduler) {
    uint64_t most = scheduler->config.repair_rate, least = most / REPAIR_SLOWDOWN_MAX + 1;
    return scheduler->rate > most ? most : scheduler->rate < least ? least : scheduler->rate;
}

void scheduler_adapt_rate(struct scheduler *scheduler, struct duration late) {
    if (!is_limited(scheduler))
        return;
    uint64_t rate = rate_now(scheduler);
    bool is_late = late.nanoseconds > duration_of_microseconds(LATE_MICROSECONDS).nanoseconds;
    scheduler->rate = is_late ? rate / 2 : rate + rate / GROWTH;
}

bool scheduler_delays_piece(struct scheduler *scheduler, struct task *task, enum task_group group) {
    bool delays = is_limited(scheduler) && instant_before(scheduler->now, scheduler->piece_due);
    /* The task that has just sent comes after those that wait, or it would take every piece. */
    struct instant due =
        instant_after(scheduler->piece_due, (struct duration){scheduler->has_sent});
    if (delays)
        scheduler_wake_at(scheduler, task, group, due);
    return delays;
}

/* The pause counts from when the piece was due. Else the time to read it from the disk would come
 * on top, and the rate would fall below its least. */
void scheduler_note_piece(struct scheduler *scheduler, uint64_t bytes) {
    if (!is_limited(scheduler))
        return;
    uint64_t pause = min_u64(duration_of_bytes(bytes, rate_now(scheduler)).nanoseconds,
                             duration_of_seconds(1).nanoseconds);
    struct instant was_due = instant_earlier(scheduler->piece_due, scheduler->now);
    uint64_t credit = min_u64(duration_between(was_due, scheduler->now).nanoseconds,
                              duration_of_milliseconds(CREDIT_MILLISECONDS).nanoseconds);
    scheduler->has_sent = true;
    scheduler->piece_due =
        instant_after(scheduler->now, (struct duration){pause - min_u64(pause, credit)});
}

uint64_t scheduler_piece(const struct scheduler *scheduler, uint64_t welcome) {
    return is_limited(scheduler) && welcome > SCHEDULER_PIECE_BYTES ? SCHEDULER_PIECE_BYTES
                                                                    : welcome;
}
