/* node_members: members come and go while the node runs. core/members.h says which index they have.
 *
 *     node_add_member       peers        dials it
 *                           membership   gossips with it
 *                           repair       exchanges and handoffs begin once it answers
 *     node_remove_member    peers        its links are closed, it is not dialled any more
 *                           coordinator  requests that wait for its answer hear that it is lost
 *                           repair       exchanges and handoffs with it end
 *                           replica      hints for it count no more, and it holds up no horizon
 *                           membership   forgets it, and ignores what others still say of it
 *
 * Who owns which keys is another question, and comes first: a member that is to go should own
 * nothing any more.
 *
 *     uint32_t member = node_add_member(node, &config);
 *     node_remove_member(node, member);
 */
#ifndef DUNLIN_NODE_NODE_MEMBERS_H
#define DUNLIN_NODE_NODE_MEMBERS_H

#include "engine/node/node.h"

/* Returns its index. In a step or between two; no member has its name. */
uint32_t node_add_member(struct node *node, const struct member_config *config);
/* It goes once its links are closed, because its clients may still wait for answers that it gets on
 * them. A member that does not close them is let go after request_timeout. Not this node itself. */
void node_remove_member(struct node *node, uint32_t member);
/* It has come back before it was gone. */
void node_keep_member(struct node *node, uint32_t member);
/* When nothing is half done: lets those go that are to be removed. */
void node_members_settle(struct node *node);
/* When the next one goes in any case. */
struct instant node_members_deadline(const struct node *node);

#endif
