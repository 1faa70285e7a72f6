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
    append_format(&observer->log.value, "{\"slot\":%u,\"leaf\":%u,\"database\":%u}",
                  slot_of_key(full_key), merkle_leaf_of_hash(full_key_hash(full_key)),
                  full_key_split(full_key).database);
    state_log_put(&observer->log, name, 0);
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
    text_append(&log->value, "{\"centre\":");
    append_json_bytes(&log->value, node->members[member].datacentre);
    append_format(&log->value, ",\"vnodes\":%u,\"tokens\":\"", count);
    for (uint64_t i = 0, last = UINT64_MAX; i < count; i++) {
        if (observed_change(&last, tokens[i] >> (64 - POSITION_BITS)))
            append_format(&log->value, "%03" PRIx64, last);
    }
    text_append(&log->value, "\"}");
    uint32_t host = run_node_of_member(observer->run, node, member);
    state_log_put(log, (struct track_name){TRACK_MEMBER, 0, host, 0}, look->at);
    memory_release(tokens);
}

/* For each partition: who was a replica and who will be, as bits; then the preference list. */
static void append_lists(struct observer *observer, const struct node *node,
                         const struct keyspace *keyspace) {
    struct state_log *log = &observer->log;
    text_append(&log->value, ",\"lists\":[");
    for (uint32_t partition = 0; partition < node->ring.partition_count; partition++) {
        struct placement place = placement_in(node, keyspace, (uint16_t)partition);
        append_format(state_log_item(log), "[%u,%u", place.was, place.will);
        for (uint32_t i = 0; i < place.list_size && i < 2U * place.n; i++)
            text_append_u64(state_log_item(log),
                            run_node_of_member(observer->run, node, place.list[i]));
        text_append(&log->value, "]");
    }
    text_append(&log->value, "]");
}

/* Only a keyspace with replicas by data centre has these fields. */
static void append_centres(struct state_log *log, const struct keyspace_config *config) {
    static const char *const PLACES[QUORUM_PLACES] = {"", "local", "each"};
    if (config->centres.count == 0)
        return;
    append_format(&log->value, ",\"rPlace\":\"%s\",\"wPlace\":\"%s\",\"centres\":{",
                  PLACES[config->r_place], PLACES[config->w_place]);
    for (uint32_t i = 0; i < config->centres.count; i++) {
        text_append(&log->value, i == 0 ? "" : ",");
        append_json_bytes(&log->value, config->centres.list[i].name);
        append_format(&log->value, ":%u", config->centres.list[i].n);
    }
    text_append(&log->value, "}");
}

static void append_keyspaces(struct observer *observer, const struct node *node) {
    struct buffer *to = &observer->log.value;
    bool is_listed[KEY_CLASS_PLACES] = {0};
    for (uint32_t i = 0; i < node->keyspace_count; i++) {
        const struct keyspace *keyspace = &node->keyspaces[i];
        const struct keyspace_config *config = &keyspace->config;
        text_append(state_log_item(&observer->log), "{\"prefix\":");
        append_json_bytes(to, config->prefix);
        append_format(to,
                      ",\"database\":%d,\"n\":%u,\"r\":%u,\"w\":%u,\"sloppy\":%d,"
                      "\"linearizable\":%d,\"keyClass\":%u",
                      (int)config->database - SCOPE_DATABASE_0, config->n, config->r, config->w,
                      config->sloppy, config->linearizable, keyspace->key_class);
        append_centres(&observer->log, config);
        if (!is_listed[keyspace->key_class])
            append_lists(observer, node, keyspace);
        is_listed[keyspace->key_class] = true;
        text_append(to, "}");
    }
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
    for (uint32_t member = 0; members_next(node, &member); member++)
        put_member(observer, look, member);
    append_format(&log->value, "{\"map\":%" PRIu64 ",\"members\":[", node->map);
    for (uint32_t member = 0; members_next(node, &member); member++)
        text_append_u64(state_log_item(log), run_node_of_member(observer->run, node, member));
    text_append(&log->value, "],\"keyspaces\":[");
    append_keyspaces(observer, node);
    text_append(&log->value, "]}");
    state_log_put(log, (struct track_name){TRACK_RING, 0, 0, 0}, look->at);
}
