/* descriptors: how the file descriptors that the system allows this process are shared.
 *
 *     FIXED         the loop, listeners, connections to the peer port that have not
 *                   said who they are
 *     3 a member    links, and one of those connections
 *     files         logs and tables: a quarter of what is left; above 512, only what clients
 *                   do not want
 *     reserve       for operators, beyond the limit on clients (reserve.h)
 *     clients       all the rest
 *
 * The node refuses clients beyond their share with an error, so a flood of them takes no file from
 * the store and no link from a peer, and accept() never runs out of descriptors.
 *
 *     struct descriptor_shares shares;
 *     if (!descriptors_share(descriptors_raise(), members, clients, &shares)) ...    // too few
 */
#ifndef DUNLIN_SERVER_DESCRIPTORS_H
#define DUNLIN_SERVER_DESCRIPTORS_H

#include "engine/base/bytes.h"
#include "server/client/descriptor_limit.h"

struct descriptor_shares {
    uint32_t files, clients;
};

/* False when `limit` is too low for a node of a cluster with so many members. */
MUST_USE bool descriptors_share(uint64_t limit, uint32_t members, uint32_t clients_wanted,
                                struct descriptor_shares *shares);

#endif
