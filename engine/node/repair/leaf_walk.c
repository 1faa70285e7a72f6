#include "engine/node/repair/leaf_walk.h"

#include "engine/base/min_max.h"
#include "engine/data/entry_key.h"
#include "engine/node/core/core.h"
#include "engine/node/replica/replica.h"

enum {
    NOTES_BYTES_MAX = 4 << 20,
    NOTES_MEMORY_PARTS = 32, /* One part of limits.memory is for this side of all sessions. */
    NOTE_BYTES_USUAL = 64,
    /* If one entry in so many is wanted, a scan that reads ahead beats loading each alone. */
    DENSE_ONE_IN = 4,
};

void leaf_walk_begin(struct leaf_walk *walk, const uint32_t *leaves, uint32_t count) {
    leaf_walk_deinit(walk);
    *walk = (struct leaf_walk){.leaves = leaves, .count = count, .takes_notes = true};
}

void leaf_walk_repeat(struct leaf_walk *walk, uint32_t wanted) {
    if (walk->is_repeated || walk->reads_values ||
        walk->passed <= (uint64_t)wanted * DENSE_ONE_IN) {
        leaf_walk_begin(walk, walk->leaves, walk->count);
        walk->reads_values = true;
        return;
    }
    walk->has_all_notes = walk->takes_notes && walk->at == walk->count;
    walk->is_repeated = true;
    walk->takes_notes = false;
    walk->unread = reader_of(buffer_bytes(&walk->notes));
    walk->at = 0;
    buffer_clear(&walk->cursor);
}

void leaf_walk_deinit(struct leaf_walk *walk) {
    buffer_deinit(&walk->cursor);
    buffer_deinit(&walk->notes);
    *walk = (struct leaf_walk){0};
}

/* --- notes ------------------------------------------------------------------------------------ */

static uint64_t room_for_notes(const struct node *node) {
    uint32_t sharers = replica_trust(node)->partner_count + 1;
    return min_u64(node->budget.bytes_max / NOTES_MEMORY_PARTS / sharers, NOTES_BYTES_MAX);
}

uint64_t leaf_walk_keys_max(const struct node *node) {
    return room_for_notes(node) / NOTE_BYTES_USUAL;
}

static void put_note(struct buffer *to, const struct leaf_entry *entry) {
    buffer_put_varint(to, entry->leaf);
    buffer_put_u64(to, entry->digest);
    buffer_put_bytes(to, entry->entry);
}

/* Returns the notes behind the one that it reads. */
static struct reader read_note(struct reader from, struct leaf_entry *entry) {
    struct entry_key key;
    *entry = (struct leaf_entry){.leaf = (uint32_t)reader_varint(&from)};
    entry->digest = reader_u64(&from);
    entry->entry = reader_bytes(&from);
    bool is_sound = !from.failed && entry_key_decode(entry->entry, &key);
    CHECK(is_sound);
    entry->key = key.key;
    return from;
}

/* --- the store -------------------------------------------------------------------------------- */

static void step_over(struct leaf_walk *walk, const struct leaf_entry *entry) {
    buffer_clear(&walk->cursor);
    buffer_append(&walk->cursor, entry->entry);
    walk->is_passed = true;
    walk->at = entry->leaf;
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
    struct bytes prefix = bytes_of(&PREFIX, 1), from = buffer_bytes(&walk->cursor);
    if (walk->reads_values)
        return replica_scan(node, prefix, from, walk->is_passed, waiter, entry);
    return replica_scan_summaries(node, prefix, from, walk->is_passed, waiter, entry);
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
        walk->awaits_scrub = walk->digest != (digests == NULL ? 0 : digests[leaf]) &&
                             scrub_awaits_leaf(node, partition_of_tree(tree), leaf, waiter);
        if (walk->awaits_scrub)
            return true;
        walk->digest = 0;
    }
    return false;
}

static enum store_status find_entry(struct node *node, struct leaf_walk *walk, uint64_t waiter,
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
        step_over(walk, entry);
    }
    return awaits_scrub(node, walk, waiter) ? STORE_NEED_BLOCK : STORE_ABSENT;
}

/* --- one entry -------------------------------------------------------------------------------- */

enum store_status leaf_walk_entry(struct node *node, struct leaf_walk *walk, uint64_t waiter,
                                  struct leaf_entry *entry) {
    walk->has_advanced = true; /* A caller comes back only when its block or its turn has come. */
    if (walk->unread.left > 0) {
        scheduler_count(&node->scheduler, SCHEDULER_SCAN_WORK);
        (void)read_note(walk->unread, entry);
        return STORE_OK;
    }
    if (walk->takes_notes && (walk->reads_values || walk->notes.size >= room_for_notes(node)))
        walk->takes_notes = false;
    return walk->has_all_notes ? STORE_ABSENT : find_entry(node, walk, waiter, entry);
}

/* The entry becomes the only note, so that a wait for its value does not repeat the scan. */
static void hold(struct leaf_walk *walk, struct leaf_entry *entry) {
    buffer_clear(&walk->notes);
    put_note(&walk->notes, entry);
    walk->unread = reader_of(buffer_bytes(&walk->notes));
    (void)read_note(walk->unread, entry);
}

/* A scan, unlike a lookup, shows of a damaged range exactly what the trees sum up. It passes over a
 * corrupt value only once the node has learnt of the damage, which voids the session. */
enum store_status leaf_walk_load(struct node *node, struct leaf_walk *walk, uint64_t waiter,
                                 struct leaf_entry *entry) {
    CHECK(leaf_walk_loads(walk));
    if (walk->reads_values)
        return STORE_OK;
    if (walk->unread.left == 0)
        hold(walk, entry);
    struct store_entry stored;
    struct object object;
    scheduler_count(&node->scheduler, SCHEDULER_ENTRY_WORK);
    enum store_status status =
        replica_scan(node, entry->entry, entry->entry, false, waiter, &stored);
    if (status != STORE_OK && status != STORE_ABSENT)
        return status;
    if (status == STORE_ABSENT || !bytes_equal(stored.key, entry->entry))
        return STORE_OK;
    if (!object_decode(stored.value, &object)) {
        replica_note_unreadable(node, stored.value);
        return STORE_CORRUPT;
    }
    if (!horizon_has_passed(node, &object))
        entry->object = stored.value;
    return STORE_OK;
}

void leaf_walk_pass(struct leaf_walk *walk, const struct leaf_entry *entry) {
    step_over(walk, entry);
    walk->passed++;
    if (walk->takes_notes)
        put_note(&walk->notes, entry);
    else if (walk->unread.left > 0)
        walk->unread = read_note(walk->unread, &(struct leaf_entry){0});
}

bool leaf_walk_take_progress(const struct node *node, struct leaf_walk *walk) {
    uint64_t slices = replica_scrub(node)->demand_slices;
    bool has_advanced = walk->has_advanced || (walk->awaits_scrub && slices != walk->scrub_slices);
    walk->has_advanced = false;
    walk->scrub_slices = slices;
    return has_advanced;
}
