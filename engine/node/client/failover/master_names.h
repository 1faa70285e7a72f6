/* master_names: a set of the names by which Sentinel clients know the cluster.
 *
 * Any name will do in a question. But SENTINEL MASTERS and the events must spell out the client's
 * name without being told it.
 *
 *     master_names_add_configured(&names, config);      // sentinel_names, and the cluster's name
 */
#ifndef DUNLIN_NODE_MASTER_NAMES_H
#define DUNLIN_NODE_MASTER_NAMES_H

#include "engine/node/core/node_config.h"

enum { MASTER_NAME_BYTES_MAX = 256, MASTER_NAMES_REMEMBERED = 32 };

/* The zero value is empty. The name that was added last comes last. */
struct master_names {
    struct buffer *items;
    uint32_t count, capacity;
};

void master_names_deinit(struct master_names *names);
/* Ignores an empty name. */
void master_names_add(struct master_names *names, struct bytes name);
/* The same, but forgets the oldest name beyond MASTER_NAMES_REMEMBERED. */
void master_names_remember(struct master_names *names, struct bytes name);
void master_names_add_configured(struct master_names *names, const struct node_config *config);

#endif
