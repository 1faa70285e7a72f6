#include "engine/node/replica/scrub/tree_check.h"

#include "engine/base/memory.h"
#include "engine/data/entry_key.h"
#include "engine/node/core/core.h"
#include "engine/node/replica/replica_state.h"

void tree_check_begin(struct tree_check *check, uint16_t partition, uint16_t leaf,
                      uint64_t waiter) {
    CHECK(!tree_check_is_running(check) && leaf <= TREE_CHECK_ALL_LEAVES);
    check->digests = memory_allocate_zeroed(MERKLE_LEAVES, sizeof *check->digests);
    check->live_keys = 0;
    check->partition = partition;
    check->leaf = leaf;
    struct buffer prefix = {0};
    if (leaf == TREE_CHECK_ALL_LEAVES)
        entry_key_partition_prefix(partition, &prefix);
    else
        entry_key_leaf_prefix(partition, (uint8_t)leaf, &prefix);
    /* Requests wait for a single leaf, and ask only whether a key is missing. */
    live_scan_begin(&check->scan, buffer_bytes(&prefix),
                    leaf == TREE_CHECK_ALL_LEAVES ? LIVE_SCAN_VALUES : LIVE_SCAN_SUMMARIES, waiter);
    buffer_deinit(&prefix);
}

void tree_check_end(struct tree_check *check) {
    memory_release(check->digests);
    check->digests = NULL;
    live_scan_deinit(&check->scan);
}

static bool is_scanned(const struct tree_check *check, const struct store_batch *batch,
                       uint32_t place) {
    return place < batch->count &&
           bytes_start_with(batch->entries[place].key, buffer_bytes(&check->scan.prefix));
}

void tree_check_note_write(struct tree_check *check, const struct store *store,
                           const struct store_batch *batch) {
    CHECK(tree_check_is_running(check));
    if (!batch->has_tally || !is_scanned(check, batch, 0))
        return;
    /* Streaming writes several objects with one change, and the cursor may lie between them. */
    if (is_scanned(check, batch, 1)) {
        tree_check_end(check);
    } else if (live_scan_misses(&check->scan, store, batch->entries[0].key)) {
        check->digests[batch->tally.tally % STORE_TALLIES_PER_PAGE] ^= batch->tally.digest;
        check->live_keys += batch->tally.count;
    }
}

static int64_t claimed_keys(const struct node *node, uint16_t partition, uint32_t leaf) {
    int64_t keys = 0;
    for (uint32_t key_class = 0; key_class < KEY_CLASSES; key_class++) {
        uint32_t page = key_class * node->config.partition_count + partition;
        keys += store_tally_count(node->store, page * STORE_TALLIES_PER_PAGE + leaf);
    }
    return keys;
}

static enum tree_verdict compare(const struct node *node, struct tree_check *check) {
    for (uint32_t key_class = 0; key_class < KEY_CLASSES; key_class++) {
        const uint64_t *leaves =
            tree_leaves(node, key_class << TREE_PARTITION_BITS | check->partition);
        for (uint32_t leaf = 0; leaves != NULL && leaf < MERKLE_LEAVES; leaf++)
            check->digests[leaf] ^= leaves[leaf];
    }
    for (uint32_t leaf = 0; leaf < MERKLE_LEAVES; leaf++) {
        bool is_checked = check->leaf == leaf || check->leaf == TREE_CHECK_ALL_LEAVES;
        if (is_checked && check->digests[leaf] != 0)
            return TREE_IS_WRONG;
        if (is_checked)
            check->live_keys -= claimed_keys(node, check->partition, leaf);
    }
    return check->live_keys == 0 ? TREE_IS_RIGHT : TREE_IS_WRONG;
}

static enum tree_verdict add_next(struct node *node, struct tree_check *check) {
    struct store_entry entry;
    struct entry_key key;
    struct object object;
    enum store_status status = live_scan_next(node, &check->scan, &entry);
    if (status == STORE_ABSENT)
        return compare(node, check);
    if (status == STORE_NEED_BLOCK || status == STORE_BUSY)
        return status == STORE_BUSY ? TREE_CHECK_AWAITS_STORE : TREE_CHECK_AWAITS_BLOCK;
    if (status != STORE_OK || !entry_key_decode(entry.key, &key) ||
        !object_decode(entry.value, &object))
        return TREE_IS_UNREADABLE;
    if (!live_scan_is_noted(&check->scan, entry.key)) {
        check->digests[key.leaf] ^= object_digest(&object, key.key);
        check->live_keys += object_live_count(&object) > 0;
    }
    check->slice_bytes += entry.key.size + entry.value.size;
    live_scan_pass(&check->scan, entry.key);
    return TREE_CHECK_GOES_ON;
}

enum tree_verdict tree_check_advance(struct node *node, struct tree_check *check) {
    CHECK(tree_check_is_running(check));
    check->slice_bytes = 0;
    enum tree_verdict verdict = add_next(node, check);
    while (verdict == TREE_CHECK_GOES_ON && scheduler_goes_on(&node->scheduler))
        verdict = add_next(node, check);
    if (verdict >= TREE_IS_RIGHT)
        tree_check_end(check);
    return verdict;
}
