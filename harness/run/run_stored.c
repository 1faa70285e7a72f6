/* The data that a run begins with. Once the cluster has formed, each replica gets its keys at the
 * same moment, as if one SET had reached them all. A value follows from its key's number, so the
 * checker needs no record of it until a client uses the key. Until then it is checked only by the
 * Merkle trees and the count of keys at the end. */
#include "harness/run/run_internal.h"

#include "engine/base/hash.h"
#include "engine/base/min_max.h"
#include "engine/data/entry_key.h"
#include "engine/data/merkle.h"
#include "engine/data/slot.h"
#include "engine/node/core/core.h"
#include "harness/judge/record/written_value.h"
#include "harness/run/cluster/bulk_load.h"
#include "harness/run/watch/run_claims.h"
#include "harness/scenario/scenario_memory.h"
#include "sim/world_at_once.h"

#include <stdlib.h>

/* One key as its replicas store it. */
struct stored_entry {
    struct buffer key, name, value, object;
    struct dot dot;
    uint64_t digest;
};

static void entry_deinit(struct stored_entry *entry) {
    buffer_deinit(&entry->key);
    buffer_deinit(&entry->name);
    buffer_deinit(&entry->value);
    buffer_deinit(&entry->object);
}

static struct entry_key place_key(const struct run *run, uint32_t key, struct buffer *full_key) {
    buffer_clear(full_key);
    history_full_key(run->history, key, full_key);
    struct bytes text = buffer_bytes(full_key);
    uint32_t partitions = run->scenario->cluster.node.partition_count;
    return (struct entry_key){.space = ENTRY_DATA,
                              .partition = partition_of_slot(slot_of_key(text), partitions),
                              .leaf = merkle_leaf_of_key(text),
                              .key = text};
}

static void make_entry(const struct run *run, uint32_t key, struct stored_entry *entry) {
    const struct client_group *group = history_storer_of(run->history, key);
    struct value_range sizes = group->value_size;
    struct entry_key place = place_key(run, key, &entry->key);
    struct object object;
    entry->name.size = entry->value.size = entry->object.size = 0;
    entry_key_encode(&place, &entry->name);
    if (group->stores_counters)
        written_number_encode(WRITTEN_STORED_ID + key, &entry->value);
    else
        (group->has_random_values ? written_value_encode_random : written_value_encode)(
            WRITTEN_STORED_ID + key, key,
            sizes.low + hash_mix(key, 0) % (sizes.high - sizes.low + 1), &entry->value);
    struct object_write write = {.counter = 1,
                                 .value = buffer_bytes(&entry->value),
                                 .at = {run->stored.written.milliseconds << TIMESTAMP_LOGICAL_BITS},
                                 .blind = true};
    object_clear(&object);
    enum object_status status =
        object_write(&object, actor_new(run->stored.written, 0), NULL, &write, &entry->dot);
    CHECK(status == OBJECT_OK);
    object_encode(&object, &entry->object);
    entry->digest = object_digest(&object, place.key);
}

/* --- the checker ------------------------------------------------------------------------------ */

static void tell_ledger(struct run *run, uint32_t key, struct node_set replicas, uint8_t promised) {
    struct claims *claims = run_following_claims(run);
    struct stored_entry entry = {0};
    make_entry(run, key, &entry);
    for (uint32_t node = 0; node_set_next(replicas, &node); node++)
        claims_entry(claims, node, buffer_bytes(&entry.name), buffer_bytes(&entry.object), 0);
    struct version *version = ledger_version(claims_ledger(claims), key, entry.dot);
    version->minted_at = version->acknowledged_at = run->stored.installed_at.nanoseconds;
    version->promised_copies = promised;
    version->has_full_quorum = true;
    entry_deinit(&entry);
}

void run_follow_stored_key(void *context, uint32_t key) {
    struct run *run = context;
    struct node_set replicas = history_owners_of(run->history, key);
    uint8_t copies = (uint8_t)node_set_count(replicas);
    struct buffer full_key = {0};
    history_full_key(run->history, key, &full_key);
    /* It is promised no more than a write of its keyspace, since a move takes along no more. */
    uint8_t w = scenario_least_keyspace(run->scenario, buffer_bytes(&full_key)).w;
    buffer_deinit(&full_key);
    struct write_request write = {
        .client = run->stored.connection,
        .key = key,
        .action = history_storer_of(run->history, key)->stores_counters ? ACTION_RESET : ACTION_SET,
        .blind = true,
        .copies = w < copies ? w : copies,
        .owners = copies,
        .node = (uint16_t)node_set_lowest(replicas)};
    write.durable_copies = write.copies;
    history_add_stored(run->history, &write, run->stored.installed_at, world_now(run->world));
    if (run_following_claims(run) != NULL)
        tell_ledger(run, key, replicas, write.copies);
}

/* --- the stores ------------------------------------------------------------------------------- */

