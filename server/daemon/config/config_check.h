/* config_check: `dunlin serve --check`. It finds what a start would refuse, or what would leave the
 * node unreachable, although the file has loaded.
 *
 * It binds no port, looks up no name and writes nothing, so it can run beside the node, or on
 * another machine.
 */
#ifndef DUNLIN_SERVER_CONFIG_CHECK_H
#define DUNLIN_SERVER_CONFIG_CHECK_H

#include "server/daemon/config/server_config.h"

/* `join` is the address of --join, or null. On false, `problem` names the key and the cause. */
MUST_USE bool config_check(const struct server_config *config, const char *join,
                           struct buffer *problem);

#endif
