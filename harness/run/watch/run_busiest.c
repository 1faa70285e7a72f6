/* Which resource was nearest to limiting the load, among those of nodes, clients and links. */
#include "harness/run/run_internal.h"

#include "sim/world_meters.h"

#include <stdio.h>

static const char *datacentre_of(const struct run *run, uint32_t host) {
    const struct scenario_cluster *cluster = &run->scenario->cluster;
    return host < cluster->node_count ? cluster->nodes[host].datacentre
                                      : run->clients[host - cluster->node_count].datacentre;
}

/* Empty for a client, and for a node without `host`. */
static const char *machine_of(const struct run *run, uint32_t host) {
    const struct scenario_cluster *cluster = &run->scenario->cluster;
    return host < cluster->node_count ? cluster->nodes[host].host : "";
}

void run_name_resource(const struct run *run, uint32_t host, enum resource resource,
                       char name[RESOURCE_NAME_SIZE]) {
    char own[2 * SCENARIO_NAME_MAX], other[2 * SCENARIO_NAME_MAX];
    uint32_t to = run->saturations[host][resource].busiest_link;
    scenario_host_name(run->scenario, host, own);
    if (resource != RESOURCE_NETWORK || (to == WORLD_NO_HOST && machine_of(run, host)[0] == 0)) {
        (void)snprintf(name, RESOURCE_NAME_SIZE, "%s of %s", RESOURCE_FIGURES[resource].name, own);
    } else if (to == WORLD_NO_HOST) {
        (void)snprintf(name, RESOURCE_NAME_SIZE, "network of host %s", machine_of(run, host));
    } else if (world_link(run->world, host, to)->line != 0) {
        (void)snprintf(name, RESOURCE_NAME_SIZE, "line from %s to %s", datacentre_of(run, host),
                       datacentre_of(run, to));
    } else {
        scenario_host_name(run->scenario, to, other);
        (void)snprintf(name, RESOURCE_NAME_SIZE, "link from %s to %s", own, other);
    }
}

static void consider(const struct run *run, uint32_t host, enum resource resource,
                     struct duration busy, struct busiest_resource *busiest) {
    uint32_t share = run_share_of_load(run, busy);
    if (share <= busiest->per_million && busiest->name[0] != 0)
        return;
    busiest->per_million = share;
    busiest->resource = resource;
    run_name_resource(run, host, resource, busiest->name);
}

void run_measure_busiest(struct run *run) {
    uint32_t hosts = run->scenario->cluster.node_count + run->client_count;
    for (uint32_t host = 0; host < hosts; host++) {
        run->saturations[host][RESOURCE_NETWORK].busiest_link =
            world_busiest_link(run->world, host, hosts);
        for (enum resource resource = 0; resource < RESOURCES; resource++) {
            struct duration busy = world_busy_time(run->world, host, resource);
            consider(run, host, resource, busy, &run->busiest_with_syncs);
            if (resource == RESOURCE_DISK)
                busy = world_disk_capacity_used(run->world, host);
            consider(run, host, resource, busy, &run->busiest);
        }
    }
}

static bool has_closed_loop(const struct scenario *scenario) {
    for (uint32_t i = 0; i < scenario->group_count; i++) {
        if (client_group_is_load(&scenario->groups[i]) && scenario->groups[i].rate_millis == 0)
            return true;
    }
    return false;
}

/* With group commit a disk syncs nearly all the time at a small part of the writes that it can
 * take. Its syncs limit only clients that wait for replies before they send more. */
struct busiest_resource run_busiest(const struct run *run, bool misses_rate, bool is_overloaded) {
    bool clients_wait = has_closed_loop(run->scenario) || misses_rate;
    return clients_wait && !is_overloaded ? run->busiest_with_syncs : run->busiest;
}
