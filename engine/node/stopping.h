/* stopping: how a node ends.
 *
 *     told to      commands under way are answered, hints stored --> the store is closed --> halted
 *     cannot go on                            all that wait are told that it failed --> halted
 *
 * A node that Sentinel clients were sent to first hands them over: it is no longer ready, but
 * serves for up to a second while they leave.
 */
#ifndef DUNLIN_NODE_STOPPING_H
#define DUNLIN_NODE_STOPPING_H

#include "engine/base/bytes.h"

struct node;

/* The host tells the node to stop. */
void stopping_begin(struct node *node);
bool stopping_has_begun(const struct node *node);
/* In every step from then on. */
void stopping_go_on(struct node *node);
/* Says why, answers all that wait, and halts. */
void node_fail(struct node *node, struct bytes why);

#endif
