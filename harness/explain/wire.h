/* wire: what nodes say to each other and to clients in a run, message by message, with the moment
 * of its arrival.
 *
 *     n1 sends    [write k3 .....][read k7 ...]      bytes on a link, counted from its first
 *     n2 receives [write k3 ..|                      the write has arrived when its last byte has
 *
 * It listens to the world's events and effects, and changes nothing. A reply is matched with its
 * request, so that it has a key, too.
 *
 *     struct wire *wire = wire_create(world, nodes, clients, &listener);
 *     wire_on_effect(wire, at, host, effect);         // in the order in which they happen
 *     wire_on_event(wire, at, host, event);
 *     wire_destroy(wire);
 */
#ifndef DUNLIN_HARNESS_WIRE_H
#define DUNLIN_HARNESS_WIRE_H

#include "engine/cluster/peer_message.h"
#include "sim/world.h"

struct wire;

#define WIRE_NO_QUESTION UINT32_MAX

/* What a message is about. An answer is about the same as its question. */
struct wire_topic {
    struct bytes key;         /* empty: none */
    uint32_t question;        /* the number of the one that it answers, or WIRE_NO_QUESTION */
    size_t size;              /* of the message's own frame */
    uint32_t question_flags;  /* the PEER_FLAG_* of the one that it answers */
};

struct wire_listener {
    void *context;
    /* Returns a number by which arrived() and answers are told of the message. */
    uint32_t (*sent)(void *context, struct instant at, uint32_t from, uint32_t to,
                     const struct peer_message *message, const struct wire_topic *topic);
    /* The same of what a client and a node say to each other. */
    uint32_t (*talked)(void *context, struct instant at, uint32_t from, uint32_t to,
                       struct link_id link_of_client, struct bytes said);
    void (*arrived)(void *context, struct instant at, uint32_t number);
};

/* The world's hosts are so many nodes, then so many clients, and others, to whom it does not
 * listen. */
struct wire *wire_create(const struct world *world, uint32_t nodes, uint32_t clients,
                         const struct wire_listener *listener);
void wire_destroy(struct wire *wire);
void wire_on_effect(struct wire *wire, struct instant at, uint32_t host,
                    const struct effect *effect);
void wire_on_event(struct wire *wire, struct instant at, uint32_t host, const struct event *event);

#endif
