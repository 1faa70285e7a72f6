#include "engine/data/object/context.h"

#include "engine/data/object/full_key.h"

enum {
    CONTEXT_SEAL_SIZE = 8,
    /* version, count, then actor and counter at their longest, gaps too, reach, latest, seal */
    CONTEXT_BYTES_MAX = 1 + 2 + VECTOR_ENTRIES_MAX * (8 + 10) + 2 +
                        VECTOR_GAPS_MAX * (2 + 10 + 10) + 8 + 8 + CONTEXT_SEAL_SIZE,
};
static_assert((CONTEXT_BYTES_MAX + 2) / 3 * 4 <= CONTEXT_TEXT_MAX, "the longest token fits");

static const char DIGITS[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";

/* The value of a base64url digit, or 64. */
static uint8_t digit_value(uint8_t digit) {
    if (digit >= 'A' && digit <= 'Z')
        return (uint8_t)(digit - 'A');
    if (digit >= 'a' && digit <= 'z')
        return (uint8_t)(digit - 'a' + 26);
    if (digit >= '0' && digit <= '9')
        return (uint8_t)(digit - '0' + 52);
    if (digit == '-')
        return 62;
    return digit == '_' ? 63 : 64;
}

static void encode_text(struct bytes raw, struct buffer *text) {
    uint8_t *to = buffer_reserve(text, (raw.size + 2) / 3 * 4);
    size_t written = 0;
    uint32_t bits = 0;
    unsigned bit_count = 0;
    for (size_t i = 0; i < raw.size; i++) {
        bits = bits << 8 | raw.data[i];
        for (bit_count += 8; bit_count >= 6; bit_count -= 6)
            to[written++] = (uint8_t)DIGITS[bits >> (bit_count - 6) & 63];
    }
    if (bit_count > 0)
        to[written++] = (uint8_t)DIGITS[bits << (6 - bit_count) & 63];
    text->size += written;
}

/* Without padding; the unused bits of the last digit must be zero, so that one token has one text.
 */
static bool decode_text(struct bytes text, uint8_t raw[CONTEXT_BYTES_MAX], size_t *size) {
    if (text.size % 4 == 1 || text.size / 4 * 3 + text.size % 4 * 3 / 4 > CONTEXT_BYTES_MAX)
        return false;
    uint32_t bits = 0;
    unsigned bit_count = 0;
    size_t written = 0;
    for (size_t i = 0; i < text.size; i++) {
        uint8_t value = digit_value(text.data[i]);
        if (value == 64)
            return false;
        bits = bits << 6 | value;
        bit_count += 6;
        if (bit_count >= 8) {
            bit_count -= 8;
            raw[written++] = (uint8_t)(bits >> bit_count);
        }
    }
    *size = written;
    return (bits & ((1u << bit_count) - 1)) == 0;
}

/* The secret for one key: a token says nothing of any other. */
static uint64_t seal_of(struct bytes body, struct bytes key, struct siphash_key secret) {
    struct key_name parts = full_key_split(key);
    struct siphash_key of_key = {{siphash(parts.name, secret) ^ parts.database, secret.words[1]}};
    return siphash(body, of_key);
}

void context_encode(const struct version_vector *vector, struct bytes key,
                    struct siphash_key secret, struct buffer *text) {
    if (vector->count == 0)
        return;
    /* The raw bytes are written after the text and taken back from there, so they need no memory of
     * their own.
     */
    size_t start = text->size;
    buffer_put_u8(text, CONTEXT_VERSION);
    vector_encode(vector, text);
    buffer_put_u64(text, vector->latest.value);
    buffer_put_u64(text, seal_of(bytes_of(text->data + start, text->size - start), key, secret));
    uint8_t raw[CONTEXT_BYTES_MAX];
    size_t size = text->size - start;
    CHECK(size <= sizeof raw);
    memcpy(raw, text->data + start, size);
    text->size = start;
    encode_text(bytes_of(raw, size), text);
}

bool context_decode(struct bytes text, struct bytes key, const struct siphash_key *secrets,
                    uint32_t secret_count, struct version_vector *vector) {
    vector_clear(vector);
    if (text.size == 0)
        return true;
    uint8_t raw[CONTEXT_BYTES_MAX];
    size_t size;
    if (!decode_text(text, raw, &size) || size < 1 + CONTEXT_SEAL_SIZE)
        return false;
    struct bytes body = bytes_of(raw, size - CONTEXT_SEAL_SIZE);
    uint64_t seal = load_u64(raw + body.size);
    uint32_t fitting = 0;
    while (fitting < secret_count && seal_of(body, key, secrets[fitting]) != seal)
        fitting++;
    if (fitting == secret_count)
        return false;
    struct reader reader = reader_of(body);
    bool decoded = reader_u8(&reader) == CONTEXT_VERSION && vector_decode(&reader, vector);
    vector->latest.value = reader_u64(&reader);
    if (decoded && reader_finished(&reader) && vector->count > 0)
        return true;
    vector_clear(vector);
    return false;
}
