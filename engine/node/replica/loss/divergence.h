/* divergence: an old disk that has taken writes by an old cluster map reports a loss.
 *
 * The members that joined after a snapshot may be down or cut off when its node starts. The node
 * then serves by the old map, beside replicas that have other values. When both sides meet, a value
 * of one side replaces that of the other, and no repair can tell which was acknowledged first.
 *
 *     the node has missed a move             it notes where it can have been part of a write quorum
 *     it hears that its disk has gone back   each such place is incomplete until the operator
 *                                            accepts that, even if the node is no replica now
 *
 * The two may come in either order, and the first stays on the disk until all members are heard. A
 * node that has merely skipped a map reports nothing.
 *
 * The node may restart before it meets the others. So each life notes on the disk that it takes
 * clients, and whether it has heard a member without a newer map. Only lives that began after the
 * lost ones count: the earlier ones have served by a map that was right at their time.
 */
#ifndef DUNLIN_NODE_DIVERGENCE_H
#define DUNLIN_NODE_DIVERGENCE_H

struct map_contents;
struct node;

/* At the start, once the incomplete ranges are loaded. */
void divergence_resume(struct node *node);
/* Before the node goes by this map. */
void divergence_note_map(struct node *node, const struct map_contents *next);
/* A member has shown that the node has written more than this disk has. */
void divergence_note_old_disk(struct node *node);
/* After all that a member's floor tells, and when the node begins to take clients. */
void divergence_look(struct node *node);

#endif
