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
    return last;
}

struct instant world_last_completion(const struct world *world, uint32_t host) {
    struct instant last = world_now(world);
    for (const struct disk_operation *operation = world->hosts[host]->disk.first; operation != NULL;
         operation = operation->next)
        last = instant_later(last, operation->done);
    return last;
}
