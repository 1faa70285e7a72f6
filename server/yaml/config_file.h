/* config_file: the configuration file as it is written, before it is made sense of. Texts are as in
 * the file; a null text and a zero number mean that the key was left out. */
#ifndef DUNLIN_SERVER_CONFIG_FILE_H
#define DUNLIN_SERVER_CONFIG_FILE_H

#include "engine/node/node.h"
#include "server/yaml/config_problem.h"
#include "server/yaml/daemon_settings.h"
#include "server/yaml/tls_settings.h"

enum { CONFIG_FILE_MEBIBYTES_MAX = 1 };

struct member_file {
    char *name, *address, *client_address, *host, *rack, *datacentre;
    uint32_t weight;
};

/* The keys NAME, NAME_file, NAME_env and NAME_sha256. */
struct secret_source {
    char *text, *file, *env, *sha256;
};

struct user_file {
    char *name;
    struct secret_source password, second_password;
    char **keys, **allow, **databases;
    uint32_t keys_count, allow_count, databases_count;
};

struct config_file {
    char *cluster, *node;
    DAEMON_SETTINGS(DAEMON_AS_TEXT)
    struct secret_source password, second_password, peer_secret, second_peer_secret;
    struct user_file *users;
    uint32_t users_count;
    char *join; /* addresses, with spaces between them */
    struct member_file *members;
    uint32_t members_count;
    struct keyspace_texts *keyspaces;
    uint32_t keyspaces_count;
    struct general_texts general;
    struct store_texts store;
    struct timing_texts timing;
    struct limits_texts limits;
    struct tls_texts tls;
};

/* Null on failure: the problem says why. */
struct config_file *config_file_load(struct bytes text, struct config_problem *problem);
void config_file_free(struct config_file *file);

#endif
