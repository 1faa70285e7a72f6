/* The ring, as the node with the newest cluster map has it. */
#include "engine/data/merkle.h"
#include "engine/data/ring_tokens.h"
#include "engine/data/slot.h"
#include "harness/observe/observer_internal.h"
#include "harness/run/run_internal.h"

/* No picture tells more positions apart. */
enum { POSITION_BITS = 12 };

uint32_t observer_place_key(struct observer *observer, struct bytes full_key) {
    uint32_t key = observer->names.key(observer->names.context, full_key);
    struct track_name name = {TRACK_KEY, key, 0, 0};
    if (key == UINT32_MAX || state_log_has(&observer->log, name))
        return key;
    state_log_put(
        &observer->log, name, 0,
        JSON_OBJECT_OF({"slot", json_integer(slot_of_key(full_key))},
                       {"leaf", json_integer(merkle_leaf_of_hash(full_key_hash(full_key)))},
                       {"database", json_integer(full_key_split(full_key).database)}));
    return key;
}

static void put_member(struct observer *observer, const struct node_look *look, uint32_t member) {
    const struct node *node = look->node;
    struct state_log *log = &observer->log;
    struct ring_member of = {.id = node->member_ids[member],
                             .weight = node->members[member].weight};
    uint32_t count = of.weight * node->config.vnodes;
    uint64_t *tokens = memory_allocate_zeroed(count + 1, sizeof *tokens);
    if (count > 0)
        ring_tokens_of(&of, node->config.vnodes, tokens);
    struct buffer positions = {0};
    for (uint64_t i = 0, last = UINT64_MAX; i < count; i++) {
        if (observed_change(&last, tokens[i] >> (64 - POSITION_BITS)))
            append_format(&positions, "%03" PRIx64, last);
    }
    uint32_t host = run_node_of_member(observer->run, node, member);
    state_log_put(log, (struct track_name){TRACK_MEMBER, 0, host, 0}, look->at,
                  JSON_OBJECT_OF({"centre", json_of_bytes(node->members[member].datacentre)},
                                 {"vnodes", json_integer(count)},
                                 {"tokens", json_of_bytes(buffer_bytes(&positions))}));
    buffer_deinit(&positions);
    memory_release(tokens);
}

/* For each partition: who was a replica and who will be, as bits; then the preference list. */
static json_t *json_of_lists(struct observer *observer, const struct node *node,
                             const struct keyspace *keyspace) {
    json_t *lists = json_array();
    for (uint32_t partition = 0; partition < node->ring.partition_count; partition++) {
        struct placement place = placement_in(node, keyspace, (uint16_t)partition);
        json_t *list = json_of_counts((const uint64_t[]){place.was, place.will}, 2);
        for (uint32_t i = 0; i < place.list_size && i < 2U * place.n; i++)
            json_add(list, json_integer(run_node_of_member(observer->run, node, place.list[i])));
        json_add(lists, list);
    }
    return lists;
}

/* Only a keyspace with replicas by data centre has these fields. */
static void add_centres(json_t *keyspace, const struct keyspace_config *config) {
    static const char *const PLACES[QUORUM_PLACES] = {"", "local", "each"};
    if (config->centres.count == 0)
        return;
    json_t *centres = json_object();
    for (uint32_t i = 0; i < config->centres.count; i++) {
        json_t *name = json_of_bytes(config->centres.list[i].name);
        json_set(centres, json_string_value(name), json_integer(config->centres.list[i].n));
        json_decref(name);
    }
    json_extend(keyspace, JSON_FIELDS({"rPlace", json_string(PLACES[config->r_place])},
                                      {"wPlace", json_string(PLACES[config->w_place])},
                                      {"centres", centres}));
}

static json_t *json_of_keyspaces(struct observer *observer, const struct node *node) {
    json_t *all = json_array();
    bool is_listed[KEY_CLASS_PLACES] = {0};
    for (uint32_t i = 0; i < node->keyspace_count; i++) {
        const struct keyspace *keyspace = &node->keyspaces[i];
        const struct keyspace_config *config = &keyspace->config;
        json_t *one =
            JSON_OBJECT_OF({"prefix", json_of_bytes(config->prefix)},
                           {"database", json_integer((int)config->database - SCOPE_DATABASE_0)},
                           {"n", json_integer(config->n)}, {"r", json_integer(config->r)},
                           {"w", json_integer(config->w)}, {"sloppy", json_integer(config->sloppy)},
                           {"linearizable", json_integer(config->linearizable)},
                           {"keyClass", json_integer(keyspace->key_class)});
        add_centres(one, config);
        if (!is_listed[keyspace->key_class])
            json_set(one, "lists", json_of_lists(observer, node, keyspace));
        is_listed[keyspace->key_class] = true;
        json_add(all, one);
    }
    return all;
}

static uint64_t digest_of_ring(const struct node *node) {
    uint64_t digest = hash_mix(node->map, node->layout_digest);
    for (size_t i = 0; i < (size_t)node->ring.partition_count * node->ring.list_size; i++)
        digest = digest * 31 + node->member_ids[node->ring.preference[i]];
    for (uint32_t i = 0; i < node->keyspace_count; i++) {
        const struct keyspace_config *config = &node->keyspaces[i].config;
        digest =
            hash_mix(digest, (uint64_t)config->r << 9 | (uint64_t)config->w << 1 | config->sloppy);
        digest = hash_mix(digest, (uint64_t)config->r_place * QUORUM_PLACES + config->w_place);
    }
    return digest;
}

void observe_ring(struct observer *observer, const struct node_look *look) {
    const struct node *node = look->node;
    struct state_log *log = &observer->log;
    if (!observed_change(&look->seen->placement, hash_mix(node->map, node->placement_changes)) ||
        node->map < observer->newest_map || node->is_absent ||
        !observed_change(&observer->ring_digest, digest_of_ring(node)))
        return;
    observer->newest_map = node->map;
    json_t *members = json_array();
    for (uint32_t member = 0; members_next(node, &member); member++) {
        put_member(observer, look, member);
        json_add(members, json_integer(run_node_of_member(observer->run, node, member)));
    }
    state_log_put(log, (struct track_name){TRACK_RING, 0, 0, 0}, look->at,
                  JSON_OBJECT_OF({"map", json_of_count(node->map)}, {"members", members},
                                 {"keyspaces", json_of_keyspaces(observer, node)}));
}
