#include "harness/scenario/scenario_node_file.h"

#include "engine/base/text.h"
#include "engine/data/ring.h"
#include "harness/scenario/scenario_names.h"
#include "harness/scenario/yaml_tree.h"
#include "server/text/quoting.h"
#include "server/yaml/config_file.h"
#include "server/yaml/config_reader.h"

#include <stdio.h>
#include <stdlib.h>

enum { KEY_SIZE = 64 };

/* A node's file, and the `cluster` of a scenario that is made from it. */
struct translation {
    struct bytes text;
    const struct config_file *file;
    uint32_t node_count;
    struct tree *cluster;
    struct config_problem problem; /* with a line of the node's file */
};

static void set_number(struct tree *mapping, const char *key, uint32_t number) {
    char text[16];
    (void)snprintf(text, sizeof text, "%u", number);
    tree_set(mapping, key, text);
}

/* Takes the value, and leaves it out if it is empty. */
static void append_unless_empty(struct tree *mapping, struct tree *value) {
    if (value->count > 0)
        tree_append(mapping, value);
    else
        tree_free(value);
}

static void copy_texts(const struct setting_table *table, const void *texts, struct tree *to) {
    for (uint32_t i = 0; i < table->count; i++) {
        const struct setting_row *row = &table->rows[i];
        tree_set(to, row->key, *(const char *const *)((const char *)texts + row->text_at));
    }
}

/* --- settings --------------------------------------------------------------------------------- */

/* The values are checked here, where an error can still name its line in the node's file. */
static void take_table(struct translation *translation, const char *group,
                       const struct setting_table *table, const void *texts, struct tree *to) {
    struct node_config node;
    struct setting_problem problem = {0};
    node_config_default(&node);
    void *config = table == &STORE_TABLE ? (void *)&node.store : &node;
    if (!settings_read(table, texts, config, &problem))
        config_refuse_setting(&translation->problem, translation->text, group, &problem);
    copy_texts(table, texts, to);
}

static void take_settings(struct translation *translation) {
    const struct config_file *file = translation->file;
    struct tree *cluster = translation->cluster;
    struct tree *store = tree_new(TREE_MAPPING, "store", NULL);
    struct tree *limits = tree_new(TREE_MAPPING, "limits", NULL);
    take_table(translation, "", &GENERAL_TABLE, &file->general, cluster);
    take_table(translation, "timing.", &TIMING_TABLE, &file->timing, cluster);
    take_table(translation, "store.", &STORE_TABLE, &file->store, store);
    take_table(translation, "limits.", &LIMITS_TABLE, &file->limits, limits);
    append_unless_empty(cluster, store);
    append_unless_empty(cluster, limits);
    /* The story of a failed run needs the messages that a quiet node would leave out. */
    tree_set(cluster, "log_level", NULL);
    /* A scenario's ring can be smaller by default. */
    struct node_config usual;
    node_config_default(&usual);
    if (file->general.partitions == NULL)
        set_number(cluster, "partitions", usual.partition_count);
    if (file->general.vnodes == NULL)
        set_number(cluster, "vnodes", usual.vnodes);
}

/* --- keyspaces -------------------------------------------------------------------------------- */

/* A node makes do with fewer members than `n`. A scenario refuses that, so it gets the result. */
static void fit_quorums(const struct keyspace_config *config, uint32_t nodes, struct tree *to) {
    const struct {
        const char *key;
        uint8_t value;
    } numbers[] = {{"n", config->n},   {"r", config->r},
                   {"w", config->w},   {"dw", config->dw_is_w ? 0 : config->dw},
                   {"pr", config->pr}, {"pw", config->pw}};
    for (size_t i = 0; config->n > nodes && i < sizeof numbers / sizeof numbers[0]; i++) {
        if (numbers[i].value > 0)
            set_number(to, numbers[i].key, numbers[i].value < nodes ? numbers[i].value : nodes);
    }
}

static void put_datacentres(const struct centres *centres, struct tree *keyspace) {
    struct tree *n = tree_new(TREE_MAPPING, "n", NULL);
    for (uint32_t i = 0; i < centres->count; i++) {
        char *name = strndup((const char *)centres->list[i].name.data, centres->list[i].name.size);
        const char digit[] = {(char)('0' + centres->list[i].n), 0};
        CHECK(name != NULL);
        tree_append(n, tree_new(TREE_TEXT, name, digit));
        free(name);
    }
    tree_set(keyspace, "n", NULL);
    tree_append(keyspace, n);
}

