/* readiness: what this node has yet to do before a move may enter its next phase.
 *
 * The node gossips the count, and the move goes on when it is 0 on all members (shape/moves.h).
 * Operators get the same in words.
 *
 *     told.missing = readiness_count_left(node);
 *     readiness_explain(node, &text);     // "has yet to deliver 12 hints to n2"
 */
#ifndef DUNLIN_NODE_READINESS_H
#define DUNLIN_NODE_READINESS_H

#include "engine/base/bytes.h"

struct node;

uint32_t readiness_count_left(struct node *node);
/* Appends the first reason, without a subject. Nothing when no move waits for this node. */
void readiness_explain(struct node *node, struct buffer *to);

#endif
