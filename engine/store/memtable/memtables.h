/* memtables: all entries that lie in no table yet.
 *
 *     writes --> [ open ] --freeze--> [ frozen | frozen | ... ] --flushed--> unheld
 *                    \-> tallies --------^  (their pages go along)
 *
 * A reader that looks into them over several steps borrows them, and compares two counts: when
 * `changes` differs from what it was, there are other memtables; when `writes` does, the open one
 * has other entries. A flushed memtable is freed once its last reader has released it.
 *
 *     bool applied = memtables_apply(memtables, &batch, subtotal, sequence, logged);
 *     if (!applied) -> the batch names a tally that does not exist
 *     memtables_freeze(memtables);
 */
#ifndef DUNLIN_STORE_MEMTABLES_H
#define DUNLIN_STORE_MEMTABLES_H

#include "engine/store/memtable/tallies.h"

struct memtables {
    uint64_t budget;          /* bytes of each */
    struct memtable *open;    /* takes the next write; null until there is one */
    uint64_t log_bytes;       /* what its entries took in the log of this life */
    struct memtable **frozen; /* oldest first */
    uint32_t frozen_count, frozen_capacity;
    struct memtable_queue unheld; /* flushed, and no reader looks into them any more */
    struct tallies tallies;
    uint64_t writes, changes;
    uint64_t removals; /* of single keys, in this life and in the log that it has replayed */
};

struct memtables *memtables_create(uint64_t budget, uint32_t tally_count);
void memtables_destroy(struct memtables *memtables);

/* `logged`: bytes that it took in the log; 0 in a replay. False when the batch names a tally that
 * does not exist. */
MUST_USE bool memtables_apply(struct memtables *memtables, const struct store_batch *batch,
                              struct subtotal_change subtotal, uint64_t sequence, uint64_t logged);
/* The batch that was just applied has so many bytes, and may have a large value. */
void memtables_note_large(struct memtables *memtables, uint64_t bytes);
/* Every key that begins with the prefix is gone, and, unless it is STORE_NO_PAGE, what the page of
 * tallies counted. False when there is no such page or no key can follow the prefix. */
MUST_USE bool memtables_remove(struct memtables *memtables, struct bytes prefix, uint32_t page,
                               uint64_t sequence, uint64_t logged);
/* True when the open one has a key that begins with the prefix: it is frozen before that is
 * removed. */
bool memtables_must_freeze(const struct memtables *memtables, struct bytes prefix);
/* The next write begins another one. */
void memtables_freeze(struct memtables *memtables);
/* The `count` oldest lie in tables. */
void memtables_drop(struct memtables *memtables, uint32_t count);
/* True when an entry may expire. */
bool memtables_have_expiring(const struct memtables *memtables);
/* The memtables follow one another, and the tallies add up. */
void memtables_check(const struct memtables *memtables);

#endif
