/* clock_skew: how far the time of day of other members is from this node's.
 *
 * Handshakes, gossip and replies to probes carry the sender's time of day. Of two concurrent writes
 * the one from the faster clock wins, and tombstones and expired keys wait for the slowest. A node
 * whose clock agrees with no other stops serving (lone_clock.h).
 *
 * A message that was held up looks like one from a clock that is behind. So that finding counts
 * only when it has lasted; no delay makes a clock look ahead.
 *
 *     clock_skew_hear(node, member, told);      // warns in the log when the difference is large
 *     clock_skew_explain(node, &text);          // "its clock is 25 hours behind that of n1"
 */
#ifndef DUNLIN_NODE_CLOCK_SKEW_H
#define DUNLIN_NODE_CLOCK_SKEW_H

#include "engine/base/bytes.h"
#include "engine/base/units.h"

struct node;

enum { CLOCK_SKEW_LARGE_SECONDS = 10, CLOCK_SKEW_LASTED_SECONDS = 5 };

enum clock_skew_finding { SKEW_UNKNOWN, SKEW_SMALL, SKEW_SUSPECTED, SKEW_LARGE };

/* How far one member's clock is from this node's. */
struct clock_skew {
    struct wall_time told; /* last; 0: it has not been heard in this life */
    enum clock_skew_finding finding;
    bool is_ahead; /* of this node */
    uint64_t milliseconds;
    struct instant suspected_at;
};

void clock_skew_hear(struct node *node, uint32_t member, struct wall_time told);
/* Gossip picks its partners at random, so among hundreds it takes a quarter of an hour to hear them
 * all. */
bool clock_skew_is_slow_to_spread(const struct node *node);
/* Asks a member for its time, if it can be reached. */
void clock_skew_probe(struct node *node, uint32_t member);
/* Once for each heartbeat: probes the next few members, so that each has its turn within half a
 * minute by default. */
void clock_skew_ask(struct node *node);
/* How far the member's clock is ahead. False unless it has told its time, and still answers. */
MUST_USE bool clock_skew_offset(struct node *node, uint32_t member, int64_t *milliseconds);
/* "25 hours": in the largest unit of which there are at least two. */
void clock_skew_append_span(struct buffer *to, uint64_t milliseconds);
/* A sentence when this node is the odd one: its clock is far from those of most members that
 * answer. Else nothing. */
void clock_skew_explain(struct node *node, struct buffer *to);

#endif
