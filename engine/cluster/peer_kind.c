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
    X(SETTINGS, ASKS, "settings", PAYLOAD)

struct peer_kind {
    enum speaker speaker;
    const char *name; /* null when there is no such kind */
    uint32_t fields;
};

#define AS_ROW(kind, speaker, name, fields) [PEER_##kind] = {speaker, name, fields},
static const struct peer_kind KINDS[PEER_KIND_COUNT] = {PEER_KINDS(AS_ROW)};
#undef AS_ROW

static const char *const STATUS_NAMES[PEER_STATUS_COUNT] = {
    [PEER_OK] = "ok",
    [PEER_BUSY] = "busy",
    [PEER_REFUSED] = "refused",
    [PEER_FAILED] = "failed",
    [PEER_IN_DOUBT] = "in doubt",
    [PEER_UNAVAILABLE] = "unavailable",
    [PEER_NOT_HELD] = "not held",
    [PEER_FULL] = "full",
    [PEER_NO_SPACE] = "no space",
    [PEER_OTHER_LAYOUT] = "other settings",
    [PEER_OVERTAKEN] = "overtaken",
    [PEER_LARGE] = "large",
    [PEER_UNWRITTEN] = "unwritten",
    [PEER_OTHER_MAP] = "other map",
    [PEER_NOT_AT_ADDRESS] = "not at its address",
    [PEER_BELOW_FLOOR] = "below the floor",
};

uint32_t peer_kind_fields(uint32_t kind) {
    return kind < PEER_KIND_COUNT ? KINDS[kind].fields : 0;
}

uint64_t peer_kind_frame_max(uint32_t kind) {
    uint32_t fields = peer_kind_fields(kind);
    if (kind == PEER_WELCOME)
        return PEER_WELCOME_FRAME_MAX;
    bool is_greeting = kind == PEER_HELLO || kind == PEER_INTRODUCTION || kind == PEER_PROOF;
    if (fields == 0 || (!is_greeting && (fields & (KEY | CONTEXT | ITEMS | PAYLOAD)) != 0))
        return PEER_FRAME_MAX;
    return PEER_SMALL_FRAME_MAX;
}

/* Kinds are numbered in the order in which versions have added them. */
static uint32_t version_of_kind(enum peer_message_kind kind) {
    return kind <= PEER_PROOF        ? PROTOCOL_FIRST
           : kind <= PEER_LIST_REPLY ? PROTOCOL_TYPES
                                     : PROTOCOL_ACTORS;
}

#define IS_SET_NUMBER(value) ((value) != 0)
#define IS_SET_BYTES(value) ((value).size != 0)

uint32_t peer_message_version(const struct peer_message *message) {
    uint32_t version = version_of_kind(message->kind);
#define AS_RAISE(tag, type, member, since)                                                         \
    if (IS_SET_##type(message->member) && (since) > version)                                       \
        version = (since);
    PEER_OPTIONAL_FIELDS(AS_RAISE)
#undef AS_RAISE
    return version;
}

bool peer_message_limit(struct peer_message *message, uint32_t version) {
#define AS_CLEAR(tag, type, member, since)                                                         \
    if ((since) > version)                                                                         \
        memset(&message->member, 0, sizeof message->member);
    PEER_OPTIONAL_FIELDS(AS_CLEAR)
#undef AS_CLEAR
    return version_of_kind(message->kind) <= version;
}

bool peer_message_is_answer(enum peer_message_kind kind) {
    return (KINDS[kind].speaker & ANSWERS) != 0;
}

bool peer_message_is_question(enum peer_message_kind kind) {
    return (KINDS[kind].speaker & ASKS) != 0;
}

const char *peer_message_name(enum peer_message_kind kind) {
    bool known = (uint32_t)kind < PEER_KIND_COUNT && KINDS[kind].name != NULL;
    return known ? KINDS[kind].name : "unknown message";
}

const char *peer_status_name(enum peer_status status) {
    return (uint32_t)status < PEER_STATUS_COUNT ? STATUS_NAMES[status] : "unknown status";
}
