#include "engine/node/replica/recount.h"

#include "engine/base/bits.h"
#include "engine/base/mark.h"
#include "engine/base/memory.h"
#include "engine/data/entry_key.h"
#include "engine/data/merkle.h"
#include "engine/node/core/core.h"
#include "engine/node/core/narration.h"
#include "engine/node/replica/replica_state.h"

enum { SUMS = KEY_CLASSES * MERKLE_LEAVES, CORRECTIONS = 2 * SUMS };

void recount_init(struct node *node) {
    node->replica->recount.wanted = memory_allocate_zeroed(node->config.partition_count / 8 + 1, 1);
}

void recount_deinit(struct recount *recount) {
    memory_release(recount->wanted);
    memory_release(recount->sums);
    live_scan_deinit(&recount->scan);
    *recount = (struct recount){0};
}

static void stop_recount(struct node *node) {
    node->replica->recount.phase = RECOUNT_IDLE;
}

void recount_distrust_digests(struct recount *recount) {
    recount->digests_may_differ = true;
}

void recount_want(struct node *node, uint32_t partition) {
    struct recount *recount = &node->replica->recount;
    MARK_IF(node, recount->phase != RECOUNT_IDLE && recount->partition == partition,
            RECOUNT_RESTARTED);
    if (recount->phase == RECOUNT_CORRECTING && recount->partition == partition)
        recount_distrust_digests(recount);
    if (recount->phase != RECOUNT_IDLE && recount->partition == partition)
        stop_recount(node);
    scrub_note_recount(&node->replica->scrub, partition);
    if (recount_is_wanted(recount, partition))
        return;
    recount->wanted[partition / 8] =
        (uint8_t)(recount->wanted[partition / 8] | 1u << partition % 8);
    recount->left++;
}

bool recount_is_due(const struct node *node, uint16_t partition) {
    return recount_is_wanted(&node->replica->recount, partition);
}

bool recount_guards_watermark(const struct node *node, uint16_t partition) {
    if (!recount_is_due(node, partition))
        return false;
    for (uint32_t i = 0; i < node->keyspace_count; i++) {
        struct placement place = placement_in(node, &node->keyspaces[i], partition);
        if (place.self_is_owner && horizon_known(node, &place).value != 0)
            return true;
    }
    return false;
}

/* A conversion rewrites values, and one damaged block makes others likely. */
static enum live_scan_depth choose_depth(const struct node *node) {
    struct store_damage damage;
    bool needs_values =
        node->replica->conversion.is_due || store_next_damage(node->store, 0, &damage);
    return needs_values ? LIVE_SCAN_VALUES : LIVE_SCAN_SUMMARIES;
}

static void begin_recount(struct node *node) {
    struct recount *recount = &node->replica->recount;
    uint32_t partition = 0;
    while (!recount_is_wanted(recount, partition))
        partition++;
    if (recount->sums == NULL)
        recount->sums = memory_allocate_zeroed(SUMS, sizeof *recount->sums);
    memset(recount->sums, 0, SUMS * sizeof *recount->sums);
    MARK(node, RECOUNT_BEGUN, .partition = partition);
    recount->partition = (uint16_t)partition;
    recount->phase = RECOUNT_COUNTING;
    recount->begun++;
    struct buffer prefix = {0};
    entry_key_partition_prefix(recount->partition, &prefix);
    live_scan_begin(&recount->scan, buffer_bytes(&prefix), choose_depth(node),
                    (uint64_t)NUMBER_RECOUNT << 56 | recount->begun);
    buffer_deinit(&prefix);
}

/* Other keys of the partition are this node's, and this one was. */
static bool is_left_over(const struct node *node, struct bytes key) {
    return leftovers_are_possible(node, node->replica->recount.partition) &&
           !placement_of(node, key).self_is_owner;
}

/* The leaf changes in the same batch. The partition may come back, and a crash may end this count
 * before its corrections: the tree would then claim a key that no comparison fetches. */
static enum store_status clear_away(struct node *node, struct bytes entry, struct bytes key,
                                    const struct object *object) {
    struct placement place = placement_of(node, key);
    struct store_batch batch = {.count = 1, .has_tally = true};
    batch.entries[0] = (struct store_entry){.key = entry, .removed = true};
    batch.tally = (struct tally_change){.tally = tally_of(node, &place),
                                        .digest = object_digest(object, key),
                                        .count = -(object_live_count(object) > 0)};
    uint64_t sequence;
    return replica_store_write(node, &batch, &sequence);
}

