/* A node's configuration file, from the rows of the settings. Its addresses and its directory are
 * always the run's own: a scenario keeps none of those in a file that it names. */
#include "harness/real/real_internal.h"

#include "engine/base/text.h"
#include "harness/base/output.h"
#include "server/text/quoting.h"

enum { JOIN_ADDRESSES_MAX = 16 };

void real_address(struct real_port port, char address[ADDRESS_SIZE]) {
    (void)snprintf(address, ADDRESS_SIZE, "127.0.0.1:%u", port.number);
}

static void append_text(struct buffer *to, const char *key, struct bytes text, const char *end) {
    if (text.size == 0)
        return;
    append_format(to, "%s: ", key);
    append_json_bytes(to, text);
    text_append(to, end);
}

static void append_address(struct buffer *to, const char *key, struct real_port port,
                           const char *end) {
    char address[ADDRESS_SIZE];
    real_address(port, address);
    append_text(to, key, bytes_of_text(address), end);
}

/* An older program refuses keys that it does not know, so defaults are left out. A daemon takes
 * those for memory from the machine. */
static bool is_default(const struct setting_row *row, const void *config, const void *usual) {
    return setting_is_equal(row, config, usual) && strcmp(row->key, "memory") != 0 &&
           strcmp(row->key, "cache") != 0;
}

static void append_settings(struct buffer *to, const char *section,
                            const struct setting_table *table, const void *config,
                            const void *usual) {
    const char *indent = section == NULL ? "" : "  ";
    if (section != NULL)
        append_format(to, "%s:\n", section);
    for (const struct setting_row *row = table->rows; row < table->rows + table->count; row++) {
        if (is_default(row, config, usual))
            continue;
        append_format(to, "%s%s: ", indent, row->key);
        setting_append_value(to, row, config);
        text_append(to, "\n");
    }
}

static void append_keyspace(struct buffer *to, const struct keyspace_config *keyspace) {
    struct buffer value = {0};
    for (uint32_t i = 0; i < KEYSPACE_TABLE.count; i++) {
        const struct setting_row *row = &KEYSPACE_TABLE.rows[i];
        buffer_clear(&value);
        keyspace_append_value(&value, row, keyspace);
        append_format(to, "%s%s: ", i == 0 ? "  - " : "    ", row->key);
        if (row->kind == SETTING_IS_TEXT)
            append_json_bytes(to, buffer_bytes(&value));
        else
            buffer_append(to, buffer_bytes(&value));
        text_append(to, "\n");
    }
    buffer_deinit(&value);
}

/* The node may stand alone, in the place of one of the run's. */
static const struct real_node *node_called(const struct real_node *self, struct bytes name) {
    const struct real_node *node = self->real->nodes;
    while (!bytes_equal(bytes_of_text(node->name), name))
        node++;
    return node->index == self->index ? self : node;
}

static void append_member(struct buffer *to, const struct real_node *self,
                          const struct member_config *member) {
    const struct real_node *node = node_called(self, member->name);
    append_text(to, "  - {name", member->name, ", ");
    append_address(to, "address", node->proxy, ", ");
    append_address(to, "client_address", node->clients, ", ");
    append_text(to, "host", member->host, ", ");
    append_text(to, "rack", member->rack, ", ");
    append_text(to, "datacentre", member->datacentre, ", ");
    append_format(to, "weight: %u}\n", member->weight);
}

/* As docs/runbook.md has it, also for a founder that has lost its disk since the map changed. */
static void append_join(struct buffer *to, const struct real_node *node) {
    const struct real *real = node->real;
    const struct scenario_cluster *cluster = &real->scenario->cluster;
    struct buffer addresses = {0};
    char address[ADDRESS_SIZE];
    uint32_t count = 0;
    bool is_founder = node->index < cluster->founder_count;
    if (is_founder && !(node->has_lost_directory && real->run->history->newest_map > 1))
        return;
    for (uint32_t i = 0; i < cluster->node_count && count < JOIN_ADDRESSES_MAX; i++) {
        const struct real_node *other = &real->nodes[i];
        if (other == node || (is_founder ? !other->report.serves : !run_has_node(real->run, i)))
            continue;
        real_address(other->clients, address);
        append_format(&addresses, "%s%s", count++ == 0 ? "" : " ", address);
    }
    append_text(to, "join", buffer_bytes(&addresses), "\n");
    buffer_deinit(&addresses);
}

static void append_identity(struct buffer *to, const struct real_node *node,
                            const struct node_config *config) {
    append_text(to, "cluster", config->cluster, "\n");
    append_text(to, "node", config->name, "\n");
    append_format(to, "directory: \"%s.data\"\n", node->name);
    append_address(to, "listen", node->clients, "\n");
    append_address(to, "listen_peers", node->peers, "\n");
    append_text(to, "peer_secret", config->peer_secret, "\n");
    append_text(to, "second_peer_secret", config->second_peer_secret, "\n");
    const char *name = node->real->nodes[node->index].name;
    if (node->real->tls != NULL)
        append_format(to, "tls: {certificate: \"%s.pem\", key: \"%s.key\", authority: ca.pem}\n",
                      name, name);
}

void node_file_write(const struct real_node *node, const struct node_config *config) {
    const struct node_config *usual = scenario_default_node();
    struct buffer text = {0};
    char path[PATH_MAX];
    append_identity(&text, node, config);
    append_join(&text, node);
    text_append(&text, "members:\n");
    for (uint32_t i = 0; i < config->member_count; i++)
        append_member(&text, node, &config->members[i]);
    /* A newcomer has its keyspaces from the map. */
    bool is_founder = node->index < node->real->scenario->cluster.founder_count;
    for (uint32_t i = 0; is_founder && i < config->keyspace_count; i++) {
        text_append(&text, i == 0 ? "keyspaces:\n" : "");
        append_keyspace(&text, &config->keyspaces[i]);
    }
    append_settings(&text, NULL, &GENERAL_TABLE, config, usual);
    append_settings(&text, "timing", &TIMING_TABLE, config, usual);
    append_settings(&text, "limits", &LIMITS_TABLE, config, usual);
    append_settings(&text, "store", &STORE_TABLE, &config->store, &usual->store);
    daemon_path(node, ".yaml", path);
    FILE *file = output_file_open(path);
    if (file == NULL || !output_file_close(file, path, &text))
        real_give_up("%s has no configuration", node->name);
    buffer_deinit(&text);
}
