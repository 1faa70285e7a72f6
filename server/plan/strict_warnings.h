/* strict_warnings: `strict: true` alone does not make keys linearizable. This tells what else a
 * keyspace lacks for that, for a node's file and for `dunlin cluster keyspace`. */
#ifndef DUNLIN_SERVER_STRICT_WARNINGS_H
#define DUNLIN_SERVER_STRICT_WARNINGS_H

#include "engine/node/core/node_config.h"

/* Appends one line for each thing that is lacking; nothing unless the keyspace is strict. */
void strict_warnings_append(const struct keyspace_config *keyspace, bool syncs_always,
                            struct buffer *to);

#endif
