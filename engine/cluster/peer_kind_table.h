/* peer_kind_table: one row for each kind of peer message. Its encoder and its decoder are made from
 * that row. The names here are short, so only the files of the codec include this. */
#ifndef DUNLIN_CLUSTER_PEER_KIND_TABLE_H
#define DUNLIN_CLUSTER_PEER_KIND_TABLE_H

#include "engine/cluster/peer_kind.h"

/* Short, so that the table below reads as one. */
enum {
    VERSION = PEER_FIELD_VERSION,
    STATUS = PEER_FIELD_STATUS,
    FLAGS = PEER_FIELD_FLAGS,
    QUORUM = PEER_FIELD_QUORUM,
    INCARNATION = PEER_FIELD_INCARNATION,
    DIGEST = PEER_FIELD_DIGEST,
    MEMBER = PEER_FIELD_MEMBER,
    DOT = PEER_FIELD_DOT,
    AT = PEER_FIELD_AT,
    MAP = PEER_FIELD_MAP,
    SEAL = PEER_FIELD_SEAL,
    CLUSTER = PEER_FIELD_CLUSTER,
    SECRET = PEER_FIELD_SECRET,
    KEY = PEER_FIELD_KEY,
    CONTEXT = PEER_FIELD_CONTEXT,
    ITEMS = PEER_FIELD_ITEMS,
    PAYLOAD = PEER_FIELD_PAYLOAD,
};

/* The side that dialled a link asks on it, and the other side answers. */
enum speaker { ASKS = 1, ANSWERS = 2, EITHER = ASKS | ANSWERS };

/* kind, who says it, its name for people, its fields: at least one */
#define PEER_KINDS(X)                                                                              \
    X(HELLO, ASKS, "hello",                                                                        \
      VERSION | INCARNATION | DIGEST | MEMBER | DOT | SEAL | CLUSTER | SECRET | PAYLOAD)           \
    X(WELCOME, ANSWERS, "welcome",                                                                 \
      VERSION | STATUS | INCARNATION | DIGEST | MEMBER | DOT | SEAL | PAYLOAD)                     \
    X(GOSSIP, ASKS, "gossip", DIGEST | SEAL | PAYLOAD)                                             \
    X(GOSSIP_REPLY, ANSWERS, "gossip reply", DIGEST | SEAL | PAYLOAD)                              \
    X(PROBE, ASKS, "probe", MEMBER)                                                                \
    X(PROBE_REPLY, ANSWERS, "probe reply", STATUS | MEMBER)                                        \
    X(PUT, ASKS, "put", FLAGS | QUORUM | AT | MAP | KEY | CONTEXT | PAYLOAD)                       \
    X(PUT_REPLY, ANSWERS, "put reply", STATUS | FLAGS | AT | CONTEXT)                              \
    X(WRITE, ASKS, "write", FLAGS | MEMBER | DOT | MAP | KEY | PAYLOAD)                            \
    X(WRITE_REPLY, ANSWERS, "write reply", STATUS | FLAGS | AT)                                    \
    X(READ, ASKS, "read", FLAGS | MEMBER | MAP | KEY)                                              \
    X(READ_REPLY, ANSWERS, "read reply", STATUS | DIGEST | AT | PAYLOAD)                           \
    X(TREE_ROOTS, ASKS, "tree roots", MAP | ITEMS)                                                 \
    X(TREE_SUMS, ANSWERS, "tree sums", STATUS | FLAGS | INCARNATION | AT | PAYLOAD)                \
    X(TREE_LEAVES, ASKS, "tree leaves", FLAGS | PAYLOAD)                                           \
    X(TREE_FETCH, ASKS, "tree fetch", FLAGS | PAYLOAD)                                             \
    X(TREE_ENTRIES, ANSWERS, "tree entries", STATUS | FLAGS | INCARNATION | PAYLOAD)               \
    X(TREE_SYNC, ASKS, "tree sync", PAYLOAD)                                                       \
    X(TREE_SYNC_REPLY, ANSWERS, "tree sync reply", STATUS | FLAGS | INCARNATION | PAYLOAD)         \
    X(FAREWELL, EITHER, "farewell", STATUS)                                                        \
    X(MAP_KNOWN, ASKS, "map known", PAYLOAD)                                                       \
    X(MAP_ASK, ASKS, "map ask", PAYLOAD)                                                           \
    X(MAP_TOLD, ANSWERS, "map told", PAYLOAD)                                                      \
    X(MAP_PREPARE, ASKS, "map prepare", PAYLOAD)                                                   \
    X(MAP_PROMISE, ANSWERS, "map promise", PAYLOAD)                                                \
    X(MAP_ACCEPT, ASKS, "map accept", PAYLOAD)                                                     \
    X(MAP_ACCEPTED, ANSWERS, "map accepted", PAYLOAD)                                              \
    X(INTRODUCTION, EITHER, "introduction", MEMBER | PAYLOAD)                                      \
    X(FLOOR, EITHER, "floor", STATUS | AT | MAP | PAYLOAD)                                         \
    X(PROOF, EITHER, "proof", MEMBER | PAYLOAD)                                                    \
    X(UPDATE, ASKS, "update", QUORUM | DIGEST | MAP | KEY | PAYLOAD)                               \
    X(UPDATE_REPLY, ANSWERS, "update reply", STATUS | DIGEST | PAYLOAD)                            \
    X(LIST, ASKS, "list", MAP | KEY | PAYLOAD)                                                     \
    X(LIST_REPLY, ANSWERS, "list reply", STATUS | DIGEST | KEY | PAYLOAD)                          \
    X(SETTINGS, ASKS, "settings", PAYLOAD)                                                         \
    X(HINT_COUNT, ASKS, "hint count", MAP)                                                         \
    X(HINT_COUNT_REPLY, ANSWERS, "hint count reply", INCARNATION | MAP | PAYLOAD)                  \
    X(PROGRESS, ASKS, "progress", INCARNATION | AT | MAP | PAYLOAD)                                \
    X(PLAN_CHECK, ASKS, "plan check", DIGEST)                                                      \
    X(PLAN_CHECK_REPLY, ANSWERS, "plan check reply", DIGEST | PAYLOAD)                             \
    X(SCRIPT, ASKS, "script", PAYLOAD)                                                             \
    X(SCRIPT_REPLY, ANSWERS, "script reply", STATUS)                                               \
    X(DROP_ASIDE, ASKS, "drop aside", PAYLOAD)                                                     \
    X(CENSUS, ASKS, "census", MAP | PAYLOAD)                                                       \
    X(CENSUS_REPLY, ANSWERS, "census reply", STATUS | PAYLOAD)                                     \
    X(CLOCK, ASKS, "clock", MAP)                                                                   \
    X(CLOCK_REPLY, ANSWERS, "clock reply", AT | PAYLOAD)                                           \
    X(DELETE_PAGE, ASKS, "delete page", AT | MAP | PAYLOAD)                                        \
    X(WRITE_PAGE, ASKS, "write page", FLAGS | MAP | PAYLOAD)

#endif
