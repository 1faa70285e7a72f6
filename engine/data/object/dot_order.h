/* dot_order: the order in which an object keeps its siblings. Merging (object.c) and encoding
 * (object_codec.c) both walk through them in it.
 *
 *     struct coverage known = {.vector = &object->vector};
 *     covers_next(&known, object->siblings[0].dot);      // then siblings[1], and so on
 */
#ifndef DUNLIN_DATA_DOT_ORDER_H
#define DUNLIN_DATA_DOT_ORDER_H

#include "engine/data/object/causal.h"

static inline int dot_compare(struct dot left, struct dot right) {
    if (left.actor != right.actor)
        return left.actor < right.actor ? -1 : 1;
    return (left.counter > right.counter) - (left.counter < right.counter);
}

/* Walks a vector along with dots that come in ascending order. */
struct coverage {
    const struct version_vector *vector;
    uint32_t position;
};

static inline bool covers_next(struct coverage *coverage, struct dot dot) {
    const struct version_vector *vector = coverage->vector;
    while (coverage->position < vector->count && vector->dots[coverage->position].actor < dot.actor)
        coverage->position++;
    return coverage->position < vector->count &&
           vector->dots[coverage->position].actor == dot.actor &&
           vector->dots[coverage->position].counter >= dot.counter &&
           (vector->gap_count == 0 || !vector_has_gap(vector, dot));
}

#endif
