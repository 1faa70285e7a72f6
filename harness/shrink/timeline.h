/* timeline: the moments of a case, as the gaps between them. Whoever changes a gap moves all that
 * comes after it, and nothing changes its order.
 *
 *     0      set k1     a crash begins     get k1     it ends     duration
 *     |--gap 0--|----gap 1----|-----gap 2-----|--gap 3--|---gap 4---|
 *
 *     struct timeline timeline;
 *     timeline_read(&timeline, tree);
 *     timeline.gaps[1] /= 10;
 *     timeline_write(&timeline, tree);        // the same tree, or a copy
 *     timeline_deinit(&timeline);
 */
#ifndef DUNLIN_HARNESS_TIMELINE_H
#define DUNLIN_HARNESS_TIMELINE_H

#include "engine/base/list.h"
#include "harness/scenario/yaml_tree.h"

#define MILLISECOND ((uint64_t)1000000)
#define SECOND (1000 * MILLISECOND)

struct timeline {
    LIST_OF(uint64_t) moments; /* as they were read: in order, each once, the first is 0 */
    uint64_t *gaps;            /* in nanoseconds */
    uint32_t gap_count;
};

void timeline_read(struct timeline *timeline, const struct tree *tree);
void timeline_write(const struct timeline *timeline, struct tree *tree);
void timeline_deinit(struct timeline *timeline);

/* Operations and faults are the entries of a case. They have numbers, operations first. */
uint32_t entry_count(const struct tree *tree);
struct tree *entry_at(const struct tree *tree, uint32_t number);
void entry_remove(struct tree *tree, uint32_t number);
/* When it begins, or when a fault is undone. */
uint64_t entry_last_moment(const struct tree *entry);

/* After entries were moved one by one: sorts them, and lets the case last until the last one. */
void timeline_mend(struct tree *tree);

#endif
