/* seen_states: the states that a search has visited. They are told apart by a hash of 64 bits, as
 * model checkers usually do.
 *
 *     if (seen_states_add(&seen, &state, sizeof state)) ...    // it is new
 *     memory_release(seen.hashes);
 */
#ifndef DUNLIN_TESTS_SEEN_STATES_H
#define DUNLIN_TESTS_SEEN_STATES_H

#include "engine/base/hash.h"
#include "engine/base/memory.h"

/* The zero value is empty. */
struct seen_states {
    uint64_t *hashes; /* by open addressing; 0: a free slot */
    size_t count, capacity;
};

static inline uint64_t *seen_states_slot(const struct seen_states *seen, uint64_t hash) {
    size_t slot = hash & (seen->capacity - 1);
    while (seen->hashes[slot] != 0 && seen->hashes[slot] != hash)
        slot = (slot + 1) & (seen->capacity - 1);
    return &seen->hashes[slot];
}

static inline void seen_states_grow(struct seen_states *seen) {
    uint64_t *old = seen->hashes;
    size_t old_capacity = seen->capacity;
    seen->capacity = old_capacity == 0 ? 1024 : 2 * old_capacity;
    seen->hashes = memory_allocate_zeroed(seen->capacity, sizeof *seen->hashes);
    for (size_t i = 0; i < old_capacity; i++)
        *seen_states_slot(seen, old[i]) = old[i];
    memory_release(old);
}

/* False when the state has been seen before. It must have no padding. */
static inline bool seen_states_add(struct seen_states *seen, const void *state, size_t size) {
    if (seen->count >= seen->capacity / 4 * 3)
        seen_states_grow(seen);
    uint64_t hash = hash64(bytes_of(state, size));
    uint64_t *slot = seen_states_slot(seen, hash);
    if (*slot != 0)
        return false;
    *slot = hash;
    seen->count++;
    return true;
}

#endif