static struct tree *take_keyspace(struct translation *translation, uint32_t index) {
    const struct keyspace_texts *texts = &translation->file->keyspaces[index];
    struct keyspace_config config = keyspace_config_default();
    struct setting_problem problem = {0};
    struct tree *keyspace = tree_new(TREE_MAPPING, NULL, NULL);
    char group[KEY_SIZE];
    (void)snprintf(group, sizeof group, "keyspaces[%u].", index);
    if (!keyspace_config_read(&config, texts, &problem))
        config_refuse_setting(&translation->problem, translation->text, group, &problem);
    copy_texts(&KEYSPACE_TABLE, texts, keyspace);
    if (config.centres.count > 0)
        put_datacentres(&config.centres, keyspace);
    else
        fit_quorums(&config, translation->node_count, keyspace);
    if (config.prefix.size == 0)
        tree_set(keyspace, "prefix", NULL);
    if (config.database == SCOPE_ALL_DATABASES)
        tree_set(keyspace, "database", NULL);
    return keyspace;
}

static void take_keyspaces(struct translation *translation) {
    struct tree *others = tree_new(TREE_LIST, "keyspaces", NULL), *first = NULL;
    for (uint32_t i = 0; i < translation->file->keyspaces_count; i++) {
        struct tree *keyspace = take_keyspace(translation, i);
        bool is_default =
            tree_find(keyspace, "prefix") == NULL && tree_find(keyspace, "database") == NULL;
        if (is_default && first != NULL)
            config_refuse(&translation->problem, translation->text, "keyspaces",
                          "two have the same prefix");
        if (is_default && first == NULL)
            first = keyspace;
        else
            tree_append(others, keyspace);
    }
    if (first == NULL)
        first = tree_new(TREE_MAPPING, NULL, NULL);
    if (first->count == 0)
        tree_set(first, "name", "default");
    tree_rename(first, "keyspace");
    tree_append(translation->cluster, first);
    append_unless_empty(translation->cluster, others);
}

/* --- members ---------------------------------------------------------------------------------- */

static void take_place(const struct member_file *member, struct tree *places) {
    struct tree *place = tree_new(TREE_MAPPING, NULL, NULL);
    tree_set(place, "nodes", member->name);
    tree_set(place, "datacentre", member->datacentre);
    tree_set(place, "rack", member->rack);
    tree_set(place, "host", member->host);
    if (member->weight > 1)
        set_number(place, "weight", member->weight);
    if (place->count > 1)
        tree_append(places, place);
    else
        tree_free(place);
}

static void check_member(struct translation *translation, uint32_t index) {
    const struct member_file *member = &translation->file->members[index];
    const char *fault = scenario_fault_of_node_name(member->name);
    char key[KEY_SIZE];
    (void)snprintf(key, sizeof key, "members[%u]", index);
    if (fault != NULL)
        config_refuse(&translation->problem, translation->text, key, "'%s' %s", member->name,
                      fault);
    if (member->weight > RING_WEIGHT_MAX)
        config_refuse(&translation->problem, translation->text, key, "weight must be from 1 to %d",
                      RING_WEIGHT_MAX);
}

/* Nodes that the scenario adds are named by their position. */
static void take_members(struct translation *translation) {
    const struct config_file *file = translation->file;
    struct tree *names = tree_new(TREE_LIST, "names", NULL);
    struct tree *places = tree_new(TREE_LIST, "node_settings", NULL);
    for (uint32_t i = 0; i < translation->node_count && i < SCENARIO_NODES_MAX; i++) {
        char numbered[KEY_SIZE];
        const char *name = i == 0 && file->node != NULL ? file->node : numbered;
        (void)snprintf(numbered, sizeof numbered, "n%u", i + 1);
        if (i < file->members_count) {
            name = file->members[i].name;
            check_member(translation, i);
            take_place(&file->members[i], places);
        }
        tree_append(names, tree_new(TREE_TEXT, NULL, name));
    }
    if (file->members_count > SCENARIO_NODES_MAX)
        config_refuse(&translation->problem, translation->text, "members",
                      "there are %u, and a simulation has %d at most", file->members_count,
                      SCENARIO_NODES_MAX);
    set_number(translation->cluster, "nodes", translation->node_count);
    tree_append(translation->cluster, names);
    append_unless_empty(translation->cluster, places);
}

