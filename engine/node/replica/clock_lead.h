/* clock_lead: by how much this node's timestamps are ahead of its own clock, as its store has it.
 *
 *     the node's clock    .........|.........> time
 *     its timestamps      .........|<-- lead -->|
 *
 * Timestamps follow the fastest clock of the cluster. When that one is away and the others start
 * anew, their own clocks are behind what they had given before: a write would be older than the one
 * that it comes after, and lose against it. So while a node writes, it notes its lead.
 *
 * Its clock may also be set back while it is down. So the same record has an upper bound of the
 * timestamps that it gives to writes, which is in the log before they are used. A start goes on
 * from that bound. It first waits for the bound's time to pass, or every crash would add skew.
 *
 *     clock_lead_load(node, saved);       // at the start
 *     clock_lead_cover(node);             // a write has got its timestamp
 *     clock_lead_settle(node);            // when woken
 */
#ifndef DUNLIN_NODE_CLOCK_LEAD_H
#define DUNLIN_NODE_CLOCK_LEAD_H

#include "engine/data/object/causal.h"

struct node;

struct clock_lead {
    uint64_t milliseconds; /* as noted: never less than it was since */
    struct instant due;    /* noted anew then, because it may have become less */
    bool has_stamped;      /* a write since then */
    struct timestamp bound;
    struct timestamp safe_bound; /* a crash cannot take this one */
    struct instant starts_at;    /* the bound of the last process has passed then */
};

void clock_lead_load(struct node *node, struct bytes saved);
/* Stages a new bound if the clock is about to reach the last one. */
void clock_lead_cover(struct node *node);
/* The same for a write that this node does not store. True when the log has yet to get the bound:
 * then `waiter` is woken when it has. A disk that is full or stalled is not waited for. */
MUST_USE bool clock_lead_awaits_log(struct node *node, uint64_t waiter);
/* Whether the node has written or forwarded something since the last note. */
bool clock_lead_is_unnoted(const struct node *node);
void clock_lead_settle(struct node *node);
/* Saves the last timestamp in place of the bound, so that the next start need not wait. */
void clock_lead_note_stop(struct node *node);
struct instant clock_lead_starts_at(const struct node *node);

#endif
