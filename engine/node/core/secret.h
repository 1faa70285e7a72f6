/* secret: SHA-256 and HMAC-SHA-256 for passwords and the peers' secret, by nettle. Those functions
 * of it allocate nothing and do no I/O.
 *
 *     struct sha256 wanted = sha256_of(password);
 *     if (sha256_equal(&given, &wanted)) ...
 */
#ifndef DUNLIN_NODE_SECRET_H
#define DUNLIN_NODE_SECRET_H

#include "engine/base/bytes.h"

enum {
    SHA256_BYTES = 32,
    SECRET_BYTES_MAX = 1024,
    SECRETS_MAX = 2, /* valid at a time, so that one can replace the other without downtime */
};

struct sha256 {
    uint8_t bytes[SHA256_BYTES];
};

/* The digests of what is accepted. */
struct secrets {
    struct sha256 digests[SECRETS_MAX];
    uint32_t count;
};

struct sha256 sha256_of(struct bytes bytes);
struct sha256 sha256_hmac(const struct sha256 *key, struct bytes message);
/* In constant time. */
bool sha256_equal(const struct sha256 *left, const struct sha256 *right);

/* An empty text is no secret, and is not added. */
void secrets_add(struct secrets *secrets, struct bytes text);
/* Takes the same time however many there are, and whichever matches. */
bool secrets_contain(const struct secrets *secrets, const struct sha256 *digest);

#endif
