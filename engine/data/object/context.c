#include "engine/data/object/context.h"

#include "engine/data/object/full_key.h"

#include <nettle/base64.h>

enum {
    CONTEXT_SEAL_SIZE = 8,
    /* version, count, then actor and counter at their longest, gaps too, reach, latest, seal */
    CONTEXT_BYTES_MAX = 1 + 2 + VECTOR_ENTRIES_MAX * (8 + 10) + 2 +
                        VECTOR_GAPS_MAX * (2 + 10 + 10) + 8 + 8 + CONTEXT_SEAL_SIZE,
};
static_assert((CONTEXT_BYTES_MAX + 2) / 3 * 4 <= CONTEXT_TEXT_MAX, "the longest token fits");

/* Writes base64url, and returns its size without the padding. */
static size_t encode_text(struct bytes raw, char *text) {
    struct base64_encode_ctx encoder;
    base64url_encode_init(&encoder);
    size_t size = base64_encode_update(&encoder, text, raw.size, raw.data);
    (void)base64_encode_final(&encoder, text + size);
    return (raw.size * 4 + 2) / 3;
}

/* Nettle also takes spaces, padding and stray bits. A token has only one text, which is the one
 * that its bytes encode to. */
static bool decode_text(struct bytes text, uint8_t raw[CONTEXT_BYTES_MAX], size_t *size) {
    struct base64_decode_ctx decoder;
    char canonical[CONTEXT_TEXT_MAX];
    if (text.size > CONTEXT_TEXT_MAX || text.size * 3 / 4 > CONTEXT_BYTES_MAX)
        return false;
    base64url_decode_init(&decoder);
    *size = CONTEXT_BYTES_MAX;
    return base64_decode_update(&decoder, size, raw, text.size, (const char *)text.data) &&
           bytes_equal(text, bytes_of(canonical, encode_text(bytes_of(raw, *size), canonical)));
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
    char *to = (char *)buffer_reserve(text, BASE64_ENCODE_RAW_LENGTH(size));
    text->size += encode_text(bytes_of(raw, size), to);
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
