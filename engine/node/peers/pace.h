/* pace: how many bytes of repair may be under way to one peer at once.
 *
 *     sent --> link, peer, its disk --> answered     within PACE_DELAY_MILLISECONDS: more may go
 *                                                    later: half as much
 *
 * A link has one queue. What repairs fill it with, requests and the probes of the failure detector
 * wait behind; so no more is sent than the link and the peer's disk take in a moment, found by
 * trying. One piece may always be under way, however large.
 *
 *     if (pace_has_room(&pace, bytes_under_way)) -> send
 *     pace_answered(&pace, size, sent_at, now);
 */
#ifndef DUNLIN_NODE_PACE_H
#define DUNLIN_NODE_PACE_H

#include "engine/base/check.h"
#include "engine/base/units.h"

enum {
    PACE_DELAY_MILLISECONDS = 200,
    PACE_BYTES_FIRST = 64 << 10, /* while nothing is known of the link */
    PACE_BYTES_FIRST_BESIDE_REQUESTS = 16 << 10,
    PACE_BYTES_MIN = 4 << 10,
    PACE_BYTES_MAX = 8 << 20,
};

/* The zero value knows nothing yet. */
struct pace {
    uint64_t bytes;             /* that may be under way; 0: PACE_BYTES_FIRST */
    struct instant narrowed_at; /* answers to what was sent before say nothing new */
    struct duration least;      /* that an answer has taken; 0: none has come */
};

/* An unknown link may be narrow, and requests would wait behind the first bytes. */
static inline void pace_begin_beside_requests(struct pace *pace) {
    if (pace->bytes == 0)
        pace->bytes = PACE_BYTES_FIRST_BESIDE_REQUESTS;
}

/* How many may be under way. */
uint64_t pace_bytes(const struct pace *pace);
bool pace_has_room(const struct pace *pace, uint64_t under_way);
void pace_answered(struct pace *pace, uint64_t size, struct instant sent_at, struct instant now);

#endif
