/* advertise: where others reach this node, as opposed to where it listens.
 *
 *     for peers      advertise_peers, else its entry in `members`, else listen_peers
 *     for clients    advertise, else its entry in `members`, else listen
 *
 * A wildcard is no address. Where only the client address is a wildcard, clients are told the host
 * of the peer address; where both are, an empty host, which means "where you have reached me".
 */
#ifndef DUNLIN_SERVER_ADVERTISE_H
#define DUNLIN_SERVER_ADVERTISE_H

#include "server/daemon/config/server_config.h"

/* Completes this node's entry in config->members. */
void advertise_apply(struct server_config *config);
/* False, with a sentence in `problem`, if a wildcard is given where a real address is needed. */
MUST_USE bool advertise_check(const struct server_config *config, struct buffer *problem);

#endif
