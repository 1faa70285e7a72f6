/* local_centre: which data centre `local` means at a node whose own has no replica of the key.
 *
 *     the usual one     the keyspace's `home`, else that of the key's first replica
 *     else              the nearest one in which most replicas are up
 *
 * A local read finds a local write only in the same data centre. Nodes measure distances
 * differently, so they all take the usual one while most of its replicas are up. Where the choice
 * cannot make a read stale, as with `w: each`, they take the nearest at once.
 *
 *     if (quorum_needs_centre(&site, &place))
 *         site.elsewhere = local_centre_choose(node, &place);
 */
#ifndef DUNLIN_NODE_LOCAL_CENTRE_H
#define DUNLIN_NODE_LOCAL_CENTRE_H

#include "engine/node/core/quorum.h"

/* Returns a replica in that data centre. */
const struct member_config *local_centre_choose(const struct node *node,
                                                const struct placement *place);

#endif
