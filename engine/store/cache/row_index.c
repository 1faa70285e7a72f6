#include "engine/store/cache/row_index.h"

#include "engine/base/memory.h"
#include "engine/base/prefetch.h"

enum { TAG_BITS = 28, TAG_MASK = (1 << TAG_BITS) - 1, CAPACITY_MIN = 8 };
static_assert(TAG_BITS + ROW_ADDRESS_BITS < 64, "a slot holds an address plus 1, and a tag");

void row_index_init(struct row_index *index, uint32_t shard_count) {
    CHECK(shard_count > 0);
    *index =
        (struct row_index){.shards = memory_allocate_zeroed(shard_count, sizeof *index->shards),
                           .shard_count = shard_count};
}

void row_index_deinit(struct row_index *index) {
    for (uint32_t i = 0; i < index->shard_count; i++)
        memory_release(index->shards[i].slots);
    memory_release(index->shards);
}

static struct row_shard *shard_of(const struct row_index *index, uint64_t hash) {
    return &index->shards[(hash >> 32) * index->shard_count >> 32];
}

/* Returns the slot with the tag of `word`, or the empty one where it belongs. A quarter of the
 * slots is always empty, which ends the loop. */
static uint64_t *probe(const struct row_shard *shard, uint64_t word) {
    uint64_t mask = shard->capacity - 1, at = word & mask;
    while (shard->slots[at] != 0 && ((shard->slots[at] ^ word) & TAG_MASK) != 0)
        at = (at + 1) & mask;
    return &shard->slots[at];
}

bool row_index_find(const struct row_index *index, uint64_t hash, uint64_t *address) {
    const struct row_shard *shard = shard_of(index, hash);
    uint64_t slot = shard->count == 0 ? 0 : *probe(shard, hash);
    *address = (slot >> TAG_BITS) - 1;
    return slot != 0;
}

uint64_t row_index_growth(const struct row_index *index, uint64_t hash) {
    const struct row_shard *shard = shard_of(index, hash);
    if (shard->count < shard->capacity / 4 * 3)
        return 0;
    return (shard->capacity == 0 ? CAPACITY_MIN : shard->capacity) * sizeof *shard->slots;
}

static void grow(struct row_shard *shard, uint64_t bytes) {
    struct row_shard old = *shard;
    shard->capacity += (uint32_t)(bytes / sizeof *shard->slots);
    CHECK(shard->capacity <= TAG_MASK);
    shard->slots = memory_allocate_zeroed(shard->capacity, sizeof *shard->slots);
    for (uint32_t i = 0; i < old.capacity; i++) {
        if (old.slots[i] != 0)
            *probe(shard, old.slots[i]) = old.slots[i];
    }
    memory_release(old.slots);
}

void row_index_add(struct row_index *index, uint64_t hash, uint64_t address) {
    struct row_shard *shard = shard_of(index, hash);
    uint64_t growth = row_index_growth(index, hash);
    if (growth > 0)
        grow(shard, growth);
    index->bytes += growth;
    uint64_t *slot = probe(shard, hash);
    CHECK(*slot == 0 && address >> ROW_ADDRESS_BITS == 0);
    *slot = (address + 1) << TAG_BITS | (hash & TAG_MASK);
    shard->count++;
}

/* Later slots move into the gap if their probes lead over it, so no tombstone is needed. */
void row_index_remove(struct row_index *index, uint64_t hash) {
    struct row_shard *shard = shard_of(index, hash);
    uint64_t *slots = shard->slots, mask = shard->capacity - 1;
    uint64_t gap = (uint64_t)(probe(shard, hash) - slots);
    CHECK(slots[gap] != 0);
    for (uint64_t at = (gap + 1) & mask; slots[at] != 0; at = (at + 1) & mask) {
        if (((at - slots[at]) & mask) >= ((at - gap) & mask)) {
            slots[gap] = slots[at];
            gap = at;
        }
    }
    slots[gap] = 0;
    shard->count--;
}

void row_index_prefetch(const struct row_index *index, uint64_t hash) {
    const struct row_shard *shard = shard_of(index, hash);
    if (shard->count > 0)
        prefetch(&shard->slots[hash & (shard->capacity - 1)]);
}
