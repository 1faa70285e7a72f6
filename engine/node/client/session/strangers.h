/* strangers: clients that have not given the password yet, and what they may take from those who
 * have.
 *
 *     accepted --> [oldest] ... [newest] --AUTH--> known
 *                     |
 *                     +--> closed: after STRANGER_PATIENCE_SECONDS, or when a newcomer needs room
 *
 * Any program that reaches the port can open connections. So strangers have only a share of them,
 * and the oldest is closed first: a client that knows the password gives it at once, and is never
 * in this list for long. What one stranger may send and be owed is bounded in session.h. Without a
 * password every client is known.
 */
#ifndef DUNLIN_NODE_STRANGERS_H
#define DUNLIN_NODE_STRANGERS_H

#include "engine/base/bytes.h"
#include "engine/base/deadlines.h"

struct node;
struct node_link;

enum {
    STRANGER_PATIENCE_SECONDS = 10,
    STRANGERS_SHARE = 4, /* one in so many of clients_max */
    STRANGERS_MAX = 1024,
    STRANGERS_MEMORY_SHARE = 16, /* of limits.memory, at STRANGER_BYTES each */
    STRANGER_BYTES = 64 << 10,
};

/* The zero value is an empty list; strangers_init() names the timer. */
struct strangers {
    struct node_link *oldest, *newest;
    uint32_t count;
    struct deadline timer; /* when the oldest has had its time */
};

void strangers_init(struct node *node);
/* Ends the oldest stranger when a new one would be one too many. */
void strangers_make_room(struct node *node);
/* Ends the oldest stranger within limits.clients. False when there is none. */
MUST_USE bool strangers_give_up_place(struct node *node);
void strangers_add(struct node *node, struct node_link *link);
/* It has given the password, or is gone. Nothing happens when it is no stranger. */
void strangers_remove(struct node *node, struct node_link *link);
/* The node begins to take clients: none could give a password before. */
void strangers_begin_waiting(struct node *node);
void strangers_on_timer(struct node *node);

#endif
