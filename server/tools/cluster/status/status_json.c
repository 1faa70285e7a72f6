#include "server/procedures/view/cluster_versions.h"
#include "server/text/json_values.h"
#include "server/tools/cluster/status/status_centres.h"
#include "server/tools/cluster/status/status_keyspaces.h"
#include "server/tools/cluster/status/status_screen.h"
#include "server/tools/cluster/status/status_waits.h"

/* A field of the node's INFO; empty when it does not answer. */
static json_t *info_field(const struct node_answer *answer, struct info_value value) {
    return json_of_text(answer->kind == NODE_ANSWERED ? info_word(value) : "");
}

/* Null when the node does not tell it. */
static json_t *info_count(struct info_value value) {
    return json_of_known(value.text != NULL, value.number);
}

static json_t *describe_slowness(const struct node_answer *answer) {
    bool is_told = answer->kind == NODE_ANSWERED && answer->info.is_slow.text != NULL;
    return is_told ? json_boolean(answer->info.is_slow.number == 1) : json_null();
}

static json_t *describe_disk_time(const struct node_view *node) {
    return node != NULL && node->disk_growth > 0 ? json_of_count(node->disk_lasts_seconds)
                                                 : json_null();
}

static json_t *describe_node(const struct node_view *node, const struct node_answer *answer) {
    uint32_t spoken = cluster_versions_spoken(answer);
    return JSON_OBJECT_OF(
        {"name", json_of_text(node->name)}, {"address", json_of_text(node->address)},
        {"rack", json_of_text(node->rack)}, {"datacentre", json_of_text(node->datacentre)},
        {"state", json_of_text(node_state_name(node->state))},
        {"problem", json_of_text(node->problem)},
        {"expiry_waits_for", info_field(answer, answer->info.expiry_waits_for)},
        {"clock_warning", info_field(answer, answer->info.clock_warning)},
        {"slow", describe_slowness(answer)}, {"share", json_of_decimal(node->share / 10000.0, 4)},
        {"bytes", json_of_known(node->answers, node->bytes)},
        {"keys", json_of_known(node->answers, node->keys)},
        {"clients", json_of_known(node->answers, node->clients)},
        {"uptime_seconds", json_of_known(node->answers, node->uptime_seconds)},
        {"hints_kept", json_of_known(node->answers, node->hints_kept)},
        {"hints_due", json_of_count(node->hints_due)},
        {"partitions_to_fetch", json_of_known(node->answers, node->not_held)},
        {"partitions_to_compare", json_of_known(node->answers, node->differing)},
        {"filled_percent", json_of_known(node->answers, node->filled_percent)},
        {"filled_in_seconds", json_of_known(node->seconds_left > 0, node->seconds_left)},
        {"damages", json_of_known(node->answers, node->damages)},
        {"damages_beyond_healing", json_of_known(node->answers, node->damages_lost)},
        {"reads_wait_for", info_field(answer, answer->info.reads_wait_for)},
        {"cluster_version_supported", json_of_known(spoken != 0, spoken)},
        {"disk_growth_bytes", json_of_known(node->disk_growth > 0, node->disk_growth)},
        {"disk_lasts_seconds", describe_disk_time(node)},
        {"tree_mismatches", info_count(answer->info.tree_mismatches)},
        {"partitions_with_losses", info_count(answer->info.partitions_with_losses)},
        {"blocks_unreadable", info_count(answer->info.blocks_unreadable)},
        {"blocks_bad", info_count(answer->info.blocks_bad)},
        {"values_set_aside", info_count(answer->info.values_set_aside)},
        {"tree_timeouts", info_count(answer->info.tree_timeouts)},
        {"trees_to_repair", info_count(answer->info.trees_to_repair)},
        {"leaves_to_repair", info_count(answer->info.leaves_to_repair)},
        {"scrubs", info_count(answer->info.scrubs)},
        {"partitions_to_scrub", info_count(answer->info.partitions_to_scrub)},
        {"checkpoints", info_count(answer->info.checkpoints)});
}

