#include "engine/store/memtable/radix_tree.h"

#include "engine/base/prefetch.h"
#include "engine/store/memtable/memtable.h"

enum { ENTRY_LINES_AHEAD = 3 };

/* How many bytes two runs begin with in common. */
static size_t count_same(const uint8_t *left, const uint8_t *right, size_t most) {
    size_t same = 0;
    while (most - same >= sizeof(uint64_t) && load_u64(left + same) == load_u64(right + same))
        same += sizeof(uint64_t);
    while (same < most && left[same] == right[same])
        same++;
    return same;
}

static size_t smaller(size_t left, size_t right) {
    return left < right ? left : right;
}

/* The value follows the key. Its cache misses then overlap with that of the entry's head. */
static inline void prefetch_entry(struct radix_link link) {
    for (uintptr_t line = 0; line <= ENTRY_LINES_AHEAD; line++)
        prefetch((const void *)(link.word + line * RADIX_LINE));
}

/* The descent has come to an entry: is it the key's own? */
static bool end_at_entry(struct radix_place *place, struct bytes key) {
    struct memtable_entry *entry = radix_link_entry(*place->link);
    prefetch_entry(*place->link);
    struct bytes other = memtable_entry_key(entry);
    size_t most = smaller(other.size, key.size) - place->depth;
    place->same = count_same(other.data + place->depth, key.data + place->depth, most);
    if (place->depth + place->same < key.size || other.size != key.size)
        return false;
    place->entry = entry;
    return true;
}

bool radix_tree_descend(struct radix_tree *tree, struct bytes key, struct radix_place *place) {
    *place = (struct radix_place){.link = &tree->root};
    /* Ends: every round takes at least one byte of the key. */
    while (!radix_link_is_null(*place->link)) {
        if (radix_link_is_entry(*place->link))
            return end_at_entry(place, key);
        struct radix_node *node = radix_link_node(*place->link);
        size_t at = place->depth;
        /* A branch, so that the processor can fetch the child before it has the node's head. */
        if (node->path_size > 0) {
            size_t most = smaller(node->path_size, key.size - at);
            place->same = count_same(radix_node_path(node), key.data + at, most);
            if (place->same < node->path_size)
                return false;
            at += node->path_size;
        }
        if (at == key.size) {
            place->entry = node->ended;
            return node->ended != NULL;
        }
        struct radix_link *child = radix_node_child(node, key.data[at]);
        if (child == NULL)
            return false;
        place->link = child;
        place->depth = at + 1;
        place->same = 0;
    }
    return false;
}

/* Paths are not compared, since the key is compared at the end. Null when the descent has ended. */
static inline struct radix_link step_down(struct radix_link link, struct bytes key, size_t *depth) {
    struct radix_node *node = radix_link_node(link);
    size_t at = *depth + node->path_size;
    const struct radix_link *child = at < key.size ? radix_node_child(node, key.data[at]) : NULL;
    if (child == NULL)
        return (struct radix_link){0};
    *depth = at + 1;
    if (radix_link_is_entry(*child))
        prefetch_entry(*child);
    else if (*depth < key.size)
        radix_node_prefetch(radix_link_node(*child), key.data[*depth]);
    return *child;
}

uint32_t radix_tree_prefetch(const struct radix_tree *tree, const struct bytes *keys,
                             uint32_t wanted) {
    struct radix_link links[RADIX_PREFETCH_MAX];
    size_t depths[RADIX_PREFETCH_MAX] = {0};
    for (uint32_t i = 0; i < RADIX_PREFETCH_MAX; i++)
        links[i] = tree->root;
    bool is_node = !radix_link_is_null(tree->root) && !radix_link_is_entry(tree->root);
    for (uint32_t descending = is_node ? wanted : 0; descending != 0;) {
        for (uint32_t left = descending; left != 0; left &= left - 1) {
            int i = __builtin_ctz(left);
            links[i] = step_down(links[i], keys[i], &depths[i]);
            if (radix_link_is_null(links[i]) || radix_link_is_entry(links[i]))
                descending &= ~(1U << i);
        }
    }
    for (uint32_t left = wanted; left != 0; left &= left - 1) {
        int i = __builtin_ctz(left);
        if (radix_link_is_entry(links[i]) &&
            bytes_equal(memtable_entry_key(radix_link_entry(links[i])), keys[i]))
            wanted &= ~(1U << i);
    }
    return wanted;
}

