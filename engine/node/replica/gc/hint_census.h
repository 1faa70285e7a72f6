/* hint_census: how a node learns that a member has delivered the hints which it kept at some time.
 *
 *     this node                                  a member
 *     HINT_COUNT ------------------------------>
 *                <------------------------------ "I have taken 70; the oldest for n2 is no. 12"
 *     HINT_COUNT ------------------------------>
 *                <------------------------------ "I have taken 95; the oldest for n2 is no. 83"
 *
 * Counts are used because no clock can be trusted to order two lives. A hint counts as delivered
 * only when its removal is on disk: a power loss would bring it back.
 *
 *     hint_census_take(node, &payload);                                   // the member
 *     if (hint_census_has_delivered(&watch, &answer, target)) ...         // this node
 */
#ifndef DUNLIN_NODE_HINT_CENSUS_H
#define DUNLIN_NODE_HINT_CENSUS_H

#include "engine/cluster/peer_message.h"

struct node;

/* What this node kept when it was last asked, and the newest such list that is true of its disk. */
struct hint_census {
    struct buffer unsynced, synced;
    uint64_t sequence; /* of the store, for the first */
};

/* From a member's first answer. The zero value: there was none. */
struct hint_watch {
    uint64_t incarnation, taken;
};

enum { HINTS_FOR_ANYBODY = 0 }; /* in place of a member's id */

void hint_census_deinit(struct hint_census *census);
/* Appends the payload of PEER_HINT_COUNT_REPLY. Nothing when this node cannot tell yet. */
void hint_census_take(struct node *node, struct buffer *to);
MUST_USE bool hint_census_is_valid(const struct peer_message *answer);
/* Whether the hints for `target` are gone that the member had taken by its first answer. */
MUST_USE bool hint_census_has_delivered(struct hint_watch *watch, const struct peer_message *answer,
                                        uint64_t target);

#endif
