/* update_owner: which owner applies a key's updates. An update waits for credit with that owner
 * (admission.h), and is then sent to it (update_route.c).
 *
 *     uint32_t owner = update_first_owner(node, plan, usable, false);
 */
#ifndef DUNLIN_NODE_UPDATE_OWNER_H
#define DUNLIN_NODE_UPDATE_OWNER_H

#include <stdint.h>

struct node;
struct quorum;

/* Only an owner that is filled can apply an update. One elsewhere does not know which replicas are
 * local here, so it is told to wait for all. */
bool update_goes_elsewhere(const struct quorum *quorum);
/* The one of the `usable` owners that applies the key's updates, or MEMBER_NONE. */
uint32_t update_first_owner(struct node *node, const struct quorum *quorum, uint32_t usable,
                            bool from_peer);

#endif
