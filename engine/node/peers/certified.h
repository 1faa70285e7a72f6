/* certified: ties a peer link to the names in the other side's certificate.
 *
 * The host checks the certificate against the authority, and gives its names in EVENT_LINK_OPENED,
 * each as buffer_put_bytes() writes it. Only the node knows which member the link should lead to:
 *
 *     dialled     the member that was dialled; checked before this node says anything
 *     accepted    the member that the HELLO names; checked before anything of it is used
 *
 * A link without names is in plain text, which the host has allowed.
 */
#ifndef DUNLIN_NODE_CERTIFIED_H
#define DUNLIN_NODE_CERTIFIED_H

#include "engine/cluster/peer_message.h"

struct node;
struct node_link;

/* False, with a log line, if a dialled link's certificate does not have the member's name. */
MUST_USE bool certified_is_dialled_member(struct node *node, const struct node_link *link);
/* False, with a log line, for a HELLO in a name that the link's certificate does not have. */
MUST_USE bool certified_allows(struct node *node, const struct node_link *link,
                               const struct peer_message *message);

#endif
