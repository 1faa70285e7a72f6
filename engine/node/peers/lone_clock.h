/* lone_clock: whether this node's time of day is wrong by the word of the other hosts.
 *
 *     n1  12:00:00     n2  12:00:03     n3  14:00:00        n3 stands alone
 *     n1  12:00:00     n2  13:00:00     n3  14:00:00        nobody can tell, so all serve
 *
 * A clock *stands alone* if no other host's is within CLOCK_SKEW_LARGE_SECONDS of it, and two other
 * hosts agree with each other. So does a clock that far from a time on which most members agree,
 * even if others share it. Such a node would give wrong deadlines, and take live keys for
 * expired. So it serves no client on keys and owns no update. It stays a replica, because merges
 * use no clock.
 *
 * The monotonic clock carries on the time that each member has last told. So a step of this node's
 * clock shows in the same event, also while no member can be reached.
 *
 *     lone_clock_hear(node, member, told);
 *     if (lone_clock_refusal(node) != NULL) ...
 */
#ifndef DUNLIN_NODE_LONE_CLOCK_H
#define DUNLIN_NODE_LONE_CLOCK_H

#include "engine/base/bytes.h"
#include "engine/node/peers/heard_clocks.h"

struct node;

struct lone_clock {
    int64_t origin;   /* of this node's clock, at the last review */
    bool is_disputed; /* Some other host has been heard, and none agrees. */
    bool is_alone, must_ask;
    uint32_t witnesses[2]; /* while it is alone */
    struct instant since;
};

/* At the beginning of each step. */
void lone_clock_look(struct node *node);
/* At the end of each step: asks the witnesses for their time, if that is due. All clocks may have
 * jumped, or this machine was suspended, and one answer shows that. */
void lone_clock_ask(struct node *node);
void lone_clock_hear(struct node *node, uint32_t member, struct wall_time told);
/* Before lone_clock_hear(), with what the same message says. */
void lone_clock_note_witness(struct node *node, uint32_t member, uint64_t id);
/* With each heartbeat. True while the clock has stood alone for longer than it takes to hear that
 * all clocks have jumped. */
bool lone_clock_beat(struct node *node);
/* Null, or why this node serves no client on keys. */
const char *lone_clock_refusal(const struct node *node);
/* Whether the node must decide nothing by its time of day. That also holds during a start, while
 * the one host that it has heard disagrees. */
bool lone_clock_is_doubted(const struct node *node);
/* Appends a sentence for operators, or nothing while the clock does not stand alone. */
void lone_clock_explain(struct node *node, struct buffer *to);

#endif
