#include "harness/scenario/scenario_names.h"

#include "harness/scenario/name_set.h"

#include <ctype.h>
#include <stdio.h>

const char *scenario_fault_of_node_name(const char *name) {
    static const char *const TERMS[] = {"all", "rest", "random", "clients", "harness"};
    size_t size = strspn(name, "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-");
    if (size == 0 || size > SCENARIO_NAME_MAX || name[size] != 0)
        return "is no name for a simulated node: use 1 to 63 letters, digits and ._-";
    for (size_t i = 0; i < sizeof TERMS / sizeof TERMS[0]; i++) {
        if (strcmp(TERMS[i], name) == 0)
            return "has a meaning of its own in a scenario";
    }
    return NULL;
}

void scenario_load_names(struct loader *loader, const struct cluster_file *file) {
    struct scenario_cluster *cluster = &loader->scenario->cluster;
    if (file->names_count > 0 && file->names_count != cluster->node_count)
        loader_refuse(loader, "nodes", "is %u, and %u nodes are named", cluster->node_count,
                      file->names_count);
    for (uint32_t i = 0; i < file->names_count && !loader->failed; i++) {
        const char *fault = scenario_fault_of_node_name(file->names[i]);
        if (fault != NULL)
            loader_refuse(loader, "names", "'%.80s' %s", file->names[i], fault);
        (void)snprintf(cluster->nodes[i].name, sizeof cluster->nodes[i].name, "%s", file->names[i]);
    }
}

static bool is_taken(const struct scenario *scenario, uint32_t node) {
    const char *name = scenario->cluster.nodes[node].name;
    char other[2 * SCENARIO_NAME_MAX];
    bool taken = false;
    for (uint32_t i = 0; i < scenario->group_count; i++)
        taken |= strcmp(scenario->groups[i].name, name) == 0;
    for (uint32_t host = node + 1, hosts = scenario_host_count(scenario); host < hosts; host++) {
        scenario_host_name(scenario, host, other);
        taken |= strcmp(other, name) == 0;
    }
    return taken;
}

void scenario_check_names(struct loader *loader) {
    const struct scenario *scenario = loader->scenario;
    const struct cluster_file *file = scenario->file->cluster;
    loader_enter(loader, "cluster");
    for (uint32_t i = 0; file != NULL && i < file->names_count && !loader->failed; i++) {
        if (is_taken(scenario, i))
            loader_refuse(loader, "names",
                          "'%s' is also the name of another node, a client or a group of clients",
                          file->names[i]);
    }
}

const char *scenario_fault_of_key_prefix(struct bytes prefix) {
    for (size_t i = 0; i < prefix.size; i++) {
        if (!isalnum(prefix.data[i]) && strchr(":._-{}/", prefix.data[i]) == NULL)
            return "has other bytes than letters, digits and :._-{}/";
    }
    return prefix.size > 64 ? "is longer than 64 bytes" : NULL;
}
