#include "harness/run/cluster/coverage.h"

#include "engine/base/hash.h"
#include "engine/base/list.h"

void coverage_note_hit(struct coverage *coverage, enum mark mark, uint32_t node, uint64_t at) {
    coverage->counts[mark] += coverage->counts[mark] < UINT32_MAX;
    if (coverage->counts[mark] > COVERAGE_HITS_PER_MARK)
        return;
    if (coverage->hit_count == coverage->hit_capacity)
        coverage->hits = list_grow(coverage->hits, sizeof *coverage->hits, &coverage->hit_capacity);
    coverage->hits[coverage->hit_count++] = (struct coverage_hit){
        .at = at,
        .mark = (uint16_t)mark,
        .node = (uint16_t)node,
        .occurrence = coverage->counts[mark],
    };
}

static void add_once(struct coverage *coverage, uint64_t hash, uint64_t **list, uint32_t *count,
                     uint32_t *capacity) {
    if (id_map_get(&coverage->seen, hash) != NULL)
        return;
    id_map_put(&coverage->seen, hash, coverage);
    if (*count == *capacity)
        *list = list_grow(*list, sizeof **list, capacity);
    (*list)[(*count)++] = hash;
}

void coverage_note_state(struct coverage *coverage, uint64_t state) {
    uint64_t pair[] = {coverage->state, state};
    if (state == coverage->state)
        return;
    add_once(coverage, state, &coverage->states, &coverage->state_count, &coverage->state_capacity);
    if (coverage->state != 0)
        add_once(coverage, hash64(bytes_of(pair, sizeof pair)), &coverage->transitions,
                 &coverage->transition_count, &coverage->transition_capacity);
    coverage->state = state;
}

void coverage_deinit(struct coverage *coverage) {
    memory_release(coverage->hits);
    memory_release(coverage->states);
    memory_release(coverage->transitions);
    id_map_deinit(&coverage->seen);
    *coverage = (struct coverage){0};
}
