#include "engine/data/object/causal.h"

static const uint64_t WALL_MILLISECONDS_MAX = (uint64_t)1 << 47;
static const uint64_t OBSERVED_AHEAD_MILLISECONDS_MAX = 24 * 60 * 60 * 1000;

/* Wall times past the year 6400 are clamped, so that a timestamp always has a successor. */
static uint64_t physical_part(struct wall_time wall) {
    uint64_t milliseconds =
        wall.milliseconds < WALL_MILLISECONDS_MAX ? wall.milliseconds : WALL_MILLISECONDS_MAX;
    return milliseconds << TIMESTAMP_LOGICAL_BITS;
}

struct timestamp timestamp_of(struct wall_time wall, uint64_t milliseconds_later) {
    return (struct timestamp){
        physical_part((struct wall_time){wall.milliseconds + milliseconds_later})};
}

uint64_t timestamp_lead(struct timestamp at, struct wall_time wall) {
    uint64_t milliseconds = at.value >> TIMESTAMP_LOGICAL_BITS;
    return milliseconds > wall.milliseconds ? milliseconds - wall.milliseconds : 0;
}

struct timestamp logical_clock_tick(struct logical_clock *clock, struct wall_time wall) {
    uint64_t physical = physical_part(wall);
    uint64_t successor = clock->last.value + 1;
    clock->last.value = physical > successor ? physical : successor;
    return clock->last;
}

void logical_clock_observe(struct logical_clock *clock, struct timestamp seen,
                           struct wall_time wall) {
    uint64_t now = physical_part(wall);
    uint64_t limit = (now > clock->floor.value ? now : clock->floor.value) +
                     (OBSERVED_AHEAD_MILLISECONDS_MAX << TIMESTAMP_LOGICAL_BITS);
    if (seen.value <= limit && seen.value > clock->last.value)
        clock->last = seen;
}

void logical_clock_raise_floor(struct logical_clock *clock, struct timestamp floor) {
    if (floor.value <= clock->floor.value ||
        floor.value >> TIMESTAMP_LOGICAL_BITS >= WALL_MILLISECONDS_MAX)
        return;
    clock->floor = floor;
    if (floor.value > clock->last.value)
        clock->last = floor;
}

struct timestamp logical_clock_tick_behind(struct logical_clock *clock, struct timestamp seen,
                                           struct wall_time wall) {
    logical_clock_observe(clock, seen, wall);
    struct timestamp next = logical_clock_tick(clock, wall);
    if (next.value <= seen.value && seen.value < UINT64_MAX)
        next.value = seen.value + 1;
    return next;
}

struct timestamp logical_clock_follow(struct logical_clock *clock, struct timestamp seen,
                                      struct wall_time wall) {
    struct timestamp next = {seen.value < UINT64_MAX ? seen.value + 1 : seen.value};
    logical_clock_observe(clock, next, wall);
    return next;
}

uint64_t actor_new(struct wall_time born, uint64_t random) {
    return (born.milliseconds / 1000 + 1) << 32 | (uint32_t)random;
}

struct timestamp actor_birth(uint64_t actor) {
    return (struct timestamp){(actor >> 32) * 1000 << TIMESTAMP_LOGICAL_BITS};
}
