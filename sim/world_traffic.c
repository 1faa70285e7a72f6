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

uint64_t world_disk_used(const struct world *world, uint32_t host) {
    return world->hosts[host]->disk.used_bytes;
}

uint32_t world_host_beyond(const struct world *world, uint32_t host, struct link_id link) {
    return network_host_beyond(&world->network, host, link);
}
