#include "engine/data/node_record.h"

#include "engine/data/entry_key.h"

static const uint64_t VERSION_FOLLOWS = UINT64_MAX;

#define AS_ROW(kind, name, version, since) {name, version, since},
static const struct {
    const char *name;
    uint8_t version;
    uint32_t since;
} RECORDS[NODE_RECORD_COUNT] = {NODE_RECORDS(AS_ROW)};
#undef AS_ROW

const char *node_record_name(enum node_record_kind kind) {
    return RECORDS[kind].name;
}

uint8_t node_record_version(enum node_record_kind kind) {
    return RECORDS[kind].version;
}

uint32_t node_record_cluster_version(enum node_record_kind kind) {
    return RECORDS[kind].since;
}

void node_record_key(enum node_record_kind kind, struct buffer *to) {
    entry_key_encode(
        &(struct entry_key){.space = ENTRY_META, .key = bytes_of_text(RECORDS[kind].name)}, to);
}

void node_record_encode(enum node_record_kind kind, struct bytes body, struct buffer *to) {
    if (RECORDS[kind].version > 0) {
        buffer_put_u64(to, VERSION_FOLLOWS);
        buffer_put_u8(to, RECORDS[kind].version);
    }
    buffer_append(to, body);
}

struct node_record node_record_decode(struct bytes value) {
    struct reader reader = reader_of(value);
    bool has_version = reader_u64(&reader) == VERSION_FOLLOWS;
    uint8_t version = reader_u8(&reader);
    if (!has_version || reader.failed)
        return (struct node_record){.body = value};
    return (struct node_record){.version = version, .body = reader_take(&reader, reader.left)};
}
