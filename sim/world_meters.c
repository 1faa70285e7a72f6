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

static struct duration busy_time_of_interface(const struct world *world, uint32_t host) {
    const struct network_port *port = &world->network.ports[world->network.ports[host].interface];
    struct instant now = world_now(world);
    return busier(meter_worked(&port->sending, now), &port->receiving, now);
}

uint32_t world_busiest_link(const struct world *world, uint32_t host, uint32_t hosts) {
    const struct network_port *port = &world->network.ports[host];
    uint64_t most = busy_time_of_interface(world, host).nanoseconds;
    uint32_t busiest = WORLD_NO_HOST;
    for (uint32_t to = 0; to < min_u32(port->path_count, hosts); to++) {
        if (port->paths[to] == NULL)
            continue;
        struct duration busy = meter_worked(network_path_line(port->paths[to]), world_now(world));
        if (busy.nanoseconds > most) {
            most = busy.nanoseconds;
            busiest = to;
        }
    }
    return busiest;
}

static struct duration busy_time_of_network(const struct world *world, uint32_t host) {
    uint32_t to = world_busiest_link(world, host, world->host_count);
    if (to == WORLD_NO_HOST)
        return busy_time_of_interface(world, host);
    return meter_worked(network_path_line(world->network.ports[host].paths[to]), world_now(world));
}

struct duration world_disk_capacity_used(const struct world *world, uint32_t host) {
    struct duration most = {0};
    for (enum disk_meter meter = 0; meter < DISK_METERS; meter++) {
        if (meter != METER_WRITES)
            most = busier(most, &world->hosts[host]->disk.meters[meter], world_now(world));
    }
    return most;
}

struct duration world_busy_time(const struct world *world, uint32_t host, enum resource resource) {
    CHECK(host < world->host_count);
    struct instant now = world_now(world);
    if (resource == RESOURCE_PROCESSOR)
        return meter_worked(&world->hosts[host]->processor, now);
    if (resource == RESOURCE_NETWORK)
        return busy_time_of_network(world, host);
    return busier(world_disk_capacity_used(world, host),
                  &world->hosts[host]->disk.meters[METER_WRITES], now);
}

uint64_t world_bytes_sent(const struct world *world, uint32_t from, uint32_t to) {
    const struct network_port *port = &world->network.ports[from];
    return to < port->path_count && port->paths[to] != NULL ? port->paths[to]->bytes : 0;
}

void world_watch_saturation(struct world *world, void *context, saturation_watch *watch) {
    world->timeline.saturation_context = context;
    world->timeline.on_saturation = watch;
}
