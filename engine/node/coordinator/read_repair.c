#include "engine/base/mark.h"
#include "engine/node/coordinator/coordinator_internal.h"
#include "engine/node/core/narration.h"
#include "engine/node/core/residency.h"

/* Bytes of repairs under way to one member for which no read waits. One is sent whatever its
 * size. */
enum { READ_REPAIR_BYTES_MAX = 256 << 10 };

/* What is merged is also sent on and kept, so it must fit the store. */
static bool is_too_large(struct bytes object) {
    return object.size > STORE_VALUE_MAX;
}

static bool take_first(struct request *request, struct round_slot *slot, struct bytes payload) {
    struct object received;
    if (payload.size > 0 && !object_decode(payload, &received))
        return false;
    buffer_append(&request->object, payload);
    request->round.revision = 1;
    slot->read.revision = 1;
    return true;
}

/* When the object grows, replicas that held the former one no longer hold all of it. */
static bool take_merged(struct request *request, struct round_slot *slot, struct bytes payload,
                        struct bytes merged) {
    if (bytes_equal(merged, buffer_bytes(&request->object)))
        return true;
    if (is_too_large(merged))
        return false;
    buffer_clear(&request->object);
    buffer_append(&request->object, merged);
    request->round.revision++;
    if (bytes_equal(merged, payload))
        slot->read.revision = request->round.revision;
    return true;
}

/* One side of a merge. */
struct answer {
    const struct object *object;
    struct bytes encoded;
    struct timestamp known;
    uint32_t member; /* that knows so much */
};

/* A coordinator that may not store the key offers the value to the replica that overrules it. That
 * draws the same conclusion, and sets it aside before the repair comes. */
static void set_aside_somewhere(struct node *node, const struct request *request,
                                const struct answer *own, const struct answer *other) {
    const struct quorum *quorum = &request->round.quorum;
    struct peer_message message = {
        .kind = PEER_WRITE, .key = buffer_bytes(&request->key), .payload = own->encoded};
    if (quorum->self_is_owner || residency_allows(node, quorum->keyspace, node->self))
        set_aside_if_overruled(node, message.key, own->object, other->object, other->known);
    else if (expiry_would_drop_live(node, own->object, other->object, other->known) &&
             is_member(node, other->member) && !is_self(node, other->member) &&
             peer_is_usable(node, other->member))
        (void)peer_send(node, other->member, &message);
}

static enum read_merged merge_differing(struct node *node, struct request *request,
                                        struct round_slot *slot, struct bytes payload,
                                        struct timestamp known) {
    const struct read_state *read = &request->read;
    struct object received, held;
    slot->read.revision = 0;
    if (!replica_decode(payload, &received))
        return READ_IS_REFUSED;
    bool decoded = replica_decode(buffer_bytes(&request->object), &held);
    CHECK(decoded);
    if (!read->verifies && (expiry_would_drop_live(node, &received, &held, read->known) ||
                            expiry_would_drop_live(node, &held, &received, known)))
        return READ_IS_DISPUTED;
    struct answer last = {&received, payload, known, slot->member};
    struct answer earlier = {&held, buffer_bytes(&request->object), read->known, read->known_by};
    set_aside_somewhere(node, request, &last, &earlier);
    set_aside_somewhere(node, request, &earlier, &last);
    object_drop_superseded(&received, &held, read->known);
    object_drop_superseded(&held, &received, known);
    struct arena bodies = {0}; /* a merge that fails takes none of it */
    if (object_merge(&received, &held, &bodies) != OBJECT_OK)
        return READ_IS_REFUSED;
    object_settle(&received);
    struct buffer encoded = {0};
    object_encode(&received, &encoded);
    arena_deinit(&bodies);
    bool is_taken = take_merged(request, slot, payload, buffer_bytes(&encoded));
    buffer_deinit(&encoded);
    return is_taken ? READ_IS_MERGED : READ_IS_REFUSED;
}

/* An equal digest is answered with the merged object itself, which need not be compared. */
static bool is_merged_object(const struct request *request, struct bytes payload) {
    return (payload.size > 0 && payload.data == request->object.data) ||
           bytes_equal(buffer_bytes(&request->object), payload);
}

/* Objects have one encoding each, so equal bytes are equal objects; most answers need no
 * decoding. */
