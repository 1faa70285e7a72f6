/* Random fields: HRANDFIELD, SRANDMEMBER, ZRANDMEMBER and SPOP. Errors are as in Redis 7.0. */
#include "engine/redis/key_call.h"

struct draw {
    enum value_type type;
    bool has_count, with_values, removes;
    int64_t count; /* negative: so many, and each may come again */
};

/* A bit for each field. */
struct choice {
    uint64_t bits[COLLECTION_FIELDS_MAX / 64];
};

static bool is_chosen(const struct choice *choice, uint32_t position) {
    return (choice->bits[position / 64] >> position % 64 & 1) != 0;
}

static void put_field(struct key_call *call, const struct draw *draw,
                      const struct collection_field *field) {
    if (draw->with_values && call->protocol == RESP_3)
        resp_put_array(call->out, 2);
    resp_put_bulk(call->out, field->name);
    if (draw->with_values && draw->type == VALUE_ZSET)
        resp_put_double(call->out, call->protocol, field->value);
    else if (draw->with_values)
        resp_put_bulk(call->out, field->value);
}

/* Source: Bentley and Floyd, "A sample of brilliance", 1987. */
static void choose_distinct(struct prng *prng, uint32_t count, uint32_t wanted,
                            struct choice *choice) {
    for (uint32_t last = count - wanted; last < count; last++) {
        uint32_t drawn = (uint32_t)prng_below(prng, last + 1);
        drawn = is_chosen(choice, drawn) ? last : drawn;
        choice->bits[drawn / 64] |= UINT64_C(1) << drawn % 64;
    }
}

static void put_chosen(struct key_call *call, const struct draw *draw, struct field_list *fields,
                       const struct choice *choice) {
    for (uint32_t word = 0; word * 64 < field_list_count(fields); word++) {
        for (uint64_t bits = choice->bits[word]; bits != 0; bits &= bits - 1)
            put_field(call, draw,
                      field_list_at(fields, word * 64 + (uint32_t)__builtin_ctzll(bits)));
    }
}

static const char *remove_chosen(struct key_call *call, const struct draw *draw,
                                 const struct choice *choice) {
    struct collection *fields = key_call_edit(call, draw->type);
    uint32_t kept = 0;
    for (uint32_t i = 0; i < fields->count; i++) {
        if (!is_chosen(choice, i))
            fields->items[kept++] = fields->items[i];
    }
    fields->count = kept;
    return key_call_close(call);
}

static void put_header(struct key_call *call, const struct draw *draw, uint64_t count) {
    if (!draw->has_count && count == 0)
        resp_put_null(call->out, call->protocol);
    else if (draw->has_count && draw->removes)
        resp_put_set(call->out, call->protocol, count);
    else if (draw->has_count)
        resp_put_array(call->out,
                       draw->with_values && call->protocol == RESP_2 ? 2 * count : count);
}

static const char *run_draw(struct key_call *call, const struct draw *draw) {
    struct field_list *fields = key_call_open(call, draw->type);
    if (fields == NULL)
        return COMMAND_WRONG_TYPE;
    struct prng *prng = &call->runner->prng;
    uint32_t total = field_list_count(fields);
    if (draw->count < 0 && total > 0) {
        put_header(call, draw, (uint64_t)-draw->count);
        for (int64_t i = draw->count; i < 0 && !key_call_reply_is_too_large(call); i++)
            put_field(call, draw, field_list_at(fields, (uint32_t)prng_below(prng, total)));
        call->runner->steps += call->out->size / 2; /* short fields cost more than their bytes */
        return NULL;
    }
    uint32_t count = (uint32_t)min_u64((uint64_t)draw->count, total);
    struct choice choice = {0};
    choose_distinct(prng, total, count, &choice);
    put_header(call, draw, count);
    put_chosen(call, draw, fields, &choice);
    if (key_call_reply_is_too_large(call))
        return CALL_REPLY_TOO_LARGE;
    return draw->removes && count > 0 ? remove_chosen(call, draw, &choice) : NULL;
}

static const char *take_count(struct words words, struct draw *draw) {
    draw->has_count = words.count > 2;
    draw->count = 1;
    if (draw->has_count && !counter_parse(words.items[2], &draw->count))
        return COMMAND_NOT_INTEGER;
    if (draw->count == INT64_MIN)
        return "ERR value is out of range, value must between -9223372036854775807 and "
               "9223372036854775807";
    return NULL;
}

static const char *draw_pairs(struct key_call *call, enum value_type type, const char *option) {
    struct words words = call->words;
    struct draw draw = {.type = type, .with_values = words.count > 3};
    const char *error = take_count(words, &draw);
    if (error != NULL)
        return error;
    if (words.count > 4 || (draw.with_values && !command_word_is(words.items[3], option)))
        return COMMAND_SYNTAX_ERROR;
    if (draw.with_values && (draw.count < -INT64_MAX / 2 || draw.count > INT64_MAX / 2))
        return "ERR value is out of range";
    return run_draw(call, &draw);
}

const char *command_hrandfield(struct key_call *call) {
    return draw_pairs(call, VALUE_HASH, "WITHVALUES");
}

const char *command_zrandmember(struct key_call *call) {
    return draw_pairs(call, VALUE_ZSET, "WITHSCORES");
}

const char *command_srandmember(struct key_call *call) {
    struct draw draw = {.type = VALUE_SET};
    const char *error =
        call->words.count > 3 ? COMMAND_SYNTAX_ERROR : take_count(call->words, &draw);
    return error != NULL ? error : run_draw(call, &draw);
}

const char *command_spop(struct key_call *call) {
    struct draw draw = {.type = VALUE_SET, .removes = true};
    if (call->words.count > 3)
        return COMMAND_SYNTAX_ERROR;
    if (take_count(call->words, &draw) != NULL || draw.count < 0)
        return CALL_NOT_POSITIVE;
    return run_draw(call, &draw);
}
