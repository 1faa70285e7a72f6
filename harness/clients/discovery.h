/* discovery: how a simulated client learns where to send, with the habits of real libraries.
 *
 *     sentinel_events   subscribes at every node, and obeys the last message      as Jedis
 *     sentinel_random   asks a random node every second                           as Redisson
 *     sentinel_first    asks the first node that answers, after a lost connection as Lettuce
 *     cluster           asks for the slots after a lost connection or a MOVED
 *
 * It has connections of its own. Nodes are indices into the setup's nodes. */
#ifndef DUNLIN_HARNESS_DISCOVERY_H
#define DUNLIN_HARNESS_DISCOVERY_H

#include "harness/clients/simulated_client.h"

/* Null for a client that chooses its own nodes. All other functions accept a null discovery. */
struct discovery *discovery_create(const struct client_setup *setup);
void discovery_destroy(struct discovery *discovery);

/* Takes every event of the host. True if the event was for one of the discovery's own links. */
bool discovery_step(struct discovery *discovery, const struct event *event,
                    struct effects *effects);
struct instant discovery_deadline(const struct discovery *discovery);
/* The scenario's node that Sentinel has last named; UINT32_MAX: none yet. */
uint32_t discovery_master(const struct discovery *discovery);

/* Leaves `node` as it is until an answer has come. */
void discovery_choose(struct discovery *discovery, uint32_t key, uint32_t *node);
void discovery_note_lost_connection(struct discovery *discovery, struct effects *effects);
void discovery_note_reply(struct discovery *discovery, struct bytes reply, struct effects *effects);

#endif
