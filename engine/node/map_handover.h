/* map_handover: a node gets the cluster map from a member that its own map does not name yet.
 *
 *     n2 (map 6: n1, n2)                       n1 (an old disk, map 2: n1 alone)
 *     HELLO                          -->       knows no n2
 *                                    <--       WELCOME, OTHER_MAP, no map
 *     WELCOME, OTHER_MAP, map 6      -->       takes it, or logs why not
 *
 * The link ends there, and the two link as members do. No dial back can vouch for a stranger, so
 * the map itself must fit (docs/internals/map.md, "Identity and addresses").
 *
 *     map_handover_give(node, link);               // on the dialled link
 *     map_handover_take(node, link, &message);     // on the accepted one
 */
#ifndef DUNLIN_NODE_MAP_HANDOVER_H
#define DUNLIN_NODE_MAP_HANDOVER_H

#include "engine/cluster/peer_message.h"

struct node;
struct node_link;

void map_handover_give(struct node *node, struct node_link *link);
void map_handover_take(struct node *node, const struct node_link *link,
                       const struct peer_message *message);

#endif
