#include "sim/world_load.h"

#include "sim/world_internal.h"

void world_spend(struct world *world, uint32_t host, struct duration time) {
    CHECK(host < world->host_count);
    world->hosts[host]->spent.nanoseconds += time.nanoseconds;
}

void world_set_memory_short(struct world *world, uint32_t host, bool is_short) {
    CHECK(host < world->host_count);
    world->hosts[host]->memory_is_short = is_short;
}

uint64_t world_events_waiting(const struct world *world, uint32_t host) {
    CHECK(host < world->host_count);
    return simulated_host_waiting(world->hosts[host]);
}
