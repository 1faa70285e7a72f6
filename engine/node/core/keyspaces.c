#include "engine/node/core/keyspaces.h"

#include "engine/base/bits.h"
#include "engine/base/hash.h"
#include "engine/cluster/map/cluster_map_codec.h"
#include "engine/node/core/core.h"
#include "engine/placement/key_places.h"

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
    copied.home = arena_copy(&node->memory, config->home);
    for (uint32_t i = 0; i < config->centres.count; i++)
        copied.centres.list[i].name = arena_copy(&node->memory, config->centres.list[i].name);
    return copied;
}

static struct key_class class_of(uint16_t was, uint16_t will) {
    return (struct key_class){(uint8_t)bits_count(was), (uint8_t)bits_count(will), was, will};
}

static void add_to_class(struct node *node, const struct keyspace *keyspace) {
    uint16_t was = key_places(&keyspace->before) & key_places_first(node->ring.owners);
    uint16_t will = key_places(&keyspace->after) & key_places_first(node->ring.list_size);
    struct key_class counts = class_of(was, will);
    struct key_class *any = &node->classes[KEYS_ANY], *all = &node->classes[KEYS_ALL];
    node->classes[keyspace->key_class] = counts;
    *any = class_of(any->was | was, any->will | will);
    all->before = least(all->before, counts.before);
    all->after = least(all->after, counts.after);
}

static void publish(struct node *node, uint32_t count) {
    struct keyspace_config *kept = arena_allocate(&node->memory, count * sizeof *kept);
    for (uint32_t i = 0; i < count; i++)
        kept[i] = node->keyspaces[i].config;
    node->keyspace_count = node->config.keyspace_count = count;
    node->config.keyspaces = kept;
    placement_changed(node);
}

void keyspaces_follow_ring(struct node *node) {
    node->class_rings[KEYS_ANY] = node->class_rings[KEYS_ALL] = &node->ring;
    for (uint32_t i = 0; i < KEY_CLASSES; i++) {
        bool is_first = key_places_are_first(node->classes[i].was);
        node->class_rings[i] = is_first ? &node->ring : &node->reordered_rings[i];
        if (is_first)
            ring_deinit(&node->reordered_rings[i]);
        else
            key_places_build_ring(node->classes[i].was, &node->ring, &node->reordered_rings[i]);
    }
}

void keyspaces_take(struct node *node, const struct keyspace_terms *terms, uint32_t count,
                    bool is_joint) {
    memset(node->classes, 0, sizeof node->classes);
    node->classes[KEYS_ALL] = (struct key_class){.before = UINT8_MAX, .after = UINT8_MAX};
    for (uint32_t i = 0; i < count; i++) {
        struct keyspace keyspace = {.before = copy(node, &terms[i].before),
                                    .after = copy(node, &terms[i].after),
                                    .key_class = terms[i].key_class};
        keyspace.config = keyspace_config_in_change(&keyspace.before, &keyspace.after, is_joint);
        insert(node, i, &keyspace);
        add_to_class(node, &keyspace);
    }
    keyspaces_follow_ring(node);
    publish(node, count);
}

static void take_first(struct node *node, const struct keyspace_config *configs, uint32_t count) {
    struct keyspace_terms terms[NODE_KEYSPACES_MAX];
    struct keyspace_config placed[NODE_KEYSPACES_MAX];
    memcpy(placed, configs, count * sizeof *configs);
    key_places_found(placed, count);
    for (uint32_t i = 0; i < count; i++)
        terms[i] = (struct keyspace_terms){placed[i], placed[i], placed[i].key_class};
    keyspaces_take(node, terms, count, false);
}

void keyspaces_take_configured(struct node *node, const struct keyspace_config *configs,
                               uint32_t count) {
    struct keyspace_config *kept = arena_allocate(&node->memory, count * sizeof *kept);
    for (uint32_t i = 0; i < count; i++)
        kept[i] = copy(node, &configs[i]);
    node->configured = (struct configured_keyspaces){.items = kept, .count = count};
    take_first(node, kept, count);
}

uint32_t keyspaces_of_old_cluster(const struct keyspace_config *configs, uint32_t count,
                                  bool are_built_in, struct keyspace_config *old) {
    for (uint32_t i = 0; i < count; i++)
        old[i] = keyspace_config_of_old_cluster(&configs[i]);
    return are_built_in ? 1 : count;
}

bool keyspaces_follow_founding(struct node *node, bool may_be_new) {
    struct configured_keyspaces *file = &node->configured;
    if (file->is_of_old_cluster != may_be_new)
        return false;
    file->is_of_old_cluster = !may_be_new;
    struct keyspace_config old[NODE_KEYSPACES_MAX];
    uint32_t count =
        keyspaces_of_old_cluster(file->items, file->count, node->config.omits_keyspaces, old);
    bool differ = count != file->count;
    for (uint32_t i = 0; i < count; i++)
        differ |= !keyspace_configs_are_equal(&old[i], &file->items[i]);
    if (differ)
        take_first(node, may_be_new ? file->items : old, may_be_new ? file->count : count);
    return differ;
}

void keyspaces_list(const struct node *node, struct keyspace_config *keyspaces) {
    for (uint32_t i = 0; i < node->keyspace_count; i++) {
        struct keyspace_config keyspace = node->keyspaces[i].config;
        keyspace.key_class = node->keyspaces[i].key_class;
        uint32_t at = i;
        for (; at > 0 && keyspace_compare(&keyspaces[at - 1], &keyspace) > 0; at--)
            keyspaces[at] = keyspaces[at - 1];
        keyspaces[at] = keyspace;
    }
}

uint64_t keyspaces_digest(const struct node *node) {
    struct keyspace_config keyspaces[NODE_KEYSPACES_MAX];
    struct buffer encoded = {0};
    keyspaces_list(node, keyspaces);
    for (uint32_t i = 0; i < node->keyspace_count; i++)
        keyspaces[i].new_clusters_only = false;
    map_keyspaces_encode(keyspaces, node->keyspace_count, &encoded);
    uint64_t digest = hash64(buffer_bytes(&encoded)) | 1;
    buffer_deinit(&encoded);
    return digest;
}
