#include "engine/cluster/peer_kind_table.h"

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

#define IS_SET_NUMBER(value) ((value) != 0)
#define IS_SET_BYTES(value) ((value).size != 0)

static bool tells_of_backlog(const struct peer_message *message) {
    return (message->kind == PEER_WRITE || message->kind == PEER_TREE_SUMS) &&
           (message->flags & PEER_FLAG_BACKLOG) != 0;
}

static bool lists_by_prefix(const struct peer_message *message) {
    return message->kind == PEER_LIST && message->payload.size > 3 * sizeof(uint32_t);
}

static bool asks_for_all(const struct peer_message *message) {
    return message->kind == PEER_WRITE_REPLY && (message->flags & PEER_FLAG_FOR_ALL) != 0;
}

uint32_t peer_message_version(const struct peer_message *message) {
    /* Kinds are numbered in the order in which versions have added them. */
    bool is_new = message->kind >= PEER_CENSUS || tells_of_backlog(message) ||
                  lists_by_prefix(message) || asks_for_all(message) ||
                  (message->kind == PEER_READ &&
                   (message->flags & (PEER_FLAG_DIGEST | PEER_FLAG_OUTLINE)) != 0);
    uint32_t version = is_new ? PROTOCOL_DEFAULTS : PEER_PROTOCOL_OLDEST;
#define AS_RAISE(tag, type, member, since)                                                         \
    if (IS_SET_##type(message->member) && (since) > version && !peer_tag_is_ignorable(tag))        \
        version = (since);
    PEER_OPTIONAL_FIELDS(AS_RAISE)
#undef AS_RAISE
    return version;
}

void peer_message_limit(struct peer_message *message, uint32_t version) {
#define AS_CLEAR(tag, type, member, since)                                                         \
    if ((since) > version)                                                                         \
        memset(&message->member, 0, sizeof message->member);
    PEER_OPTIONAL_FIELDS(AS_CLEAR)
#undef AS_CLEAR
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
