/* harshness: whether a changed scenario has slower links or disks than the first one. Its failure
 * could then be one that the user's world never has.
 *
 *     struct harshness most = harshness_allowed(scenario, is_claim);
 *     if (harshness_exceeds(changed_tree, &most)) -> do not try it
 */
#ifndef DUNLIN_HARNESS_HARSHNESS_H
#define DUNLIN_HARNESS_HARSHNESS_H

#include "harness/scenario/scenario.h"
#include "harness/scenario/yaml_tree.h"

enum { HARSHNESS_PARTS = 4 };

/* Mean latencies in nanoseconds: of reads, writes, syncs and links. */
struct harshness {
    uint64_t means[HARSHNESS_PARTS];
    uint64_t earliest; /* no operation is moved before this time, into the cluster's start */
};

/* A guarantee holds in any world that the file could have drawn, so its slowest draw is allowed
 * throughout. A claim of the file, such as an objective, holds only at the usual pace. */
struct harshness harshness_allowed(const struct scenario *scenario, bool is_claim);
/* Keeps the operations of a written run away from the start, as far as they were. */
void harshness_spare_start(struct harshness *most, const struct tree *written);
bool harshness_exceeds(const struct tree *tree, const struct harshness *most);

#endif
