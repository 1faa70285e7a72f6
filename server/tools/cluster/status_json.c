#include "server/tools/cluster/change_print.h"
#include "server/tools/cluster/cluster_versions.h"
#include "server/tools/cluster/status_screen.h"

#include <string.h>

static void print_text(const char *name, const char *text) {
    printf("\"%s\":", name);
    client_print_json(text, strlen(text));
}

/* A field of the node's INFO; empty when it does not answer. */
static void print_info(const char *name, const struct node_answer *answer) {
    char text[512] = "";
    if (answer->kind == NODE_ANSWERED)
        (void)info_text(answer->info, name, text, sizeof text);
    print_text(name, text);
}

static void print_node(const struct node_view *node, const struct node_answer *answer) {
    putchar('{');
    print_text("name", node->name);
    putchar(',');
    print_text("address", node->address);
    putchar(',');
    print_text("rack", node->rack);
    putchar(',');
    print_text("datacentre", node->datacentre);
    putchar(',');
    print_text("state", node_state_name(node->state));
    putchar(',');
    print_text("problem", node->problem);
    putchar(',');
    print_info("expiry_waits_for", answer);
    putchar(',');
    print_info("clock_warning", answer);
    printf(",\"share\":%.4f", node->share / 10000.0);
    client_print_json_figure("bytes", node->answers, node->bytes);
    client_print_json_figure("keys", node->answers, node->keys);
    client_print_json_figure("clients", node->answers, node->clients);
    client_print_json_figure("uptime_seconds", node->answers, node->uptime_seconds);
    client_print_json_figure("hints_kept", node->answers, node->hints_kept);
    client_print_json_figure("hints_due", true, node->hints_due);
    client_print_json_figure("partitions_to_fetch", node->answers, node->not_held);
    client_print_json_figure("partitions_to_compare", node->answers, node->differing);
    client_print_json_figure("filled_percent", node->answers, node->filled_percent);
    client_print_json_figure("filled_in_seconds", node->seconds_left > 0, node->seconds_left);
    client_print_json_figure("damages", node->answers, node->damages);
    client_print_json_figure("damages_beyond_healing", node->answers, node->damages_lost);
    putchar(',');
    print_info("reads_wait_for", answer);
    uint32_t spoken = cluster_versions_spoken(answer);
    client_print_json_figure("cluster_version_supported", spoken != 0, spoken);
    putchar('}');
}

/* As release 0.1 had it: what the node that was asked believes, and each member's own figures. */
static void print_member(const struct cluster_view *view, uint32_t member) {
    const struct node_view *node = &view->nodes[member];
    bool is_seen = map_number(view->lists.members->element[member], "reached") != 0;
    putchar('{');
    print_text("name", node->name);
    putchar(',');
    print_text("address", node->address);
    printf(",\"seen_alive\":%s,\"answers\":%s", is_seen ? "true" : "false",
           node->answers ? "true" : "false");
    client_print_json_figure("uptime_seconds", node->answers, node->uptime_seconds);
    client_print_json_figure("keys", node->answers, node->keys);
    client_print_json_figure("hints_pending", node->answers, node->hints_kept);
    client_print_json_figure("clients", node->answers, node->clients);
    client_print_json_figure("incarnation", node->answers,
                             info_number(view->answers[member].info, "incarnation"));
    putchar('}');
}

/* "reads":{"may_fail":1,"without":["n1","n2"],"stopped":0} */
static void print_loss(const struct cluster_view *view, const struct tolerance *tolerance,
                       enum failure_unit unit, enum loss loss) {
    static const char *const NAMES[LOSSES] = {"reads", "writes", "data"};
    bool is_lost = tolerance->failures == 0;
    printf(",\"%s\":{\"may_fail\":%u,\"without\":[", NAMES[loss],
           is_lost ? 0 : tolerance->failures - 1);
    for (uint32_t i = 0; i < tolerance->failures; i++) {
        const char *name = cluster_unit_name(view, unit, tolerance->units[i]);
        fputs(i > 0 ? "," : "", stdout);
        client_print_json(name, strlen(name));
    }
    printf("],\"stopped\":%.4f}",
           is_lost ? (double)tolerance->partitions / view->partition_count : 0.0);
}

static void print_keyspace(const struct cluster_view *view, const struct keyspace_view *keyspace) {
    static const char *const NAMES[FAILURE_UNITS] = {"node", "host", "rack", "datacentre"};
    fputs("{\"name\":", stdout);
    client_print_json((const char *)keyspace->config.name.data, keyspace->config.name.size);
    fputs(",\"failures\":[", stdout);
    for (uint32_t unit = 0; unit < FAILURE_UNITS; unit++) {
        if (!view->has_unit[unit])
            continue;
        printf("%s{\"of\":\"%s\"", unit > 0 ? "," : "", NAMES[unit]);
        for (uint32_t loss = 0; loss < LOSSES; loss++)
            print_loss(view, &keyspace->now[unit][loss], (enum failure_unit)unit, (enum loss)loss);
        putchar('}');
    }
    fputs("]}", stdout);
}

void status_json_print(const struct cluster_view *view) {
    putchar('{');
    print_text("state", cluster_state_name(view->state));
    putchar(',');
    print_text("problem", view->problem);
    putchar(',');
    print_text("cluster_id", view->cluster_id);
    uint32_t version = cluster_versions_in_use(view);
    client_print_json_figure("cluster_version", version != 0, version);
    fputs(",\"moves_wait\":", stdout);
    client_print_json((const char *)view->moves_wait.data, view->moves_wait.size);
    change_print_json_lines("differing_settings", &view->settings);
    printf(",\"map_is_stuck\":%s", view->map_is_stuck ? "true" : "false");
    fputs(",\"keyspaces\":[", stdout);
    for (uint32_t i = 0; i < view->keyspace_count; i++) {
        fputs(i > 0 ? "," : "", stdout);
        print_keyspace(view, &view->keyspaces[i]);
    }
    fputs("],\"nodes\":[", stdout);
    for (uint32_t i = 0; i < view->node_count; i++) {
        fputs(i > 0 ? "," : "", stdout);
        print_node(&view->nodes[view->by_name[i]], &view->answers[view->by_name[i]]);
    }
    fputs("],\"members\":[", stdout);
    for (uint32_t i = 0; i < view->node_count; i++) {
        fputs(i > 0 ? "," : "", stdout);
        print_member(view, i);
    }
    puts("]}");
}
