/* While the node answers requests, what repairs send and ask for goes in small pieces.
 * Else requests would wait behind it on a link.
 *
 *     requests    ---x--x-xx-x---x-x-------------------------
 *     repairs     #  #  #  #  #  #  #   ######################
 *                                    |   the node is idle
 *
 * By default, repairs have the rate of all bulk work (bulk_rate.h). With a `limits.repair_rate`,
 * they keep to that on an idle node too. Beside requests they slow down to a quarter of it while
 * the machine is busy: a piece that comes late would have made a request late, too.
 *
 * A value cannot be split, so a large one overdraws the rate. All repairs of the node then pause
 * until the rate has made up for it, however long that takes. */
#include "engine/base/min_max.h"
#include "engine/node/core/repair_rate.h"
#include "engine/node/core/scheduler.h"

enum {
    GROWTH = 128,             /* each piece in time adds one in so many to the rate */
    CREDIT_MILLISECONDS = 20, /* of a piece's delay, which the next pause makes up for */
    PIECES_PER_SECOND = 1000, /* at most: larger pieces cost less for each byte */
    QUEUED_PIECES = 3,        /* beyond those that the way to the peer holds */
    WINDOWS_PER_SECOND = 4,   /* a peer is asked ahead for large values of so short a time */
    /* A batch of small values ends with the one that goes beyond a piece. */
    USUAL_BYTES_MAX = 2 * SCHEDULER_PIECE_BYTES,
};

static bool is_automatic(const struct scheduler *scheduler) {
    return scheduler->config.repair_rate == SETTING_AUTO;
}

static bool has_set_rate(const struct scheduler *scheduler) {
    return !is_automatic(scheduler) && scheduler->config.repair_rate > 0;
}

/* A rate that the operator has set may spare a shared link, so it holds without requests too. */
static bool is_limited(const struct scheduler *scheduler) {
    return is_automatic(scheduler) ? !scheduler_is_idle(scheduler)
                                   : scheduler->config.repair_rate > 0;
}

bool scheduler_is_paced(const struct scheduler *scheduler, enum task_group group) {
    return group == GROUP_STREAMING && is_automatic(scheduler) && is_limited(scheduler);
}

struct instant scheduler_bulk_due(const struct scheduler *scheduler, enum bulk_work work) {
    return instant_earlier(scheduler->bulk.due[work], scheduler->idle_from);
}

void scheduler_note_bulk(struct scheduler *scheduler, enum bulk_work work, uint64_t bytes) {
    if (!scheduler_is_idle(scheduler))
        bulk_rate_note_work(&scheduler->bulk, work, bytes, scheduler->now);
}

static uint64_t rate_now(const struct scheduler *scheduler) {
    uint64_t most = scheduler->config.repair_rate, least = repair_rate_least(most);
    if (scheduler_is_idle(scheduler))
        return most;
    return scheduler->rate > most ? most : scheduler->rate < least ? least : scheduler->rate;
}

/* A task that has just sent a piece is woken a nanosecond later than the others. */
static bool has_waited_for(struct instant turn, struct instant due) {
    return due.nanoseconds - turn.nanoseconds <= 1;
}

void scheduler_adapt_rate(struct scheduler *scheduler, struct instant due, struct duration late) {
    for (uint32_t work = 0; work < BULK_KINDS && !scheduler_is_idle(scheduler); work++) {
        if (has_waited_for(scheduler->bulk.due[work], due))
            bulk_rate_note_timer(&scheduler->bulk, late, scheduler->now);
    }
    if (!is_limited(scheduler) || is_automatic(scheduler) || scheduler_is_idle(scheduler) ||
        !has_waited_for(scheduler->piece_due, due))
        return;
    uint64_t rate = rate_now(scheduler);
    bool is_late = late.nanoseconds > duration_of_microseconds(BULK_LATE_MICROSECONDS).nanoseconds;
    scheduler->rate = is_late ? rate / 2 : rate + rate / GROWTH;
}

bool scheduler_delays_piece(struct scheduler *scheduler, struct task *task, enum task_group group) {
    bool delays = is_limited(scheduler) && instant_before(scheduler->now, scheduler->piece_due);
    /* The task that has just sent comes after those that wait, or it would take every piece. */
    struct instant due =
        instant_after(scheduler->piece_due, (struct duration){scheduler->has_sent});
    /* The automatic rate holds only beside requests. */
    if (is_automatic(scheduler))
        due = instant_earlier(due, scheduler->idle_from);
    if (delays)
        scheduler_wake_at(scheduler, task, group, due);
    return delays;
}

