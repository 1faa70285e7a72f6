/* network: the connections between hosts, and what partitions, crashes and impatience do to them.
 *
 *     connect    A: connect ->                 B: accepted; accept ->          A: opened
 *                   (what A sends meanwhile waits until it is open)
 *     refused    A: connect ->                 no process on B; reset ->       A: closed
 *     close      A: bytes, close ->            B: bytes, then closed
 *     killed     A's system: reset ->          B: bytes that were under way, then closed
 *     no power   A: nothing                    B notices when what it sends stays
 *                                              unacknowledged for the connection timeout, or
 *                                              when A's restarted system answers with a reset.
 *                                              A connect to A waits, as on a blocked link
 *     blocked    bytes wait; after the timeout each end that has waiting bytes gives up by itself.
 *                An end that sends nothing notices nothing: the connection is half open until then
 *
 * Bytes are acknowledged when they arrive and the way back is open. Blocking a link stops the bytes
 * that have not left; those in flight arrive.
 */
#ifndef DUNLIN_SIM_NETWORK_H
#define DUNLIN_SIM_NETWORK_H

#include "engine/base/id_map.h"
#include "sim/network/connection.h"

enum {
    /* The network tells a program that a link has drained when bytes had to wait, or when so many
     * have left since it last told it. The daemon does the same, because an event for each send
     * would cost more than it helps. */
    NETWORK_DRAINED_BYTES = 1 << 16,
    /* until a connect to an unknown name fails */
    NETWORK_UNKNOWN_HOST_MICROSECONDS = 1000,
};

#define NETWORK_NO_HOST UINT32_MAX /* the target of a connect to a name that no host has */

/* What the network knows about a host. */
struct network_port {
    struct network_path **paths; /* to each host; null until first used */
    uint32_t path_count;
    struct id_map links; /* link id -> link_end, while known */
    uint64_t accepted;   /* how many so far, for their numbers: none is used twice */
    uint32_t machine;    /* the host whose paths it uses; usually itself */
    uint32_t interface;  /* the host whose `sending` and `receiving` it uses; usually itself */
    struct meter sending, receiving;
    bool powered;
    bool listening;
    bool serves_half_closed; /* as in struct program */
};

struct network {
    struct timeline *timeline;
    struct link_settings settings; /* of paths not used so far */
    struct duration connection_timeout;
    uint32_t (*next_message)(struct bytes sent, size_t *size); /* as in world_defaults */
    struct network_port *ports;
    uint32_t port_count;
    struct object_pool connections, segments;
    struct connection *first, *last;
    struct meter lines[WORLD_LINES_MAX];
};

void network_init(struct network *network, struct timeline *timeline,
                  const struct world_defaults *defaults);
void network_deinit(struct network *network);
/* Adds the next host, powered but not listening. */
void network_add_host(struct network *network);
/* From now on. */
void network_draw_from(struct network *network, uint64_t seed);
/* The path is valid until network_deinit(). */
struct network_path *network_path_between(struct network *network, uint32_t from, uint32_t to);

/* --- what programs ask for; `at` is when their step ends -------------------------------------- */

void network_connect(struct network *network, uint32_t host, struct link_id link, uint32_t target,
                     enum link_role role, struct instant at);
void network_send(struct network *network, uint32_t host, struct link_id link, struct bytes bytes,
                  struct instant at);
void network_close(struct network *network, uint32_t host, struct link_id link, struct instant at);

/* WORLD_NO_HOST when the host has no such link. */
uint32_t network_host_beyond(const struct network *network, uint32_t host, struct link_id link);
/* The id that the other host uses for this link; 0 when no program there has accepted it yet. */
struct link_id network_link_beyond(const struct network *network, uint32_t host,
                                   struct link_id link);
/* Whether the host's program believes that this link is open. */
bool network_knows_link(const struct network *network, uint32_t host, struct link_id link);
/* Whether the host has an event for its program that says that this link is closed. */
bool network_has_news_of_end(const struct network *network, uint32_t host, struct link_id link);

/* --- what happens ----------------------------------------------------------------------------- */

/* Refuses new links from now on; the process keeps those that it has. */
void network_stop_listening(struct network *network, uint32_t host);
void network_process_started(struct network *network, uint32_t host);
void network_process_killed(struct network *network, uint32_t host);
void network_power_lost(struct network *network, uint32_t host);
void network_settings_changed(struct network *network);
void network_cut(struct network *network, uint32_t left, uint32_t right);
/* HAPPENING_ARRIVAL, _DRAIN, _PATIENCE and _DEATH. */
void network_perform(struct network *network, const struct happening *happening);

/* Whether the program may hear of this event. Fills the event's link and role. When the event says
 * that the link closed, the end is no longer known afterwards. */
MUST_USE bool network_take(struct network *network, const struct delivery *delivery,
                           struct event *event);

#endif
