/* coverage: what a run has reached, as feedback for a search.
 *
 *     marks         how often each was hit, and where and when its first hits were
 *     states        the abstract states that the cluster was in (cluster_state.h), hashed
 *     transitions   the pairs of such states of which one followed the other, hashed
 *
 *     const struct coverage *coverage = run_coverage(run);
 *     if (coverage->counts[MARK_WRITE_REPEATED] > 0) ...
 */
#ifndef DUNLIN_HARNESS_COVERAGE_H
#define DUNLIN_HARNESS_COVERAGE_H

#include "engine/base/id_map.h"
#include "harness/tables/mark_names.h"

enum { COVERAGE_HITS_PER_MARK = 8 };

struct coverage_hit {
    uint64_t at; /* nanoseconds */
    uint16_t mark, node;
    uint32_t occurrence; /* among the hits of its mark on all nodes, from 1 */
};

/* The zero value is empty. */
struct coverage {
    uint32_t counts[MARK_COUNT];
    struct coverage_hit *hits; /* the first ones of each mark, in the order of time */
    uint32_t hit_count, hit_capacity;
    uint64_t *states, *transitions; /* each once, in the order of time */
    uint32_t state_count, state_capacity, transition_count, transition_capacity;
    uint64_t state;     /* the present one; 0: none yet */
    struct id_map seen; /* of both lists */
};

void coverage_note_hit(struct coverage *coverage, enum mark mark, uint32_t node, uint64_t at);
/* `state` is a hash, and not 0. */
void coverage_note_state(struct coverage *coverage, uint64_t state);
void coverage_deinit(struct coverage *coverage);

#endif
