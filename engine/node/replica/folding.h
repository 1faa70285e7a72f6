/* folding: what a node tells an updater (generation.h), so that bodies do not grow with restarts.
 * docs/internals/expiry.md has the argument.
 *
 *     struct updater updater = {.window_milliseconds = folding_window_milliseconds(node),
 *                               .known = folding_known(node, &place), ...};
 */
#ifndef DUNLIN_NODE_FOLDING_H
#define DUNLIN_NODE_FOLDING_H

#include "engine/data/causal.h"

struct node;
struct placement;

/* For a share that begins now; 0 while the cluster's version has no windows. */
uint64_t folding_window_milliseconds(const struct node *node);
/* This node holds every update of such a key up to then. */
struct timestamp folding_known(const struct node *node, const struct placement *place);

#endif
