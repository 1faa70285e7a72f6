/* What a file says that cannot all be so. Each part may be right by itself. */
#include "harness/scenario/name_set.h"
#include "harness/scenario/scenario_units.h"

#include <stdio.h>

#define NOBODY UINT32_MAX

/* False for a set that is drawn anew at every use, or known only in the run. */
static bool resolve(struct loader *loader, const char *text, struct host_set *set) {
    struct prng prng;
    uint32_t order[SCENARIO_NODES_MAX];
    prng_init(&prng, 1, 1);
    name_set_shuffle(loader->scenario, &prng, order);
    bool is_named = text != NULL && !name_set_has_term(text, "random") &&
                    name_set_resolve(loader->scenario, text, &prng, order, set, NULL) &&
                    !host_set_has(set, HOST_MARKED) && !host_set_has(set, HOST_MASTER);
    return is_named;
}

/* The first host of both sets. */
static uint32_t common_host(const struct scenario *scenario, const struct host_set *left,
                            const struct host_set *right) {
    for (uint32_t host = 0; host < scenario_host_count(scenario); host++) {
        if (host_set_has(left, host) && host_set_has(right, host))
            return host;
    }
    return NOBODY;
}

static void check_groups(struct loader *loader, const struct scenario_fault *fault) {
    struct host_set sets[SCENARIO_PARTITION_GROUPS_MAX] = {0};
    for (uint32_t i = 0; i < fault->group_count; i++) {
        if (!resolve(loader, fault->groups[i], &sets[i]))
            continue;
        for (uint32_t j = 0; j < i; j++) {
            char name[2 * SCENARIO_NAME_MAX];
            uint32_t host = common_host(loader->scenario, &sets[i], &sets[j]);
            if (host == NOBODY)
                continue;
            scenario_host_name(loader->scenario, host, name);
            loader_refuse(loader, "groups", "%s is in two of them", name);
        }
    }
}

/* Some disk must have been copied before a copy is put back. */
static void check_rollback(struct loader *loader, const struct scenario_fault *fault) {
    const struct scenario *scenario = loader->scenario;
    for (uint32_t i = 0; i < scenario->fault_count; i++) {
        const struct scenario_fault *other = &scenario->faults[i];
        struct host_set copied = {0}, put_back = {0};
        if ((other->kind != FAULT_DISK_SNAPSHOT && other->kind != FAULT_LIVE_SNAPSHOT) ||
            (other->at.low >= fault->at.high && !fault->when.is_set))
            continue;
        if (!resolve(loader, other->nodes, &copied) || !resolve(loader, fault->nodes, &put_back) ||
            common_host(scenario, &copied, &put_back) != NOBODY)
            return;
    }
    loader_refuse(loader, "nodes", "no disk_snapshot has copied a disk of theirs before");
}

/* "all" gives what holds where nothing else is said. */
static void check_datacentres(struct loader *loader, const struct cluster_file *cluster) {
    const char *said[SCENARIO_NODES_MAX] = {0};
    for (uint32_t i = 0; cluster != NULL && i < cluster->node_settings_count; i++) {
        const struct node_settings_file *settings = &cluster->node_settings[i];
        struct host_set set = {0};
        if (settings->datacentre == NULL || strcmp(settings->nodes, "all") == 0 ||
            !resolve(loader, settings->nodes, &set))
            continue;
        loader_enter(loader, "cluster.node_settings[%u]", i);
        for (uint32_t node = 0; node < loader->scenario->cluster.node_count; node++) {
            if (!host_set_has(&set, node))
                continue;
            if (said[node] != NULL && strcmp(said[node], settings->datacentre) != 0)
                loader_refuse(loader, "datacentre", "%s stands in '%.80s' already",
                              loader->scenario->cluster.nodes[node].name, said[node]);
            said[node] = settings->datacentre;
        }
    }
}

static void check_copies(struct loader *loader, const struct cluster_file *cluster) {
    uint32_t nodes = loader->scenario->cluster.node_count;
    char most[16];
    (void)snprintf(most, sizeof most, "%u", nodes);
    loader_enter(loader, "cluster.keyspace");
    if (cluster != NULL && cluster->keyspace != NULL && cluster->keyspace->n != NULL &&
        loader->scenario->cluster.keyspaces[0].n > nodes)
        LOADER_REFUSE_AS(loader, BECAUSE(CONFIG_UNDEFINED, .suggested = most), "n",
                         "%s copies do not fit on %u nodes", cluster->keyspace->n, nodes);
    for (uint32_t i = 0; cluster != NULL && i < cluster->keyspaces_count; i++) {
        loader_enter(loader, "cluster.keyspaces[%u]", i);
        if (cluster->keyspaces[i].n != NULL && loader->scenario->cluster.keyspaces[i + 1].n > nodes)
            LOADER_REFUSE_AS(loader, BECAUSE(CONFIG_UNDEFINED, .suggested = most), "n",
                             "%s copies do not fit on %u nodes", cluster->keyspaces[i].n, nodes);
    }
}

/* The owners of a key may all be coordinators first, and what counts is the rest of them. */
static void check_coordinators(struct loader *loader) {
    const struct scenario_cluster *cluster = &loader->scenario->cluster;
    loader_enter(loader, "cluster.node_settings");
    if (scenario_count_coordinators(cluster) > 0 && scenario_has_administrators(loader->scenario))
        loader_refuse(loader, "",
                      "none can have only_coordinates when members change: the map has "
                      "no such members");
    for (uint32_t i = 0; i < cluster->node.keyspace_count; i++) {
        const struct keyspace_config *keyspace = &cluster->keyspaces[i];
        uint32_t n = keyspace->n < cluster->machine_count ? keyspace->n : cluster->machine_count;
        uint32_t left = scenario_replicas_of(cluster, keyspace);
        if (i == 0)
            loader_enter(loader, "cluster.keyspace");
        else
            loader_enter(loader, "cluster.keyspaces[%u]", i - 1);
        if (scenario_count_coordinators(cluster) > 0 &&
            (keyspace->r_place != QUORUM_ANYWHERE || keyspace->w_place != QUORUM_ANYWHERE))
            loader_refuse(loader, "",
                          "r and w must be numbers when nodes only coordinate: a data centre may "
                          "have no replica then");
        if (left < n && (keyspace->r > left || keyspace->w > left))
            loader_refuse(loader, "",
                          "r and w must not be above %u: of n = %u copies, %u may be on nodes that "
                          "only coordinate",
                          left, n, n - left);
    }
}

void scenario_refuse_contradictions(struct loader *loader, const struct scenario_file *file) {
    const struct scenario *scenario = loader->scenario;
    if (loader->failed)
        return;
    check_copies(loader, file->cluster);
    check_datacentres(loader, file->cluster);
    check_coordinators(loader);
    for (uint32_t i = 0; i < scenario->fault_count; i++) {
        loader_enter(loader, "faults[%u]", i);
        if (scenario->faults[i].kind == FAULT_PARTITION)
            check_groups(loader, &scenario->faults[i]);
        if (scenario->faults[i].kind == FAULT_DISK_ROLLBACK)
            check_rollback(loader, &scenario->faults[i]);
    }
}
