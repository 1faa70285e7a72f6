#include "engine/node/core/keyspaces.h"

#include "engine/node/core/core.h"
#include "engine/node/core/narration.h"

static uint8_t least(uint32_t left, uint32_t right) {
    return (uint8_t)(left < right ? left : right);
}

/* The narrowest scope first, so that the first that fits is the right one. */
static void insert(struct node *node, uint32_t count, const struct keyspace *keyspace) {
    uint32_t place = count;
    while (place > 0 && key_scope_rank(keyspace_scope(&node->keyspaces[place - 1].config)) <
                            key_scope_rank(keyspace_scope(&keyspace->config))) {
        node->keyspaces[place] = node->keyspaces[place - 1];
        place--;
    }
    node->keyspaces[place] = *keyspace;
}

static struct keyspace_config copy(struct node *node, const struct keyspace_config *config) {
    struct keyspace_config copied = *config;
    copied.name = arena_copy(&node->memory, config->name);
    copied.prefix = arena_copy(&node->memory, config->prefix);
    for (uint32_t i = 0; i < config->centres.count; i++)
        copied.centres.list[i].name = arena_copy(&node->memory, config->centres.list[i].name);
    return copied;
}

static uint8_t greatest(uint8_t left, uint8_t right) {
    return left > right ? left : right;
}

static uint8_t fewest(uint8_t known, uint8_t other) {
    return known == 0 ? other : least(known, other);
}

static void add_to_class(struct node *node, const struct keyspace *keyspace) {
    struct key_class counts = {least(keyspace->before.n, node->ring.owners),
                               least(keyspace->after.n, node->ring.list_size)};
    struct key_class *any = &node->classes[KEYS_ANY], *all = &node->classes[KEYS_ALL];
    node->classes[keyspace->key_class] = counts;
    any->before = greatest(any->before, counts.before);
    any->after = greatest(any->after, counts.after);
    all->before = fewest(all->before, counts.before);
    all->after = fewest(all->after, counts.after);
}

static bool is_configured(const struct node *node, const struct keyspace_config *wanted) {
    return keyspace_configs_are_equal(node_keyspace_at(node, keyspace_scope(wanted)), wanted);
}

/* At the start, while the node still has the keyspaces of its file. A file without any has the
 * default one, and is no reason for a warning. */
static void tell_that_file_is_ignored(struct node *node, const struct keyspace_terms *terms,
                                      uint32_t count) {
    struct keyspace_config fallback = keyspace_config_default();
    uint32_t needed = 0;
    for (uint32_t i = 0; i < node->keyspace_count; i++)
        needed += !node->keyspaces[i].config.new_clusters_only;
    bool differs = count < needed;
    for (uint32_t i = 0; i < count; i++)
        differs = differs || !is_configured(node, &terms[i].after);
    if (differs && (needed > 1 || !is_configured(node, &fallback)))
        narrate(node, NOTE_WARNING,
                "ignores the keyspaces in its file, which differ from the cluster map's: change "
                "them with `dunlin cluster keyspace`");
    else
        narrate(node, NOTE_INFO,
                "takes its keyspaces from the cluster map: those in a file no longer count");
}

static void publish(struct node *node, uint32_t count) {
    struct keyspace_config *kept = arena_allocate(&node->memory, count * sizeof *kept);
    for (uint32_t i = 0; i < count; i++)
        kept[i] = node->keyspaces[i].config;
    node->keyspace_count = node->config.keyspace_count = count;
    node->config.keyspaces = kept;
    placement_changed(node);
}

void keyspaces_follow_version(struct node *node, uint32_t cluster_version) {
    uint32_t count = 0;
    if (cluster_version == 0 || cluster_version >= PROTOCOL_DATABASES)
        return;
    for (uint32_t i = 0; i < node->keyspace_count; i++) {
        if (!node->keyspaces[i].config.new_clusters_only)
            node->keyspaces[count++] = node->keyspaces[i];
    }
    if (count < node->keyspace_count)
        publish(node, count);
}

void keyspaces_take(struct node *node, const struct keyspace_terms *terms, uint32_t count,
                    bool is_joint) {
    if (node->phase == NODE_RECOVERING)
        tell_that_file_is_ignored(node, terms, count);
    memset(node->classes, 0, sizeof node->classes);
    for (uint32_t i = 0; i < count; i++) {
        struct keyspace keyspace = {.before = copy(node, &terms[i].before),
                                    .after = copy(node, &terms[i].after),
                                    .key_class = terms[i].key_class};
        keyspace.config = keyspace_config_in_change(&keyspace.before, &keyspace.after, is_joint);
        insert(node, i, &keyspace);
        add_to_class(node, &keyspace);
    }
    publish(node, count);
}

void keyspaces_take_configured(struct node *node, const struct keyspace_config *configs,
                               uint32_t count) {
    struct keyspace_terms terms[NODE_KEYSPACES_MAX];
    for (uint32_t i = 0; i < count; i++)
        terms[i] = (struct keyspace_terms){configs[i], configs[i],
                                           keyspace_first_class(configs, count, configs[i].n)};
    keyspaces_take(node, terms, count, false);
}