enum read_merged read_merge(struct node *node, struct request *request, struct round_slot *slot,
                            struct bytes payload, struct timestamp known) {
    if (is_too_large(payload))
        return READ_IS_REFUSED;
    if (request->round.revision == 0) {
        request->read.known = known;
        request->read.known_by = slot->member;
        return take_first(request, slot, payload) ? READ_IS_MERGED : READ_IS_REFUSED;
    }
    enum read_merged merged = READ_IS_MERGED;
    if (is_merged_object(request, payload))
        slot->read.revision = request->round.revision;
    else
        merged = merge_differing(node, request, slot, payload, known);
    if (merged == READ_IS_MERGED && timestamp_is_later(known, request->read.known)) {
        request->read.known = known;
        request->read.known_by = slot->member;
    }
    return merged;
}

/* Where reads are frequent and the link is slow, each would send the same object again behind the
 * copies that are still on their way. What is left out now a later read repairs, or an exchange. */
static bool may_repair(struct node *node, uint32_t member, uint64_t size) {
    struct repairs_under_way *repairs = &node->coordinator->members[member].repairs;
    if (repairs->count > 0 && repairs->bytes + size > READ_REPAIR_BYTES_MAX)
        return false;
    repairs->count++;
    repairs->bytes += size;
    return true;
}

void read_repair_answered(struct node *node, uint32_t member) {
    struct repairs_under_way *repairs = &node->coordinator->members[member].repairs;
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
        .flags = tracked && replica_must_sync(node, &request->round.quorum.keyspace->config)
                     ? (uint32_t)PEER_FLAG_DURABLE
                     : 0,
    };
    return peer_is_usable(node, member) &&
           (tracked || may_repair(node, member, request->object.size)) &&
           peer_send(node, member, &message);
}

static void repair_slot(struct node *node, struct request *request, struct round_slot *slot,
                        bool tracked) {
    if (narrates(node, NOTE_DETAIL))
        narrate_about_key(node, NOTE_DETAIL, "repairs", slot->member, buffer_bytes(&request->key));
    if (!is_self(node, slot->member) && !send_to_peer(node, request, slot->member, tracked))
        return;
    MARK(node, READ_REPAIRS);
    MARK_IF(node, tracked, READ_REPAIRS_FIRST);
    node->figures.read_repairs++;
    slot->read.repair_revision = request->round.revision;
    slot->read.repairs_under_way = (uint8_t)(slot->read.repairs_under_way + tracked);
    if (!is_self(node, slot->member))
        return;
    struct replica_write write = {.key = buffer_bytes(&request->key),
                                  .object = buffer_bytes(&request->object)};
    if (tracked)
        write.origin = (struct origin){
            .kind = ORIGIN_REQUEST,
            .number = request->number,
            .durable = replica_must_sync(node, &request->round.quorum.keyspace->config)};
    struct replica_answer answer = replica_write(node, &write);
    /* The store has refused it at once. Whoever sends tracked repairs judges afterwards. */
    if (answer.origin.kind == ORIGIN_REQUEST)
        (void)read_repair_take(request, node->self, answer.status == PEER_OK);
}

void read_repair_send(struct node *node, struct request *request, bool tracked) {
    /* An outline must never be stored, and all replicas that have answered have its object. */
    for (uint32_t i = 0; i < request->round.quorum.n && request->read.omitted == 0; i++) {
        struct round_slot *slot = &request->round.slots[i];
        bool is_wanted = slot->state == SLOT_ANSWERED || (tracked && slot->read.is_filling);
        if (is_wanted && quorum_round_is_stale(&request->round, slot))
            repair_slot(node, request, slot, tracked);
    }
}

bool read_repair_take(struct request *request, uint32_t member, bool done) {
    for (uint32_t i = 0; i < request->round.quorum.n; i++) {
        struct round_slot *slot = &request->round.slots[i];
        if (slot->member != member || slot->read.repairs_under_way == 0)
            continue;
        slot->read.repairs_under_way--;
        if (!done) {
            quorum_round_set(&request->round, slot, SLOT_FAILED);
            slot->read.is_filling = false;
        }
        return request->phase != REQUEST_ANSWERED;
    }
    return false;
}
