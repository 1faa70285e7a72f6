#include "engine/node/replica/key_census.h"

#include "engine/base/mark.h"
#include "engine/base/min_max.h"
#include "engine/data/entry_key.h"
#include "engine/node/replica/replica_state.h"
#include "engine/store/store_prefetch.h"

/* A lookup costs as much as a walk over several keys. */
enum { ENTRIES_IN_STEP = 1024, KEYS_FOR_EACH_ENTRY = 8 };
enum { PAGES_AHEAD = 8 }; /* Each tree's counts lie in memory of their own. */

void key_census_begin(struct node *node, struct key_census *census,
                      const struct partition_set *wanted, struct wall_time wall) {
    int64_t held = store_count_total(node->store);
    struct duration quarter = {node->config.request_timeout.nanoseconds / 4};
    *census = (struct key_census){
        .wanted = *wanted,
        .wall = wall,
        .until = instant_after(node->now, quarter),
        .entries_left = ENTRIES_IN_STEP + (held > 0 ? (uint64_t)held / KEYS_FOR_EACH_ENTRY : 0),
        .arrivals_before = expiry_late_arrivals(node)};
    entry_key_encode(&(struct entry_key){.space = ENTRY_DEADLINE, .at = expiry_first_due(node)},
                     &census->entry);
}

void key_census_deinit(struct key_census *census) {
    buffer_deinit(&census->entry);
    LIST_DEINIT(&census->expired);
    buffer_deinit(&census->answer);
}

/* --- the keys that have expired --------------------------------------------------------------- */

static uint64_t leaf_digest_of(const struct node *node, uint32_t tally) {
    const uint64_t *digests = store_tally_digests(node->store, tally / STORE_TALLIES_PER_PAGE);
    return digests == NULL ? 0 : digests[tally % STORE_TALLIES_PER_PAGE];
}

/* The index may have further entries of the key, which are out of date. */
static enum store_status read_object(struct node *node, struct key_census *census,
                                     const struct entry_key *entry, uint64_t waiter) {
    struct placement place = placement_of(node, entry->key);
    if (!partition_set_has(&census->wanted, place.partition) ||
        expiry_earliest_deadline(entry->at) > census->wall.milliseconds)
        return STORE_OK;
    struct bytes found = {0};
    enum store_status status = replica_find(node, &place, 0, entry->key, waiter, &found);
    if (status != STORE_OK)
        return status == STORE_ABSENT ? STORE_OK : status;
    struct object object;
    if (!object_decode(found, &object))
        return STORE_CORRUPT;
    if (gc_entries_of(&object).due != entry->at || object_exists(&object, census->wall))
        return STORE_OK;
    MARK(node, CENSUS_MEETS_EXPIRED_KEY);
    uint32_t tally = tally_of(node, &place);
    *LIST_ADD(&census->expired) =
        (struct expired_key){.partition = place.partition,
                             .tally = tally,
                             .key_class = (uint8_t)place.keyspace->key_class,
                             .database = full_key_split(entry->key).database,
                             .digest = object_digest(&object, entry->key),
                             .leaf_digest = leaf_digest_of(node, tally)};
    return STORE_OK;
}

/* STORE_ABSENT when no later entry can be of a key that has expired. */
static enum store_status visit_next(struct node *node, struct key_census *census, uint64_t waiter) {
    static const uint8_t PREFIX = ENTRY_DEADLINE;
    if (census->phase != CENSUS_READS_OBJECT) {
        struct store_entry stored;
        enum store_status status =
            replica_scan(node, bytes_of(&PREFIX, 1), buffer_bytes(&census->entry),
                         census->phase == CENSUS_SEEKS_NEXT, waiter, &stored);
        if (status != STORE_OK)
            return status;
        buffer_clear(&census->entry);
        buffer_append(&census->entry, stored.key);
        census->phase = CENSUS_READS_OBJECT;
    }
    struct entry_key entry;
    if (!entry_key_decode(buffer_bytes(&census->entry), &entry))
        return STORE_CORRUPT;
    if (entry.at > expiry_latest_due(census->wall.milliseconds))
        return STORE_ABSENT;
    enum store_status status = read_object(node, census, &entry, waiter);
    if (status == STORE_OK) {
        census->phase = CENSUS_SEEKS_NEXT;
        census->entries_left--;
    }
    return status;
}

/* --- the answer ------------------------------------------------------------------------------- */

struct tree_counts {
    bool is_known;
    uint64_t digest;
    int64_t counts[DATABASES_MAX];
};

static void read_counts(const struct node *node, uint32_t key_class, uint32_t partition,
                        struct tree_counts *tree) {
    uint32_t page = key_class * node->config.partition_count + partition;
    if (partition + PAGES_AHEAD < node->config.partition_count)
        store_prefetch_subtotals(node->store, page + PAGES_AHEAD);
    const int64_t *counts = store_subtotals(node->store, page);
    tree->is_known = counts != NULL && !recount_is_due(node, (uint16_t)partition);
    tree->digest = store_page_digest(node->store, page);
    if (counts != NULL)
        memcpy(tree->counts, counts, sizeof tree->counts);
    else
        memset(tree->counts, 0, sizeof tree->counts);
}

static void subtract(struct node *node, const struct expired_key *key, struct tree_counts *tree) {
    bool is_unchanged = leaf_digest_of(node, key->tally) == key->leaf_digest;
    MARK_IF(node, !is_unchanged, CENSUS_MEETS_WRITE);
    tree->is_known &= is_unchanged;
    tree->digest ^= key->digest;
    tree->counts[key->database]--;
}

