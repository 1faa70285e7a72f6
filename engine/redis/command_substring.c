/* Parts of a string: APPEND GETRANGE SETRANGE GETBIT SETBIT BITCOUNT. The errors, and the order in
 * which they are found, are those of Redis 7.0. */
#include "engine/base/bits.h"
#include "engine/redis/key_call.h"

/* Redis has no longer strings. */
#define BIT_OFFSET_END ((int64_t)1 << 32)

static const char BAD_BIT_OFFSET[] = "ERR bit offset is not an integer or out of range";

/* Zeros fill what lies between the old value and the patch. */
static const char *overwrite(struct key_call *call, uint64_t offset, struct bytes patch) {
    struct bytes old = key_call_value(call);
    uint64_t end = offset + patch.size;
    if (end > old.size && end > call->runner->terms.value_bytes_max)
        return CALL_VALUE_TOO_LARGE;
    size_t size = end > old.size ? end : old.size;
    struct buffer value = {0};
    memset(buffer_reserve(&value, size) + old.size, 0, size - old.size);
    buffer_append(&value, old);
    value.size = offset;
    buffer_append(&value, patch);
    value.size = size;
    return key_call_store(call, VALUE_STRING, &value);
}

static const char *put_length_unless(struct key_call *call, const char *error) {
    resp_put_integer(call->out, (int64_t)key_call_value(call).size);
    return error;
}

const char *command_append(struct key_call *call) {
    if (!key_call_finds(call, VALUE_STRING))
        return COMMAND_WRONG_TYPE;
    return put_length_unless(call,
                             overwrite(call, key_call_value(call).size, call->words.items[2]));
}

const char *command_setrange(struct key_call *call) {
    struct bytes patch = call->words.items[3];
    int64_t offset;
    if (!counter_parse(call->words.items[2], &offset))
        return COMMAND_NOT_INTEGER;
    if (offset < 0)
        return "ERR offset is out of range";
    if (!key_call_finds(call, VALUE_STRING))
        return COMMAND_WRONG_TYPE;
    return put_length_unless(call,
                             patch.size == 0 ? NULL : overwrite(call, (uint64_t)offset, patch));
}

/* --- ranges ----------------------------------------------------------------------------------- */

/* Both ends belong to it. Negative ones count from the end. */
struct range {
    int64_t first, last;
};

static bool parse_range(struct words words, struct range *range) {
    return counter_parse(words.items[2], &range->first) &&
           counter_parse(words.items[3], &range->last);
}

static bool is_reversed_from_end(struct range range) {
    return range.first < 0 && range.last < 0 && range.first > range.last;
}

static int64_t from_start(int64_t place, int64_t length) {
    return place >= 0 ? place : place + length > 0 ? place + length : 0;
}

/* False when nothing is left of it. */
static bool fit_range(struct range *range, int64_t length) {
    if (is_reversed_from_end(*range))
        return false;
    range->first = from_start(range->first, length);
    range->last = range->last < length ? from_start(range->last, length) : length - 1;
    return length > 0 && range->first <= range->last;
}

const char *command_getrange(struct key_call *call) {
    struct range range;
    if (!parse_range(call->words, &range))
        return COMMAND_NOT_INTEGER;
    if (!key_call_finds(call, VALUE_STRING))
        return COMMAND_WRONG_TYPE;
    struct bytes value = key_call_value(call), part = {0};
    if (fit_range(&range, (int64_t)value.size))
        part = bytes_slice(value, (size_t)range.first, (size_t)(range.last - range.first + 1));
    resp_put_bulk(call->out, part);
    return NULL;
}

/* --- bits ------------------------------------------------------------------------------------- */

static bool parse_bit_offset(struct bytes word, uint64_t *offset) {
    int64_t number = 0;
    bool is_good = counter_parse(word, &number) && number >= 0 && number < BIT_OFFSET_END;
    *offset = (uint64_t)number;
    return is_good;
}

static uint8_t byte_with(struct bytes value, uint64_t bit) {
    return bit / 8 < value.size ? value.data[bit / 8] : 0;
}

/* Bit 0 is the highest of the first byte. */
static uint8_t mask_of(uint64_t bit) {
    return (uint8_t)(0x80 >> bit % 8);
}

const char *command_getbit(struct key_call *call) {
    uint64_t bit;
    if (!parse_bit_offset(call->words.items[2], &bit))
        return BAD_BIT_OFFSET;
    if (!key_call_finds(call, VALUE_STRING))
        return COMMAND_WRONG_TYPE;
    resp_put_integer(call->out, (byte_with(key_call_value(call), bit) & mask_of(bit)) != 0);
    return NULL;
}

const char *command_setbit(struct key_call *call) {
    uint64_t bit;
    int64_t wanted;
    if (!parse_bit_offset(call->words.items[2], &bit))
        return BAD_BIT_OFFSET;
    if (!counter_parse(call->words.items[3], &wanted) || (wanted != 0 && wanted != 1))
        return "ERR bit is not an integer or out of range";
    if (!key_call_finds(call, VALUE_STRING))
        return COMMAND_WRONG_TYPE;
    uint8_t old = byte_with(key_call_value(call), bit);
    uint8_t byte = (uint8_t)(wanted == 1 ? old | mask_of(bit) : old & ~mask_of(bit));
    resp_put_integer(call->out, (old & mask_of(bit)) != 0);
    if (byte == old && bit / 8 < key_call_value(call).size)
        return NULL;
    return overwrite(call, bit / 8, bytes_of(&byte, 1));
}

static int64_t count_bits(struct bytes value, uint64_t first, uint64_t last) {
    uint64_t at = first / 8, end = last / 8 + 1;
    int64_t count = 0;
    for (; end - at >= sizeof(uint64_t); at += sizeof(uint64_t))
        count += bits_count(load_u64(value.data + at));
    for (; at < end; at++)
        count += bits_count(value.data[at]);
    uint32_t before = value.data[first / 8] & ~(0xffU >> first % 8);
    uint32_t behind = value.data[last / 8] & 0x7fU >> last % 8;
    return count - bits_count(before) - bits_count(behind);
}

/* `unit` is in bits. */
static const char *parse_counted(struct words words, struct range *range, int64_t *unit) {
    if (words.count == 2)
        return NULL;
    if (words.count != 4 && words.count != 5)
        return COMMAND_SYNTAX_ERROR;
    if (!parse_range(words, range))
        return COMMAND_NOT_INTEGER;
    if (words.count == 4 || is_reversed_from_end(*range) || command_word_is(words.items[4], "BYTE"))
        return NULL;
    *unit = 1;
    return command_word_is(words.items[4], "BIT") ? NULL : COMMAND_SYNTAX_ERROR;
}

const char *command_bitcount(struct key_call *call) {
    struct bytes value = key_call_value(call);
    struct range range = {0, -1};
    int64_t unit = 8, count = 0;
    if (!key_call_finds(call, VALUE_STRING))
        return COMMAND_WRONG_TYPE;
    const char *error =
        call->draft->run.state.exists ? parse_counted(call->words, &range, &unit) : NULL;
    if (error == NULL && fit_range(&range, (int64_t)value.size * 8 / unit))
        count = count_bits(value, (uint64_t)(range.first * unit),
                           (uint64_t)((range.last + 1) * unit - 1));
    call->runner->steps += value.size / 8;
    resp_put_integer(call->out, count);
    return error;
}