static uint64_t pause_for(const struct scheduler *scheduler, uint64_t bytes) {
    return duration_of_bytes(bytes, rate_now(scheduler)).nanoseconds;
}

/* An answer may have far less than was asked for, so a low rate pays for only a second ahead. */
static uint64_t paid_ahead(const struct scheduler *scheduler, uint64_t bytes) {
    return has_set_rate(scheduler) ? min_u64(bytes, max_u64(rate_now(scheduler), 1)) : bytes;
}

bool scheduler_is_overdrawn(const struct scheduler *scheduler) {
    return has_set_rate(scheduler) && scheduler->is_overdrawn &&
           instant_before(scheduler->now, scheduler->piece_due);
}

static void overdraw(struct scheduler *scheduler, uint64_t pause) {
    struct instant from = instant_before(scheduler->now, scheduler->piece_due)
                              ? scheduler->piece_due
                              : scheduler->now;
    scheduler->piece_due = instant_after(from, (struct duration){pause});
    scheduler->is_overdrawn = true;
}

void scheduler_note_excess(struct scheduler *scheduler, uint64_t bytes) {
    if (!has_set_rate(scheduler))
        return;
    uint64_t pause = pause_for(scheduler, bytes);
    uint64_t paid = pause_for(scheduler, paid_ahead(scheduler, SCHEDULER_PIECE_BYTES));
    if (pause > paid)
        overdraw(scheduler, pause - paid);
}

bool scheduler_may_ask_ahead(const struct scheduler *scheduler, uint32_t asked,
                             uint64_t page_bytes) {
    return !has_set_rate(scheduler) || page_bytes <= SCHEDULER_PIECE_BYTES ||
           asked * page_bytes <= rate_now(scheduler) / WINDOWS_PER_SECOND;
}

/* The pause counts from when the piece was due. Else the time to read it from the disk would come
 * on top, and the rate would fall below its least. */
void scheduler_note_piece(struct scheduler *scheduler, uint64_t bytes) {
    if (!is_limited(scheduler))
        return;
    scheduler->has_sent = true;
    if (is_automatic(scheduler)) {
        scheduler_note_bulk(scheduler, BULK_REPAIR, bytes);
        scheduler->piece_due = scheduler->bulk.due[BULK_REPAIR];
        return;
    }
    uint64_t pause = pause_for(scheduler, bytes);
    if (scheduler_is_overdrawn(scheduler)) {
        overdraw(scheduler, pause);
        return;
    }
    scheduler->is_overdrawn = bytes > paid_ahead(scheduler, USUAL_BYTES_MAX);
    struct instant was_due = instant_earlier(scheduler->piece_due, scheduler->now);
    uint64_t credit = min_u64(duration_between(was_due, scheduler->now).nanoseconds,
                              duration_of_milliseconds(CREDIT_MILLISECONDS).nanoseconds);
    scheduler->piece_due =
        instant_after(scheduler->now, (struct duration){pause - min_u64(pause, credit)});
}

void scheduler_note_question(struct scheduler *scheduler, uint64_t bytes) {
    scheduler_note_piece(scheduler, paid_ahead(scheduler, bytes));
}

bool scheduler_holds_back(const struct scheduler *scheduler, const struct task *task) {
    return has_set_rate(scheduler) && task_is_woken(task) &&
           instant_before(scheduler->now, scheduler->piece_due);
}

uint64_t scheduler_piece(const struct scheduler *scheduler, uint64_t welcome) {
    if (!is_limited(scheduler))
        return welcome;
    uint64_t rate = is_automatic(scheduler) ? bulk_rate_now(&scheduler->bulk) : 0;
    return min_u64(welcome, max_u64(SCHEDULER_PIECE_BYTES, rate / PIECES_PER_SECOND));
}

/* The automatic rate rises until requests are late, so it may exceed what the link carries. This
 * keeps the queue on the link short until the rate has fallen again. */
uint64_t scheduler_window(const struct scheduler *scheduler, uint64_t welcome,
                          struct duration round_trip) {
    if (!scheduler_is_paced(scheduler, GROUP_STREAMING))
        return welcome;
    uint64_t milliseconds = round_trip.nanoseconds / duration_of_milliseconds(1).nanoseconds;
    return min_u64(welcome, scheduler_piece(scheduler, welcome) * (milliseconds + QUEUED_PIECES));
}
