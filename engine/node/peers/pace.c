#include "engine/node/peers/pace.h"

uint64_t pace_bytes(const struct pace *pace) {
    return pace->bytes == 0 ? PACE_BYTES_FIRST : pace->bytes;
}

bool pace_has_room(const struct pace *pace, uint64_t under_way) {
    return under_way < pace_bytes(pace);
}

void pace_answered(struct pace *pace, uint64_t size, struct instant sent_at, struct instant now) {
    uint64_t bytes = pace_bytes(pace);
    struct duration limit = duration_of_milliseconds(PACE_DELAY_MILLISECONDS);
    struct duration took = duration_between(sent_at, now);
    if (pace->least.nanoseconds == 0 || took.nanoseconds < pace->least.nanoseconds)
        pace->least = took;
    if (took.nanoseconds <= limit.nanoseconds) {
        bytes += size;
    } else if (sent_at.nanoseconds >= pace->narrowed_at.nanoseconds) {
        /* Once for all that was under way together. */
        bytes /= 2;
        pace->narrowed_at = now;
    }
    bytes = bytes < PACE_BYTES_MIN ? PACE_BYTES_MIN : bytes;
    pace->bytes = bytes < PACE_BYTES_MAX ? bytes : PACE_BYTES_MAX;
}
