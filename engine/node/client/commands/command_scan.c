/* SCAN cursor [MATCH pattern] [COUNT n] [TYPE type] [HELD]: the keys of the whole cluster
 * (key_walk.h, master_share.h), or with HELD all that this node holds. FULLKEYS is HELD for all
 * databases at once, and shows full keys (full_key.h).
 *
 * A cursor is a part of the next key's hash. With it, a user could test whether a key of others
 * exists. So a user who does not have every key gets sealed cursors, which it can neither read nor
 * make up, and pages whose length it can neither choose nor foresee. */
#include "engine/data/merkle.h"
#include "engine/data/object/collection.h"
#include "engine/node/client/commands/command_internal.h"
#include "engine/node/client/commands/key_walk.h"
#include "engine/redis/glob.h"

/* A page costs a round to all replicas, so it is larger than in Redis. */
enum { SCAN_COUNT_DEFAULT = 100, SCAN_COUNT_MAX = 1000 };

/* A cursor of the cluster is this plus a position, which is never 0. Those of HELD are not greater
 * than it. */
enum { CLUSTER_CURSORS = 1 << 22 };
/* A cursor of the cluster has this bit too if the pages so far had only a master's share. */
enum { SHARE_CURSOR = 1 << 23 };

/* A sealed cursor: 1 | tag | position ^ pad(tag). It has 53 bits, which JavaScript can count.
 * SHARE_CURSOR goes only into the tag. */
enum { POSITION_BITS = 23, TAG_BITS = 29 };
#define SEALED ((uint64_t)1 << (POSITION_BITS + TAG_BITS))
enum seal_use { USE_TAG, USE_PAD, USE_LENGTH };

enum scan_detail { SCAN_HAS_PATTERN = 1, SCAN_FULL_KEYS = 2, SCAN_DATABASE_SHIFT = 8 };
enum { ALL_TYPES = (1 << VALUE_TYPES) - 1 };

struct scan_options {
    struct bytes pattern;
    uint64_t count;
    uint64_t detail;
    bool held;
    uint8_t hidden_types; /* a bit for each enum value_type */
};

static const char SYNTAX_ERROR[] = "ERR syntax error";

/* The key is derived from a seal, which outlives a restart. */
static uint64_t keyed_bits(struct siphash_key key, enum seal_use use, uint64_t value,
                           uint32_t bits) {
    key.words[1] = ~key.words[1];
    const uint64_t message[] = {use, value};
    return siphash(bytes_of(message, sizeof message), key) >> (64 - bits);
}

static uint64_t seal(struct siphash_key key, uint64_t position) {
    CHECK((position & ~(uint64_t)SHARE_CURSOR) >> POSITION_BITS == 0);
    uint64_t tag = keyed_bits(key, USE_TAG, position, TAG_BITS);
    return SEALED | tag << POSITION_BITS |
           (position % SHARE_CURSOR ^ keyed_bits(key, USE_PAD, tag, POSITION_BITS));
}

static bool unseal(struct siphash_key key, uint64_t cursor, uint64_t *position) {
    uint64_t tag = (cursor - SEALED) >> POSITION_BITS;
    *position =
        (cursor & ((1u << POSITION_BITS) - 1)) ^ keyed_bits(key, USE_PAD, tag, POSITION_BITS);
    if (seal(key, *position) != cursor)
        *position |= SHARE_CURSOR;
    return seal(key, *position) == cursor;
}

/* The seal is one that all nodes know. */
static void put_cursor(const struct session *session, uint64_t cursor, struct buffer *out) {
    if (cursor != 0 && !user_has_every_key(session->user))
        cursor = seal(node_seals(session->node)->known[0], cursor);
    resp_put_number_text(out, cursor);
}

static bool read_cursor(const struct session *session, struct bytes word, uint64_t *position) {
    uint64_t cursor;
    if (!text_parse_u64(word, &cursor))
        return false;
    *position = cursor;
    if (cursor >> (POSITION_BITS + TAG_BITS) != 1)
        return cursor == 0 || user_has_every_key(session->user);
    const struct seals *seals = node_seals(session->node);
    for (uint32_t i = 0; i < seals->count; i++) {
        if (unseal(seals->known[i], cursor, position) && *position > CLUSTER_CURSORS)
            return true;
    }
    return false;
}

/* Null, or the error. */
static const char *take_option(struct bytes name, struct bytes value,
                               struct scan_options *options) {
    if (command_word_is(name, "MATCH")) {
        if (value.size > GLOB_BYTES_MAX)
            return "ERR the pattern is too long";
        options->pattern = value;
        options->detail |= SCAN_HAS_PATTERN;
        return NULL;
    }
    if (command_word_is(name, "COUNT")) {
        if (!text_parse_u64(value, &options->count))
            return "ERR value is not an integer or out of range";
        if (options->count > SCAN_COUNT_MAX)
            options->count = SCAN_COUNT_MAX;
        return options->count == 0 ? SYNTAX_ERROR : NULL;
    }
    if (command_word_is(name, "TYPE")) {
        options->hidden_types = (uint8_t)(ALL_TYPES & ~(1U << value_type_named(value)));
        return NULL;
    }
    return SYNTAX_ERROR;
}

