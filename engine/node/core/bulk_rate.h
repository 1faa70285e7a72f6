/* bulk_rate: how fast streams, backups, gathering and scrubs may go while clients send requests.
 *
 * Time passes in rounds of 100 ms. The *tail* of a round is the mean of the slowest of each hundred
 * requests, which is about their 99th percentile. The *usual* tail is that near the least rate.
 *
 *     in a round                                   the rate
 *     the tail is more than twice the usual one    falls by a quarter; with only a few requests, if
 *                                                  that was so in the last round with some too
 *     no client asks, and timers are often late    falls too: the requests of peers, which the node
 *                                                  cannot time, were late as well
 *     neither                                      doubles until it first falls, and then rises by
 *                                                  an eighth; at most to twice what is used
 *     the usual tail is 30 seconds old             stays the least until that is measured again,
 *                                                  and then doubles back to where it was
 *
 * Each kind of work has the whole rate, so a backup cannot hold a refill below its least rate.
 *
 *     bulk_rate_note_request(&rate, took, now);
 *     if (instant_reached(now, rate.due[BULK_BACKUP]))
 *         bulk_rate_note_work(&rate, BULK_BACKUP, bytes, now);
 *
 * Source: the periodic measurement at a low rate is that of Cardwell et al., "BBR", 2016.
 */
#ifndef DUNLIN_NODE_BULK_RATE_H
#define DUNLIN_NODE_BULK_RATE_H

#include "engine/node/core/stream_brake.h"

enum bulk_work { BULK_REPAIR, BULK_BACKUP, BULK_GATHERING, BULK_SCRUB, BULK_KINDS };

enum {
    BULK_RATE_MIN = 16 << 20,      /* bytes a second */
    BULK_LATE_MICROSECONDS = 1000, /* more than a timer's own error, also in a virtual machine */
    BULK_BATCH_REQUESTS = 100,
};

/* Durations that are averaged. */
struct bulk_mean {
    uint64_t nanoseconds;
    uint32_t count;
};

struct bulk_round {
    struct instant began, ends;
    uint64_t bytes[BULK_KINDS];
    uint32_t timers, late_timers;
    uint32_t all_requests;
    uint32_t requests;       /* in the present batch */
    struct duration slowest; /* of those requests */
    struct bulk_mean tail;   /* of the earlier batches */
};

/* The zero value has the least rate, and has measured nothing. */
struct bulk_rate {
    uint64_t above_least;           /* bytes a second */
    struct instant due[BULK_KINDS]; /* when that work may go on */
    struct bulk_round round;
    uint64_t threshold; /* The rate doubles up to this. 0: it has not fallen yet */
    struct instant has_clients_until;
    bool was_slow;         /* the tail of the last round that had requests */
    struct duration usual; /* 0: no request has been timed */
    struct instant usual_expires;
    uint32_t calm_rounds; /* in a row near the least rate */
    struct bulk_mean calm_tail;
    struct stream_brake brakes[BULK_KINDS];
};

static inline uint64_t bulk_rate_now(const struct bulk_rate *rate) {
    return BULK_RATE_MIN + rate->above_least;
}

void bulk_rate_note_request(struct bulk_rate *rate, struct duration took, struct instant now);
/* A write has stood in a queue, so all bulk work may go below the least rate. */
void bulk_rate_note_queue(struct bulk_rate *rate);
/* Work that waited for its turn has begun, so long after it could have. */
void bulk_rate_note_timer(struct bulk_rate *rate, struct duration late, struct instant now);
/* Moves `due` of that work on. */
void bulk_rate_note_work(struct bulk_rate *rate, enum bulk_work work, uint64_t bytes,
                         struct instant now);

#endif
