#include "sim/world_traffic.h"

#include "sim/world_internal.h"

struct instant world_last_arrival(const struct world *world) {
    struct instant last = world_now(world);
    for (const struct connection *connection = world->network.first; connection != NULL;
         connection = connection->next) {
        for (uint32_t side = 0; side < 2; side++) {
            for (const struct segment *segment = connection->streams[side].in_flight.first;
                 segment != NULL; segment = segment->next)
                last = instant_later(last, segment->arrives);
        }
    }
    /* Bytes occupy their path even if their connection has died since. */
    for (uint32_t host = 0; host < world->network.port_count; host++) {
        const struct network_port *port = &world->network.ports[host];
        for (uint32_t i = 0; i < port->path_count; i++) {
            if (port->paths[i] != NULL)
                last = instant_later(last, port->paths[i]->free_at);
        }
    }
    return last;
}

struct instant world_last_completion(const struct world *world, uint32_t host) {
    struct instant last = world_now(world);
    for (const struct disk_operation *operation = world->hosts[host]->disk.first; operation != NULL;
         operation = operation->next)
        last = instant_later(last, operation->done);
    return last;
}

struct disk_accidents world_disk_accidents(const struct world *world, uint32_t host) {
    return world->hosts[host]->disk.accidents;
}

bool world_disk_has_spoilt(const struct world *world, uint32_t host, struct file_id file,
                           uint64_t offset) {
    return simulated_disk_has_spoilt(&world->hosts[host]->disk, file, offset, UINT64_MAX);
}

uint64_t world_link_mishaps(const struct world *world) {
    return world->timeline.link_mishaps;
}

uint64_t world_disk_mishaps(const struct world *world) {
    uint64_t count = world->timeline.disk_mishaps;
    for (uint32_t i = 0; i < world->host_count; i++) {
        const struct disk_accidents *accidents = &world->hosts[i]->disk.accidents;
        count += accidents->in_tables + accidents->elsewhere;
    }
    return count;
}

uint64_t world_disk_used(const struct world *world, uint32_t host) {
    return world->hosts[host]->disk.used_bytes;
}

uint32_t world_host_beyond(const struct world *world, uint32_t host, struct link_id link) {
    return network_host_beyond(&world->network, host, link);
}

bool world_host_has_power(const struct world *world, uint32_t host) {
    return world->network.ports[host].powered;
}

struct duration world_disk_time(const struct world *world, uint32_t host) {
    return meter_worked(&world->hosts[host]->disk.under_way, world_now(world));
}

uint64_t world_disk_reads(const struct world *world) {
    return world->timeline.disk_reads;
}

void world_redraw_latencies(struct world *world) {
    world->timeline.latency_round++;
}
