#include "engine/node/repair/leaf_walk.h"

#include "engine/data/entry_key.h"
#include "engine/node/core/core.h"
#include "engine/node/replica/replica.h"

void leaf_walk_begin(struct leaf_walk *walk, const uint32_t *leaves, uint32_t count) {
    walk->leaves = leaves;
    walk->count = count;
    walk->at = walk->compared = 0;
    walk->digest = 0;
    walk->omits_digests = false;
    buffer_clear(&walk->cursor);
}

void leaf_walk_deinit(struct leaf_walk *walk) {
    buffer_deinit(&walk->cursor);
}

void leaf_walk_pass(struct leaf_walk *walk, const struct leaf_entry *entry) {
    buffer_clear(&walk->cursor);
    buffer_append(&walk->cursor, entry->entry);
    walk->is_passed = true;
    walk->digest ^= entry->digest;
}

/* The first entry after the cursor, whichever partition has it: leaves and trees that lie beside
 * each other are one scan, which reads ahead. */
static enum store_status scan(struct node *node, struct leaf_walk *walk, uint64_t waiter,
                              struct store_entry *entry) {
    static const uint8_t PREFIX = ENTRY_DATA;
    uint32_t position = walk->leaves[walk->at];
    if (walk->cursor.size == 0) {
        entry_key_leaf_prefix(partition_of_tree(position >> 8), (uint8_t)position, &walk->cursor);
        walk->is_passed = false;
    }
    return replica_scan(node, bytes_of(&PREFIX, 1), buffer_bytes(&walk->cursor), walk->is_passed,
                        waiter, entry);
}

/* Moves on to the first leaf of this tree that is not before `leaf`, or to the next tree. True when
 * it is `leaf`. That may lie behind the walk: an entry that came in after the one that was passed
 * last. */
static bool advance(struct leaf_walk *walk, uint32_t leaf) {
    uint32_t before = walk->at;
    uint32_t tree = walk->leaves[walk->at] >> 8;
    bool is_behind = leaf < (walk->leaves[walk->at] & 255);
    while (walk->at < walk->count && walk->leaves[walk->at] >> 8 == tree &&
           (walk->leaves[walk->at] & 255) < leaf)
        walk->at++;
    if (walk->at < walk->count && walk->leaves[walk->at] == (tree << 8 | leaf))
        return true;
    CHECK(walk->at > before || is_behind);
    buffer_clear(&walk->cursor);
    return false;
}

static void pass_tree(struct leaf_walk *walk) {
    uint32_t tree = walk->leaves[walk->at] >> 8;
    while (walk->at < walk->count && walk->leaves[walk->at] >> 8 == tree)
        walk->at++;
    buffer_clear(&walk->cursor);
}

static bool is_in_partition(const struct leaf_walk *walk, uint16_t partition) {
    return walk->at < walk->count && partition_of_tree(walk->leaves[walk->at] >> 8) == partition;
}

/* Moves on to the leaf of this entry, which the scan has met. False when it is not wanted. */
static bool meet(struct leaf_walk *walk, const struct entry_key *key) {
    if (!is_in_partition(walk, key->partition))
        pass_tree(walk);
    return is_in_partition(walk, key->partition) && advance(walk, key->leaf);
}

/* A peer adopts what this node knows when their entries agree, and then rejects any old value that
 * was missing here. So a leaf that differs from what the walk has met is verified: mostly a write
 * has come in between. */
static bool awaits_scrub(struct node *node, struct leaf_walk *walk, uint64_t waiter) {
    for (; !walk->omits_digests && walk->compared < walk->at; walk->compared++) {
        uint32_t tree = walk->leaves[walk->compared] >> 8;
        uint8_t leaf = (uint8_t)walk->leaves[walk->compared];
        const uint64_t *digests = tree_leaves(node, tree);
        if (walk->digest != (digests == NULL ? 0 : digests[leaf]) &&
            scrub_awaits_leaf(node, partition_of_tree(tree), leaf, waiter))
            return true;
        walk->digest = 0;
    }
    return false;
}

enum store_status leaf_walk_entry(struct node *node, struct leaf_walk *walk, uint64_t waiter,
                                  struct leaf_entry *entry) {
    while (walk->at < walk->count) {
        struct store_entry stored;
        struct entry_key key;
        struct object object;
        enum store_status status = scan(node, walk, waiter, &stored);
        if (status == STORE_ABSENT) {
            pass_tree(walk);
            continue;
        }
        if (status != STORE_OK)
            return status;
        if (!entry_key_decode(stored.key, &key) || !object_decode(stored.value, &object)) {
            replica_note_unreadable(node, stored.value);
            return STORE_CORRUPT;
        }
        if (!meet(walk, &key))
            continue;
        if (awaits_scrub(node, walk, waiter))
            return STORE_NEED_BLOCK;
        bool is_in_tree = tree_has_key(node, walk->leaves[walk->at] >> 8, key.key);
        uint64_t digest = walk->omits_digests || !is_in_tree ? 0 : object_digest(&object, key.key);
        *entry = (struct leaf_entry){.leaf = walk->at,
                                     .entry = stored.key,
                                     .key = key.key,
                                     .object = stored.value,
                                     .digest = digest};
        if (is_in_tree && !horizon_has_passed(node, &object))
            return STORE_OK;
        leaf_walk_pass(walk, entry);
    }
    return awaits_scrub(node, walk, waiter) ? STORE_NEED_BLOCK : STORE_ABSENT;
}
