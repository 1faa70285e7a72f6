/* wrong_trees: takes keys from a node's store, and leaves its Merkle trees as they are.
 *
 * No disk loses keys that way, but a bug can. The node's trees then match those of its replicas,
 * and the node must still not destroy the replicas' copies. A scrub follows the end of the fault.
 *
 *     wrong_trees_apply(run, host);       // before each step of the node
 */
#ifndef DUNLIN_HARNESS_WRONG_TREES_H
#define DUNLIN_HARNESS_WRONG_TREES_H

#include <stdint.h>

struct run;

void wrong_trees_apply(struct run *run, uint32_t host);

#endif
