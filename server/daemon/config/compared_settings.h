/* compared_settings: the list of this node's settings that members compare (core/setting_list.h).
 *
 * The list has the users, the secrets, and every row of the settings' tables except the rows that
 * concern one machine or the founding of the cluster.
 *
 *     compared_settings_append(&list, &config, &config);
 */
#ifndef DUNLIN_SERVER_COMPARED_SETTINGS_H
#define DUNLIN_SERVER_COMPARED_SETTINGS_H

#include "server/daemon/config/server_config.h"

/* The settings in force: users, secrets and TLS from `reloaded`, all others from `started`. */
void compared_settings_append(struct buffer *list, const struct server_config *started,
                              const struct server_config *reloaded);

#endif
