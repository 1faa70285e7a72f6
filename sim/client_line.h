/* client_line: a host with flow control reads from its clients as the daemon does.
 *
 *     a turn:  | all of the inbox | clients: four times as long, CLIENT_LINE_TURN at least |
 *
 * A client's bytes stay in the line for as long as the program wants none of them, and the program
 * gets no more at once than it wants. The sender is not held up: the line stands for buffers of any
 * size. After a large read, the other clients come first.
 *
 *     if (client_line_is_for(delivery))
 *         client_line_add(&line, delivery);
 *     while (client_line_next(&line, &inbox, &program, instance, now, &delivery)) ...
 */
#ifndef DUNLIN_SIM_CLIENT_LINE_H
#define DUNLIN_SIM_CLIENT_LINE_H

#include "sim/base/delivery.h"
#include "sim/world.h"

#define CLIENT_LINE_TURN ((struct duration){2000000})

/* The zero value is an empty line. */
struct client_line {
    struct delivery_queue waiting;
    bool is_reordered;           /* deliveries not yet noticed may be anywhere in `waiting` */
    uint32_t others_left;        /* inbox deliveries left before the clients' turn */
    struct instant turn_ends;    /* zero: the clients' turn has not begun */
    struct instant others_began; /* start of the inbox's turn; zero: no client waited then */
};

/* Whether the delivery is a client's bytes, or an event that must stay in order with them. */
bool client_line_is_for(const struct delivery *delivery);
void client_line_add(struct client_line *line, const struct delivery *delivery);
/* Stamps new deliveries with the present time: the host cannot tell how long they have waited. */
void client_line_notice(struct client_line *line, struct instant monotonic);
/* Takes what the program gets next out of the inbox or the line. False when there is nothing. */
MUST_USE bool client_line_next(struct client_line *line, struct delivery_queue *inbox,
                               const struct program *program, const void *instance,
                               struct instant now, struct delivery *next);
void client_line_clear(struct client_line *line, struct chunk_pool *chunks);

#endif
