/* window: a limit on requests in flight that follows how long they take.
 *
 * A request is timely if it takes no longer than the threshold: the target, plus a base for delay
 * that no queue explains. Time passes in rounds of one threshold.
 *
 *     a timely request      the limit rises to what would just be timely, by Little's law, and to
 *                           twice the load that the request met at most
 *     one as quick as any   it met no queue: the limit rises to twice its load
 *     a round in which some are late, and none is timely
 *                           the limit is halved, and old requests count too (enum window_pace)
 *     no queue after rounds in which nothing ended
 *                           a pause was the cause: the limit comes back, up to the first one
 *     as late with half the load, or with next to none
 *                           distance or a slow disk is the cause: their time becomes the base,
 *                           as does that of the first request of all
 *
 * The quickest request decides, as in CoDel: a standing queue delays all of them, but a dead peer
 * or a bad key only some.
 *
 *     if (window_has_room(&window, now))
 *         ticket = window_enter(&window, now);
 *     ...
 *     window_leave(&window, ticket, now);
 *
 * Source: Nichols and Jacobson, "Controlling queue delay", 2012.
 */
#ifndef DUNLIN_NODE_WINDOW_H
#define DUNLIN_NODE_WINDOW_H

#include "engine/base/check.h"
#include "engine/base/units.h"

struct window_rules {
    struct duration target, threshold_max, timeout;
    uint32_t limit_min, limit_first;
};

/* A request's time, and how many were in flight when it began, itself included. 0: none. */
struct window_sample {
    struct duration took;
    uint32_t load;
};

/* How the rounds since the last timely request went. It decides who finds room. */
enum window_pace {
    /* None was late. Requests that began before the previous round do not count, because they may
     * be waiting for something that others do not need. */
    PACE_TIMELY,
    /* All requests count, because they may all stand in one queue. A probe finds out: one request
     * may begin if none from this round or the previous one is in flight. */
    PACE_LATE,
    /* The window was full, and its quickest request took longer than `threshold_max`. Even the
     * least limit may be too much, so only probes begin until one is quicker. */
    PACE_FAR_BEHIND,
};

struct window {
    struct window_rules rules;
    uint32_t limit;
    uint32_t count;         /* Requests in flight. */
    uint32_t fresh, recent; /* Those of them that began in this round, and in the one before. */
    struct instant round_began;
    uint32_t round;
    struct duration base;
    struct duration threshold; /* follows from `base` and `least` */
    struct duration least; /* The shortest time that any request has taken. 0: none has ended. */
    /* The limit has just been doubled, and may be doubled again until then. */
    struct instant doubles_until;
    struct window_sample quickest; /* of this round */
    struct duration slowest, slowest_before;
    struct window_sample first_late; /* of the rounds since the last timely request */
    /* Rounds since a request was late. The count ends with a timely round in which the limit was
     * not reached. */
    uint32_t congested_rounds;
    bool was_full, saw_free_path; /* in this round */
    enum window_pace pace;
    /* The limit before rounds in which no request ended, up to `limit_first`; 0: none were. */
    uint32_t limit_before_stall;
};

struct window_ticket {
    struct instant at;
    uint32_t load;  /* 0: it has not entered */
    uint32_t round; /* the time cannot tell it: a round may end in the instant of an entry */
};

void window_init(struct window *window, const struct window_rules *rules);
bool window_has_room(struct window *window, struct instant now);
/* When there may be room again although no request has left. */
struct instant window_round_ends(const struct window *window);
/* Requests have been late, and as many are in flight as the limit allows. */
bool window_is_behind(struct window *window, struct instant now);
/* Whether the requests in flight, with those that are about to enter, are half as many again as the
 * limit allows. */
bool window_overflows(struct window *window, uint32_t coming, struct instant now);
/* Whether the window overflows, and requests have been late for more than a round. */
bool window_is_jammed(struct window *window, struct instant now);

/* Also without room. */
MUST_USE struct window_ticket window_enter(struct window *window, struct instant now);
void window_leave(struct window *window, struct window_ticket ticket, struct instant now);
/* Nobody waits for it any more, so its time is not known. */
void window_abandon(struct window *window, struct window_ticket ticket);
/* Something has been quick, so the late requests of this round do not all stand in one queue. */
void window_note_free_path(struct window *window);

#endif
