#include "harness/run/cluster/coverage.h"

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

void coverage_deinit(struct coverage *coverage) {
    memory_release(coverage->hits);
    *coverage = (struct coverage){0};
}
