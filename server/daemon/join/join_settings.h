/* join_settings: shows a joining node's settings to a member, which names those that differ.
 *
 * These settings are per node and not in the cluster map, so a joining node with a short file gets
 * the defaults. The member remembers the differences for some seconds, for `dunlin cluster plan`.
 */
#ifndef DUNLIN_SERVER_JOIN_SETTINGS_H
#define DUNLIN_SERVER_JOIN_SETTINGS_H

#include "server/daemon/config/server_config.h"
#include "server/procedures/core/change_client.h"

/* Sends the settings to the member that gave the map. With `warns`, logs each difference. */
void join_settings_show(struct change_client *client, const struct server_config *config,
                        bool warns);

#endif
