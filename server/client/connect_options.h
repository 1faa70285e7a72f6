/* connect_options: how this process connects to nodes, and as whom it logs in.
 *
 * One process talks to one cluster, so the values hold for all its connections. They are set before
 * the first connection, and only read afterwards.
 *
 *     const struct option_row rows[] = {connect_options(), ...};
 *     struct login login = connect_login();
 */
#ifndef DUNLIN_SERVER_CONNECT_OPTIONS_H
#define DUNLIN_SERVER_CONNECT_OPTIONS_H

#include "server/options/options.h"
#include "server/tls/tls_context.h"

/* Null: not given. */
struct login {
    const char *user, *password;
};

/* The option rows for the login and for TLS. Options not given come from the environment. */
struct option_row connect_options(void);
/* The texts must stay valid. */
void connect_as(struct login login);
struct login connect_login(void);
/* For a joining node, whose own TLS settings override the environment. A null context means plain
 * text. Only the first call has an effect. */
void connect_tls_use(const struct tls_context *context);
/* Null for plain text. Also null when the files cannot be used: then `problem` is not empty. */
const struct tls_context *connect_tls_context(struct buffer *problem);

#endif
