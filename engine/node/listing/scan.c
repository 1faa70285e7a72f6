#include "engine/base/memory.h"
#include "engine/data/entry_key.h"
#include "engine/node/core/core.h"
#include "engine/node/listing/listing.h"
#include "engine/store/store_summary.h"

/* A cursor is 1 + (partition << 8 | leaf): a scan always answers with whole Merkle leaves, which
 * are small and lie in key order, so no key that stays is ever missed, whatever else changes. */

enum { SCAN_EXAMINED_MAX = 4096, SCAN_POSITION_END = 1 << 22 };

static void complete(struct node *node, struct request *request, uint64_t cursor) {
    struct bytes *keys = memory_allocate_zeroed(request->scan.found + 1, sizeof *keys);
    struct reader reader = reader_of(buffer_bytes(&request->object));
    for (uint32_t i = 0; i < request->scan.found; i++)
        keys[i] = reader_bytes(&reader);
    CHECK(reader_finished(&reader));
    struct operation_result result = {
        .status = OPERATION_OK, .cursor = cursor, .keys = keys, .key_count = request->scan.found};
    node->complete(node, request->link, request->tag, &result);
    memory_release(keys);
    request_release(node, request);
}

/* As without a type, what has expired is still listed. */
static bool is_of_hidden_type(const struct object *object, uint8_t hidden_types) {
    struct key_view view;
    object_view(object, (struct wall_time){0}, &view);
    return (hidden_types >> view.type & 1) != 0;
}

static void take_entry(struct request *request, const struct entry_key *key, struct bytes value) {
    struct object object;
    if (!databases_have(request->scan.databases, full_key_split(key->key).database)) {
        request->scan.skipped++;
        return;
    }
    if (!object_decode(value, &object) || object_live_count(&object) == 0)
        return;
    if (request->scan.hidden_types != 0 && is_of_hidden_type(&object, request->scan.hidden_types))
        return;
    buffer_put_bytes(&request->object, key->key);
    request->scan.found++;
}

/* Where the next entry is looked for: after the last one, or from the cursor's leaf on. */
static void prepare(struct request *request) {
    if (request->key.size > 0)
        return;
    uint64_t position = request->scan.cursor == 0 ? 0 : request->scan.cursor - 1;
    entry_key_leaf_prefix((uint16_t)(position >> 8), (uint8_t)position, &request->key);
    request->scan.is_past_key = false;
}

static bool has_skipped_enough(const struct node *node, const struct request *request) {
    return request->scan.skipped >= SCAN_EXAMINED_MAX ||
           (request->scan.skipped > 0 && instant_reached(node->now, request_halfway(request)));
}

static void go_on(struct node *node, struct request *request) {
    static const uint8_t PREFIX = ENTRY_DATA;
    uint32_t examined = 0;
    for (;;) {
        struct store_entry entry;
        enum store_status status =
            store_scan_summaries(node->store, bytes_of(&PREFIX, 1), buffer_bytes(&request->key),
                                 request->scan.is_past_key, request->number, &entry, node->effects);
        if (status == STORE_NEED_BLOCK)
            return;
        struct entry_key key;
        if (status == STORE_ABSENT) {
            complete(node, request, 0);
            return;
        }
        if (status != STORE_OK || !entry_key_decode(entry.key, &key)) {
            request_refuse(node, request, OPERATION_FAILED, "what is held cannot be read");
            return;
        }
        uint64_t position = (uint64_t)key.partition << 8 | key.leaf;
        bool enough = request->scan.found >= request->scan.wanted ||
                      examined >= SCAN_EXAMINED_MAX || has_skipped_enough(node, request);
        if (enough && position + 1 != request->scan.cursor) {
            complete(node, request, position + 1);
            return;
        }
        examined++;
        request->scan.cursor = position + 1;
        take_entry(request, &key, entry.value);
        buffer_clear(&request->key);
        buffer_append(&request->key, entry.key);
        request->scan.is_past_key = true;
    }
}

void scan_begin(struct node *node, const struct operation *operation) {
    struct request *request = request_acquire(node, REQUEST_SCAN, operation->link, operation->tag);
    if (request == NULL || operation->cursor > SCAN_POSITION_END) {
        enum operation_status status = request == NULL ? OPERATION_BUSY : OPERATION_REFUSED;
        if (request != NULL)
            request_release(node, request);
        operation_fail(node, operation, status,
                       status == OPERATION_BUSY ? "too many requests are under way"
                                                : "the cursor is not one of a scan");
        return;
    }
    request->scan = (struct scan_state){.cursor = operation->cursor,
                                        .wanted = operation->count,
                                        .databases = operation->databases,
                                        .hidden_types = operation->hidden_types};
    request_move(node, request, REQUEST_READING);
    request_start_timer(node, request, node->config.request_timeout);
    prepare(request);
    go_on(node, request);
}

void scan_wake(struct node *node, struct request *request) {
    go_on(node, request);
}
