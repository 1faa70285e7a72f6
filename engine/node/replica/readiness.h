/* readiness: what this node has yet to do before a move may enter its next phase: sessions
 * (trust.h), a sync of its disk, and hints; or an operator, who must give up lost keys
 * (only_copy.h) or a leaving node that is down. And the obstacles of trust.h in words.
 *
 * The node gossips the count, and the move goes on when it is 0 on all members (shape/moves.h).
 *
 *     told.missing = readiness_count_left(node);
 *     readiness_explain(node, &text);     // "has yet to deliver 12 hints for n2"
 */
#ifndef DUNLIN_NODE_READINESS_H
#define DUNLIN_NODE_READINESS_H

#include "engine/base/bytes.h"
#include "engine/node/replica/loss/trust.h"

uint32_t readiness_count_left(struct node *node);
/* Whether the move waits for this node's hints, and a full disk holds those up. */
bool readiness_hints_lack_space(struct node *node);
/* Whether a write may have no other copy than this node's, if some member has lost a hint or the
 * other copy. Such a member needs this node until it has heard that this is false. */
bool readiness_may_keep_last_copies(struct node *node);
/* These functions append a sentence without a subject, or nothing when there is no obstacle. */
void readiness_explain(struct node *node, struct buffer *to);
void readiness_explain_duty(struct node *node, enum trust_duty duty, struct buffer *to);
/* Why this node objects to giving up a member that it does not reach. */
void readiness_explain_need(struct node *node, uint32_t member, struct buffer *to);

#endif
