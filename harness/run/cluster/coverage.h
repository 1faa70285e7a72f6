/* coverage: how often a run has hit each mark, and where and when each mark's first hits were.
 *
 *     const struct coverage *coverage = run_coverage(run);
 *     if (coverage->counts[MARK_WRITE_REPEATED] > 0) ...
 */
#ifndef DUNLIN_HARNESS_COVERAGE_H
#define DUNLIN_HARNESS_COVERAGE_H

#include "harness/tables/mark_names.h"

enum { COVERAGE_HITS_PER_MARK = 8 };

struct coverage_hit {
    uint64_t at; /* nanoseconds */
    uint16_t mark, node;
    uint32_t occurrence; /* among the hits of this mark on all nodes, from 1 */
};

/* The zero value is empty. */
struct coverage {
    uint32_t counts[MARK_COUNT];
    struct coverage_hit *hits; /* the first hits of each mark, in the order of time */
    uint32_t hit_count, hit_capacity;
};

void coverage_note_hit(struct coverage *coverage, enum mark mark, uint32_t node, uint64_t at);
void coverage_deinit(struct coverage *coverage);

#endif