/* Stores an object of an earlier format in today's. It is the same object, so no tally changes. */
static enum store_status rewrite(struct node *node, struct bytes entry, struct bytes encoded) {
    struct store_batch batch = {.count = 1};
    batch.entries[0] = (struct store_entry){.key = entry, .value = encoded};
    uint64_t sequence;
    enum store_status status = replica_store_write(node, &batch, &sequence);
    node->replica->conversion.rewritten += status == STORE_OK;
    return status;
}

/* A newer value may be lost, and no replica gives it back. A rewrite would end the quarantine. */
static bool is_beyond_repair(const struct node *node, struct bytes entry, struct bytes key) {
    struct placement place = placement_of(node, key);
    struct store_damage damage = {0};
    while (store_next_damage(node->store, damage.id, &damage)) {
        if (bytes_compare(damage.from, entry) <= 0 &&
            (damage.to.size == 0 || bytes_compare(entry, damage.to) <= 0))
            return only_copy_is_here(node, &place);
    }
    return false;
}

static enum store_status count_object(struct node *node, struct bytes entry,
                                      const struct entry_key *key, const struct object *object,
                                      uint8_t format) {
    /* Before anything is written: the object's values are borrowed from the store. */
    uint64_t digest = object_digest(object, key->key);
    struct buffer converted = {0};
    if (format != OBJECT_VERSION && node->replica->recount.scan.depth == LIVE_SCAN_VALUES &&
        !is_beyond_repair(node, entry, key->key))
        object_encode(object, &converted);
    enum store_status status = gc_on_rescan(node, key->key, object);
    if (status == STORE_OK && converted.size > 0)
        status = rewrite(node, entry, buffer_bytes(&converted));
    buffer_deinit(&converted);
    if (status != STORE_OK)
        return status;
    uint32_t row = placement_of(node, key->key).keyspace->key_class;
    struct leaf_sum *sum = &node->replica->recount.sums[row * MERKLE_LEAVES + key->leaf];
    sum->digest ^= digest;
    sum->count += object_live_count(object) > 0;
    return STORE_OK;
}

/* The entry's grave may be lost too: it is dug anew. What does not go into the store is counted
 * another time. */
static enum store_status count_entry(struct node *node, const struct store_entry *entry) {
    struct recount *recount = &node->replica->recount;
    struct buffer counted = {0};
    buffer_append(&counted, entry->key);
    struct entry_key key;
    enum store_status status = STORE_OK;
    struct object object;
    bool is_sound =
        entry_key_decode(buffer_bytes(&counted), &key) && object_decode(entry->value, &object);
    if (!is_sound)
        replica_note_unreadable(node, entry->value);
    else if (is_left_over(node, key.key) && leftovers_ask_to_remove(node, recount->partition))
        status = clear_away(node, buffer_bytes(&counted), key.key, &object);
    else if (!live_scan_is_noted(&recount->scan, buffer_bytes(&counted)))
        status =
            count_object(node, buffer_bytes(&counted), &key, &object, object_format(entry->value));
    if (status == STORE_OK)
        live_scan_pass(&recount->scan, buffer_bytes(&counted));
    buffer_deinit(&counted);
    return status;
}

void recount_note_write(struct node *node, const struct store_batch *batch) {
    struct recount *recount = &node->replica->recount;
    if (recount->phase == RECOUNT_IDLE || !batch->has_tally || batch->count == 0)
        return;
    uint32_t page = batch->tally.tally / STORE_TALLIES_PER_PAGE;
    if (page % node->config.partition_count != recount->partition)
        return;
    if (recount->phase == RECOUNT_COUNTING &&
        !live_scan_misses(&recount->scan, node->store, batch->entries[0].key))
        return;
    uint32_t row = page / node->config.partition_count;
    struct leaf_sum *sum =
        &recount->sums[row * MERKLE_LEAVES + batch->tally.tally % STORE_TALLIES_PER_PAGE];
    sum->digest ^= batch->tally.digest;
    sum->count += batch->tally.count;
}

/* STORE_OK when the slice is done, STORE_ABSENT when the partition is. */
static enum store_status count_slice(struct node *node) {
    enum store_status status;
    do {
        struct store_entry entry;
        status = live_scan_next(node, &node->replica->recount.scan, &entry);
        if (status == STORE_OK)
            status = count_entry(node, &entry);
    } while (status == STORE_OK && scheduler_goes_on(&node->scheduler));
    return status;
}

/* Makes one tally what was counted. Every page is written, also where it is right: its place in the
 * tables may be lost. Counts that fall come first, so that a crash leaves no leaf that claims more
 * keys than it has. */
