/* shedding: how long the readers or the writers of one keyspace may wait for credit.
 *
 * A command waits for three quarters of request_timeout. Once one has waited in vain, the keyspace
 * is overloaded, until nobody was refused for a timeout, or for a quarter of it and the line is
 * empty. A long line then only makes all answers late, so commands wait for
 *
 *     an eighth of it     while more wait than could be served in the long time (at first: twice
 *                         as many), or a client has lately given up while it waited
 *     a thirty-second     if a client has given up, and most commands of a flood are refused
 *
 * Clients that await each answer get the long time back, if that serves them all. A line that
 * overflows again belongs to a flood, and would leave a backlog at its end. It stays short for
 * eight timeouts, or until most commands are served.
 *
 * Source: Maurer, "Fail at scale", 2015. */
#ifndef DUNLIN_NODE_SHEDDING_H
#define DUNLIN_NODE_SHEDDING_H

#include "engine/base/units.h"

/* The zero value has seen no overload. */
struct shedding {
    uint32_t waiting;
    uint32_t served, served_before; /* in this half of a timeout, and in the one before */
    uint32_t refused;               /* in this half */
    bool was_empty;                 /* in this half, so more could have been served */
    bool refuses_most;              /* in the half before */
    struct instant period_ends, overloaded_until, short_until, flooded_until;
};

void shedding_note_waiter(struct shedding *shedding, struct duration timeout, struct instant now);
void shedding_note_served(struct shedding *shedding, struct duration timeout, struct instant now);
void shedding_note_refusal(struct shedding *shedding, struct duration timeout, struct instant now);
/* `has_left`: a client of the keyspace has lately given up. */
struct duration shedding_patience(const struct shedding *shedding, struct duration timeout,
                                  bool has_left, struct instant now);

#endif
