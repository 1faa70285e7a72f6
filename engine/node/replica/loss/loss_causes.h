/* loss_causes: every way in which a replica can come to lack data, and what follows from each.
 * docs/internals/architecture.md shows the same table.
 *
 *     replica_note_loss(node, LOSS_WRONG_TREE, partition);
 *     replica_note_loss(node, LOSS_OLD_COPY, TRUST_ALL_PARTITIONS);
 */
#ifndef DUNLIN_NODE_LOSS_CAUSES_H
#define DUNLIN_NODE_LOSS_CAUSES_H

#include <stdint.h>

struct node;

/* The cause, the reason for repair (trust.h), the hole (holes.h), and what is void:
 *
 *     VOTES      Stored values no longer count as votes, and hints are in doubt.
 *     PROMISES   The acceptor must hear the other replicas' ceilings again.
 *     WATERMARK  Absence no longer shows that a key was deleted. The watermark of an old copy is
 *                still true of that copy, and keeps out the deleted values of older ones. */
#define LOSS_CAUSES(X)                                                                             \
    X(BAD_RANGE, DAMAGED, HOLE_IN_QUARANTINE, VOTES | WATERMARK)                                   \
    X(WRONG_TREE, DAMAGED, HOLE_WHOLE, VOTES | WATERMARK)                                          \
    X(OTHER_DIRECTORY, DAMAGED, HOLES_BY_NOTES, VOTES | PROMISES | WATERMARK)                      \
    X(ROLLED_BACK, OLD_COPY, HOLES_BY_NOTES, VOTES | PROMISES | WATERMARK)                         \
    X(DAMAGED_TREES, DAMAGED, NO_HOLE, VOTES | WATERMARK)                                          \
    X(DAMAGED_HINTS, HINTS_LOST, NO_HOLE, VOTES)                                                   \
    X(DAMAGED_FLOOR, DAMAGED, NO_HOLE, 0)                                                          \
    X(REPAIRED_STORE, DAMAGED, NO_HOLE, VOTES | PROMISES | WATERMARK)                              \
    X(OLD_COPY, OLD_COPY, NO_HOLE, VOTES | PROMISES)                                               \
    X(MISSED_MOVE, MISSED_MOVE, NO_HOLE, VOTES | WATERMARK)                                        \
    X(WRONG_PLACEMENT, INCOMPLETE, NO_HOLE, VOTES | PROMISES)

#define AS_CAUSE(name, reason, hole, voids) LOSS_##name,
enum replica_loss { LOSS_CAUSES(AS_CAUSE) };
#undef AS_CAUSE

/* The one way to say that data may be lost. `partition` is as for trust_data_lost(). */
void replica_note_loss(struct node *node, enum replica_loss cause, int32_t partition);

#endif
