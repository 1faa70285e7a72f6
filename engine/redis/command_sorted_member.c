/* Sorted sets: the commands that name their members. The errors, and the order in which they are
 * found, are those of Redis 7.0. */
#include "engine/redis/sorted_set.h"

/* --- ZADD and ZINCRBY ------------------------------------------------------------------------- */

enum add_option { ADD_NX, ADD_XX, ADD_GT, ADD_LT, ADD_CH, ADD_INCR, ADD_OPTIONS };

struct adding {
    bool has[ADD_OPTIONS];
    uint32_t first; /* the word of the first score */
    LIST_OF(struct score) scores;
    struct bytes last_text; /* empty while the options have held every member back */
    uint32_t added, changed;
};

static bool take_option(struct bytes word, struct adding *adding) {
    static const char *const NAMES[ADD_OPTIONS] = {"NX", "XX", "GT", "LT", "CH", "INCR"};
    for (size_t i = 0; i < ADD_OPTIONS; i++) {
        if (command_word_is(word, NAMES[i])) {
            adding->has[i] = true;
            return true;
        }
    }
    return false;
}

static const char *take_words(struct key_call *call, struct adding *adding) {
    struct words words = call->words;
    const bool *has = adding->has;
    while (adding->first < words.count && take_option(words.items[adding->first], adding))
        adding->first++;
    uint32_t left = words.count - adding->first;
    if (left == 0 || left % 2 != 0)
        return COMMAND_SYNTAX_ERROR;
    if (has[ADD_NX] && has[ADD_XX])
        return "ERR XX and NX options at the same time are not compatible";
    if (has[ADD_NX] + has[ADD_GT] + has[ADD_LT] > 1)
        return "ERR GT, LT, and/or NX options at the same time are not compatible";
    if (has[ADD_INCR] && left > 2)
        return "ERR INCR option supports a single increment-element pair";
    if (has[ADD_INCR] && (call->allowed & CALL_MAY_READ) == 0)
        return "NOPERM this user may not read, and INCR would show the score";
    for (uint32_t i = adding->first; i < words.count; i += 2) {
        if (sorted_set_parse(call->runner, words.items[i], LIST_ADD(&adding->scores)) !=
            SCORE_VALID)
            return CALL_NOT_FRACTION;
        if (!key_runner_charge(call->runner, 0))
            return CALL_TAKES_TOO_LONG;
    }
    return NULL;
}

static const char *add_member(struct key_call *call, struct adding *adding, struct bytes name,
                              struct score score) {
    enum { STEPS_OF_TEXT = 100 };
    struct key_runner *runner = call->runner;
    struct collection *members = field_list_all(&runner->fields);
    const bool *has = adding->has;
    uint32_t rank;
    bool exists = sorted_set_find(runner, name, &rank);
    if (has[exists ? ADD_NX : ADD_XX])
        return NULL;
    if (exists) {
        struct score old = sorted_set_score_at(runner, rank);
        if (has[ADD_INCR] && !host_score_add(old, score, &score))
            return "ERR resulting score is not a number (NaN)";
        if ((has[ADD_GT] && score.order <= old.order) || (has[ADD_LT] && score.order >= old.order))
            return NULL;
        adding->changed += score.order != old.order;
        collection_cut(members, rank, 1);
    }
    adding->added += !exists;
    char text[SCORE_TEXT_SIZE];
    adding->last_text = key_call_keep(call, host_score_print(score, text));
    sorted_set_insert(runner, (struct collection_field){name, adding->last_text}, score);
    runner->steps += STEPS_OF_TEXT + members->count / CALL_FIELDS_MOVED_PER_STEP;
    return NULL;
}

