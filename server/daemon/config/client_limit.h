/* client_limit: how many clients a node takes, at its start and at each reload. That is
 * limits.clients, as far as the file descriptors and the memory of the running node go.
 *
 *     struct descriptor_shares shares;
 *     if (client_limit_choose(started, (struct client_demand){.wanted = 10000}, &shares, problem))
 *         node.clients_max = shares.clients;
 */
#ifndef DUNLIN_SERVER_CLIENT_LIMIT_H
#define DUNLIN_SERVER_CLIENT_LIMIT_H

#include "engine/node/core/node_config.h"
#include "server/daemon/system/descriptors.h"

struct client_demand {
    uint32_t wanted;           /* limits.clients */
    uint32_t connected;        /* They keep their descriptors under a lower limit. */
    uint32_t loop_descriptors; /* of the I/O threads and the monitor */
};

/* Logs why the limit is lower than wanted. False when there are too few descriptors to work
 * with. */
MUST_USE bool client_limit_choose(const struct node_config *started, struct client_demand demand,
                                  struct descriptor_shares *shares, struct buffer *problem);

#endif