static struct memtable_entry *first_below(struct radix_link link) {
    while (!radix_link_is_entry(link)) {
        const struct radix_node *node = radix_link_node(link);
        if (node->ended != NULL)
            return node->ended;
        link = radix_node_child_above(node, -1);
    }
    return radix_link_entry(link);
}

static struct memtable_entry *last_below(struct radix_link link) {
    while (!radix_link_is_entry(link))
        link = radix_node_child_below(radix_link_node(link), UINT8_MAX + 1);
    return radix_link_entry(link);
}

/* True when the key, which parts from `other` at offset `at`, sorts behind it. */
static bool is_after(struct bytes key, size_t at, const uint8_t *other, size_t other_size) {
    if (at == key.size)
        return false;
    return other_size == 0 || key.data[at] > *other;
}

/* The key's path leads through the node, whose children it would join. */
static struct memtable_entry *neighbour_in(const struct radix_node *node, struct bytes key,
                                           size_t at, bool *key_is_after) {
    *key_is_after = false;
    if (at == key.size)
        return first_below(radix_node_child_above(node, -1));
    struct radix_link below = radix_node_child_below(node, key.data[at]);
    *key_is_after = !radix_link_is_null(below) || node->ended != NULL;
    if (!radix_link_is_null(below))
        return last_below(below);
    if (node->ended != NULL)
        return node->ended;
    return first_below(radix_node_child_above(node, key.data[at]));
}

struct memtable_entry *radix_tree_neighbour(const struct radix_place *place, struct bytes key,
                                            bool *key_is_after) {
    struct radix_link link = *place->link;
    *key_is_after = false;
    if (radix_link_is_null(link))
        return NULL;
    size_t at = place->depth + place->same;
    if (radix_link_is_entry(link)) {
        struct memtable_entry *entry = radix_link_entry(link);
        *key_is_after = is_after(key, at, entry->key + at, entry->key_size - at);
        return entry;
    }
    const struct radix_node *node = radix_link_node(link);
    if (place->same == node->path_size)
        return neighbour_in(node, key, at, key_is_after);
    *key_is_after = is_after(key, at, radix_node_path(node) + place->same, 1);
    return *key_is_after ? last_below(link) : first_below(link);
}

static void join(struct radix_tree *tree, struct radix_link *link, struct memtable_entry *entry,
                 size_t at) {
    if (at == entry->key_size)
        radix_link_node(*link)->ended = entry;
    else
        radix_add_child(&tree->space, link, entry->key[at], radix_link_to_entry(entry));
}

/* A new node takes the entry's place; both entries become its children. */
static void split_entry(struct radix_tree *tree, const struct radix_place *place,
                        struct memtable_entry *entry) {
    struct memtable_entry *other = radix_link_entry(*place->link);
    struct radix_node *node = radix_node_make(&tree->space);
    radix_node_set_path(node, other->key + place->depth, (uint32_t)place->same);
    *place->link = radix_link_to_node(node);
    size_t at = place->depth + place->same;
    join(tree, place->link, other, at);
    join(tree, place->link, entry, at);
}

/* A new node takes the first part of the node's path; what is behind stays with the node. */
static void split_path(struct radix_tree *tree, const struct radix_place *place,
                       struct memtable_entry *entry) {
    struct radix_node *lower = radix_link_node(*place->link);
    struct radix_node *upper = radix_node_make(&tree->space);
    const uint8_t *path = radix_node_path(lower);
    radix_node_set_path(upper, path, (uint32_t)place->same);
    uint8_t byte = path[place->same];
    radix_node_set_path(lower, path + place->same + 1,
                        lower->path_size - (uint32_t)place->same - 1);
    *place->link = radix_link_to_node(upper);
    radix_add_child(&tree->space, place->link, byte, radix_link_to_node(lower));
    join(tree, place->link, entry, place->depth + place->same);
}

void radix_tree_add(struct radix_tree *tree, const struct radix_place *place,
                    struct memtable_entry *entry) {
    CHECK(place->entry == NULL);
    if (radix_link_is_null(*place->link))
        *place->link = radix_link_to_entry(entry);
    else if (radix_link_is_entry(*place->link))
        split_entry(tree, place, entry);
    else if (place->same < radix_link_node(*place->link)->path_size)
        split_path(tree, place, entry);
    else
        join(tree, place->link, entry, place->depth + place->same);
}
