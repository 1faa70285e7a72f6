/* Sorted sets: the commands that list, count or remove a range of members. Each finds the ranks
 * that its range covers. The errors, and the order in which they are found, are those of Redis
 * 7.0. */
#include "engine/redis/refused_commands.h"
#include "engine/redis/sorted_set.h"

enum range_kind { BY_RANK, BY_SCORE, BY_NAME };

struct range {
    enum range_kind kind;
    bool is_reversed, with_scores;
    uint32_t first, count; /* ranks, from the lowest score on even if it is reversed */
};

/* --- finding a range -------------------------------------------------------------------------- */

/* Skips `offset` members in the range's direction, and keeps up to `limit`: all if that is
 * negative. A negative offset skips all. */
static void narrow(struct range *range, int64_t offset, int64_t limit) {
    uint32_t skipped = (uint64_t)offset < range->count ? (uint32_t)offset : range->count;
    uint32_t left = range->count - skipped;
    range->count = (uint64_t)limit < left ? (uint32_t)limit : left;
    range->first += range->is_reversed ? left - range->count : skipped;
}

static bool open_whole(struct key_call *call, struct range *range) {
    const struct field_list *members = key_call_open(call, VALUE_ZSET);
    range->count = members != NULL ? field_list_count(members) : 0;
    return members != NULL;
}

static const char *open_ranks(struct key_call *call, struct range *range) {
    int64_t start, stop;
    if (!counter_parse(call->words.items[2], &start) || !counter_parse(call->words.items[3], &stop))
        return COMMAND_NOT_INTEGER;
    if (!open_whole(call, range))
        return COMMAND_WRONG_TYPE;
    int64_t count = range->count;
    start = start >= 0 ? start : start < -count ? 0 : start + count;
    stop = stop < 0 ? stop + count : stop < count ? stop : count - 1;
    narrow(range, start, stop < start ? 0 : stop - start + 1);
    return NULL;
}

static bool take_bound(struct key_runner *runner, enum range_kind kind, struct bytes word,
                       bool is_upper, struct sorted_bound *bound) {
    uint8_t mark = word.size > 0 ? word.data[0] : 0;
    struct bytes rest = word.size > 0 ? bytes_slice(word, 1, word.size - 1) : word;
    *bound = (struct sorted_bound){.is_after = is_upper != (mark == '(')};
    if (kind == BY_SCORE) {
        bound->has_score = true;
        return sorted_set_parse(runner, mark == '(' ? rest : word, &bound->score) != SCORE_INVALID;
    }
    if (mark == '-' || mark == '+') {
        bound->is_after = mark == '+';
        return rest.size == 0;
    }
    bound->has_name = true;
    bound->name = rest;
    return mark == '(' || mark == '[';
}

/* The two words behind the key are its ends. */
static const char *open_range(struct key_call *call, struct range *range) {
    if (range->kind == BY_RANK)
        return open_ranks(call, range);
    const struct bytes *ends = &call->words.items[2];
    struct sorted_bound lower, upper;
    if (!take_bound(call->runner, range->kind, ends[range->is_reversed], false, &lower) ||
        !take_bound(call->runner, range->kind, ends[!range->is_reversed], true, &upper))
        return range->kind == BY_SCORE ? "ERR min or max is not a float"
                                       : "ERR min or max not valid string range item";
    if (!open_whole(call, range))
        return COMMAND_WRONG_TYPE;
    range->first = sorted_set_rank_of(call->runner, &lower);
    uint32_t end = sorted_set_rank_of(call->runner, &upper);
    range->count = end > range->first ? end - range->first : 0;
    return NULL;
}

/* --- listing ---------------------------------------------------------------------------------- */

static void put_range(struct key_call *call, const struct range *range, bool in_pairs) {
    resp_put_array(call->out, range->with_scores && !in_pairs ? 2 * range->count : range->count);
    for (uint32_t i = 0; i < range->count; i++) {
        uint32_t rank = range->first + (range->is_reversed ? range->count - 1 - i : i);
        const struct collection_field *member = field_list_at(&call->runner->fields, rank);
        if (in_pairs)
            resp_put_array(call->out, 2);
        resp_put_bulk(call->out, member->name);
        if (range->with_scores)
            resp_put_double(call->out, call->protocol, member->value);
    }
}

/* The options that only ZRANGE has. Each may be given once. */
static bool take_order(struct bytes word, struct range *range) {
    if (!range->is_reversed && command_word_is(word, "REV"))
        range->is_reversed = true;
    else if (range->kind == BY_RANK && command_word_is(word, "BYSCORE"))
        range->kind = BY_SCORE;
    else if (range->kind == BY_RANK && command_word_is(word, "BYLEX"))
        range->kind = BY_NAME;
    else
        return false;
    return true;
}

