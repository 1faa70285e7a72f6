/* connect_tls: whether this process connects with TLS, and with which files. Part of
 * connect_options.h: the flags, or else DUNLIN_TLS_AUTHORITY, DUNLIN_TLS_CERTIFICATE and
 * DUNLIN_TLS_KEY. Any of them turns TLS on. */
#ifndef DUNLIN_SERVER_CONNECT_TLS_H
#define DUNLIN_SERVER_CONNECT_TLS_H

#include "server/tls/tls_context.h"

/* False when the option is not about TLS. */
bool connect_tls_take(int option);
/* For a node that joins: its own settings hold, whatever the environment says. Null: plain text.
 * The first call decides. */
void connect_tls_use(const struct tls_context *context);
/* Null for plain text. Also null when the files cannot be used: then `problem` is not empty. */
const struct tls_context *connect_tls_context(struct buffer *problem);

#endif
