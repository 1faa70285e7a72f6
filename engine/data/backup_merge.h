/* backup_merge: what a key held, given the copies of it in the checkpoints of one backup.
 *
 * The checkpoints are of different moments, and hints count as copies. One checkpoint may still
 * have a value whose tombstone another has already collected. So each comes with its knowledge:
 * for every Merkle tree that its member owned, the timestamp up to which it had seen all writes. A
 * value up to then that it lacks was superseded. Reads merge by the same rule. A copy whose
 * Merkle leaf does not match its entries may have lost the value, so it must be given no knowledge.
 *
 *     knowledge := runs of (trees varint, known u64), over trees by class, then by partition
 *
 *     backup_merge_begin(&merge);
 *     for each copy: ok = backup_merge_add(&merge, bytes, known);  // no bytes: it lacks the key
 *     backup_merge_end(&merge);                                    // merge.object is the result
 */
#ifndef DUNLIN_DATA_BACKUP_MERGE_H
#define DUNLIN_DATA_BACKUP_MERGE_H

#include "engine/data/object/object.h"

void backup_knowledge_encode(const struct timestamp *known, uint32_t trees, struct buffer *to);
/* False unless the bytes are about exactly this many trees. */
MUST_USE bool backup_knowledge_decode(struct bytes from, struct timestamp *known, uint32_t trees);

/* The zero value is ready for backup_merge_begin(). */
struct backup_merge {
    struct object object, received;
    struct timestamp known;
    struct arena bodies; /* of `object` */
};

void backup_merge_deinit(struct backup_merge *merge);
void backup_merge_begin(struct backup_merge *merge);
/* Values are borrowed from `copy`. False when it is no object, or there are too many actors. */
MUST_USE bool backup_merge_add(struct backup_merge *merge, struct bytes copy,
                               struct timestamp known);
/* Leaves the siblings that a reader would be shown, tombstones included. */
void backup_merge_end(struct backup_merge *merge);

#endif
