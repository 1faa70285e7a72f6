#include "engine/node/core/stream_brake.h"

#include "engine/base/min_max.h"

enum { ROUND_MILLISECONDS = 250, PAUSE_MILLISECONDS = 2000, LEAST_PART = 16, UNUSED_FROM = 4 };

static void end_round(struct stream_brake *brake, uint64_t milliseconds) {
    uint64_t used = brake->bytes * 1000 / milliseconds;
    /* After a long pause, what was used says nothing of the disk. */
    bool has_paused = milliseconds > PAUSE_MILLISECONDS;
    if (brake->limit > UNUSED_FROM * used || (brake->limit == 0 && has_paused)) {
        brake->limit = 0;
    } else if (brake->has_seen_queue) {
        brake->least = brake->limit == 0 ? 1 + used / LEAST_PART : brake->least;
        brake->limit = max_u64(used / 2, brake->least);
    } else {
        brake->limit += brake->limit / 16;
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
