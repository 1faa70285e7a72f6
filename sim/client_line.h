/* client_line: a host with flow control reads from its clients as the daemon does.
 *
 *     a turn:  | all that is in the inbox | clients: as long, and CLIENT_LINE_TURN at least |
 *
 * A client's bytes stay in the line for as long as the program wants none of them, and it gets no
 * more at once than it wants. The sender is not held up: the line stands for buffers of any size.
 * After a large read, the other clients come first.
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
    bool is_reordered;           /* what has yet to be noticed may be anywhere in it */
    uint32_t others_left;        /* of the inbox, before the clients have their turn */
    struct instant turn_ends;    /* zero: it has not begun */
    struct instant others_began; /* zero: no client waited then */
};

/* Whether these are bytes of a client, or what must keep its order with them. */
bool client_line_is_for(const struct delivery *delivery);
void client_line_add(struct client_line *line, const struct delivery *delivery);
/* The host runs, and sees what has come. It cannot tell for how long that lay there before. */
void client_line_notice(struct client_line *line, struct instant monotonic);
/* Takes what the program gets next out of the inbox or the line. False when there is nothing. */
MUST_USE bool client_line_next(struct client_line *line, struct delivery_queue *inbox,
                               const struct program *program, const void *instance,
                               struct instant now, struct delivery *next);
void client_line_clear(struct client_line *line, struct chunk_pool *chunks);

#endif
