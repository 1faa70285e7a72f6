/* branches: takes a run up to one step of a protocol, and disturbs its participants there.
 *
 *     parent    ... hint_sent on n1 ... hint_removed on n1 ...
 *     branch    ... hint_sent on n1, n1 loses its power ...
 *
 * A disturbance is a restart, a power loss, a cut or a long stall, of the node that took the step,
 * of its partner, or of both. Each mark goes through all of them in turn, over all parents, and the
 * mark that has had the fewest turns is next. So a rare mark is not left to chance.
 *
 *     struct branches branches = {0};
 *     struct draft draft = draft_begin(&prng, tree_copy(parent));
 *     draft.sightings = ...
 *     if (branches_add(&branches, &draft)) ... draft_finish() ...
 */
#ifndef DUNLIN_HARNESS_BRANCHES_H
#define DUNLIN_HARNESS_BRANCHES_H

#include "harness/explore/draft.h"

enum { BRANCH_STRIKES = 8, BRANCH_VICTIMS = 3, BRANCH_WAYS = BRANCH_STRIKES * BRANCH_VICTIMS };

/* The zero value has tried nothing. */
struct branches {
    uint32_t turns[MARK_COUNT];
};

/* Adds a disturbance at one of the draft's sightings, and clients that look. False: it has none. */
bool branches_add(struct branches *branches, struct draft *draft);

#endif
