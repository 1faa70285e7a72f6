/* founding_mark: how a node comes to be marked, without which it founds no cluster (peers/gate.h).
 *
 *     at the start    the host has found the operator's mark, or the directory has a past
 *     later           the host brings the mark, or a marked member tells its floor
 *
 * The engine stores no mark. The host keeps it until node_is_durably_confirmed(), so a first start
 * that is killed can still found. Release 0.9 never says that it lacks the mark, and indeed founds
 * without one.
 */
#ifndef DUNLIN_NODE_FOUNDING_MARK_H
#define DUNLIN_NODE_FOUNDING_MARK_H

#include "engine/node/node.h"

/* At the start, once the cluster's identity is loaded. */
void founding_mark_load(struct node *node, bool has_damaged_record);
/* The node serves, and gets the mark. It spreads that once it has taken the same event's news. */
void founding_mark_take(struct node *node);
void founding_mark_spread(struct node *node);

#endif
