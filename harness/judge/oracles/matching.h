/* matching: gives each item of one kind an item of another kind that fits it, and no two the same.
 *
 * An item that finds all its partners taken makes other items move on to other partners (augmenting
 * paths: H. Kuhn, 1955). So an item is left over only if no choice could have served it together
 * with the earlier items.
 *
 *     struct matching matching;
 *     matching_init(&matching, 2, 3);
 *     matching_allow(&matching, 0, 2);
 *     if (!matching_serve(&matching, 0)) ...
 *     matching_deinit(&matching);
 */
#ifndef DUNLIN_HARNESS_MATCHING_H
#define DUNLIN_HARNESS_MATCHING_H

#include "engine/base/list.h"

#include <stdint.h>

/* Items are numbered from 0. Where a field names one, it is its number plus one, and 0 is none. */
struct matching {
    struct seeker {
        LIST_OF(uint32_t) fits;
        uint32_t partner;
    } *seekers;
    struct partner {
        uint32_t taken_by;
        uint32_t wanted_by; /* in the search for `search` */
        uint32_t search;
    } *partners;
    uint32_t seeker_count;
    LIST_OF(uint32_t) queue;
};

void matching_init(struct matching *matching, uint32_t seeker_count, uint32_t partner_count);
void matching_deinit(struct matching *matching);
void matching_allow(struct matching *matching, uint32_t seeker, uint32_t partner);
/* Call once for each seeker, after all matching_allow() calls. False if the seeker is left over. */
bool matching_serve(struct matching *matching, uint32_t seeker);

#endif
