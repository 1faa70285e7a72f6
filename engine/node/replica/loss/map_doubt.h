/* map_doubt: a node that may have lost its cluster map drops no keys.
 *
 * By an older map, the partitions that the node has got since belong to others, and it may have
 * their last copy. Meeting members that are as forgetful proves nothing.
 *
 *     the doubt begins    the map is in quarantine at the start, or the node starts empty and hears
 *                         a member that is in doubt
 *     the doubt ends      the node has the map of a confirmed member without doubt, or the operator
 *                         accepts the loss, or a move ends while no keys wait to be dropped
 *
 * The doubt is stored and told with the incomplete ranges (incomplete.h).
 */
#ifndef DUNLIN_NODE_MAP_DOUBT_H
#define DUNLIN_NODE_MAP_DOUBT_H

struct node;

void map_doubt_set(struct node *node, bool doubts);
/* After each floor and each map. */
void map_doubt_review(struct node *node);
/* Keys wait to be dropped, and no member is left that could end the doubt. */
bool map_doubt_needs_operator(const struct node *node);

#endif
