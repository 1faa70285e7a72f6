#include "engine/node/core/stream_brake.h"

#include "engine/base/min_max.h"

enum { ROUND_MILLISECONDS = 250, PAUSE_MILLISECONDS = 2000, LEAST_PART = 16, UNUSED_FROM = 4 };

/* At a low limit, one piece outlasts several rounds. The limit must rise for each of them. */
static void ease(struct stream_brake *brake, uint64_t milliseconds) {
    uint64_t rounds = min_u64(milliseconds, STREAM_BRAKE_MILLISECONDS_MAX) / ROUND_MILLISECONDS;
    for (uint64_t i = 0; i < rounds; i++)
        brake->limit += brake->limit / 16;
}

static void end_round(struct stream_brake *brake, uint64_t milliseconds) {
    uint64_t used = brake->bytes * 1000 / milliseconds;
    /* A trickle says nothing of the disk, and nor does what was used before a long pause. */
    bool says_nothing = used / 2 < STREAM_BRAKE_LEAST || milliseconds > PAUSE_MILLISECONDS;
    if (brake->limit > UNUSED_FROM * used || (brake->limit == 0 && says_nothing)) {
        brake->limit = 0;
    } else if (brake->has_seen_queue) {
        if (brake->limit == 0)
            brake->least = max_u64(used / LEAST_PART, STREAM_BRAKE_LEAST);
        brake->limit = max_u64(used / 2, brake->least);
    } else {
        ease(brake, milliseconds);
    }
}

struct duration stream_brake_pause(struct stream_brake *brake, uint64_t bytes, struct instant now) {
    uint64_t milliseconds =
        duration_between(brake->began, now).nanoseconds / duration_of_milliseconds(1).nanoseconds;
    if (milliseconds >= ROUND_MILLISECONDS) {
        end_round(brake, milliseconds);
        *brake = (struct stream_brake){.limit = brake->limit, .least = brake->least, .began = now};
    }
    brake->bytes += bytes;
    return brake->limit == 0 ? (struct duration){0} : duration_of_bytes(bytes, brake->limit);
}
