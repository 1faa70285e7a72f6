#include "harness/explain/tree_watch.h"

#include "engine/base/hash.h"
#include "engine/node/core/core.h"
#include "engine/node/replica/replica.h"

static uint64_t number_at(const struct id_map *map, uint64_t id) {
    return (uintptr_t)id_map_get(map, id);
}

static void set_number(struct id_map *map, uint64_t id, uint64_t number) {
    (void)id_map_remove(map, id);
    if (number != 0)
        id_map_put(map, id, (void *)(uintptr_t)number);
}

/* A partition that was dropped has new leaves, and so new entries. */
static uint64_t leaf_id(const struct watched_trees *trees, uint16_t partition, uint8_t leaf) {
    return number_at(&trees->drops, partition) << 24 | (uint64_t)partition << 8 | leaf;
}

void tree_watch_start(struct tree_watch *watch, uint32_t host) {
    struct watched_trees *trees = &watch->nodes[host];
    id_map_deinit(&trees->drops);
    id_map_deinit(&trees->entries);
    id_map_deinit(&trees->leaves);
    id_map_deinit(&trees->earlier);
    LIST_DEINIT(&trees->changes);
    *trees = (struct watched_trees){0};
}

void tree_watch_deinit(struct tree_watch *watch) {
    for (uint32_t host = 0; host < SCENARIO_NODES_MAX; host++)
        tree_watch_start(watch, host);
}

void tree_watch_note(struct tree_watch *watch, uint32_t host, uint32_t key,
                     const struct entry_key *entry, uint64_t digest) {
    struct watched_trees *trees = &watch->nodes[host];
    uint64_t leaf = leaf_id(trees, entry->partition, entry->leaf);
    uint64_t id = hash_mix(leaf, hash64(entry->key)), replaced = number_at(&trees->entries, id);
    set_number(&trees->entries, id, digest);
    set_number(&trees->earlier, replaced, 1);
    set_number(&trees->leaves, leaf, number_at(&trees->leaves, leaf) ^ replaced ^ digest);
    if (key != KEY_NONE)
        *LIST_ADD(&trees->changes) =
            (struct leaf_change){key, entry->partition, entry->leaf, replaced};
}

void tree_watch_drop(struct tree_watch *watch, uint32_t host, uint16_t partition) {
    struct id_map *drops = &watch->nodes[host].drops;
    set_number(drops, partition, number_at(drops, partition) + 1);
}

static uint64_t leaf_of_node(const struct node *node, const struct leaf_change *change) {
    uint64_t sum = 0;
    for (uint32_t i = 0; i < KEY_CLASSES; i++) {
        const uint64_t *leaves = tree_leaves(node, i << TREE_PARTITION_BITS | change->partition);
        sum ^= leaves == NULL ? 0 : leaves[change->leaf];
    }
    return sum;
}

/* `taken_out` is the digest that the node has taken for that of the entry which it replaced. */
static const char *explain(const struct watched_trees *trees, uint64_t taken_out) {
    if (!trees->has_served)
        return "has recovered a tree that does not fit the key: were records of its log skipped, "
               "or replayed twice?";
    if (taken_out == 0)
        return "changes its tree as if it did not hold the key: did its store not find it?";
    if (number_at(&trees->earlier, taken_out) != 0)
        return "changes its tree as if it held an earlier version of the key: did its store give "
               "that?";
    return "has a tree that does not fit the key after this write";
}

void tree_watch_look(struct tree_watch *watch, const struct node *node, struct fact like,
                     struct recording *recording) {
    struct watched_trees *trees = &watch->nodes[like.host];
    struct store_damage damage;
    trees->is_damaged |= store_next_damage(node->store, 0, &damage);
    for (uint32_t i = 0; i < trees->changes.count && !trees->is_damaged; i++) {
        const struct leaf_change *change = &trees->changes.items[i];
        uint64_t leaf = leaf_id(trees, change->partition, change->leaf);
        uint64_t own = number_at(&trees->leaves, leaf), theirs = leaf_of_node(node, change);
        if (own == theirs || recount_is_due(node, change->partition))
            continue;
        like.key = change->key;
        like.text = explain(trees, own ^ theirs ^ change->replaced);
        like.has_failed = true;
        recording_add(recording, &like);
        set_number(&trees->leaves, leaf, theirs); /* each mistake is told once */
    }
    trees->changes.count = 0;
    trees->has_served = true;
}
