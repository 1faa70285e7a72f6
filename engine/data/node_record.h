/* node_record: what a node stores about itself, under the keys 'm' + name, and how that can change.
 *
 *     version 0       body
 *     version >= 1    ff ff ff ff ff ff ff ff, version u8, body
 *
 * Releases 0.1 and 0.2 wrote bare bodies, which count as version 0. None of those begins with eight
 * bytes 0xff. To change a body, raise the version in its row and let its reader go on taking the
 * older ones. A new record begins with version 1. docs/formats/node_state.md has the bodies.
 *
 *     node_record_encode(NODE_RECORD_CLOCK, body, &value);
 *     struct node_record record = node_record_decode(value);
 *     if (record.version >= 1) ...                            // a field that version 1 added
 */
#ifndef DUNLIN_DATA_NODE_RECORD_H
#define DUNLIN_DATA_NODE_RECORD_H

#include "engine/base/bytes.h"
#include "engine/data/stored_formats.h"

/* kind, name, the version that this program writes, the cluster version that it needs */
#define NODE_RECORDS(X)                                                                            \
    X(INCARNATION, "incarnation", 1, PROTOCOL_DIRECTORIES)                                         \
    X(MAP, "map", 0, PROTOCOL_DIRECTORIES)                                                         \
    X(CLUSTER, "cluster", 1, PROTOCOL_DIRECTORIES)                                                 \
    X(ADDRESSES, "addresses", 1, PROTOCOL_DIRECTORIES)                                             \
    X(LAYOUT, "layout", 0, PROTOCOL_DIRECTORIES)                                                   \
    X(FILED, "filed", 0, PROTOCOL_DIRECTORIES)                                                     \
    X(HELD, "held", 0, PROTOCOL_DIRECTORIES)                                                       \
    X(HORIZON, "horizon", 1, PROTOCOL_DIRECTORIES)                                                 \
    X(CONVERTED, "converted", 1, PROTOCOL_DIRECTORIES)                                             \
    X(CLOCK, "clock", 0, PROTOCOL_DIRECTORIES)                                                     \
    X(PROTOCOL, "protocol", 1, PROTOCOL_DIRECTORIES)                                               \
    X(INTACT, "intact", 1, PROTOCOL_DIRECTORIES)                                                   \
    X(CEILING, "ceiling", 1, PROTOCOL_DIRECTORIES)                                                 \
    X(DISKS, "disks", 1, PROTOCOL_DIRECTORIES)                                                     \
    X(ASIDE, "aside", 1, PROTOCOL_DIRECTORIES)                                                     \
    X(DIRECTORIES, "directories", 1, PROTOCOL_DIRECTORIES)                                         \
    X(POSITIONS, "positions", 1, PROTOCOL_DEFAULTS)

#define AS_KIND(kind, name, version, since) NODE_RECORD_##kind,
enum node_record_kind { NODE_RECORDS(AS_KIND) NODE_RECORD_COUNT };
#undef AS_KIND

struct node_record {
    uint8_t version;
    struct bytes body; /* borrowed; empty when there is no record */
};

const char *node_record_name(enum node_record_kind kind);
/* The version that this program writes, and the newest that it reads. */
uint8_t node_record_version(enum node_record_kind kind);
/* Below this version of the cluster, the record is neither written nor in the list of formats. */
uint32_t node_record_cluster_version(enum node_record_kind kind);
/* Appends the record's key in the store. */
void node_record_key(enum node_record_kind kind, struct buffer *to);
/* Appends the record's value in the store. */
void node_record_encode(enum node_record_kind kind, struct bytes body, struct buffer *to);
struct node_record node_record_decode(struct bytes value);

#endif