static enum store_status correct(struct node *node, uint32_t step) {
    uint32_t at = step % SUMS;
    struct recount *recount = &node->replica->recount;
    uint32_t page = at / MERKLE_LEAVES * node->config.partition_count + recount->partition;
    uint32_t leaf = at % MERKLE_LEAVES;
    const uint64_t *digests = store_tally_digests(node->store, page);
    uint32_t tally = page * STORE_TALLIES_PER_PAGE + leaf;
    struct tally_change change = {
        .tally = tally,
        .digest = recount->sums[at].digest ^ (digests == NULL ? 0 : digests[leaf]),
        .count = recount->sums[at].count - store_tally_count(node->store, tally),
    };
    bool page_exists = digests != NULL && leaf == 0;
    if ((change.digest == 0 && change.count == 0 && !page_exists) ||
        (step < SUMS && change.count >= 0))
        return STORE_OK;
    MARK_IF(node, change.digest != 0, RECOUNT_CORRECTS);
    struct store_batch batch = {.has_tally = true, .tally = change};
    uint64_t sequence;
    return replica_store_write(node, &batch, &sequence);
}

/* New keyspaces move a key to another tree, but never to another leaf. Only the digest shows a lost
 * tombstone, or a key that has fallen back to an older value. */
static bool claims_missing_keys(const struct node *node) {
    const struct recount *recount = &node->replica->recount;
    for (uint32_t leaf = 0; leaf < MERKLE_LEAVES; leaf++) {
        int64_t missing = 0;
        uint64_t difference = 0;
        for (uint32_t row = 0; row < KEY_CLASSES; row++) {
            uint32_t page = row * node->config.partition_count + recount->partition;
            missing += store_tally_count(node->store, page * STORE_TALLIES_PER_PAGE + leaf) -
                       recount->sums[row * MERKLE_LEAVES + leaf].count;
            const uint64_t *digests = store_tally_digests(node->store, page);
            difference ^= recount->sums[row * MERKLE_LEAVES + leaf].digest ^
                          (digests == NULL ? 0 : digests[leaf]);
        }
        if (missing > 0 || (difference != 0 && !recount->digests_may_differ))
            return true;
    }
    return false;
}

/* Sessions that went by the old trees may still raise the watermark. A conversion comes before any
 * session. */
static bool relies_on_sessions(const struct node *node, uint16_t partition) {
    const struct trust *trust = &node->replica->trust;
    return !node->replica->conversion.is_due && trust_replicas(trust, partition)->count > 1 &&
           (trust_is_in_sync(trust, partition) || trust->partitions[partition].synced != 0);
}

/* Once the trees are corrected, nothing tells a lost key from a deleted one. */
static void end_counting(struct node *node) {
    struct recount *recount = &node->replica->recount;
    recount->phase = RECOUNT_CORRECTING;
    recount->corrected = 0;
    bool relies_on_trees = recount_guards_watermark(node, recount->partition) ||
                           relies_on_sessions(node, recount->partition);
    if (relies_on_trees && claims_missing_keys(node)) {
        stop_recount(node);
        scrub_report_mismatch(node, recount->partition);
    }
}

static void end_recount(struct node *node) {
    struct recount *recount = &node->replica->recount;
    uint32_t at = recount->partition;
    recount->wanted[at / 8] = (uint8_t)(recount->wanted[at / 8] & ~(1u << at % 8));
    recount->left--;
    recount->done++;
    leftovers_note_count(node, recount->partition);
    stop_recount(node);
    if (recount->left > 0)
        return;
    MARK(node, RECOUNT_ENDED);
    recount->digests_may_differ = false;
    former_layout_counted(node);
    gc_on_rescan_end(node);
    narrate(node, NOTE_INFO, "has counted anew what it holds of damaged or changed partitions");
}

enum store_status recount_advance(struct node *node) {
    struct recount *recount = &node->replica->recount;
    enum store_status status = STORE_OK;
    if (recount->phase == RECOUNT_IDLE)
        begin_recount(node);
    if (recount->phase == RECOUNT_COUNTING) {
        status = count_slice(node);
        if (status == STORE_ABSENT) {
            end_counting(node);
            status = STORE_OK;
        }
    }
    while (recount->phase == RECOUNT_CORRECTING && recount->corrected < CORRECTIONS &&
           status == STORE_OK && scheduler_goes_on(&node->scheduler)) {
        status = correct(node, recount->corrected);
        recount->corrected += status == STORE_OK;
    }
    if (recount->phase == RECOUNT_CORRECTING && recount->corrected == CORRECTIONS)
        end_recount(node);
    return status;
}

void recount_check(const struct node *node) {
    const struct recount *recount = &node->replica->recount;
    uint32_t left = 0;
    for (uint32_t i = 0; i <= node->config.partition_count / 8; i++)
        left += bits_count(recount->wanted[i]);
    CHECK(left == recount->left);
    CHECK(recount->phase == RECOUNT_IDLE || recount_is_wanted(recount, recount->partition));
}
