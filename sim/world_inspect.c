#include "sim/world_inspect.h"

#include "sim/world_internal.h"

bool world_host_is_paused(const struct world *world, uint32_t host) {
    return world->hosts[host]->paused;
}

bool world_link_is_blocked(const struct world *world, uint32_t from, uint32_t to) {
    const struct network_port *port = &world->network.ports[from];
    return to < port->path_count && port->paths[to] != NULL && port->paths[to]->settings.blocked;
}
