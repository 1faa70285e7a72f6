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

/* The cause, the reason for repair (trust.h), the incomplete range (incomplete.h), and what is
 * void:
 *
 *     VOTES      Stored values no longer count as votes, and hints are in doubt.
 *     PROMISES   The acceptor must hear the other replicas' ceilings again.
 *     WATERMARK  Absence no longer shows that a key was deleted. The watermark of an old copy is
 *                still true of that copy, and keeps out the deleted values of older ones. */
#define LOSS_CAUSES(X)                                                                             \
    X(BAD_RANGE, DAMAGED, INCOMPLETE_IN_QUARANTINE, VOTES | WATERMARK)                             \
    X(WRONG_TREE, DAMAGED, INCOMPLETE_ANY_KEY, VOTES | WATERMARK)                                  \
    X(OTHER_DIRECTORY, DAMAGED, INCOMPLETE_BY_RECORDS, VOTES | PROMISES | WATERMARK)               \
    X(ROLLED_BACK, OLD_COPY, INCOMPLETE_BY_RECORDS, VOTES | PROMISES | WATERMARK)                  \
    X(DAMAGED_TREES, DAMAGED, COMPLETE, VOTES | WATERMARK)                                         \
    X(DAMAGED_HINTS, HINTS_LOST, COMPLETE, VOTES)                                                  \
    X(DAMAGED_FLOOR, DAMAGED, COMPLETE, 0)                                                         \
    X(REPAIRED_STORE, DAMAGED, COMPLETE, VOTES | PROMISES | WATERMARK)                             \
    X(OLD_COPY, OLD_COPY, COMPLETE, VOTES | PROMISES)                                              \
    X(MISSED_MOVE, MISSED_MOVE, COMPLETE, VOTES | WATERMARK)                                       \
    X(WRONG_PLACEMENT, INCOMPLETE, COMPLETE, VOTES | PROMISES)

#define AS_CAUSE(name, reason, range, voids) LOSS_##name,
enum replica_loss { LOSS_CAUSES(AS_CAUSE) };
#undef AS_CAUSE

/* The one way to say that data may be lost. `partition` is as for trust_data_lost(). */
void replica_note_loss(struct node *node, enum replica_loss cause, int32_t partition);

#endif
