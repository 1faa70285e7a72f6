/* config_changes: which settings of a reloaded file take effect only after a restart. */
#ifndef DUNLIN_SERVER_CONFIG_CHANGES_H
#define DUNLIN_SERVER_CONFIG_CHANGES_H

#include "server/daemon/config/server_config.h"

/* Appends the keys of those settings, as in "listen, limits.clients". May append nothing. */
void config_changes_append(const struct server_config *started, const struct server_config *now,
                           struct buffer *keys);

#endif
