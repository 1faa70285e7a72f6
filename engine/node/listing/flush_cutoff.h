/* flush_cutoff: the one timestamp that divides what a flush deletes from what it spares.
 *
 *     coordinator --PEER_CLOCK-------> each member within reach
 *     coordinator <--PEER_CLOCK_REPLY- the greatest timestamp that it knows, and whose hints it has
 *     coordinator --PEER_CLOCK, 0----> not answered: the frame's clock raises the member's
 *
 * The cutoff lies above all answers. So each write that was acknowledged before is older, and each
 * that begins afterwards at one of those members is newer, whatever their times of day are.
 *
 *     flush_cutoff_ask(node, &cutoff);
 *     if (flush_cutoff_hear(node, &cutoff, member, reply)) flush_cutoff_set(node, &cutoff);
 *     if (!flush_cutoff_spares(node, &cutoff, key, written)) ...
 */
#ifndef DUNLIN_NODE_FLUSH_CUTOFF_H
#define DUNLIN_NODE_FLUSH_CUTOFF_H

#include "engine/base/event.h"
#include "engine/cluster/peer_message.h"

struct node;

struct cutoff_member {
    bool is_awaited, is_heard;
    bool has_hints_due; /* Another member keeps writes for this one. */
};

/* The zero value spares nothing, which is all that a cluster below version 14 can do. */
struct flush_cutoff {
    struct timestamp at; /* 0 until it is set */
    struct instant set_at;
    uint64_t number, map;
    struct cutoff_member *members;
    uint32_t places, awaited, unheard;
};

void flush_cutoff_ask(struct node *node, struct flush_cutoff *cutoff);
/* True when that was the last answer. Ignores replies to other questions. */
MUST_USE bool flush_cutoff_hear(struct node *node, struct flush_cutoff *cutoff, uint32_t member,
                                const struct peer_message *reply);
/* Does without the members that have not answered. */
void flush_cutoff_set(struct node *node, struct flush_cutoff *cutoff);
/* Whether a value with this timestamp was certainly written after the flush began. */
bool flush_cutoff_spares(const struct node *node, const struct flush_cutoff *cutoff,
                         struct bytes key, struct timestamp written);
/* Whether a fallback may keep an acknowledged write for a replica that is within reach. */
bool flush_cutoff_may_miss_hints(const struct flush_cutoff *cutoff);
void flush_cutoff_deinit(struct flush_cutoff *cutoff);

/* Takes PEER_CLOCK. */
void flush_cutoff_answer(struct node *node, struct link_id link,
                         const struct peer_message *question);

#endif
