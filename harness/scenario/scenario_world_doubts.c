/* Where the simulated world is not what the file's author is likely to think. */
#include "harness/scenario/name_set.h"
#include "harness/scenario/scenario_doubts.h"
#include "harness/scenario/scenario_file.h"
#include "harness/scenario/scenario_programs.h"
#include "server/text/quoting.h"

/* What one seed makes of the names. Empty without any. */
static struct host_set hosts_of(const struct scenario *scenario, const char *names) {
    struct prng prng;
    uint32_t order[SCENARIO_NODES_MAX];
    struct host_set set = {0};
    prng_init(&prng, 1, 1);
    name_set_shuffle(scenario, &prng, order);
    bool is_known = names == NULL || name_set_resolve(scenario, names, &prng, order, &set, NULL);
    CHECK(is_known); /* the loader has checked them */
    return set;
}

static uint32_t count_nodes(const struct scenario *scenario, const struct host_set *set) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < scenario->cluster.node_count; i++)
        count += host_set_has(set, i);
    return count;
}

/* --- faults ----------------------------------------------------------------------------------- */

static bool parts_nobody(const struct scenario *scenario, const struct scenario_fault *fault) {
    uint32_t sides = 0, nodes = 0;
    bool has_rest = false;
    for (uint32_t i = 0; i < fault->group_count; i++) {
        struct host_set side = hosts_of(scenario, fault->groups[i]);
        sides += host_set_count(&side) > 0;
        nodes += count_nodes(scenario, &side);
        has_rest |= side.rest;
    }
    return fault->group_count > 0 && sides + (has_rest && nodes < scenario->cluster.node_count) < 2;
}

static bool hits_nobody(const struct scenario *scenario, const struct scenario_fault *fault) {
    struct host_set hosts = hosts_of(scenario, fault->nodes);
    return fault->nodes != NULL && !fault->when.is_set && !host_set_has(&hosts, HOST_MASTER) &&
           count_nodes(scenario, &hosts) == 0 && !fault_hits_clients(scenario, fault->kind, &hosts);
}

static void doubt_fault(const struct scenario *scenario, uint32_t index, struct buffer *to) {
    const struct scenario_fault *fault = &scenario->faults[index];
    if (parts_nobody(scenario, fault))
        append_format(to, "faults[%u].groups: only one of them has hosts, so it does nothing\n",
                      index);
    if (hits_nobody(scenario, fault))
        append_format(to,
                      "faults[%u].nodes: names no node, so this %s does nothing: to stop clients, "
                      "write a pause or a partition\n",
                      index, fault_kind_name(fault->kind));
}

/* --- the network ------------------------------------------------------------------------------ */

bool scenario_is_first_of_datacentre(const struct scenario_cluster *cluster, uint32_t node) {
    uint32_t first = 0;
    while (strcmp(cluster->nodes[first].datacentre, cluster->nodes[node].datacentre) != 0)
        first++;
    return first == node && cluster->nodes[node].datacentre[0] != 0;
}

/* A file with one latency for all links, or with measured ones, has forgotten none. */
static void doubt_distances(const struct scenario *scenario, struct buffer *to) {
    const struct scenario_cluster *cluster = &scenario->cluster;
    const struct network_file *network = scenario->file->network;
    if (scenario->measured_links != NULL ||
        (scenario->datacentre_link_count == 0 && network != NULL && network->link != NULL &&
         network->link->latency != NULL))
        return;
    for (uint32_t i = 0; i < cluster->node_count; i++) {
        for (uint32_t j = 0; j < cluster->node_count && scenario_is_first_of_datacentre(cluster, i);
             j++) {
            const char *from = cluster->nodes[i].datacentre, *other = cluster->nodes[j].datacentre;
            if (i == j || !scenario_is_first_of_datacentre(cluster, j) ||
                scenario_link_between(scenario, from, other) != NULL)
                continue;
            append_format(to,
                          "network.datacentres: has no link from %s to %s, so they are as close "
                          "as the hosts within one data centre: add one\n",
                          from, other);
            return;
        }
    }
}

static void doubt_bandwidths(const struct scenario *scenario, struct buffer *to) {
    for (uint32_t i = 0; i < scenario->datacentre_link_count; i++) {
        const struct datacentre_link_file *file = &scenario->file->network->datacentres[i];
        if (file->link->bandwidth != NULL && file->shared == NULL)
            append_format(to,
                          "network.datacentres[%u]: each pair of hosts gets this whole bandwidth: "
                          "write shared: true for one line that all share, or shared: false\n",
                          i);
    }
}

/* --- keys ------------------------------------------------------------------------------------- */

/* A keyspace's prefix may reach into the numbers of a group's keys. A program may use any key. */
static bool may_use(const struct scenario *scenario, const struct client_group *group,
                    const struct keyspace_config *keyspace) {
    struct bytes prefix = bytes_of_text(group->key_prefix);
    if (group->program.words != NULL ||
        scenario_keyspace_at(&scenario->cluster, scenario_scope_of(group)) == keyspace)
        return true;
    bool may = keyspace->prefix.size > prefix.size && bytes_start_with(keyspace->prefix, prefix);
    for (size_t i = prefix.size; may && i < keyspace->prefix.size; i++)
        may = keyspace->prefix.data[i] >= '0' && keyspace->prefix.data[i] <= '9';
    return may;
}

static void doubt_keyspace(const struct scenario *scenario, const struct keyspace_config *keyspace,
                           struct buffer *to) {
    for (uint32_t i = 0; i < scenario->group_count; i++) {
        if (may_use(scenario, &scenario->groups[i], keyspace))
            return;
    }
    append_format(to, "cluster.keyspaces: no client uses the keys that begin with '");
    append_one_line(to, keyspace->prefix);
    append_format(to, "', so their settings are not tested: give a group that key_prefix%s\n",
                  keyspace->database != SCOPE_ALL_DATABASES ? " and database" : "");
}

static void doubt_spelling(const struct scenario *scenario, struct buffer *to) {
    for (uint32_t i = 0; i < scenario->group_count && !scenario->groups[i].audits; i++) {
        const struct client_group *group = &scenario->groups[i];
        if (group->program.words == NULL &&
            scenario_spelling_of_group(scenario, group) != scenario->spelling)
            append_format(to,
                          "clients[%u]: uses strings, because DSET or the old program would meet "
                          "its hashes and sets: leave those out, or set linearizable: true\n",
                          i);
    }
}

void scenario_append_world_doubts(const struct scenario *scenario, struct buffer *to) {
    for (uint32_t i = 0; i < scenario->fault_count; i++)
        doubt_fault(scenario, i, to);
    doubt_distances(scenario, to);
    doubt_bandwidths(scenario, to);
    /* A file that lists its operations names each key on purpose. */
    uint32_t keyspaces = scenario->operation_count > 0 ? 0 : scenario->cluster.node.keyspace_count;
    for (uint32_t i = 1; i < keyspaces; i++)
        doubt_keyspace(scenario, &scenario->cluster.keyspaces[i], to);
    doubt_spelling(scenario, to);
}
