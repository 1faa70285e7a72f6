/* client_tls: TLS for a connection of hiredis, whose version in Debian 12 has none.
 *
 *     hiredis <-- socket pair --> a thread with the TLS session <-- TCP --> the server
 *
 * The pair takes the place of the connection's descriptor, so all of hiredis works as before. The
 * thread ends when the connection is freed.
 */
#ifndef DUNLIN_SERVER_CLIENT_TLS_H
#define DUNLIN_SERVER_CLIENT_TLS_H

#include "server/tls/tls_context.h"

#include <hiredis/hiredis.h>

/* Call it before the first command and before redisSetTimeout(). The server's certificate must name
 * `host`. False, with the cause, when the handshake fails or stalls for `seconds`. */
MUST_USE bool client_tls_begin(redisContext *connection, const struct tls_context *context,
                               const char *host, int seconds, struct buffer *cause);

#endif
