/* network_path: one direction between two hosts: how long bytes take, and what happens to them.
 *
 *     sender's queue --(bandwidth, stalls: free_at)--> left --(latency)--> arrives
 *
 * All connections from one host to another share the path's bandwidth and its stalls. Each byte
 * stream keeps its own order. Each kind of fault draws from a random stream of its own.
 */
#ifndef DUNLIN_SIM_NETWORK_PATH_H
#define DUNLIN_SIM_NETWORK_PATH_H

#include "sim/base/random_stream.h"
#include "sim/base/timeline.h"
#include "sim/world.h"

struct network_path {
    struct link_settings settings;
    struct instant free_at; /* when the last segment that was sent has left */
    struct meter own_line, *lines; /* the latter are shared, and the network's */
    /* For all that the sender sends, and the receiver gets. Null within one machine. */
    struct meter *interfaces[2];
    uint32_t hosts[2];
    uint64_t bytes; /* all that it has carried */
    struct timeline *timeline;
    struct moment_stream latency_stream, cut_stream, coalesce_stream;
    struct moment_stream loss_stream, flip_stream, stall_stream;
};

/* What happens to one segment. */
struct departure {
    struct instant left;
    struct instant arrives;
    uint64_t round_trip; /* nanoseconds */
    uint32_t timeouts;   /* how often its last packet is lost, and waits for the sender's timer */
    bool lost;
    bool flipped;
    uint64_t flipped_bit;
};

void network_path_init(struct network_path *path, const struct link_settings *settings,
                       uint64_t seed, uint32_t from, uint32_t to);
/* What its bandwidth is that of. */
struct meter *network_path_line(struct network_path *path);
/* From now on. */
void network_path_draw_from(struct network_path *path, uint64_t seed, uint32_t from, uint32_t to);
/* How many of the next `size` bytes, sent at `from`, go into one segment: 1 to size. */
uint32_t network_path_cut(struct network_path *path, uint32_t size, struct instant from);
/* The same when only a narrow link cuts: what it has carried is there to be read, though the rest
 * is not. */
uint32_t network_path_cut_by_bandwidth(const struct network_path *path, uint32_t size);
/* Whether a segment that arrives together with the one before it is read together with it. */
bool network_path_coalesces(struct network_path *path, struct instant now);
/* How long messages of this kind take when they have a latency of their own, else null. */
static inline const struct distribution *network_path_latency_of(const struct network_path *path,
                                                                 uint32_t message) {
    for (uint32_t i = 0; message != 0 && i < path->settings.message_count; i++) {
        if (path->settings.messages[i].kind == message)
            return &path->settings.messages[i].latency;
    }
    return NULL;
}
/* Sends a segment of `size` bytes (0: one that only opens or closes) at `from`. It takes as long as
 * the path, or has a latency of its own. */
void network_path_depart(struct network_path *path, uint32_t size, const struct distribution *own,
                         struct instant from, struct departure *departure);

#endif
