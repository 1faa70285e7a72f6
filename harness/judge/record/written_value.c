#include "harness/judge/record/written_value.h"

#include "engine/base/hash.h"
#include "engine/base/text.h"
#include "engine/data/object/object.h"
#include "harness/scenario/scenario.h"

enum { HEX_DIGITS = 8, LETTERS = 26 };

static uint32_t seal(uint32_t id, uint32_t key, size_t size) {
    return (uint32_t)hash_mix((uint64_t)id << 32 | key, size);
}

static void put_hex(uint8_t *to, uint32_t value) {
    for (int i = 0; i < HEX_DIGITS; i++)
        to[i] = (uint8_t) "0123456789abcdef"[value >> (28 - 4 * i) & 15];
}

static bool take_hex(const uint8_t *from, uint32_t *value) {
    *value = 0;
    for (int i = 0; i < HEX_DIGITS; i++) {
        uint8_t byte = from[i];
        if (!(byte >= '0' && byte <= '9') && !(byte >= 'a' && byte <= 'f'))
            return false;
        *value = *value << 4 | (uint32_t)(byte <= '9' ? byte - '0' : byte - 'a' + 10);
    }
    return true;
}

/* The filler repeats the alphabet, from a letter that follows from the id. */
static const char *alphabet_of(uint32_t id) {
    static const char TWICE[] = "abcdefghijklmnopqrstuvwxyzabcdefghijklmnopqrstuvwxyz";
    return &TWICE[id % LETTERS];
}

void written_value_encode(uint32_t id, uint32_t key, size_t size, struct buffer *to) {
    CHECK(size >= WRITTEN_VALUE_MIN);
    const char *alphabet = alphabet_of(id);
    uint8_t *bytes = buffer_reserve(to, size);
    put_hex(bytes, id);
    put_hex(bytes + HEX_DIGITS, seal(id, key, size));
    for (size_t done = WRITTEN_VALUE_MIN; done < size; done += LETTERS)
        memcpy(bytes + done, alphabet, size - done < LETTERS ? size - done : LETTERS);
    to->size += size;
}

/* Eight bytes of the filler that does not compress. */
static void put_random(uint8_t to[8], uint32_t id, size_t at) {
    uint64_t word = hash_mix(id, at);
    for (int i = 0; i < 8; i++)
        to[i] = (uint8_t)(word >> 8 * i);
}

void written_value_encode_random(uint32_t id, uint32_t key, size_t size, struct buffer *to) {
    written_value_encode(id, key, size, to);
    uint8_t *bytes = to->data + to->size - size, word[8];
    for (size_t done = WRITTEN_VALUE_MIN; done < size; done += sizeof word) {
        put_random(word, id, done);
        memcpy(bytes + done, word, size - done < sizeof word ? size - done : sizeof word);
    }
}

static bool has_random_filler(struct bytes value, uint32_t id) {
    uint8_t word[8];
    for (size_t done = WRITTEN_VALUE_MIN; done < value.size; done += sizeof word) {
        size_t left = value.size - done;
        put_random(word, id, done);
        if (memcmp(value.data + done, word, left < sizeof word ? left : sizeof word) != 0)
            return false;
    }
    return true;
}

/* The ids of stored values are too large for a number, so they take the highest that fit. */
enum { STORED_NUMBERS_FROM = INT64_MAX / WRITTEN_NUMBER_UNIT - SCENARIO_COUNTER_KEYS_MAX };

void written_number_encode(uint32_t id, struct buffer *to) {
    CHECK(id < STORED_NUMBERS_FROM || id >= WRITTEN_STORED_ID);
    id -= id < WRITTEN_STORED_ID ? 0 : WRITTEN_STORED_ID - STORED_NUMBERS_FROM;
    CHECK(id < INT64_MAX / WRITTEN_NUMBER_UNIT);
    text_append_i64(to, id * WRITTEN_NUMBER_UNIT);
}

uint32_t written_number_split(int64_t number, int64_t *sum) {
    int64_t id = number < 0 ? 0 : (number / (WRITTEN_NUMBER_UNIT / 2) + 1) / 2;
    *sum = number - id * WRITTEN_NUMBER_UNIT;
    return (uint32_t)(id < STORED_NUMBERS_FROM ? id : id - STORED_NUMBERS_FROM + WRITTEN_STORED_ID);
}

/* No text or number begins with the byte of a type. */
struct bytes written_value_within(struct bytes value) {
    struct reader reader = reader_of(value);
    uint8_t type = reader_u8(&reader);
    if (!value_type_is_collection(type))
        return value;
    struct bytes written = reader_bytes(&reader);
    if (type == VALUE_HASH)
        written = reader_bytes(&reader);
    else if (type == VALUE_ZSET)
        (void)reader_bytes(&reader); /* its score */
    return reader_finished(&reader) ? written : value;
}

static uint32_t id_of_number(struct bytes value) {
    int64_t number, sum;
    bool is_number = value.size > 0 && value.data[0] != '0' && text_parse_i64(value, &number);
    return is_number ? written_number_split(number, &sum) : 0;
}

uint32_t written_value_claimed_id(struct bytes value) {
    uint32_t id = id_of_number(value);
    if (id != 0)
        return id;
    return value.size >= WRITTEN_VALUE_MIN && take_hex(value.data, &id) ? id : 0;
}

bool written_value_decode(struct bytes value, uint32_t key, uint32_t *id) {
    uint32_t sealed;
    *id = id_of_number(value);
    if (*id != 0)
        return true;
    if (value.size < WRITTEN_VALUE_MIN || !take_hex(value.data, id) ||
        !take_hex(value.data + HEX_DIGITS, &sealed) || sealed != seal(*id, key, value.size))
        return false;
    if (has_random_filler(value, *id))
        return true;
    const char *alphabet = alphabet_of(*id);
    struct bytes filler = bytes_slice(value, WRITTEN_VALUE_MIN, value.size - WRITTEN_VALUE_MIN);
    if (filler.size <= LETTERS)
        return memcmp(filler.data, alphabet, filler.size) == 0;
    /* What equals itself one alphabet further on repeats its beginning. */
    return memcmp(filler.data, alphabet, LETTERS) == 0 &&
           memcmp(filler.data, filler.data + LETTERS, filler.size - LETTERS) == 0;
}