/* False, and nothing is appended, when the counts are not known or cannot be right. */
static bool put_tree(const struct tree_counts *tree, struct buffer *to) {
    uint64_t others = 0; /* Mostly only database 0 has keys. */
    for (uint32_t i = 1; i < DATABASES_MAX; i++)
        others |= (uint64_t)tree->counts[i];
    if (!tree->is_known || tree->counts[0] < 0 || others > INT64_MAX)
        return false;
    uint32_t databases = tree->counts[0] > 0;
    for (uint32_t i = 1; others != 0 && i < DATABASES_MAX; i++)
        databases |= (uint32_t)(tree->counts[i] > 0) << i;
    buffer_put_u64(to, tree->digest);
    buffer_put_varint(to, databases);
    for (uint32_t i = 0; databases >> i != 0; i++) {
        if (databases_have(databases, i))
            buffer_put_varint(to, (uint64_t)tree->counts[i]);
    }
    return true;
}

/* The expired keys of one partition, as a chain through `next`. Indexes count from 1. */
struct expired_chains {
    uint32_t *first, *next;
};

static void put_partition(struct node *node, struct key_census *census, uint32_t partition,
                          const struct expired_chains *chains) {
    uint8_t in_sync = key_range_classes_in_sync(node, (uint16_t)partition);
    buffer_put_u8(&census->answer, in_sync);
    if (in_sync == 0)
        return;
    size_t counted_at = census->answer.size;
    buffer_put_u8(&census->answer, 0);
    for (uint32_t i = 0; chains != NULL && in_sync >> i != 0; i++) {
        if ((in_sync >> i & 1) == 0)
            continue;
        struct tree_counts tree;
        read_counts(node, i, partition, &tree);
        for (uint32_t at = chains->first[partition]; at != 0; at = chains->next[at]) {
            if (census->expired.items[at - 1].key_class == i)
                subtract(node, &census->expired.items[at - 1], &tree);
        }
        if (put_tree(&tree, &census->answer))
            census->answer.data[counted_at] |= (uint8_t)(1U << i);
    }
}

/* Without all the expired keys, no tree is counted. A damage may have taken entries of the index,
 * and an expired key that has come meanwhile may lie behind the scan. */
static void put_answer(struct node *node, struct key_census *census, bool has_seen_index) {
    struct store_damage damage;
    bool knows_expired = has_seen_index && !store_next_damage(node->store, 0, &damage) &&
                         expiry_late_arrivals(node) == census->arrivals_before;
    MARK_IF(node, !knows_expired, CENSUS_GIVEN_UP);
    uint32_t end = node->config.partition_count;
    struct expired_chains chains = {
        .first = memory_allocate_zeroed(end, sizeof *chains.first),
        .next = memory_allocate_zeroed(census->expired.count + 1, sizeof *chains.next)};
    for (uint32_t at = 1; at <= census->expired.count; at++) {
        uint32_t *first = &chains.first[census->expired.items[at - 1].partition];
        chains.next[at] = *first;
        *first = at;
    }
    for (uint32_t i = 0; (i = partition_set_next(&census->wanted, i, end)) < end; i++)
        put_partition(node, census, i, knows_expired ? &chains : NULL);
    memory_release(chains.first);
    memory_release(chains.next);
}

enum store_status key_census_continue(struct node *node, struct key_census *census,
                                      uint64_t waiter) {
    bool has_none = census->phase == CENSUS_BEGINS &&
                    expiry_first_due(node) > expiry_latest_due(census->wall.milliseconds);
    enum store_status status = has_none ? STORE_ABSENT : STORE_OK;
    for (uint32_t i = 0; status == STORE_OK && census->entries_left > 0 &&
                         !instant_reached(node->now, census->until);
         i++) {
        if (i == ENTRIES_IN_STEP)
            return STORE_BUSY;
        status = visit_next(node, census, waiter);
    }
    if (status == STORE_NEED_BLOCK)
        return status;
    put_answer(node, census, status == STORE_ABSENT);
    return STORE_OK;
}

/* --- reading an answer ------------------------------------------------------------------------ */

/* `counts` may be null. */
static inline void take_tree(struct reader *from, uint64_t counts[DATABASES_MAX]) {
    (void)reader_take(from, sizeof(uint64_t));
    uint64_t databases = reader_varint(from);
    from->failed |= databases > DATABASES_ALL;
    for (uint32_t i = 0; !from->failed && databases >> i != 0; i++) {
        uint64_t count = databases_have((uint32_t)databases, i) ? reader_varint(from) : 0;
        if (counts != NULL)
            counts[i] += count;
    }
}

void key_census_take_item(struct reader *from, struct census_item *item) {
    item->in_sync = reader_u8(from);
    item->counted = item->in_sync != 0 ? reader_u8(from) : 0;
    from->failed |= (item->counted & ~item->in_sync) != 0 || item->in_sync >> KEY_CLASSES != 0;
    for (uint32_t i = 0; !from->failed && item->in_sync >> i != 0; i++) {
        struct reader before = *from;
        if ((item->counted >> i & 1) != 0)
            take_tree(from, NULL);
        item->trees[i] = bytes_of(before.data, before.left - from->left);
    }
}

void key_census_add_tree(struct bytes tree, uint64_t counts[DATABASES_MAX]) {
    struct reader reader = reader_of(tree);
    take_tree(&reader, counts);
    CHECK(reader_finished(&reader));
}