/* The file as a `cluster` of at least so many nodes; null with a problem. */
static struct tree *translate(const char *path, uint32_t nodes, struct config_problem *problem) {
    struct buffer text = {0}, said = {0};
    struct translation translation = {.cluster = tree_new(TREE_MAPPING, "cluster", NULL)};
    struct config_file *file = NULL;
    if (config_read_text(path, CONFIG_FILE_MEBIBYTES_MAX, &text, &translation.problem))
        file = config_file_load(buffer_bytes(&text), &translation.problem);
    if (file != NULL) {
        translation.text = buffer_bytes(&text);
        translation.file = file;
        translation.node_count = file->members_count > nodes ? file->members_count : nodes;
        take_members(&translation);
        take_keyspaces(&translation);
        take_settings(&translation);
        config_file_free(file);
    }
    if (translation.problem.found) {
        config_problem_append(&translation.problem, path, &said);
        config_refuse_at(problem, 1, "cluster.config", "%.*s", (int)said.size,
                         (const char *)said.data);
        tree_free(translation.cluster);
        translation.cluster = NULL;
    }
    buffer_deinit(&text);
    buffer_deinit(&said);
    return translation.cluster;
}

/* --- the scenario's own keys ------------------------------------------------------------------ */

static void replace(struct tree *mapping, const struct tree *value) {
    tree_set(mapping, value->key, NULL);
    tree_append(mapping, tree_copy(value));
}

/* `keyspace`, `store` and `limits` change key by key, and `node_settings` are added. */
static void override(struct tree *cluster, const struct tree *own) {
    struct tree *taken = tree_find(cluster, own->key);
    bool adds = strcmp(own->key, "node_settings") == 0;
    if (taken == NULL || (!adds && own->kind != TREE_MAPPING)) {
        replace(cluster, own);
        return;
    }
    for (uint32_t i = 0; i < own->count; i++) {
        if (adds)
            tree_append(taken, tree_copy(own->children[i]));
        else
            replace(taken, own->children[i]);
    }
}

static bool is_one_of(const char *key, const char *const *keys) {
    while (*keys != NULL && strcmp(*keys, key) != 0)
        keys++;
    return *keys != NULL;
}

/* If the node's file replaces the cluster, only the keys of the simulated machines stay. */
static void keep_own(struct tree *cluster, const struct tree *own, bool is_replaced) {
    static const char *const SIMULATED[] = {
        "clock",        "step_cost", "work_cost", "flow_control", "restart_after_halt",
        "fixed_limits", NULL};
    static const char *const USED_UP[] = {"config", "resizes", NULL};
    for (uint32_t i = 0; own != NULL && i < own->count; i++) {
        const char *key = own->children[i]->key;
        if (is_replaced ? is_one_of(key, SIMULATED) : !is_one_of(key, USED_UP))
            override(cluster, own->children[i]);
    }
}

static void append_path(const char *scenario, const char *named, struct buffer *to) {
    const char *slash = strrchr(scenario, '/');
    if (named[0] != '/' && slash != NULL)
        buffer_append(to, bytes_of(scenario, (size_t)(slash + 1 - scenario)));
    text_append(to, named);
    buffer_put_u8(to, 0);
}

static bool are_files_forbidden;

void scenario_forbid_node_files(void) {
    are_files_forbidden = true;
}

bool scenario_take_node_file(struct bytes text, const char *path, const char *node_file,
                             struct buffer *plain, struct config_problem *problem) {
    if (are_files_forbidden) {
        config_refuse_at(problem, 1, "cluster.config",
                         "the playground reads no file: start it as `dunlin-sim play SCENARIO`");
        return false;
    }
    struct tree *scenario = tree_read_scenario(text), *own = tree_find(scenario, "cluster");
    struct buffer named = {0};
    uint64_t nodes = 1;
    if (node_file == NULL) {
        const char *asked = tree_text(own, "nodes");
        append_path(path, tree_text(own, "config"), &named);
        if (asked != NULL && (!text_parse_u64(bytes_of_text(asked), &nodes) || nodes == 0))
            nodes = 1;
    }
    struct tree *cluster = translate(node_file != NULL ? node_file : (const char *)named.data,
                                     (uint32_t)nodes, problem);
    if (cluster != NULL) {
        keep_own(cluster, own, node_file != NULL);
        replace(scenario, cluster);
        tree_write(scenario, plain);
    }
    tree_free(cluster);
    tree_free(scenario);
    buffer_deinit(&named);
    return !problem->found;
}

bool scenario_is_node_file(struct bytes text) {
    struct config_problem unused = {0};
    struct config_file *file = config_file_load(text, &unused);
    if (file == NULL)
        return false;
    bool names_node = file->members_count > 0 || file->node != NULL || file->cluster != NULL ||
                      file->listen != NULL || file->keyspaces_count > 0;
    config_file_free(file);
    return names_node;
}
