/* clock_lead: by how much this node's timestamps are ahead of its own clock, as its store has it.
 *
 *     the node's clock    .........|.........> time
 *     its timestamps      .........|<-- lead -->|
 *
 * Timestamps follow the fastest clock of the cluster. When that one is away and the others start
 * anew, their own clocks are behind what they had given before: a write would be older than the one
 * that it comes after, and lose against it. So while a node writes, it notes its lead, and its last
 * timestamp in case its clock is set back while it is down. Where all clocks are right there is no
 * lead, and a restart changes nothing.
 *
 *     clock_lead_load(node, saved);       // at the start
 *     clock_lead_settle(node);            // when woken
 */
#ifndef DUNLIN_NODE_CLOCK_LEAD_H
#define DUNLIN_NODE_CLOCK_LEAD_H

#include "engine/data/causal.h"

struct node;

struct clock_lead {
    uint64_t milliseconds; /* as noted: never less than it was since */
    struct instant due;    /* noted anew then, because it may have become less */
    bool has_forwarded;    /* a write since then */
};

void clock_lead_load(struct node *node, struct bytes saved);
/* This node has given a timestamp to a write that it does not store. */
void clock_lead_note_forwarded(struct node *node);
/* Whether the node has written or forwarded something since the last note. */
bool clock_lead_is_unnoted(const struct node *node);
void clock_lead_settle(struct node *node);
/* Saves the last timestamp at once: operators often stop a node in order to correct its clock. */
void clock_lead_note_stop(struct node *node);

#endif
