/* client_pool: a client whose requests arrive whatever the replies do.
 *
 *     arrivals --> queue --> a free connection, or a new one up to `pool_size` --> nodes
 *
 * Arrivals are a Poisson process, evenly spaced, or the scenario's `operations`. Each connection is
 * a simulated client (simulated_client.h), and all share one host. A request that finds no
 * connection within the client's patience is dropped.
 *
 *     if (client_has_pool(&setup))
 *         program = client_pool_program(&setup);
 */
#ifndef DUNLIN_HARNESS_CLIENT_POOL_H
#define DUNLIN_HARNESS_CLIENT_POOL_H

#include "harness/clients/simulated_client.h"

/* The history's number of the connection that uses this link of the client. UINT32_MAX: none. */
uint32_t client_pool_connection_of(uint32_t client, struct link_id link);

struct program client_pool_program(struct client_setup *setup);
/* As client_pause(). Requests keep arriving meanwhile. */
void client_pool_pause(struct client_setup *setup, bool pauses);

#endif
