/* tls_rehearsal: a node's handshake with itself, in memory.
 *
 * Certificates can be valid and still be refused in every handshake: for a key or a digest that is
 * too weak, a curve that TLS lacks, a chain that is too long. What OpenSSL refuses depends on its
 * version and the system's policy, so this module tries a handshake instead of listing the causes.
 */
#ifndef DUNLIN_SERVER_TLS_REHEARSAL_H
#define DUNLIN_SERVER_TLS_REHEARSAL_H

#include "server/tls/tls_context.h"

/* False, with a sentence, when two members with this context could not link. */
MUST_USE bool tls_rehearse(const struct tls_context *context, struct buffer *why);

#endif
