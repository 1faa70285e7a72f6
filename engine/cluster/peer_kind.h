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
 * know its tag skips it. A tag is 1 to 255, and is never used again.
 * tag, NUMBER (uint64_t) or BYTES, the member of struct peer_message, the version that added it */
#define PEER_OPTIONAL_FIELDS(X)                                                                    \
    X(10, NUMBER, deadline, PROTOCOL_TYPES)                                                        \
    X(20, BYTES, pulses, PROTOCOL_ACTORS)                                                          \
    X(21, NUMBER, wall, PROTOCOL_ACTORS)                                                           \
    X(23, NUMBER, floor, PROTOCOL_ACTORS)                                                          \
    X(24, BYTES, gaps, PROTOCOL_ACTORS)                                                            \
    X(25, BYTES, known, PROTOCOL_ACTORS)                                                           \
    X(29, NUMBER, last_copies, PROTOCOL_ACTORS)                                                    \
    X(30, NUMBER, version_oldest, PROTOCOL_FIRST)                                                  \
    X(31, NUMBER, version_in_use, PROTOCOL_FIRST)                                                  \
    X(40, NUMBER, ballot, PROTOCOL_NOTICES)                                                        \
    X(41, NUMBER, held, PROTOCOL_NOTICES)                                                          \
    X(50, NUMBER, readiness, PROTOCOL_LIFETIMES)                                                   \
    X(51, NUMBER, slot_hosts, PROTOCOL_INTEGRITY)                                                  \
    X(60, NUMBER, verifies, PROTOCOL_SCRUB)                                                        \
    X(65, NUMBER, advanced, PROTOCOL_INTEGRITY)                                                    \
    X(66, BYTES, removed, PROTOCOL_INTEGRITY)                                                      \
    X(70, BYTES, holes, PROTOCOL_INTEGRITY)                                                        \
    X(71, NUMBER, first_disk, PROTOCOL_INTEGRITY)                                                  \
    X(72, NUMBER, swapped_out, PROTOCOL_INTEGRITY)                                                 \
    X(80, BYTES, statement, PROTOCOL_DIRECTORIES)

/* Such a field may be sent before the cluster has its version, because it does no harm that an
 * older program skips it. */
static inline bool peer_tag_is_ignorable(uint32_t tag) {
    return tag == 60;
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
