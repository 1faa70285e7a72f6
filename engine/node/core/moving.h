/* moving: partitions whose owners change while they are served.
 *
 *     phase     reads wait for       writes wait for                 ends when
 *     FILLING   r of the owners      w of the owners and of the      all next owners hold the
 *               before               next ones                       partition
 *     JOINT     r of the next ones   the same                        enough have heard of it
 *
 * A read of one phase meets each write of the other, so nodes may be in different phases. Reads of
 * FILLING and writes of the time after the change would not meet: therefore JOINT lies between.
 *
 *     owners before   a b c          list of FILLING   a b c d | e f      n = 3, 4 owners
 *     next owners     b c d          list of JOINT     b c d a | e f      the first 3 answer reads
 *
 *     struct moving_list *list = moving_list_of(moving, partition, key_class);   // null: it stays
 */
#ifndef DUNLIN_NODE_MOVING_H
#define DUNLIN_NODE_MOVING_H

#include "engine/data/ring.h"
#include "engine/node/core/key_class.h"

struct member_config;

enum { MOVING_OWNERS_MAX = REPLICAS_MAX };

enum moving_phase { MOVING_NOT, MOVING_FILLING, MOVING_JOINT };

/* Members by index. */
struct moving_owners {
    uint16_t before[MOVING_OWNERS_MAX], after[MOVING_OWNERS_MAX];
    uint8_t before_count, after_count; /* after_count 0: the partition stays */
};

/* For the keys of one class. */
struct moving_list {
    uint16_t members[RING_LIST_MAX]; /* the owners first, then those that may stand in */
    uint8_t size;
    uint8_t owners;
    uint8_t readers;       /* so many at the beginning answer reads */
    uint8_t before, after; /* how many of the owners there were, and will be */
    uint32_t was, will;    /* which: a bit for each place */
};

struct moving {
    enum moving_phase phase;
    uint32_t partition_count;
    /* By class, null if there is no such one; then by partition. Owners 0: it stays. */
    struct moving_list *lists[KEY_CLASS_PLACES];
};

/* Borrows nothing. `ring` tells who may stand in. Replaces what was there before. */
void moving_take(struct moving *moving, enum moving_phase phase, const struct moving_owners *owners,
                 const struct key_class classes[KEY_CLASS_PLACES], const struct ring *ring,
                 const struct member_config *members);
void moving_deinit(struct moving *moving);

static inline const struct moving_list *moving_list_of(const struct moving *moving,
                                                       uint16_t partition, uint32_t key_class) {
    const struct moving_list *lists = moving->lists[key_class];
    return lists != NULL && lists[partition].owners > 0 ? &lists[partition] : NULL;
}

#endif
