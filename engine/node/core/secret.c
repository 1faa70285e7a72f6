#include "engine/node/core/secret.h"

#include <nettle/hmac.h>
#include <nettle/memops.h>
#include <nettle/sha2.h>

static_assert(SHA256_BYTES == SHA256_DIGEST_SIZE, "a digest is kept whole");

struct sha256 sha256_of(struct bytes bytes) {
    struct sha256_ctx context;
    struct sha256 digest;
    sha256_init(&context);
    if (bytes.size > 0)
        sha256_update(&context, bytes.size, bytes.data);
    sha256_digest(&context, SHA256_BYTES, digest.bytes);
    return digest;
}

struct sha256 sha256_hmac(const struct sha256 *key, struct bytes message) {
    struct hmac_sha256_ctx context;
    struct sha256 digest;
    hmac_sha256_set_key(&context, SHA256_BYTES, key->bytes);
    hmac_sha256_update(&context, message.size, message.data);
    hmac_sha256_digest(&context, SHA256_BYTES, digest.bytes);
    return digest;
}

bool sha256_equal(const struct sha256 *left, const struct sha256 *right) {
    return memeql_sec(left->bytes, right->bytes, SHA256_BYTES) != 0;
}

void secrets_add(struct secrets *secrets, struct bytes text) {
    if (text.size == 0)
        return;
    CHECK(secrets->count < SECRETS_MAX);
    secrets->digests[secrets->count++] = sha256_of(text);
}

bool secrets_contain(const struct secrets *secrets, const struct sha256 *digest) {
    uint32_t matches = 0;
    for (uint32_t i = 0; i < SECRETS_MAX; i++)
        matches |= (uint32_t)sha256_equal(&secrets->digests[i], digest) << i;
    return (matches & ((1u << secrets->count) - 1)) != 0;
}