static const char *take_options(const struct call *call, struct scan_options *options) {
    for (uint32_t i = 2; i < call->count; i += 2) {
        bool wants_full_keys = command_word_is(call->words[i], "FULLKEYS");
        if (wants_full_keys || command_word_is(call->words[i], "HELD")) {
            options->detail |= wants_full_keys ? SCAN_FULL_KEYS : 0;
            options->held = true;
            i -= 1; /* it has no value */
            continue;
        }
        const char *error = i + 1 == call->count
                                ? SYNTAX_ERROR
                                : take_option(call->words[i], call->words[i + 1], options);
        if (error != NULL)
            return error;
    }
    return NULL;
}

/* A scan of a share goes on only at the master of its cursor's partition, and by the slots with
 * which its connection began it. Otherwise it begins again with all keys, because its client may
 * have no other source for those that it has passed. */
static const struct partition_set *choose_share(struct session *session, uint64_t *cursor) {
    if (*cursor != 0 && (*cursor & SHARE_CURSOR) == 0)
        return NULL;
    const struct partition_set *share = master_share_of(session, SHARE_FOR_SCAN);
    uint32_t partition = (uint32_t)(*cursor % CLUSTER_CURSORS / MERKLE_LEAVES);
    struct share_evidence *evidence = &session->share_evidence;
    if (*cursor == 0) {
        evidence->scan_epoch = evidence->epoch;
        return share;
    }
    bool has_same_slots = evidence->scan_epoch == 0 || evidence->scan_epoch == evidence->epoch;
    if (share != NULL && has_same_slots && partition_set_has(share, partition))
        return share;
    *cursor = 0;
    return NULL;
}

/* A walk for a type that Dunlin lacks is over at once. */
static void scan_cluster(struct session *session, const struct call *call, uint64_t cursor,
                         const struct scan_options *options) {
    uint64_t plain = cursor & ~(uint64_t)SHARE_CURSOR;
    if (cursor != 0 && (plain <= CLUSTER_CURSORS || plain >= 2 * CLUSTER_CURSORS)) {
        session_reply_error(session, call->slot, "ERR invalid cursor");
        return;
    }
    if (options->hidden_types == ALL_TYPES) {
        command_put_keys(session, call, &(struct operation_result){0},
                         session_open_reply(session, call->slot));
        session_close_reply(session, call->slot);
        return;
    }
    const struct partition_set *share = choose_share(session, &cursor);
    bool has_pattern = (options->detail & SCAN_HAS_PATTERN) != 0;
    key_walk_begin(
        session, call,
        &(struct walk_plan){.purpose = WALK_SCAN,
                            .pattern = has_pattern ? options->pattern : bytes_of_text("*"),
                            .databases = 1U << session->database,
                            .position = (uint32_t)(cursor % CLUSTER_CURSORS),
                            .count = (uint32_t)options->count,
                            .hidden_types = options->hidden_types,
                            .only = share});
}

void command_scan(struct session *session, const struct call *call) {
    struct scan_options options = {.count = SCAN_COUNT_DEFAULT};
    uint64_t cursor = 0;
    const char *error = read_cursor(session, call->words[1], &cursor) ? take_options(call, &options)
                                                                      : "ERR invalid cursor";
    /* An export relies on HELD to list everything, so it must fail rather than miss keys. */
    if (error == NULL && options.held && !user_has_every_key(session->user))
        error = "NOPERM this user has no permissions to access every key";
    if (error != NULL) {
        session_reply_error(session, call->slot, error);
        return;
    }
    if (!user_has_every_key(session->user))
        options.count = SCAN_COUNT_MAX - keyed_bits(node_seals(session->node)->own, USE_LENGTH,
                                                    node_now(session->node).nanoseconds, 9);
    if (!options.held) {
        scan_cluster(session, call, cursor, &options);
        return;
    }
    buffer_append(&call->slot->key, options.pattern);
    call->slot->detail = options.detail | (uint64_t)session->database << SCAN_DATABASE_SHIFT;
    struct operation scan = session_operation(OPERATION_SCAN, (struct bytes){0});
    scan.cursor = cursor;
    scan.count = (uint32_t)options.count;
    scan.databases = (options.detail & SCAN_FULL_KEYS) != 0 ? UINT32_MAX : 1U << session->database;
    scan.hidden_types = options.hidden_types;
    session_submit(session, call->sequence, 0, &scan);
}

static bool is_wanted(const struct reply_slot *slot, struct key_name key) {
    if ((slot->detail & SCAN_FULL_KEYS) == 0 && key.database != slot->detail >> SCAN_DATABASE_SHIFT)
        return false;
    return (slot->detail & SCAN_HAS_PATTERN) == 0 ||
           glob_matches(buffer_bytes(&slot->key), key.name, false);
}

void command_put_keys(struct session *session, const struct call *call,
                      const struct operation_result *result, struct buffer *out) {
    resp_put_array(out, 2);
    if (key_walk_is_for(session, call->sequence)) {
        uint64_t marks = CLUSTER_CURSORS | (key_walk_is_partial(session) ? SHARE_CURSOR : 0);
        put_cursor(session, result->cursor == 0 ? 0 : marks | result->cursor, out);
        key_walk_put_found(session, out);
        return;
    }
    uint64_t wanted = 0;
    struct buffer *keys = &session->scratch;
    buffer_clear(keys);
    for (uint32_t i = 0; i < result->key_count; i++) {
        struct key_name key = full_key_split(result->keys[i]);
        if (!is_wanted(call->slot, key))
            continue;
        resp_put_bulk(keys,
                      (call->slot->detail & SCAN_FULL_KEYS) != 0 ? result->keys[i] : key.name);
        wanted += 1;
    }
    put_cursor(session, result->cursor, out);
    resp_put_array(out, wanted);
    buffer_append(out, buffer_bytes(keys));
}
