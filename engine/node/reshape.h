/* reshape: takes over a newer map of the cluster while the node serves.
 *
 *     shape: a newer map --> members, keyspaces, owners of each partition      core
 *                        --> what this node holds, and with whom it compares   replica, repair
 *                        --> requests whose owners have changed begin anew     coordinator
 *
 *     reshape_settle(node);      // after whatever may have brought a map
 */
#ifndef DUNLIN_NODE_RESHAPE_H
#define DUNLIN_NODE_RESHAPE_H

#include "engine/base/bytes.h"

struct node;

/* At the start, before anything is known of what the store holds: goes by the saved map. False
 * when that does not fit the configuration: then the node has failed. */
MUST_USE bool reshape_begin(struct node *node);
/* Under the first map, the built-in keyspaces follow the version at which the cluster was
 * founded. */
void reshape_follow_founding(struct node *node);
void reshape_settle(struct node *node);

#endif
