/* clock_skew: how far the time of day of other members is from this node's.
 *
 * Gossip carries the sender's time of day. No write depends on it (write_floor.h), but of two
 * concurrent writes the one from the faster clock wins, and tombstones and expired keys wait for
 * the slowest.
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

enum { CLOCK_SKEW_LARGE_SECONDS = 10 };

enum clock_skew_finding { SKEW_UNKNOWN, SKEW_SMALL, SKEW_SUSPECTED, SKEW_LARGE };

/* How far one member's clock is from this node's. */
struct clock_skew {
    struct wall_time told; /* last; 0: it has not been heard in this life */
    struct instant told_at;
    enum clock_skew_finding finding;
    bool is_ahead; /* of this node */
    uint64_t milliseconds;
    struct instant suspected_at;
};

void clock_skew_hear(struct node *node, uint32_t member, struct wall_time told);
/* Gossip picks its partners at random, so among hundreds it takes a quarter of an hour to hear them
 * all. There a reply to a probe tells the time, too. */
bool clock_skew_is_told_to_probes(const struct node *node);
/* Once for each heartbeat: probes the next few members, so that each has its turn within half a
 * minute by default. */
void clock_skew_ask(struct node *node);
/* How far the member's clock is ahead. False unless it has told its time, and still answers. */
MUST_USE bool clock_skew_offset(struct node *node, uint32_t member, int64_t *milliseconds);
/* Whether this node's clock is far from those of all members that it has heard in this life. Of two
 * members, neither can tell which one is wrong. */
bool clock_skew_is_alone(const struct node *node);
/* A sentence when this node is the odd one: its clock is far from those of most members that
 * answer. Else nothing. */
void clock_skew_explain(struct node *node, struct buffer *to);

#endif
