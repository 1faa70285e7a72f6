#include "sim/network/network_path.h"

enum { NANOSECONDS_IN_SECOND = 1000000000 };

void network_path_init(struct network_path *path, const struct link_settings *settings,
                       uint64_t seed, uint32_t from, uint32_t to) {
    *path = (struct network_path){.settings = *settings, .hosts = {from, to}};
    network_path_draw_from(path, seed, from, to);
}

void network_path_draw_from(struct network_path *path, uint64_t seed, uint32_t from, uint32_t to) {
    uint64_t owner = random_stream_of_pair(from, to);
    moment_stream_init(&path->latency_stream, seed, owner, "link latency");
    moment_stream_init(&path->cut_stream, seed, owner, "link segments");
    moment_stream_init(&path->coalesce_stream, seed, owner, "link coalescing");
    moment_stream_init(&path->loss_stream, seed, owner, "link loss");
    moment_stream_init(&path->flip_stream, seed, owner, "link flips");
    moment_stream_init(&path->stall_stream, seed, owner, "link stalls");
}

uint32_t network_path_cut_by_bandwidth(const struct network_path *path, uint32_t size) {
    enum { PIECES_IN_SECOND = 20, PIECE_MIN = 1460 };
    uint64_t carried = path->settings.bandwidth / PIECES_IN_SECOND;
    carried = carried < PIECE_MIN ? PIECE_MIN : carried;
    return path->settings.bandwidth != 0 && carried < size ? (uint32_t)carried : size;
}

uint32_t network_path_cut(struct network_path *path, uint32_t size, struct instant from) {
    uint32_t largest = path->settings.segment_bytes_max;
    if (largest == 0)
        return network_path_cut_by_bandwidth(path, size);
    uint32_t drawn = prng_below(moment_stream_at(&path->cut_stream, from), largest) + 1;
    return drawn < size ? drawn : size;
}

bool network_path_coalesces(struct network_path *path, struct instant now) {
    return path->settings.segment_bytes_max != 0 &&
           prng_chance(moment_stream_at(&path->coalesce_stream, now), 1, 2);
}

/* Nothing that a scenario can say makes a sum of delays overflow. */
static struct duration bounded(uint64_t nanoseconds) {
    uint64_t limit = (uint64_t)1 << 60;
    return (struct duration){nanoseconds < limit ? nanoseconds : limit};
}

struct meter *network_path_line(struct network_path *path) {
    CHECK(path->settings.line <= WORLD_LINES_MAX);
    return path->settings.line == 0 ? &path->own_line : &path->lines[path->settings.line - 1];
}

static void occupy(struct network_path *path, uint32_t size, struct instant from,
                   struct departure *departure) {
    const struct link_settings *settings = &path->settings;
    if (moment_stream_strikes(&path->stall_stream, from, settings->stall_per_million)) {
        uint64_t stall =
            distribution_sample(&settings->stall, moment_stream_at(&path->stall_stream, from));
        departure->left = instant_after(departure->left, bounded(stall));
        path->free_at = departure->left;
        path->timeline->link_mishaps++;
    }
    if (settings->bandwidth != 0 && instant_reached(from, path->timeline->free_until)) {
        uint64_t took = (uint64_t)size * NANOSECONDS_IN_SECOND / settings->bandwidth;
        struct meter *line = network_path_line(path);
        path->free_at = departure->left = meter_add(line, departure->left, bounded(took));
        timeline_watch(path->timeline, path->hosts[0], RESOURCE_NETWORK, line);
    }
}

/* Returns the delay in the queues of both hosts. The sender notices only a long one, which its
 * socket's buffer cannot hide. */
static uint64_t pass_interfaces(struct network_path *path, uint32_t size,
                                struct departure *departure) {
    enum { BUFFERED_NANOSECONDS = 1000000 };
    struct instant now = path->timeline->now, through = now;
    if (path->settings.host_bandwidth == 0 || path->interfaces[0] == NULL ||
        instant_before(now, path->timeline->free_until))
        return 0;
    struct duration takes = {(uint64_t)size * NANOSECONDS_IN_SECOND /
                             path->settings.host_bandwidth};
    for (uint32_t i = 0; i < 2; i++) {
        through = instant_later(through, meter_add(path->interfaces[i], now, takes));
        timeline_watch(path->timeline, path->hosts[i], RESOURCE_NETWORK, path->interfaces[i]);
    }
    uint64_t delay = duration_between(now, through).nanoseconds;
    if (delay <= BUFFERED_NANOSECONDS)
        return delay;
    departure->left = instant_later(departure->left, through);
    return 0;
}

/* As TCP on Linux, without its congestion window. A packet that others follow is missed at once,
 * and costs a round trip. The last one waits for a timer, which doubles each time. */
static void retransmit(struct network_path *path, uint32_t size, struct instant from,
                       struct departure *departure) {
    enum { PACKET_BYTES = 1460, TIMER_MIN = 200000000, LOSSES_MAX = 8 };
    uint32_t losses = 0, most = 0, packets = size == 0 ? 1 : (size - 1) / PACKET_BYTES + 1;
    for (uint32_t i = 0; i < packets; i++) {
        losses = 0;
        while (losses < LOSSES_MAX &&
               moment_stream_strikes(&path->loss_stream, from, path->settings.loss_per_million))
            losses++;
        most = losses > most ? losses : most;
    }
    uint64_t timer = size == 0 ? NANOSECONDS_IN_SECOND : TIMER_MIN + departure->round_trip;
    uint64_t delay = losses > 0 ? timer * ((1u << losses) - 1) : most * departure->round_trip;
    departure->arrives = instant_after(departure->arrives, bounded(delay));
    departure->timeouts = losses;
    departure->lost = most == LOSSES_MAX;
    path->timeline->link_mishaps += most;
}

void network_path_depart(struct network_path *path, uint32_t size, const struct distribution *own,
                         struct instant from, struct departure *departure) {
    const struct link_settings *settings = &path->settings;
    departure->left = instant_later(from, path->free_at);
    path->bytes += size;
    occupy(path, size, from, departure);
    uint64_t round = path->timeline->latency_round;
    struct instant moment =
        round == 0 ? from : (struct instant){duration_of_milliseconds(round).nanoseconds};
    uint64_t latency = distribution_sample(own != NULL ? own : &settings->latency,
                                           moment_stream_at(&path->latency_stream, moment));
    if (latency < TIMELINE_DELAY_MIN.nanoseconds)
        latency = TIMELINE_DELAY_MIN.nanoseconds;
    struct duration queued = {pass_interfaces(path, size, departure)};
    departure->arrives = instant_after(instant_after(departure->left, queued), bounded(latency));
    departure->round_trip = 2 * bounded(latency).nanoseconds;
    departure->timeouts = 0;
    departure->lost = false;
    if (settings->loss_per_million > 0)
        retransmit(path, size, from, departure);
    departure->flipped =
        size > 0 && moment_stream_strikes(&path->flip_stream, from, settings->flip_per_million);
    departure->flipped_bit =
        departure->flipped
            ? prng_below_u64(moment_stream_at(&path->flip_stream, from), (uint64_t)size * 8)
            : 0;
    path->timeline->link_mishaps += departure->lost || departure->flipped;
}