static const char *list(struct key_call *call, struct range range) {
    struct words words = call->words;
    bool is_zrange = range.kind == BY_RANK && !range.is_reversed;
    int64_t offset = 0, limit = -1;
    for (uint32_t i = 4; i < words.count; i++) {
        if (command_word_is(words.items[i], "WITHSCORES")) {
            range.with_scores = true;
        } else if (command_word_is(words.items[i], "LIMIT") && i + 2 < words.count) {
            if (!counter_parse(words.items[i + 1], &offset) ||
                !counter_parse(words.items[i + 2], &limit))
                return COMMAND_NOT_INTEGER;
            i += 2;
        } else if (!is_zrange || !take_order(words.items[i], &range)) {
            return COMMAND_SYNTAX_ERROR;
        }
    }
    if (limit != -1 && range.kind == BY_RANK)
        return "ERR syntax error, LIMIT is only supported in combination with either BYSCORE or "
               "BYLEX";
    if (range.with_scores && range.kind == BY_NAME)
        return "ERR syntax error, WITHSCORES not supported in combination with BYLEX";
    const char *error = open_range(call, &range);
    if (error != NULL)
        return error;
    if (range.kind != BY_RANK)
        narrow(&range, offset, limit);
    put_range(call, &range, range.with_scores && call->protocol == RESP_3);
    return NULL;
}

const char *command_zrange(struct key_call *call) {
    return list(call, (struct range){.kind = BY_RANK});
}

const char *command_zrevrange(struct key_call *call) {
    return list(call, (struct range){.kind = BY_RANK, .is_reversed = true});
}

const char *command_zrangebyscore(struct key_call *call) {
    return list(call, (struct range){.kind = BY_SCORE});
}

const char *command_zrevrangebyscore(struct key_call *call) {
    return list(call, (struct range){.kind = BY_SCORE, .is_reversed = true});
}

const char *command_zrangebylex(struct key_call *call) {
    return list(call, (struct range){.kind = BY_NAME});
}

const char *command_zrevrangebylex(struct key_call *call) {
    return list(call, (struct range){.kind = BY_NAME, .is_reversed = true});
}

/* --- counting and removing -------------------------------------------------------------------- */

static const char *count_range(struct key_call *call, struct range *range) {
    const char *error = open_range(call, range);
    resp_put_integer(call->out, range->count);
    return error;
}

const char *command_zcount(struct key_call *call) {
    return count_range(call, &(struct range){.kind = BY_SCORE});
}

const char *command_zlexcount(struct key_call *call) {
    return count_range(call, &(struct range){.kind = BY_NAME});
}

static const char *cut(struct key_call *call, const struct range *range) {
    if (range->count == 0)
        return NULL;
    collection_cut(key_call_edit(call, VALUE_ZSET), range->first, range->count);
    return key_call_close(call);
}

static const char *remove_range(struct key_call *call, enum range_kind kind) {
    struct range range = {.kind = kind};
    const char *error = count_range(call, &range);
    return error != NULL ? error : cut(call, &range);
}

const char *command_zremrangebyrank(struct key_call *call) {
    return remove_range(call, BY_RANK);
}

const char *command_zremrangebyscore(struct key_call *call) {
    return remove_range(call, BY_SCORE);
}

const char *command_zremrangebylex(struct key_call *call) {
    return remove_range(call, BY_NAME);
}

/* --- popping ---------------------------------------------------------------------------------- */

static const char *pop(struct key_call *call, bool takes_highest) {
    struct range range = {.is_reversed = takes_highest, .with_scores = true};
    bool has_count = call->words.count > 2;
    int64_t count = 1;
    if (call->words.count > 3)
        return COMMAND_SYNTAX_ERROR;
    if (has_count && (!counter_parse(call->words.items[2], &count) || count < 0))
        return CALL_NOT_POSITIVE;
    if (!open_whole(call, &range))
        return COMMAND_WRONG_TYPE;
    narrow(&range, 0, count);
    put_range(call, &range, has_count && call->protocol == RESP_3);
    return cut(call, &range);
}

const char *command_zpopmin(struct key_call *call) {
    return pop(call, false);
}

const char *command_zpopmax(struct key_call *call) {
    return pop(call, true);
}

/* ZMPOP 1 key MIN|MAX [COUNT count] */
static const char *take_zmpop_words(struct words words, struct range *range, int64_t *count) {
    int64_t keys;
    if (!counter_parse(words.items[1], &keys) || keys < 1)
        return "ERR numkeys should be greater than 0";
    if (keys > words.count - 3)
        return COMMAND_SYNTAX_ERROR;
    range->is_reversed = command_word_is(words.items[2 + keys], "MAX");
    if (!range->is_reversed && !command_word_is(words.items[2 + keys], "MIN"))
        return COMMAND_SYNTAX_ERROR;
    if (keys > 1)
        return "REFUSED nothing was done: ZMPOP takes only one key, because " SEVERAL_KEYS;
    bool has_count = words.count > 5 && command_word_is(words.items[4], "COUNT");
    if (has_count && (!counter_parse(words.items[5], count) || *count < 1))
        return "ERR count should be greater than 0";
    return words.count == (has_count ? 6U : 4U) ? NULL : COMMAND_SYNTAX_ERROR;
}

const char *command_zmpop(struct key_call *call) {
    struct range range = {.with_scores = true};
    int64_t count = 1;
    const char *error = take_zmpop_words(call->words, &range, &count);
    if (error != NULL)
        return error;
    if (!open_whole(call, &range))
        return COMMAND_WRONG_TYPE;
    if (range.count == 0) {
        resp_put_null_array(call->out, call->protocol);
        return NULL;
    }
    narrow(&range, 0, count);
    resp_put_array(call->out, 2);
    resp_put_bulk(call->out, call->words.items[2]);
    put_range(call, &range, true);
    return cut(call, &range);
}
