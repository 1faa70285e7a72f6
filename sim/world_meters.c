#include "sim/world_meters.h"

#include "engine/base/min_max.h"
#include "sim/world_internal.h"

void world_restart_meters(struct world *world) {
    struct instant now = world_now(world);
    for (uint32_t host = 0; host < world->host_count; host++) {
        struct network_port *port = &world->network.ports[host];
        meter_restart(&world->hosts[host]->processor, now);
        for (enum disk_meter meter = 0; meter < DISK_METERS; meter++)
            meter_restart(&world->hosts[host]->disk.meters[meter], now);
        meter_restart(&port->sending, now);
        meter_restart(&port->receiving, now);
        for (uint32_t to = 0; to < port->path_count; to++) {
            if (port->paths[to] != NULL)
                meter_restart(network_path_line(port->paths[to]), now);
        }
    }
}

static struct duration busier(struct duration most, const struct meter *meter, struct instant now) {
    return (struct duration){max_u64(most.nanoseconds, meter_worked(meter, now).nanoseconds)};
}

static struct duration busy_time_of_port(const struct network_port *port, struct instant now) {
    struct duration most = busier(meter_worked(&port->sending, now), &port->receiving, now);
    for (uint32_t to = 0; to < port->path_count; to++) {
        if (port->paths[to] != NULL)
            most = busier(most, network_path_line(port->paths[to]), now);
    }
    return most;
}

struct duration world_busy_time(const struct world *world, uint32_t host, enum resource resource) {
    CHECK(host < world->host_count);
    struct instant now = world_now(world);
    struct duration most = {0};
    if (resource == RESOURCE_PROCESSOR)
        return meter_worked(&world->hosts[host]->processor, now);
    if (resource == RESOURCE_NETWORK)
        return busy_time_of_port(&world->network.ports[host], now);
    for (enum disk_meter meter = 0; meter < DISK_METERS; meter++)
        most = busier(most, &world->hosts[host]->disk.meters[meter], now);
    return most;
}

uint64_t world_bytes_sent(const struct world *world, uint32_t from, uint32_t to) {
    const struct network_port *port = &world->network.ports[from];
    return to < port->path_count && port->paths[to] != NULL ? port->paths[to]->bytes : 0;
}

void world_watch_saturation(struct world *world, void *context, saturation_watch *watch) {
    world->timeline.saturation_context = context;
    world->timeline.on_saturation = watch;
}
