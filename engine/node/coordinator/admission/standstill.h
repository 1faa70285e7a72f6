/* standstill: a node that stood still must not take old commands for new ones.
 *
 * A process that was stopped, or whose machine was, finds commands in its sockets that lay there
 * all the while. Their clients may have given up long ago, asked another node, and been answered.
 * Carried out now, with a timestamp of now, such a write would take the place of everything that
 * its client wrote since.
 *
 *     stands still      wakes                 everything that lay there has been read
 *     ------------------|-- writes are refused: BUSY, nothing was written --|-- serves as before
 *
 * The node notices when an event comes much later than a deadline that it had, or when the time of
 * day has leapt ahead of its monotonic clock. What lay there is read once the host has told of two
 * timeouts: it polls all its links between them.
 *
 *     standstill_look(node, event->kind, due);             // at the beginning of each step
 *     if (standstill_concerns(node, operation->heard)) ... // refuse
 */
#ifndef DUNLIN_NODE_STANDSTILL_H
#define DUNLIN_NODE_STANDSTILL_H

#include "engine/base/event.h"

struct node;

struct standstill {
    struct instant stepped_at;
    struct wall_time stepped_at_wall;
    struct instant awake_since; /* INSTANT_NEVER while old commands may still come */
    struct instant until;       /* the earliest end of that */
    bool is_ending;             /* one timeout has come since then */
};

/* `due`: when the node had asked for its next event, at the latest. */
void standstill_look(struct node *node, enum event_kind kind, struct instant due);
/* Clients are taken from now on. What they sent meanwhile was read at once, and waited since: some
 * of it for too long. */
void standstill_end_recovery(struct node *node);
/* True for a command whose bytes were read at this time, when they may have waited for long. */
bool standstill_concerns(const struct node *node, struct instant heard);
/* When the next timeout is wanted. */
struct instant standstill_deadline(const struct node *node);

#endif