/* Partition, leaf and key in one number. In this order a store has hardly anything to merge. */
struct places {
    uint64_t *items;
    uint32_t count, capacity;
};

static int by_place(const void *left, const void *right) {
    uint64_t a = *(const uint64_t *)left, b = *(const uint64_t *)right;
    return (a > b) - (a < b);
}

static struct places sort_keys(const struct run *run) {
    struct places places = {0};
    struct buffer full_key = {0};
    for (uint32_t key = 0; key < run->history->key_count; key++) {
        if (history_storer_of(run->history, key) == NULL)
            continue;
        struct entry_key place = place_key(run, key, &full_key);
        *LIST_ADD(&places) = (uint64_t)place.partition << 40 | (uint64_t)place.leaf << 32 | key;
    }
    buffer_deinit(&full_key);
    CHECK(places.count > 0);
    qsort(places.items, places.count, sizeof *places.items, by_place);
    return places;
}

static bool is_replica(const struct run *run, uint32_t host, uint32_t key) {
    const uint16_t *owners = &run->owners[(size_t)key * NODE_REPLICAS_MAX];
    bool is = false;
    for (uint32_t i = 0; i < NODE_REPLICAS_MAX; i++)
        is |= owners[i] == host;
    return is;
}

static bool fill_store(struct run *run, uint32_t host, const struct places *places) {
    struct node *node = run->nodes[host].node;
    struct bulk_load load = bulk_load_begin(run->world, host, node);
    struct stored_entry entry = {0};
    struct store_batch batch = {.count = 1, .has_tally = true};
    bool fits = true;
    for (uint32_t i = 0; fits && i < places->count; i++) {
        if (!is_replica(run, host, (uint32_t)places->items[i]))
            continue;
        make_entry(run, (uint32_t)places->items[i], &entry);
        struct placement place = placement_of(node, buffer_bytes(&entry.key));
        batch.entries[0].key = buffer_bytes(&entry.name);
        batch.entries[0].value = buffer_bytes(&entry.object);
        batch.tally = (struct tally_change){tally_of(node, &place), entry.digest, 1};
        fits = bulk_load_write(&load, &batch);
        struct entry_key name;
        if (run->stored_watch.take != NULL && entry_key_decode(batch.entries[0].key, &name))
            run->stored_watch.take(run->stored_watch.context, host, &name, entry.digest);
    }
    entry_deinit(&entry);
    fits &= bulk_load_end(&load);
    run_skip_work(run, host);
    return fits;
}

static void install(struct run *run) {
    const struct scenario *scenario = run->scenario;
    struct history *history = run->history;
    struct instant now = world_now(run->world);
    uint64_t slowest = UINT64_MAX;
    for (uint32_t i = 0; i < scenario->cluster.founder_count; i++)
        slowest = min_u64(slowest, run->nodes[i].node->wall.milliseconds);
    run->stored = (struct stored_keys){.installed_at = {now.nanoseconds - 1},
                                       .written = {slowest - 1},
                                       .connection = history_add_connection(history, 0)};
    for (uint32_t i = 0; i < scenario->group_count; i++)
        history->stored_keys[i] = scenario->groups[i].is_stored ? scenario->groups[i].keys : 0;
    struct places places = sort_keys(run);
    for (uint32_t i = 0; i < scenario->cluster.founder_count; i++) {
        if (!fill_store(run, i, &places))
            history_fail(history, VIOLATION(ORACLE_ACTIVITY, now, .node = named(i)),
                         "the stored keys do not fit on the disk of %s",
                         scenario->cluster.nodes[i].name);
    }
    history->figures[FIGURE_KEYS_STORED] = places.count;
    history->requests->formed_at = now.nanoseconds;
    for (uint32_t i = scenario_touches_all_keys(scenario) ? places.count : 0; i-- > 0;)
        run_follow_stored_key(run, (uint32_t)places.items[i]);
    LIST_DEINIT(&places);
}

static bool stores_rest(const struct run *run) {
    for (uint32_t i = 0; i < run->scenario->cluster.founder_count; i++) {
        const struct node *node = run->nodes[i].node;
        if (node == NULL || node_phase(node) != NODE_SERVING || !world_disk_rests(run->world, i) ||
            store_condition(node_store(node)) != STORE_CONDITION_SOUND)
            return false;
    }
    return true;
}

struct instant run_install_stored_keys(struct run *run) {
    struct instant now = world_now(run->world);
    if (!run->stored.is_awaited)
        return INSTANT_NEVER;
    if (!request_log_is_early(run->history->requests, now.nanoseconds)) {
        run->stored.is_awaited = false;
        history_fail(run->history, VIOLATION(ORACLE_ACTIVITY, now),
                     "the cluster has not formed in time for its stored keys: write a preload");
    } else if (run->stored.has_cluster && stores_rest(run)) {
        install(run);
    }
    return instant_after(now, duration_of_milliseconds(1));
}
