/* server_config: what `dunlin serve` runs with: the file's settings, and the flags on top of them.
 *
 *     struct server_config config;
 *     if (!server_config_load(&config, "n1.yaml", &overrides, &problem))
 *         -> problem names file, line and key
 *     host_create(&(struct host_options){.node = &config.node, ...}, &problem);
 *     server_config_deinit(&config);
 *
 * Every key is described in docs/deploy.md and docs/reference/settings.md.
 */
#ifndef DUNLIN_SERVER_SERVER_CONFIG_H
#define DUNLIN_SERVER_SERVER_CONFIG_H

#include "engine/node/node.h"
#include "server/client/client.h"
#include "server/daemon/config/config_secrets.h"
#include "server/daemon/config/tls_config.h"
#include "server/log/notes.h"
#include "server/yaml/daemon_settings.h"

/* The sizes that some defaults follow. 0: not measured yet. */
struct machine_sizes {
    uint64_t memory, volume;
};

/* Flags of the command line; null or empty means "as the file says". */
struct server_overrides {
    const char *node;
    DAEMON_SETTINGS(DAEMON_AS_TEXT)
    const char *password, *password_file, *peer_secret_file;
    const char *record;
    uint64_t record_bytes_max;
    const char *discover; /* with it, the node need not be among the file's members: discover.h */
    struct general_texts general;
    struct store_texts store;
    struct tls_texts tls;
    struct machine_sizes sizes; /* A reload goes by those of the start. */
};

struct config_file; /* as libcyaml loads it */

struct server_config {
    struct node_config node;
    DAEMON_SETTINGS(DAEMON_AS_FIELD)
    struct machine_sizes sizes;
    struct buffer announced;
    struct buffer resolved_directory; /* holds `directory` if the file gave a relative one */
    struct tls_config tls;
    struct config_secrets secrets;
    struct log_style log;     /* also after a failure to load, as far as it was known by then */
    struct config_file *file; /* owns the texts */
    struct buffer warnings;   /* one line for each value that was adapted */
    struct member_config *members;
    bool is_founder; /* the file lists this node in `members` */
    struct keyspace_config *keyspaces;
    /* Of a node that joins: join.h. */
    struct cluster_access join; /* the file's; no address: it has none */
    struct buffer map;
    char *cluster;
};

/* `path` may be null: a single node on 127.0.0.1:7000. On false, `problem` is a sentence and config
 * needs no deinit. */
MUST_USE bool server_config_load(struct server_config *config, const char *path,
                                 const struct server_overrides *overrides, struct buffer *problem);
void server_config_deinit(struct server_config *config);

/* This node's part of what the machine has. A refused `nodes_per_host` is 0. */
static inline uint64_t server_config_share(const struct server_config *config, uint64_t whole) {
    return config->nodes_per_host > 1 ? whole / config->nodes_per_host : whole;
}

#endif
