/* A search in depth. */
#include "tests/node/support/consensus_world.h"
#include "tests/node/support/seen_states.h"

#include <stdio.h>

enum { DEPTH_MAX = 100 };

struct search {
    struct seen_states seen;
    uint32_t path[DEPTH_MAX];
};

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
        if (seen_states_add(&search->seen, &next, sizeof next) && !visit(search, &next, depth + 1))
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
           bound.restarts, bound.skew, search.seen.count);
    memory_release(search.seen.hashes);
    return holds;
}
