/* context: the token in which a client carries what it has seen. Its contents are opaque to the
 * client.
 *
 *     base64url( version u8 | vector | latest u64 | seal u64 )       the seal covers the key too
 *
 * DGET hands out a token, DSET and DDEL take it back. Making one takes the secret, so a node can
 * refuse a token that was invented, cut, changed or belongs to another key. The empty token means
 * "I have seen nothing".
 */
#ifndef DUNLIN_DATA_CONTEXT_H
#define DUNLIN_DATA_CONTEXT_H

#include "engine/base/siphash.h"
#include "engine/data/object/causal.h"

enum { CONTEXT_VERSION = 5, CONTEXT_TEXT_MAX = 24576 };

void context_encode(const struct version_vector *vector, struct bytes key,
                    struct siphash_key secret, struct buffer *text);
/* Accepts a token that was sealed with any of the secrets. */
MUST_USE bool context_decode(struct bytes text, struct bytes key, const struct siphash_key *secrets,
                             uint32_t secret_count, struct version_vector *vector);

#endif