/* Stops once there are too many, which key_call_close() then refuses. */
static const char *add_members(struct key_call *call, struct adding *adding) {
    const struct collection *members = key_call_edit(call, VALUE_ZSET);
    if (members == NULL)
        return COMMAND_WRONG_TYPE;
    for (uint32_t i = 0; i < adding->scores.count && members->count <= COLLECTION_FIELDS_MAX; i++) {
        if (!key_runner_charge(call->runner, 0))
            return CALL_TAKES_TOO_LONG;
        struct bytes name = call->words.items[adding->first + 2 * i + 1];
        const char *error = add_member(call, adding, name, adding->scores.items[i]);
        if (error != NULL)
            return error;
    }
    if (!adding->has[ADD_INCR])
        resp_put_integer(call->out, adding->added + (adding->has[ADD_CH] ? adding->changed : 0));
    else if (adding->last_text.size > 0)
        resp_put_double(call->out, call->protocol, adding->last_text);
    else
        resp_put_null(call->out, call->protocol);
    return adding->added + adding->changed == 0 ? NULL : key_call_close(call);
}

static const char *add(struct key_call *call, bool increments) {
    struct adding adding = {.has[ADD_INCR] = increments, .first = 2};
    const char *error = take_words(call, &adding);
    if (error == NULL)
        error = add_members(call, &adding);
    LIST_DEINIT(&adding.scores);
    return error;
}

const char *command_zadd(struct key_call *call) {
    return add(call, false);
}

const char *command_zincrby(struct key_call *call) {
    return add(call, true);
}

/* --- removing and reading --------------------------------------------------------------------- */

const char *command_zrem(struct key_call *call) {
    struct collection *members = key_call_edit(call, VALUE_ZSET);
    if (members == NULL)
        return COMMAND_WRONG_TYPE;
    uint32_t before = members->count, rank;
    for (uint32_t i = 2; i < call->words.count; i++) {
        if (!key_runner_charge(call->runner, 0))
            return CALL_TAKES_TOO_LONG;
        if (sorted_set_find(call->runner, call->words.items[i], &rank))
            collection_cut(members, rank, 1);
    }
    resp_put_integer(call->out, before - members->count);
    return members->count == before ? NULL : key_call_close(call);
}

const char *command_zscore(struct key_call *call) {
    struct field_list *members = key_call_open(call, VALUE_ZSET);
    if (members == NULL)
        return COMMAND_WRONG_TYPE;
    for (uint32_t i = 2, rank; i < call->words.count; i++) {
        if (!key_runner_charge(call->runner, 0))
            return CALL_TAKES_TOO_LONG;
        if (sorted_set_find(call->runner, call->words.items[i], &rank))
            resp_put_double(call->out, call->protocol, field_list_at(members, rank)->value);
        else
            resp_put_null(call->out, call->protocol);
    }
    return NULL;
}

const char *command_zmscore(struct key_call *call) {
    resp_put_array(call->out, call->words.count - 2);
    return command_zscore(call);
}

/* WITHSCORE is from Redis 7.2. */
static const char *show_rank(struct key_call *call, bool is_reversed) {
    struct words words = call->words;
    bool with_score = words.count > 3;
    if (words.count > 4 || (with_score && !command_word_is(words.items[3], "WITHSCORE")))
        return COMMAND_SYNTAX_ERROR;
    struct field_list *members = key_call_open(call, VALUE_ZSET);
    if (members == NULL)
        return COMMAND_WRONG_TYPE;
    uint32_t rank;
    if (!sorted_set_find(call->runner, words.items[2], &rank)) {
        (with_score ? resp_put_null_array : resp_put_null)(call->out, call->protocol);
        return NULL;
    }
    if (with_score)
        resp_put_array(call->out, 2);
    resp_put_integer(call->out, is_reversed ? field_list_count(members) - 1 - rank : rank);
    if (with_score)
        resp_put_double(call->out, call->protocol, field_list_at(members, rank)->value);
    return NULL;
}

const char *command_zrank(struct key_call *call) {
    return show_rank(call, false);
}

const char *command_zrevrank(struct key_call *call) {
    return show_rank(call, true);
}
