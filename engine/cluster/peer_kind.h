/* peer_kind: which fields each kind of peer message carries. Only the codec and its tests use this.
 *
 *     read  = FLAGS | MEMBER | KEY
 *     +--------------- 29 bytes ---------------+-------+--------+-----+
 *     | size inverted check kind request clock | flags | member | key |
 *     +----------------------------------------+-------+--------+-----+
 *
 * In every frame the fields stand in the order of their bits, so that one encoder and one decoder
 * serve all kinds. Payload and items have no length of their own: they are the rest of the frame.
 *
 *     uint32_t fields = peer_kind_fields(PEER_READ);
 *     if (fields & PEER_FIELD_KEY) ...
 */
#ifndef DUNLIN_CLUSTER_PEER_KIND_H
#define DUNLIN_CLUSTER_PEER_KIND_H

#include "engine/cluster/peer_message.h"

enum peer_field {
    PEER_FIELD_VERSION = 1 << 0,     /* u32 */
    PEER_FIELD_STATUS = 1 << 1,      /* u8 */
    PEER_FIELD_FLAGS = 1 << 2,       /* u8 */
    PEER_FIELD_QUORUM = 1 << 3,      /* w u8, dw u8, pw u8, timeout u32 */
    PEER_FIELD_INCARNATION = 1 << 4, /* u64 */
    PEER_FIELD_DIGEST = 1 << 5,      /* u64 */
    PEER_FIELD_MEMBER = 1 << 6,      /* varint */
    PEER_FIELD_DOT = 1 << 7,         /* counter varint; unless that is 0, actor u64 */
    PEER_FIELD_AT = 1 << 8,          /* varint: a timestamp */
    PEER_FIELD_CLUSTER = 1 << 9,     /* bytes: length varint, then as many */
    PEER_FIELD_SECRET = 1 << 10,     /* bytes */
    PEER_FIELD_KEY = 1 << 11,        /* bytes */
    PEER_FIELD_CONTEXT = 1 << 12,    /* bytes: a version vector, or nothing */
    PEER_FIELD_ITEMS = 1 << 13,      /* (position, digest)* to the end */
    PEER_FIELD_PAYLOAD = 1 << 14,    /* bytes to the end */
    PEER_FIELD_SEAL = 1 << 15,       /* u64 u64, before `cluster` */
    PEER_FIELD_MAP = 1 << 16,        /* varint: a version, before `cluster` and after the seal */
};

/* Fields that any kind may carry. One is sent unless it is 0 or empty, and a reader that does not
 * know its tag skips it. A tag is 1 to 255, and is never used again: 71 and 72 are taken.
 * tag, NUMBER (uint64_t) or BYTES, the member of struct peer_message, the version that it needs */
#define PEER_OPTIONAL_FIELDS(X)                                                                    \
    X(10, NUMBER, deadline, PEER_PROTOCOL_OLDEST)                                                  \
    X(12, NUMBER, cutoff, PROTOCOL_DEFAULTS)                                                       \
    X(20, BYTES, pulses, PEER_PROTOCOL_OLDEST)                                                     \
    X(21, NUMBER, wall, PEER_PROTOCOL_OLDEST)                                                      \
    X(22, NUMBER, wall_witness, PROTOCOL_DEFAULTS)                                                 \
    X(23, NUMBER, floor, PEER_PROTOCOL_OLDEST)                                                     \
    X(24, BYTES, gaps, PEER_PROTOCOL_OLDEST)                                                       \
    X(25, BYTES, known, PEER_PROTOCOL_OLDEST)                                                      \
    X(29, NUMBER, last_copies, PEER_PROTOCOL_OLDEST)                                               \
    X(30, NUMBER, version_oldest, PEER_PROTOCOL_OLDEST)                                            \
    X(31, NUMBER, version_in_use, PEER_PROTOCOL_OLDEST)                                            \
    X(32, NUMBER, version_founded, PROTOCOL_DEFAULTS)                                              \
    X(33, NUMBER, keyspaces, PROTOCOL_DEFAULTS)                                                    \
    X(34, NUMBER, lacks_mark, PROTOCOL_DEFAULTS)                                                   \
    X(35, NUMBER, doubts_map, PROTOCOL_DEFAULTS)                                                   \
    X(40, NUMBER, ballot, PEER_PROTOCOL_OLDEST)                                                    \
    X(41, NUMBER, held, PEER_PROTOCOL_OLDEST)                                                      \
    X(42, NUMBER, sync_time, PROTOCOL_DEFAULTS)                                                    \
    X(50, NUMBER, readiness, PEER_PROTOCOL_OLDEST)                                                 \
    X(51, NUMBER, slot_hosts, PEER_PROTOCOL_OLDEST)                                                \
    X(60, NUMBER, verifies, PEER_PROTOCOL_OLDEST)                                                  \
    X(65, NUMBER, advanced, PEER_PROTOCOL_OLDEST)                                                  \
    X(66, BYTES, removed, PEER_PROTOCOL_OLDEST)                                                    \
    X(70, BYTES, incomplete, PEER_PROTOCOL_OLDEST)                                                 \
    X(80, BYTES, statement, PEER_PROTOCOL_OLDEST)                                                  \
    X(81, BYTES, position, PROTOCOL_DEFAULTS)                                                      \
    X(82, BYTES, positions, PROTOCOL_DEFAULTS)

/* Such a field may be sent before the cluster has its version, because it does no harm that an
 * older program skips it. */
static inline bool peer_tag_is_ignorable(uint32_t tag) {
    return tag == 22 || tag == 33 || tag == 34 || tag == 35;
}

enum {
    PEER_KIND_HAS_OPTIONAL = 0x80, /* in the kind's byte: optional fields follow the header */
    PEER_KIND_MASK = 0x7f,
    PEER_PREFIX_SIZE = 4 + 4 + 4, /* size, the same inverted, check */
    PEER_HEADER_SIZE = 1 + 8 + 8, /* kind, request, clock */
    PEER_TREE_POSITION_SIZE = 3,
    PEER_TREE_DIGEST_SIZE = 6,
    PEER_TREE_ITEM_SIZE = PEER_TREE_POSITION_SIZE + PEER_TREE_DIGEST_SIZE,
    PEER_VARINT_SIZE_MAX = 10,
    PEER_FLAGS_KNOWN = 0xff,
};

/* 0 when there is no such kind. */
uint32_t peer_kind_fields(uint32_t kind);
/* The largest whole frame of a kind, known or not, in bytes. */
uint64_t peer_kind_frame_max(uint32_t kind);

#endif
