/* config_secrets: the users and secrets of a node's file (docs/security.md).
 *
 *     password: TEXT    password_file: PATH    password_env: NAME    password_sha256: HEX
 *
 * Each secret has one of these sources; only a user's password may be a digest. No message quotes
 * the value of any of these keys, since it may be a secret in the wrong place.
 */
#ifndef DUNLIN_SERVER_CONFIG_SECRETS_H
#define DUNLIN_SERVER_CONFIG_SECRETS_H

#include "engine/base/arena.h"
#include "server/client/connect_options.h"

struct config_problem;
struct server_config;
struct server_overrides;

struct config_secrets {
    struct arena memory;  /* holds the data that node_config points to */
    struct login login;   /* of an administrator, for joining; null when none is known */
    bool admits_no_peers; /* the node has users and is alone, so it drew a random peer secret */
};

/* Needs the members and the addresses of `config`. `path` and `text` are those of its file. */
void config_secrets_apply(struct server_config *config, const struct server_overrides *overrides,
                          const char *path, struct bytes text, struct config_problem *problem);

#endif
