/* divergence: an old disk that has taken writes by an old cluster map reports a loss.
 *
 * The members that joined after a snapshot may be down or cut off when its node starts. The node
 * then serves by the old map, beside replicas that have other values. When both sides meet, a value
 * of one side replaces that of the other, and no repair can tell which was acknowledged first.
 *
 *     the node skips a map                   it notes where it can have been part of a write quorum
 *     it hears that its disk has gone back   each such place becomes a hole that only the operator
 *                                            closes (holes.h), even if the node is no replica now
 *
 * The two may come in either order. A node that has merely missed a map reports nothing.
 */
#ifndef DUNLIN_NODE_DIVERGENCE_H
#define DUNLIN_NODE_DIVERGENCE_H

struct map_contents;
struct node;

/* Before the node goes by this map. */
void divergence_note_map(struct node *node, const struct map_contents *next);
/* A member has shown that the node has written more than this disk has. */
void divergence_note_old_disk(struct node *node);

#endif
