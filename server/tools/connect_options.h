/* connect_options: how this process connects to nodes, and as whom it logs in.
 *
 * One process talks to one cluster, so the values hold for all its connections. They are set before
 * the first connection, and only read afterwards.
 *
 *     static const struct option OPTIONS[] = {CONNECT_OPTIONS, ...};
 *     if (!connect_options_take(option)) ...          // after getopt_long()
 *     struct login login = connect_login();
 */
#ifndef DUNLIN_SERVER_CONNECT_OPTIONS_H
#define DUNLIN_SERVER_CONNECT_OPTIONS_H

#include <stdbool.h>

/* Above the numbers that commands give their own options. */
enum {
    OPTION_USER = 1024,
    OPTION_PASSWORD,
    OPTION_PASSWORD_FILE,
    OPTION_TLS,
    OPTION_TLS_AUTHORITY,
    OPTION_TLS_CERTIFICATE,
    OPTION_TLS_KEY,
};

#define CONNECT_OPTION(name, number)                                                               \
    { name, required_argument, NULL, number }
#define CONNECT_OPTIONS                                                                            \
    CONNECT_OPTION("user", OPTION_USER), CONNECT_OPTION("password", OPTION_PASSWORD),              \
        CONNECT_OPTION("password-file", OPTION_PASSWORD_FILE),                                     \
        {"tls", no_argument, NULL, OPTION_TLS},                                                    \
        CONNECT_OPTION("tls-authority", OPTION_TLS_AUTHORITY),                                     \
        CONNECT_OPTION("tls-certificate", OPTION_TLS_CERTIFICATE),                                 \
        CONNECT_OPTION("tls-key", OPTION_TLS_KEY)

#define CONNECT_USAGE                                                                              \
    "  --user NAME          logs in as this user (default: $DUNLIN_USER, or else `default`)\n"     \
    "  --password-file FILE   holds the password (default: $DUNLIN_PASSWORD)\n"                    \
    "  --password TEXT      the password itself, which then shows in `ps`\n"                       \
    "  --tls                connects with TLS, and trusts the system's authorities\n"              \
    "  --tls-authority FILE   the same with this authority (default: $DUNLIN_TLS_AUTHORITY)\n"     \
    "  --tls-certificate FILE   a client certificate (default: $DUNLIN_TLS_CERTIFICATE)\n"         \
    "  --tls-key FILE       its key (default: $DUNLIN_TLS_KEY)\n"

/* Null: not given. */
struct login {
    const char *user, *password;
};

/* False when the option is none of these, or after a message about its value. */
bool connect_options_take(int option);
/* The texts must stay valid. */
void connect_as(struct login login);
struct login connect_login(void);
/* `value` unless it is null; else the variable's, unless that is empty. */
const char *connect_or_environment(const char *value, const char *variable);

#endif
