/* Hashes and sets: adding, removing and reading their fields. Sorted sets are counted and scanned
 * here too. The errors, and the order in which they are found, are those of Redis 7.0. */
#include "engine/redis/glob.h"
#include "engine/redis/key_call.h"

/* --- adding and removing ---------------------------------------------------------------------- */

/* Stops once there are too many, which key_call_close() then refuses. */
static uint32_t put_all(struct collection *fields, struct words words) {
    uint32_t step = fields->type == VALUE_HASH ? 2 : 1, added = 0;
    for (uint32_t i = 2; i < words.count && fields->count <= COLLECTION_FIELDS_MAX; i += step)
        added += collection_put(
            fields, (struct collection_field){words.items[i], words.items[i + step - 1]});
    return added;
}

static const char *set_fields(struct key_call *call, bool says_ok) {
    if (call->words.count % 2 != 0) {
        command_put_wrong_count(call->out, call->words.items[0]);
        return NULL;
    }
    struct collection *fields = key_call_edit(call, VALUE_HASH);
    if (fields == NULL)
        return COMMAND_WRONG_TYPE;
    uint32_t added = put_all(fields, call->words);
    if (says_ok)
        resp_put_status(call->out, "OK");
    else
        resp_put_integer(call->out, added);
    return key_call_close(call);
}

const char *command_hset(struct key_call *call) {
    return set_fields(call, false);
}

const char *command_hmset(struct key_call *call) {
    return set_fields(call, true);
}

const char *command_hsetnx(struct key_call *call) {
    struct field_list *fields = key_call_open(call, VALUE_HASH);
    if (fields == NULL || field_list_find(fields, call->words.items[2]) == NULL)
        return set_fields(call, false);
    resp_put_integer(call->out, 0);
    return NULL;
}

/* A command that adds nothing changes nothing. */
const char *command_sadd(struct key_call *call) {
    struct collection *fields = key_call_edit(call, VALUE_SET);
    if (fields == NULL)
        return COMMAND_WRONG_TYPE;
    uint32_t added = put_all(fields, call->words);
    resp_put_integer(call->out, added);
    return added == 0 ? NULL : key_call_close(call);
}

static const char *remove_all(struct key_call *call, enum value_type type) {
    struct collection *fields = key_call_edit(call, type);
    if (fields == NULL)
        return COMMAND_WRONG_TYPE;
    uint32_t removed = 0;
    for (uint32_t i = 2; i < call->words.count; i++)
        removed += collection_remove(fields, call->words.items[i]);
    resp_put_integer(call->out, removed);
    return removed == 0 ? NULL : key_call_close(call);
}

const char *command_hdel(struct key_call *call) {
    return remove_all(call, VALUE_HASH);
}

const char *command_srem(struct key_call *call) {
    return remove_all(call, VALUE_SET);
}

/* --- named fields ----------------------------------------------------------------------------- */

enum asked { ASKS_PRESENCE, ASKS_VALUE, ASKS_LENGTH };

static const char *look_up(struct key_call *call, enum value_type type, enum asked asked) {
    struct field_list *fields = key_call_open(call, type);
    if (fields == NULL)
        return COMMAND_WRONG_TYPE;
    for (uint32_t i = 2; i < call->words.count && !key_call_reply_is_too_large(call); i++) {
        const struct collection_field *field = field_list_find(fields, call->words.items[i]);
        if (asked == ASKS_PRESENCE)
            resp_put_integer(call->out, field != NULL);
        else if (asked == ASKS_LENGTH)
            resp_put_integer(call->out, field != NULL ? (int64_t)field->value.size : 0);
        else if (field != NULL)
            resp_put_bulk(call->out, field->value);
        else
            resp_put_null(call->out, call->protocol);
    }
    return NULL;
}

const char *command_hget(struct key_call *call) {
    return look_up(call, VALUE_HASH, ASKS_VALUE);
}

const char *command_hmget(struct key_call *call) {
    resp_put_array(call->out, call->words.count - 2);
    return look_up(call, VALUE_HASH, ASKS_VALUE);
}

const char *command_hexists(struct key_call *call) {
    return look_up(call, VALUE_HASH, ASKS_PRESENCE);
}

const char *command_hstrlen(struct key_call *call) {
    return look_up(call, VALUE_HASH, ASKS_LENGTH);
}

const char *command_sismember(struct key_call *call) {
    return look_up(call, VALUE_SET, ASKS_PRESENCE);
}

const char *command_smismember(struct key_call *call) {
    resp_put_array(call->out, call->words.count - 2);
    return look_up(call, VALUE_SET, ASKS_PRESENCE);
}

/* --- all fields ------------------------------------------------------------------------------- */

enum { NAMES = 1, VALUES = 2 };

static void put_field(const struct collection_field *field, uint32_t parts, struct buffer *out) {
    if ((parts & NAMES) != 0)
        resp_put_bulk(out, field->name);
    if ((parts & VALUES) != 0)
        resp_put_bulk(out, field->value);
}

