/* sentinel_events: what a node publishes to its subscribers, in the words of a Redis Sentinel.
 *
 *     +switch-master   NAME HOST PORT MASTER_HOST MASTER_PORT
 *     +sdown           master NAME HOST PORT
 *     -sdown           sentinel HOST:PORT HOST PORT @ NAME MASTER_HOST MASTER_PORT
 *
 * Clients ignore an event with another master's name. A connection that has asked for a name gets
 * the event with that one. Any other gets it once for each name that it might be waiting for.
 */
#ifndef DUNLIN_NODE_SENTINEL_EVENTS_H
#define DUNLIN_NODE_SENTINEL_EVENTS_H

#include "engine/node/client/failover/master_names.h"

struct session;

struct sentinel_event {
    enum { SENTINEL_SWITCH, SENTINEL_DOWN, SENTINEL_UP } kind;
    struct bytes address, master; /* "host:port"; SENTINEL_DOWN needs no master */
};

/* `asked`: the names that this node's clients have used. */
void sentinel_events_publish(struct session *session, const struct master_names *asked,
                             struct sentinel_event event);

#endif
