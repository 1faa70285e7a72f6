/* The copies and hints that each node stores, with their clocks. */
#include "engine/data/object/body.h"
#include "harness/observe/observer_internal.h"
#include "harness/run/run_internal.h"
#include "server/text/version_text.h"

enum { SIBLINGS_SHOWN = 12, VALUE_BYTES_SHOWN = 40 };

struct observed_entry {
    struct track_name track;
    uint16_t partition;
    size_t size; /* 0: it is gone, or a hint */
};

static json_t *json_of_version(struct observer *observer, struct track_name track,
                               uint64_t key_hash, const struct sibling *sibling) {
    const struct observer_names *names = &observer->names;
    const struct key_version *version = key_clocks_version(names->clocks, key_hash, sibling->dot);
    uint32_t write = names->write(names->context, track.subject, track.host, sibling);
    struct buffer value = {0};
    CHECK(version != NULL);
    struct body body = body_of(sibling->body);
    if (write == 0)
        append_sibling(&value, sibling, VALUE_BYTES_SHOWN);
    else if (body_sum(&body) != 0)
        append_format(&value, " %+" PRId64, (int64_t)body_sum(&body));
    json_t *row = json_pack("[o i o i i o]", json_of_text(version->actor), (int)version->rank,
                            json_of_text(version->clock), (int)sibling->flags, (int)write,
                            json_of_bytes(buffer_bytes(&value)));
    buffer_deinit(&value);
    return row;
}

static json_t *json_of_copy(struct observer *observer, struct track_name track, uint64_t key_hash,
                            const struct object *object) {
    const struct node *node = observer->run->nodes[track.host].node;
    bool is_written = node != NULL && observer->nodes[track.host].has_served;
    struct buffer clock = {0};
    key_clocks_append(observer->names.clocks, key_hash, &object->vector, &clock);
    json_t *siblings = json_array();
    for (uint32_t i = 0; i < object->sibling_count && i < SIBLINGS_SHOWN; i++)
        json_add(siblings, json_of_version(observer, track, key_hash, &object->siblings[i]));
    json_t *copy = JSON_OBJECT_OF(
        {"clock", json_of_bytes(buffer_bytes(&clock))},
        {"record", json_of_count(is_written ? store_next_sequence(node->store) - 1 : 0)},
        {"count", json_integer(object->sibling_count)}, {"siblings", siblings});
    buffer_deinit(&clock);
    return copy;
}

static void resize(struct observed_node *seen, struct observed_entry *entry, size_t size) {
    seen->bytes_held += size - entry->size;
    entry->size = size;
}

static void put_absent(struct observer *observer, struct observed_entry *entry, uint64_t at) {
    resize(&observer->nodes[entry->track.host], entry, 0);
    state_log_put(&observer->log, entry->track, at, json_null());
}

void observer_on_entry(struct observer *observer, struct instant at, uint32_t host,
                       const struct entry_key *entry, size_t size, const struct object *object) {
    struct observed_node *seen = &observer->nodes[host];
    bool is_hint = entry->space == ENTRY_HINT;
    struct track_name track = {is_hint ? TRACK_HINT : TRACK_COPY,
                               observer_place_key(observer, entry->key), host,
                               is_hint ? run_node_of_id(observer->run, entry->target) : 0};
    if (!is_hint && seen->has_served)
        *LIST_ADD(&seen->written_partitions) = entry->partition;
    if (track.subject == UINT32_MAX || track.peer == UINT32_MAX)
        return;
    uint64_t id = (uint64_t)(is_hint + track.peer) << 32 | track.subject;
    struct observed_entry *held = id_map_get(&seen->entries, id);
    if (held == NULL) {
        held = memory_allocate(sizeof *held);
        *held = (struct observed_entry){track, entry->partition, 0};
        id_map_put(&seen->entries, id, held);
    }
    if (object == NULL) {
        put_absent(observer, held, at.nanoseconds);
        return;
    }
    resize(seen, held, is_hint ? 0 : entry->key.size + size);
    state_log_put(&observer->log, track, at.nanoseconds,
                  json_of_copy(observer, track, hash64(entry->key), object));
}

void observer_on_drop(struct observer *observer, struct instant at, uint32_t host,
                      uint16_t partition) {
    struct observed_node *seen = &observer->nodes[host];
    size_t position = 0;
    uint64_t id;
    *LIST_ADD(&seen->written_partitions) = partition;
    for (struct observed_entry *entry; (entry = id_map_next(&seen->entries, &position, &id));) {
        if (entry->track.kind == TRACK_COPY && entry->partition == partition)
            put_absent(observer, entry, at.nanoseconds);
    }
}

/* What the next process finds on the disk is told at the same instant, and takes its place. */
void observe_end_of_copies(struct observer *observer, uint32_t host, uint64_t at) {
    struct observed_node *seen = &observer->nodes[host];
    size_t position = 0;
    uint64_t id;
    for (struct observed_entry *entry; (entry = id_map_next(&seen->entries, &position, &id));) {
        put_absent(observer, entry, at);
        memory_release(entry);
    }
    CHECK(seen->bytes_held == 0);
    id_map_deinit(&seen->entries);
}
