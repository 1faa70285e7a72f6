#include "harness/init/init_texts.h"

#include "engine/base/text.h"
#include "harness/scenario/scenario_doubts.h"
#include "harness/scenario/scenario_names.h"
#include "harness/scenario/yaml_tree.h"
#include "server/text/quoting.h"

extern const char INIT_OWN_CLUSTER[], INIT_FIND_COMMIT[], INIT_GET_PROGRAM[], INIT_RUN_SCENARIOS[];

struct placeholder {
    const char *name; /* null ends a list of them */
    struct bytes value;
    bool is_quoted; /* else it is whole lines */
};

/* Further lines begin in the column of the first. The template ends the last one. */
static void append_lines(struct bytes lines, struct buffer *to) {
    size_t column = 0;
    while (column < to->size && to->data[to->size - column - 1] != '\n')
        column++;
    for (size_t i = 0; i + 1 < lines.size; i++) {
        buffer_put_u8(to, lines.data[i]);
        if (lines.data[i] == '\n')
            append_format(to, "%*s", (int)column, "");
    }
}

/* In one pass, so that a user's text is never taken for a placeholder. */
static void fill(const char *template, const struct placeholder *all, struct buffer *to) {
    while (*template != 0) {
        const struct placeholder *one = all;
        while (one->name != NULL && strncmp(template, one->name, strlen(one->name)) != 0)
            one++;
        if (one->name == NULL)
            buffer_put_u8(to, (uint8_t)template[0]);
        else if (one->is_quoted)
            append_json_bytes(to, one->value);
        else
            append_lines(one->value, to);
        template += one->name != NULL ? strlen(one->name) : 1;
    }
}

void init_append_workflow(const char *template, const struct workflow *workflow,
                          struct buffer *to) {
    const struct placeholder all[] = {
        {"@URL@", bytes_of_text(workflow->url), true},
        {"@REVISION@", bytes_of_text(workflow->revision), true},
        {"@FOLDER@", bytes_of_text(workflow->folder), true},
        {"@STAGE@", bytes_of_text(workflow->stage != NULL ? workflow->stage : ""), true},
        {"@FIND_COMMIT@", bytes_of_text(INIT_FIND_COMMIT), false},
        {"@GET_PROGRAM@", bytes_of_text(INIT_GET_PROGRAM), false},
        {"@RUN_SCENARIOS@", bytes_of_text(INIT_RUN_SCENARIOS), false},
        {0},
    };
    fill(template, all, to);
}

/* Between each two data centres. Without them, the simulator would warn. */
static void append_links(const struct scenario_cluster *cluster, struct buffer *to) {
    const char *head = "\n# These latencies are examples. `dunlin cluster probe` measures yours.\n"
                       "network:\n  datacentres:\n";
    for (uint32_t i = 0; i < cluster->node_count; i++) {
        for (uint32_t j = 0; j < i && scenario_is_first_of_datacentre(cluster, i); j++) {
            if (!scenario_is_first_of_datacentre(cluster, j))
                continue;
            append_format(to, "%s    - {from: ", head);
            append_yaml_text(to, cluster->nodes[j].datacentre);
            text_append(to, ", to: ");
            append_yaml_text(to, cluster->nodes[i].datacentre);
            text_append(to, ", link: {latency: 10ms}}\n");
            head = "";
        }
    }
}

/* A keyspace that simulated clients cannot use is left out. `run` then says so. */
static void append_clients(const struct scenario_cluster *cluster, struct buffer *to) {
    for (uint32_t i = 0; i < cluster->node.keyspace_count && i < SCENARIO_GROUPS_MAX; i++) {
        const struct keyspace_config *keyspace = &cluster->keyspaces[i];
        if (scenario_fault_of_key_prefix(keyspace->prefix) != NULL)
            continue;
        text_append(to, "- {rate: 20, retries: 1, stored: true, mix: {get: 3, set: 1}");
        if (keyspace->prefix.size > 0) {
            text_append(to, ", key_prefix: ");
            append_json_bytes(to, keyspace->prefix);
        }
        if (keyspace->database != SCOPE_ALL_DATABASES)
            append_format(to, ", database: %d", (int)(keyspace->database - SCOPE_DATABASE_0));
        text_append(to, "}\n");
    }
}

bool init_append_own_cluster(const char *node_file, struct buffer *to,
                             struct config_problem *problem) {
    struct scenario *bare = scenario_read_on(bytes_of_text("name: bare"), "", node_file, problem);
    if (bare == NULL)
        return false;
    struct buffer cluster = {0}, clients = {0};
    struct tree *tree = tree_read(buffer_bytes(&bare->text));
    tree_set(tree, "name", NULL);
    tree_write(tree, &cluster);
    append_links(&bare->cluster, &cluster);
    append_clients(&bare->cluster, &clients);
    const struct placeholder all[] = {{"@CLUSTER@", buffer_bytes(&cluster), false},
                                      {"@CLIENTS@", buffer_bytes(&clients), false},
                                      {0}};
    fill(INIT_OWN_CLUSTER, all, to);
    buffer_deinit(&cluster);
    buffer_deinit(&clients);
    tree_free(tree);
    scenario_destroy(bare);
    return true;
}
