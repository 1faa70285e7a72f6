/* node_choice: which node a client speaks to. Built-in clients, programs and probes all ask here.
 *
 * Each rule decides only among the nodes that the rules above it find equal:
 *
 *     1. members, before nodes that have yet to join
 *     2. nodes that the request has not tried
 *     3. nodes that have not been silent
 *     4. nodes in the client's data centre
 *
 * Nodes are named by their places in the setup's `nodes`.
 *
 *     struct node_wish wish = {.tried = tried, .prng = &prng};
 *     uint32_t node = setup->nodes[node_choice(setup, &wish)];
 */
#ifndef DUNLIN_HARNESS_NODE_CHOICE_H
#define DUNLIN_HARNESS_NODE_CHOICE_H

#include "harness/clients/simulated_client.h"

struct node_wish {
    struct node_set tried, silent;
    const uint32_t *preferred; /* It is taken unless another is better. May be null. */
    struct prng *prng;         /* Draws among the best. Null: `turn` picks one. */
    uint32_t turn;             /* Clients with successive numbers get different nodes. */
};

uint32_t node_choice(const struct client_setup *setup, const struct node_wish *wish);

#endif
