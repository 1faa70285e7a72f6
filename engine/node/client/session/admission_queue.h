/* admission_queue: sessions whose next command waits for room in one of the node's windows
 * (admission.h). Readers and writers have a line each. A third one is for those that
 * need a member which overflows, so that they hold up nobody else. A fourth is for those that wait
 * for a link or a map (arrivals.h).
 *
 *     there is room        the first in line begins its commands, ADMISSION_TURN at most
 *     it has waited for three quarters of request_timeout
 *                          they are answered BUSY, and so are those that it has sent behind them
 *
 * A session that waits is hardly read, so a client that sends more than the cluster can do is
 * slowed down before it is refused. Nobody is refused while the window is still being doubled, nor
 * a writer that outwaits the store. Commands that name no key never wait here.
 *
 *     if (node_ask_turn(node, &session->place, &wish) == TURN_LATER)
 *         return;                                      // session_take_turn() will follow
 */
#ifndef DUNLIN_NODE_ADMISSION_QUEUE_H
#define DUNLIN_NODE_ADMISSION_QUEUE_H

#include "engine/base/deadlines.h"
#include "engine/node/coordinator/coordinator.h"

struct session;

/* A pipeline that runs together also shares its log write, and its sends to peers and client. */
enum { ADMISSION_TURN = 64 };

enum turn { TURN_NOW, TURN_LATER, TURN_REFUSED };

enum { ADMISSION_BOTTLENECKS = ADMISSION_CLASSES, ADMISSION_ARRIVALS, ADMISSION_LINES };

/* The keys are `count` words, each `step` after the one before. */
struct admission_wish {
    enum admission_class class;
    const struct bytes *keys;
    uint32_t count, step;
};

struct admission_line {
    struct admission_place *first, *last;
};

/* Each session has one. */
struct admission_place {
    struct session *session;
    struct admission_line *line; /* null: it does not wait */
    struct admission_place *before, *behind;
    struct instant since;
    struct instant next_look; /* in the line for arrivals */
    uint32_t bottleneck;      /* The member that the sessions in this line wait for. */
};

struct admission_queue {
    struct admission_line lines[ADMISSION_LINES];
    struct deadline timer;
    uint32_t refused; /* sessions, so far */
    struct instant refusals_resume;
    /* While a session has its turn. */
    struct admission_place *served;
    uint32_t served_line;
    uint32_t commands_left;
    bool refuses;
};

/* One pass over the lines. Begins as the zero value. */
struct admission_round {
    uint32_t lines_done, turns;
    struct instant dues[ADMISSION_LINES];
};

/* The session whose turn it is, until the next call; null ends the round. */
struct session *admission_queue_next(struct node *node, struct admission_round *round);
/* Instead of a round: the next step comes at once, if anybody waits. */
void admission_queue_serve_soon(struct node *node);

#endif