/* Without any part, only their number. */
static const char *list(struct key_call *call, enum value_type type, uint32_t parts) {
    struct field_list *fields = key_call_open(call, type);
    if (fields == NULL)
        return COMMAND_WRONG_TYPE;
    uint32_t count = field_list_count(fields);
    if (parts == 0)
        resp_put_integer(call->out, count);
    else if (type == VALUE_SET)
        resp_put_set(call->out, call->protocol, count);
    else if (parts == (NAMES | VALUES))
        resp_put_map(call->out, call->protocol, count);
    else
        resp_put_array(call->out, count);
    for (uint32_t i = 0; parts != 0 && i < count; i++)
        put_field(field_list_at(fields, i), parts, call->out);
    return NULL;
}

const char *command_hlen(struct key_call *call) {
    return list(call, VALUE_HASH, 0);
}

const char *command_hkeys(struct key_call *call) {
    return list(call, VALUE_HASH, NAMES);
}

const char *command_hvals(struct key_call *call) {
    return list(call, VALUE_HASH, VALUES);
}

const char *command_hgetall(struct key_call *call) {
    return list(call, VALUE_HASH, NAMES | VALUES);
}

const char *command_scard(struct key_call *call) {
    return list(call, VALUE_SET, 0);
}

const char *command_zcard(struct key_call *call) {
    return list(call, VALUE_ZSET, 0);
}

const char *command_smembers(struct key_call *call) {
    return list(call, VALUE_SET, NAMES);
}

/* --- HSCAN, SSCAN and ZSCAN ------------------------------------------------------------------- */

static bool is_cursor(struct bytes word) {
    uint64_t cursor;
    int64_t negative;
    return word.size == 0 || text_parse_u64(word, &cursor) || text_parse_i64(word, &negative);
}

static const char *take_scan_options(struct words words, enum value_type type,
                                     struct bytes *pattern, uint32_t *parts) {
    for (uint32_t i = 3; i < words.count; i += 2) {
        int64_t count;
        if (type == VALUE_HASH && command_word_is(words.items[i], "NOVALUES")) {
            *parts = NAMES;
            i--; /* it has no argument */
            continue;
        }
        if (i + 1 == words.count)
            return COMMAND_SYNTAX_ERROR;
        bool is_count = command_word_is(words.items[i], "COUNT");
        if (is_count && !counter_parse(words.items[i + 1], &count))
            return COMMAND_NOT_INTEGER;
        if (command_word_is(words.items[i], "MATCH"))
            *pattern = words.items[i + 1];
        else if (!is_count || count < 1)
            return COMMAND_SYNTAX_ERROR;
    }
    return pattern->size > GLOB_BYTES_MAX ? "ERR the pattern is too long" : NULL;
}

/* False when that has used up the update's steps. */
static bool find_matching(struct key_runner *runner, struct bytes pattern,
                          struct collection *matching) {
    int64_t allowed = (int64_t)runner->steps_max - (int64_t)runner->steps, left = allowed;
    for (uint32_t i = 0; i < field_list_count(&runner->fields) && left >= 0; i++) {
        const struct collection_field *field = field_list_at(&runner->fields, i);
        if (glob_matches_within(pattern, field->name, false, &left))
            *LIST_ADD(matching) = *field;
    }
    return key_runner_charge(runner, (uint64_t)(allowed - left));
}

/* One page has all, whatever the cursor and the count: as Redis answers for a small collection. */
static const char *scan(struct key_call *call, enum value_type type) {
    struct bytes pattern = bytes_of_text("*");
    if (!is_cursor(call->words.items[2]))
        return "ERR invalid cursor";
    const struct field_list *fields = key_call_open(call, type);
    if (fields == NULL)
        return COMMAND_WRONG_TYPE;
    uint32_t parts = type != VALUE_SET ? NAMES | VALUES : NAMES;
    const char *error = field_list_count(fields) > 0
                            ? take_scan_options(call->words, type, &pattern, &parts)
                            : NULL;
    if (error != NULL)
        return error;
    struct collection matching = {0};
    bool is_whole = find_matching(call->runner, pattern, &matching);
    resp_put_array(call->out, 2);
    resp_put_text(call->out, "0");
    resp_put_array(call->out, parts == NAMES ? matching.count : 2 * matching.count);
    for (uint32_t i = 0; i < matching.count; i++)
        put_field(&matching.items[i], parts, call->out);
    LIST_DEINIT(&matching);
    return is_whole ? NULL : CALL_TAKES_TOO_LONG;
}

const char *command_hscan(struct key_call *call) {
    return scan(call, VALUE_HASH);
}

const char *command_sscan(struct key_call *call) {
    return scan(call, VALUE_SET);
}

const char *command_zscan(struct key_call *call) {
    return scan(call, VALUE_ZSET);
}
