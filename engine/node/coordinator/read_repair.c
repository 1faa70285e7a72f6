#include "engine/base/mark.h"
#include "engine/node/coordinator/coordinator_internal.h"
#include "engine/node/core/narration.h"

/* Bytes of repairs under way to one member for which no read waits. One is sent whatever its
 * size. */
enum { READ_REPAIR_BYTES_MAX = 256 << 10 };

/* What is merged is also sent on and kept, so it must fit the store. */
static bool is_too_large(struct bytes object) {
    return object.size > STORE_VALUE_MAX;
}

static bool take_first(struct request *request, struct request_slot *slot, struct bytes payload) {
    struct object received;
    if (payload.size > 0 && !object_decode(payload, &received))
        return false;
    buffer_append(&request->object, payload);
    request->revision = 1;
    slot->revision = 1;
    return true;
}

/* When the object grows, replicas that held the former one no longer hold all of it. */
static bool take_merged(struct request *request, struct request_slot *slot, struct bytes payload,
                        struct bytes merged) {
    if (bytes_equal(merged, buffer_bytes(&request->object)))
        return true;
    if (is_too_large(merged))
        return false;
    buffer_clear(&request->object);
    buffer_append(&request->object, merged);
    request->revision++;
    if (bytes_equal(merged, payload))
        slot->revision = request->revision;
    return true;
}

/* Objects have one encoding each, so equal bytes are equal objects; most answers need no
 * decoding. */
bool read_merge(struct request *request, struct request_slot *slot, struct bytes payload,
                struct timestamp known) {
    if (is_too_large(payload))
        return false;
    struct timestamp known_before = request->revision == 0 ? known : request->known;
    request->known = known.value > known_before.value ? known : known_before;
    if (request->revision == 0)
        return take_first(request, slot, payload);
    struct bytes present = buffer_bytes(&request->object);
    slot->revision = 0;
    if (bytes_equal(present, payload)) {
        slot->revision = request->revision;
        return true;
    }
    struct object received, held;
    if (!replica_decode(payload, &received))
        return false;
    bool decoded = replica_decode(present, &held);
    CHECK(decoded);
    object_drop_superseded(&received, &held, known_before);
    object_drop_superseded(&held, &received, known);
    struct arena bodies = {0}; /* a merge that fails takes none of it */
    if (object_merge(&received, &held, &bodies) != OBJECT_OK)
        return false;
    object_settle(&received);
    struct buffer encoded = {0};
    object_encode(&received, &encoded);
    arena_deinit(&bodies);
    bool is_taken = take_merged(request, slot, payload, buffer_bytes(&encoded));
    buffer_deinit(&encoded);
    return is_taken;
}

static bool has_shown_all(const struct request *request, const struct request_slot *slot) {
    return slot->revision == request->revision && !slot->is_unlogged;
}

static bool can_be_repaired(const struct request_slot *slot) {
    return slot->state == SLOT_ANSWERED || slot->is_filling;
}

bool read_repair_is_held(const struct request *request, const struct request_slot *slot) {
    bool repaired = slot->repairs_under_way == 0 && slot->repair_revision == request->revision;
    return (slot->state == SLOT_ANSWERED && has_shown_all(request, slot)) ||
           (can_be_repaired(slot) && repaired);
}

/* Where reads are frequent and the link is slow, each would send the same object again behind the
 * copies that are still on their way. What is left out now a later read repairs, or an exchange. */
static bool may_repair(struct node *node, uint32_t member, uint64_t size) {
    struct repairs_under_way *repairs = &node->coordinator->repairs[member];
    if (repairs->count > 0 && repairs->bytes + size > READ_REPAIR_BYTES_MAX)
        return false;
    repairs->count++;
    repairs->bytes += size;
    return true;
}

void read_repair_answered(struct node *node, uint32_t member) {
    struct repairs_under_way *repairs = &node->coordinator->repairs[member];
    if (repairs->count > 0 && --repairs->count == 0)
        repairs->bytes = 0;
}

static bool send_to_peer(struct node *node, const struct request *request, uint32_t member,
                         bool tracked) {
    struct peer_message message = {
        .kind = PEER_WRITE,
        .request = tracked ? request->number : 0,
        .key = buffer_bytes(&request->key),
        .payload = buffer_bytes(&request->object),
        .flags = tracked && replica_must_sync(node, &request->keyspace->config)
                     ? (uint32_t)PEER_FLAG_DURABLE
                     : 0,
    };
    return peer_is_usable(node, member) &&
           (tracked || may_repair(node, member, request->object.size)) &&
           peer_send(node, member, &message);
}

static void repair_slot(struct node *node, struct request *request, struct request_slot *slot,
                        bool tracked) {
    if (narrates(node, NOTE_DETAIL))
        narrate_about_key(node, NOTE_DETAIL, "repairs", slot->member, buffer_bytes(&request->key));
    if (!is_self(node, slot->member) && !send_to_peer(node, request, slot->member, tracked))
        return;
    MARK(node, READ_REPAIRS);
    MARK_IF(node, tracked, READ_REPAIRS_FIRST);
    node->figures.read_repairs++;
    slot->repair_revision = request->revision;
    slot->repairs_under_way = (uint8_t)(slot->repairs_under_way + tracked);
    if (!is_self(node, slot->member))
        return;
    struct replica_write write = {.key = buffer_bytes(&request->key),
                                  .object = buffer_bytes(&request->object)};
    if (tracked)
        write.origin =
            (struct origin){.kind = ORIGIN_REQUEST,
                            .number = request->number,
                            .durable = replica_must_sync(node, &request->keyspace->config)};
    struct replica_answer answer = replica_write(node, &write);
    coordinator_answered(node, &answer);
}

void read_repair_send(struct node *node, struct request *request, bool tracked) {
    uint64_t number = request->number;
    /* A refusal of this node's own store may end the request. */
    for (uint32_t i = 0; request->number == number && i < request->n; i++) {
        struct request_slot *slot = &request->slots[i];
        bool is_sent = slot->repair_revision == request->revision;
        bool is_wanted = tracked ? can_be_repaired(slot) : slot->state == SLOT_ANSWERED;
        if (is_wanted && !has_shown_all(request, slot) && !is_sent)
            repair_slot(node, request, slot, tracked);
    }
}
