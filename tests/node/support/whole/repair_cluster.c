#include "tests/node/support/whole/repair_cluster.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

void repair_cluster_no_repair(struct node_config *config) {
    config->read_repair = false;
}

void repair_cluster_handoff_only(struct node_config *config) {
    config->read_repair = false;
    config->handoff_interval = duration_of_milliseconds(200);
}

struct small_cluster *repair_cluster_create(uint32_t nodes, bool sloppy, bool strict,
                                            void (*configure)(struct node_config *config)) {
    struct small_cluster_options options = {.nodes = nodes,
                                            .n = 3,
                                            .r = 2,
                                            .w = 2,
                                            .sloppy = sloppy,
                                            .strict = strict,
                                            .configure = configure};
    struct small_cluster *cluster = small_cluster_create(&options);
    small_cluster_start_all(cluster);
    return cluster;
}

void repair_cluster_set_keys(struct small_cluster *cluster, uint32_t node, uint32_t from,
                             uint32_t to, const char *value) {
    for (uint32_t i = from; i < to; i++) {
        char key[16];
        (void)snprintf(key, sizeof key, "key:%u", i);
        assert_string_equal(small_cluster_ask(cluster, node, "SET", key, value, NULL), "+OK");
    }
}

bool repair_cluster_local_has(struct small_cluster *cluster, uint32_t node, const char *key,
                              const char *value) {
    const char *reply = small_cluster_ask(cluster, node, "DLOCAL", key, NULL);
    return strstr(reply, value) != NULL;
}

uint64_t repair_cluster_pending_hints(struct small_cluster *cluster, uint32_t nodes) {
    uint64_t pending = 0;
    for (uint32_t i = 0; i < nodes; i++)
        pending += small_cluster_node(cluster, i) == NULL
                       ? 0
                       : small_cluster_figures(cluster, i).hints_pending;
    return pending;
}

void repair_cluster_repairs_often(struct node_config *config) {
    config->partition_count = 8;
    config->request_timeout = duration_of_milliseconds(500);
    config->handoff_interval = duration_of_milliseconds(500);
    config->anti_entropy_interval = duration_of_seconds(1);
}
