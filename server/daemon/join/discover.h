/* discover: one command line for every node of a cluster, at every start.
 *
 *     dunlin serve --config FILE --node NAME --discover nodes.example:7000
 *
 * The name stands for all nodes, as that of a headless Service does in Kubernetes.
 *
 *     the directory has data                 starts with it, and asks nobody
 *     a node there has a changed map         takes that map, as --join does
 *     else, FILE lists NAME in `members`     starts by the file
 *     else                                   waits for the founders, and joins them
 *
 * A founder never makes a cluster by itself: that takes all founders (cluster_id_protocol.h).
 *
 * The name of a removed member is banned, but a host of that name may come again. So a node with an
 * empty directory takes the first of NAME, NAME.2, NAME.3, ... that is not banned.
 */
#ifndef DUNLIN_SERVER_DISCOVER_H
#define DUNLIN_SERVER_DISCOVER_H

#include "server/daemon/config/server_config.h"

/* Logs an error and returns false if the address is malformed or `join` (--join) is not null. */
MUST_USE bool discover_check(const char *address, const char *join);
/* `config` was loaded from `path` and `overrides`. Waits as long as it takes, and does what
 * join_cluster() does. If the node takes another name, `config` and `overrides` get that name. */
MUST_USE bool discover_cluster(struct server_config *config, const char *path,
                               struct server_overrides *overrides, struct buffer *problem);

#endif
