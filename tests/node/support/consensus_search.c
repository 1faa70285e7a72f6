/* A search in depth. Worlds are told apart by a hash of 64 bits, as model checkers usually do. */
#include "engine/base/hash.h"
#include "tests/node/support/consensus_world.h"

#include <stdio.h>

enum { DEPTH_MAX = 100 };

struct search {
    uint64_t *seen; /* by open addressing; 0: a free slot */
    size_t count, capacity;
    uint32_t path[DEPTH_MAX];
};

static uint64_t *slot_of(const struct search *search, uint64_t hash) {
    size_t slot = hash & (search->capacity - 1);
    while (search->seen[slot] != 0 && search->seen[slot] != hash)
        slot = (slot + 1) & (search->capacity - 1);
    return &search->seen[slot];
}

static void grow(struct search *search) {
    uint64_t *old = search->seen;
    size_t old_capacity = search->capacity;
    search->capacity = old_capacity == 0 ? 1024 : 2 * old_capacity;
    search->seen = memory_allocate_zeroed(search->capacity, sizeof *search->seen);
    for (size_t i = 0; i < old_capacity; i++)
        *slot_of(search, old[i]) = old[i];
    memory_release(old);
}

static bool is_new(struct search *search, const struct consensus_world *world) {
    if (search->count >= search->capacity / 4 * 3)
        grow(search);
    uint64_t hash = hash64(bytes_of((const uint8_t *)world, sizeof *world));
    uint64_t *slot = slot_of(search, hash);
    if (*slot != 0)
        return false;
    *slot = hash;
    search->count++;
    return true;
}

static bool visit(struct search *search, const struct consensus_world *world, uint32_t depth) {
    CHECK(depth < DEPTH_MAX);
    if (world->violation != NULL) {
        for (uint32_t i = 0; i < depth; i++)
            consensus_world_print_step(search->path[i]);
        printf("violation: %s\n", world->violation);
        return false;
    }
    uint32_t steps[CONSENSUS_STEPS];
    for (uint32_t i = 0, count = consensus_world_list_steps(world, steps); i < count; i++) {
        struct consensus_world next;
        memcpy(&next, world, sizeof next);
        consensus_world_step(&next, search->path[depth] = steps[i]);
        if (is_new(search, &next) && !visit(search, &next, depth + 1))
            return false;
    }
    return true;
}

bool consensus_holds(struct consensus_bound bound) {
    struct search search = {0};
    struct consensus_world world;
    consensus_world_init(&world, &bound);
    bool holds = visit(&search, &world, 0);
    printf("commands %s and %s, attempts %u and %u, restarts %u, skew %u: %zu states\n",
           bound.commands[0], bound.commands[1], bound.attempts[0], bound.attempts[1],
           bound.restarts, bound.skew, search.count);
    memory_release(search.seen);
    return holds;
}
