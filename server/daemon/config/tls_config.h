/* tls_config: from the `tls` mapping and the --tls flags to certificates that are ready for use. */
#ifndef DUNLIN_SERVER_TLS_CONFIG_H
#define DUNLIN_SERVER_TLS_CONFIG_H

#include "server/tls/tls_context.h"
#include "server/yaml/config_problem.h"
#include "server/yaml/tls_settings.h"

/* The zero value is a node without TLS. */
struct tls_config {
    struct tls_context *context;
    bool fails_handshakes;        /* see tls_rehearsal.h */
    struct tls_settings settings; /* the file names are borrowed from the tls_config_source */
};

struct tls_config_source {
    const char *path;  /* the node's file, which relative names are resolved against; may be null */
    struct bytes text; /* contents of that file */
    const struct tls_texts *file, *flags;
    struct bytes node; /* the node's name */
};

void tls_config_load(struct tls_config *config, const struct tls_config_source *source,
                     struct config_problem *problem);

/* Whether a link that was accepted may go without TLS. */
static inline bool tls_config_allows_plain(const struct tls_config *config, bool is_client) {
    return is_client ? config->settings.clients == TLS_CLIENTS_ACCEPT
                     : config->settings.peers != TLS_PEERS_REQUIRE;
}

#endif
