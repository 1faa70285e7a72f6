/* stream_brake: holds one kind of bulk work below its least rate (bulk_rate.h), on a node whose
 * disk is too slow for that rate beside the writes. Four times a second:
 *
 *     writes have stood in a queue    the limit is half of what streams have used
 *     none has                        it rises by a sixteenth, until it holds nothing back
 *
 * The limit stays above a sixteenth of what streams used without it. So a node that joins still
 * relieves a cluster that its clients alone overload. A trickle, such as a few repaired keys, sets
 * no limit: it causes no queue, and half of its rate would stop the next stream.
 *
 *     stream_brake_note_queue(&brake);
 *     due = instant_after(due, stream_brake_pause(&brake, bytes, now));
 */
#ifndef DUNLIN_NODE_STREAM_BRAKE_H
#define DUNLIN_NODE_STREAM_BRAKE_H

#include "engine/base/units.h"

enum {
    STREAM_BRAKE_LEAST = 4 << 10,         /* bytes a second */
    STREAM_BRAKE_MILLISECONDS_MAX = 4000, /* of holding work back, before the brake looks again */
};

/* The zero value holds nothing back. */
struct stream_brake {
    uint64_t limit, least; /* bytes a second; 0: none */
    uint64_t bytes;        /* since `began` */
    struct instant began;
    bool has_seen_queue;
};

static inline void stream_brake_note_queue(struct stream_brake *brake) {
    brake->has_seen_queue = true;
}

/* Streams move so many bytes. Returns the least time that this must take. */
struct duration stream_brake_pause(struct stream_brake *brake, uint64_t bytes, struct instant now);

#endif
