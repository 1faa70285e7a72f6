/* restraint: while this node answers requests, what it sends and asks for to bring nodes up to date
 * goes in small pieces, at `limits.repair_rate` at most, and slower while the machine is busy. Else
 * requests would wait for it: on a link, for a processor, and in the node, which does one thing at
 * a time.
 *
 *     requests    ---x--x-xx-x---x-x-------------------------
 *     repairs     #  #  #  #  #  #  #   ######################
 *                                    |   one second without requests
 *
 * Whether the machine is busy this node sees by its own timer: a piece that comes late would
 * have made a request late, too.
 *
 *     if (restraint_delays(node, &timer)) return;     // comes again with the timer
 *     ... sends ...
 *     restraint_moved(node, payload.size);
 */
#ifndef DUNLIN_NODE_RESTRAINT_H
#define DUNLIN_NODE_RESTRAINT_H

#include "engine/base/check.h"
#include "engine/base/deadlines.h"
#include "engine/base/units.h"

struct node;

enum {
    RESTRAINT_PIECE_BYTES = 32 << 10,    /* what is sent at once */
    RESTRAINT_QUIET_MILLISECONDS = 1000, /* without requests: all may go */
    RESTRAINT_LATE_MICROSECONDS = 200,   /* more than a timer's own error */
    RESTRAINT_PARTS = 16,                /* of repair_rate: one goes in any case */
    RESTRAINT_GROWTH = 128,              /* pieces in time, until twice as much goes */
};

struct restraint {
    struct instant next; /* when the next piece may go: within a second, however low the rate */
    uint64_t rate;       /* bytes a second at present; 0: the least */
};

/* When this node counts as idle, unless another request comes. */
struct instant restraint_ends(const struct node *node);
/* True: not yet. The timer is set for the moment to ask again. */
MUST_USE bool restraint_delays(struct node *node, struct deadline *timer);
void restraint_moved(struct node *node, uint64_t bytes);
/* How large the next piece may be, where so much is welcome. */
uint64_t restraint_piece(const struct node *node, uint64_t welcome);

#endif
