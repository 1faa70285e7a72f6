/* join_settings: warns a joining node where its durability or limits differ from the members'.
 *
 * These settings are each node's own and not in the cluster map, so a newcomer with a short file
 * gets the defaults. Limits that follow from a machine's memory are not compared.
 */
#ifndef DUNLIN_SERVER_JOIN_SETTINGS_H
#define DUNLIN_SERVER_JOIN_SETTINGS_H

#include "engine/node/core/node_config.h"
#include "server/tools/cluster/change_client.h"

/* One line on standard error for each setting that differs. Silent members are passed over. */
void join_settings_warn(const struct change_client *client, const struct node_config *config);

#endif
