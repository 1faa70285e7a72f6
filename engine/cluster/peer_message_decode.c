#include "engine/base/hash.h"
#include "engine/cluster/peer_kind_table.h"
#include "engine/data/object/full_key.h"

enum { SIZE_AT = 0, INVERTED_AT = 4, CHECK_AT = 8, KIND_AT = 12 };

static void take_numbers(struct reader *body, uint32_t fields, struct peer_message *message) {
    if (fields & PEER_FIELD_VERSION)
        message->version = reader_u32(body);
    if (fields & PEER_FIELD_STATUS) {
        uint8_t status = reader_u8(body);
        body->failed |= status >= PEER_STATUS_COUNT;
        message->status = (enum peer_status)(status < PEER_STATUS_COUNT ? status : PEER_FAILED);
    }
    if (fields & PEER_FIELD_FLAGS)
        message->flags = reader_u8(body);
    if (fields & PEER_FIELD_QUORUM) {
        message->quorum.w = reader_u8(body);
        message->quorum.dw = reader_u8(body);
        message->quorum.pw = reader_u8(body);
        message->quorum.timeout_milliseconds = reader_u32(body);
    }
    if (fields & PEER_FIELD_INCARNATION)
        message->incarnation = reader_u64(body);
    if (fields & PEER_FIELD_DIGEST)
        message->digest = reader_u64(body);
    if (fields & PEER_FIELD_MEMBER)
        message->member = reader_varint(body);
    if (fields & PEER_FIELD_DOT) {
        message->dot.counter = reader_varint(body);
        if (message->dot.counter != 0)
            message->dot.actor = reader_u64(body);
    }
    if (fields & PEER_FIELD_AT)
        message->at.value = reader_varint(body);
    if (fields & PEER_FIELD_SEAL) {
        message->seal.words[0] = reader_u64(body);
        message->seal.words[1] = reader_u64(body);
    }
    if (fields & PEER_FIELD_MAP)
        message->map = reader_varint(body);
}

static void take_items(struct reader *body, struct peer_message *message) {
    size_t count = body->left / PEER_TREE_ITEM_SIZE;
    body->failed |= body->left % PEER_TREE_ITEM_SIZE != 0 || count > PEER_TREE_ITEMS_MAX;
    message->item_bytes = reader_take(body, body->left);
    message->item_count = body->failed ? 0 : (uint32_t)count;
}

static uint64_t number_of(struct reader *body, struct bytes value) {
    uint64_t number = 0;
    body->failed |= value.size > sizeof number || value.data[value.size - 1] == 0;
    if (!body->failed)
        memcpy(&number, value.data, value.size);
    return number;
}

#define TAKE_NUMBER number_of(body, value)
#define TAKE_BYTES value

/* Returns what is left. Ends: each round takes bytes, and a reader without any gives the tag 0. */
__attribute__((noinline)) static struct reader take_optional(struct reader from,
                                                             struct peer_message *message) {
    struct reader *body = &from;
    uint8_t tag;
    while ((tag = reader_u8(body)) != 0) {
        struct bytes value = reader_bytes(body);
        body->failed |= value.size == 0;
        if (body->failed)
            break;
#define AS_TAKE(own_tag, type, member, since)                                                      \
    case own_tag:                                                                                  \
        message->member = TAKE_##type;                                                             \
        break;
        switch (tag) {
            PEER_OPTIONAL_FIELDS(AS_TAKE)
        default:
            break;
        }
#undef AS_TAKE
    }
    return from;
}

static bool take_fields(struct reader *body, uint32_t fields, struct peer_message *message) {
    bool has_optional = (reader_u8(body) & PEER_KIND_HAS_OPTIONAL) != 0;
    message->request = reader_u64(body);
    message->clock.value = reader_u64(body);
    if (has_optional)
        *body = take_optional(*body, message);
    take_numbers(body, fields, message);
    if (fields & PEER_FIELD_CLUSTER)
        message->cluster = reader_bytes(body);
    if (fields & PEER_FIELD_SECRET)
        message->secret = reader_bytes(body);
    if (fields & PEER_FIELD_KEY) {
        message->key = full_key_take_sent(body, &message->key_lacks_leaf);
        body->failed |= message->key.size > PEER_KEY_MAX;
    }
    if (fields & PEER_FIELD_CONTEXT)
        message->context_bytes = reader_bytes(body);
    if (fields & PEER_FIELD_ITEMS)
        take_items(body, message);
    if (fields & PEER_FIELD_PAYLOAD)
        message->payload = reader_take(body, body->left);
    return reader_finished(body);
}