static json_t *describe_centres(const struct cluster_view *view,
                                const struct keyspace_verdict *keyspace, enum loss loss) {
    struct centre_stops stops = status_centres_find(view, keyspace, loss);
    json_t *shares = json_object();
    for (uint32_t i = 0; i < stops.list.count; i++)
        json_set(
            shares, stops.list.items[i].name,
            json_of_decimal((double)stops.list.items[i].partitions / view->partition_count, 4));
    LIST_DEINIT(&stops.list);
    return shares;
}

static json_t *describe_loss(const struct cluster_view *view, const struct tolerance *tolerance,
                             enum failure_unit unit) {
    bool is_lost = tolerance->failures == 0;
    double stopped = is_lost ? (double)tolerance->partitions / view->partition_count : 0.0;
    json_t *without = json_array();
    for (uint32_t i = 0; i < tolerance->failures; i++)
        json_add(without, json_of_text(cluster_unit_name(view, unit, tolerance->units[i])));
    return JSON_OBJECT_OF({"may_fail", json_of_count(is_lost ? 0 : tolerance->failures - 1)},
                          {"without", without}, {"stopped", json_of_decimal(stopped, 4)});
}

static json_t *describe_keyspace(const struct cluster_view *view,
                                 const struct keyspace_verdict *keyspace) {
    static const char *const UNIT_NAMES[FAILURE_UNITS] = {"node", "host", "rack", "datacentre"};
    static const char *const LOSS_NAMES[LOSSES] = {"reads", "writes", "data"};
    json_t *failures = json_array();
    for (enum failure_unit unit = 0; unit < FAILURE_UNITS; unit++) {
        if (!view->has_unit[unit])
            continue;
        json_t *failure = JSON_OBJECT_OF({"of", json_of_text(UNIT_NAMES[unit])});
        for (uint32_t loss = 0; loss < LOSSES; loss++)
            json_set(failure, LOSS_NAMES[loss],
                     describe_loss(view, &keyspace->now[unit][loss], unit));
        json_add(failures, failure);
    }
    json_t *described =
        JSON_OBJECT_OF({"name", json_of_bytes(keyspace->config.name)}, {"failures", failures},
                       {"partitions_with_losses", json_of_count(keyspace->lost_partitions)});
    if (keyspace->config.database != SCOPE_ALL_DATABASES)
        json_set(described, "database",
                 json_of_count(keyspace->config.database - SCOPE_DATABASE_0));
    if (keyspace->config.centres.count > 0)
        json_set(described, "stopped_in",
                 JSON_OBJECT_OF({"reads", describe_centres(view, keyspace, LOSES_READS)},
                                {"writes", describe_centres(view, keyspace, LOSES_WRITES)}));
    json_set(described, "settings",
             status_keyspaces_describe(view, (uint32_t)(keyspace - view->keyspaces)));
    return described;
}

void status_json_print(const struct cluster_view *view) {
    json_t *keyspaces = json_array(), *nodes = json_array();
    for (uint32_t i = 0; i < view->keyspace_count; i++)
        json_add(keyspaces, describe_keyspace(view, &view->keyspaces[i]));
    for (uint32_t i = 0; i < view->node_count; i++) {
        uint32_t node = view->by_name[i];
        json_add(nodes, describe_node(&view->nodes[node], &view->answers[node]));
    }
    struct buffer waits = {0};
    status_waits_explain(view, &waits);
    uint32_t version = cluster_versions_in_use(view);
    json_print(JSON_OBJECT_OF(
        {"state", json_of_text(cluster_state_name(view->state))},
        {"problem", json_of_text(view->problem)}, {"cluster_id", json_of_text(view->cluster_id)},
        {"cluster_version", json_of_known(version != 0, version)},
        {"moves_wait", json_of_bytes(buffer_bytes(&view->moves_wait))},
        {"waits", json_of_lines(buffer_bytes(&waits))},
        {"differing_settings", json_of_lines(buffer_bytes(&view->settings))},
        {"map_is_stuck", json_boolean(view->map_is_stuck)}, {"keyspaces", keyspaces},
        {"nodes", nodes},
        {"disks_last_seconds", describe_disk_time(cluster_view_first_full(view))}));
    buffer_deinit(&waits);
}
