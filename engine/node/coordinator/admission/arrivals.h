/* arrivals: whether a link, a cluster map or a write floor that a request lacks is on its way.
 *
 * Such a request has written nothing, and would succeed a moment later. So it waits, for half of
 * request_timeout at most, and asks again now and then. A member that is merely silent is not on
 * its way: requests that need it fail at once.
 *
 *     if (arrivals_help(node, key, writes))
 *         ... ask again at arrivals_next_look(node)
 */
#ifndef DUNLIN_NODE_ARRIVALS_H
#define DUNLIN_NODE_ARRIVALS_H

#include "engine/node/coordinator/operation.h"

/* Whether the key cannot be served now, but can once the expected members are here. */
bool arrivals_help(struct node *node, struct bytes key, bool writes);
/* Whether a replica that answers has yet to tell its write floor for the partition. */
bool arrivals_bring_floor(struct node *node, const struct quorum *quorum);
struct instant arrivals_next_look(const struct node *node);

#endif