/* With a kind's fields as a constant, the compiler leaves straight code for just these. */
#define AS_DECODER(kind, speaker, name, fields)                                                    \
    __attribute__((flatten)) static bool decode_##kind(struct bytes from,                          \
                                                       struct peer_message *message) {             \
        struct reader body = reader_of(from);                                                      \
        return from.size >= PEER_HEADER_SIZE && take_fields(&body, fields, message);               \
    }
PEER_KINDS(AS_DECODER)

#define AS_ROW(kind, ...) [PEER_##kind] = decode_##kind,
static bool (*const DECODERS[PEER_KIND_COUNT])(struct bytes,
                                               struct peer_message *) = {PEER_KINDS(AS_ROW)};

enum peer_frame_status peer_message_decode(struct bytes from, size_t *used,
                                           struct peer_message *message) {
    if (from.size < CHECK_AT)
        return PEER_FRAME_PARTIAL;
    uint64_t size = load_u32(from.data + SIZE_AT);
    uint64_t whole = PEER_PREFIX_SIZE + size;
    /* A reader that waited for a damaged size would take all that follows for a part of this
     * frame. */
    bool is_damaged = load_u32(from.data + INVERTED_AT) != ~(uint32_t)size;
    if (is_damaged || size < PEER_HEADER_SIZE || whole > PEER_FRAME_MAX)
        return PEER_FRAME_CORRUPT;
    if (from.size <= KIND_AT)
        return PEER_FRAME_PARTIAL;
    /* Looked at before the check can be: a link must not wait for megabytes that no peer sends. */
    uint8_t kind = from.data[KIND_AT] & PEER_KIND_MASK;
    if (kind == 0 || (whole > PEER_SMALL_FRAME_MAX && whole > peer_kind_frame_max(kind)))
        return PEER_FRAME_CORRUPT;
    if (from.size < whole)
        return PEER_FRAME_PARTIAL;
    struct bytes checked = bytes_slice(from, PEER_PREFIX_SIZE, (size_t)size);
    if (checksum32(checked) != load_u32(from.data + CHECK_AT))
        return PEER_FRAME_CORRUPT;
    if (kind >= PEER_KIND_COUNT) {
        *used = (size_t)whole;
        return PEER_FRAME_UNKNOWN;
    }
    *message = (struct peer_message){.kind = (enum peer_message_kind)kind};
    if (!DECODERS[kind](checked, message))
        return PEER_FRAME_CORRUPT;
    *used = (size_t)whole;
    return PEER_FRAME_OK;
}

bool peer_message_peek_key(struct reader *from, struct bytes *key) {
    if (from->left <= KIND_AT)
        return false;
    uint8_t kind = from->data[KIND_AT] & PEER_KIND_MASK;
    size_t size = load_u32(from->data + SIZE_AT);
    struct bytes frame = reader_take(from, PEER_PREFIX_SIZE + size);
    if (from->failed || (kind != PEER_WRITE && kind != PEER_READ && kind != PEER_PUT))
        return false;
    struct peer_message message = {.kind = (enum peer_message_kind)kind};
    bool is_decoded = DECODERS[kind](bytes_slice(frame, PEER_PREFIX_SIZE, size), &message);
    *key = message.key;
    return is_decoded;
}

bool peer_message_may_be(struct bytes from, enum peer_message_kind kind) {
    return from.size <= KIND_AT || (from.data[KIND_AT] & PEER_KIND_MASK) == (uint8_t)kind;
}

struct peer_tree_item peer_tree_item_at(const struct peer_message *message, uint32_t index) {
    CHECK(index < message->item_count &&
          message->item_bytes.size == (size_t)message->item_count * PEER_TREE_ITEM_SIZE);
    const uint8_t *at = message->item_bytes.data + (size_t)index * PEER_TREE_ITEM_SIZE;
    struct peer_tree_item item = {0};
    memcpy(&item.position, at, PEER_TREE_POSITION_SIZE);
    memcpy(&item.digest, at + PEER_TREE_POSITION_SIZE, PEER_TREE_DIGEST_SIZE);
    return item;
}
