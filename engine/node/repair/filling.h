/* filling: how far a node has come that gets whole partitions, for operators.
 *
 *     partitions to get   [######............#####]   exchanges come from both ends
 *
 * A partition is held only when the exchanges with all its owners have ended, and they end at about
 * the same time. But its keys are here once the first of them has passed it. So that counts.
 *
 *     filling_note(node);                                  // an exchange begins, or has ended
 *     struct filling_progress now = filling_progress(node);
 */
#ifndef DUNLIN_NODE_FILLING_H
#define DUNLIN_NODE_FILLING_H

#include "engine/base/units.h"

struct node;

struct filling {
    struct instant began;
    uint32_t partitions; /* that were to get or to compare then */
};

struct filling_progress {
    uint64_t percent;
    uint64_t partitions_left; /* whose keys have yet to come */
    uint64_t seconds_left; /* at the speed so far; 0: not known */
};

void filling_note(struct node *node);
struct filling_progress filling_progress(const struct node *node);

#endif
