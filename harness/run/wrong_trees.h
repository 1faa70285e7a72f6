/* wrong_trees: takes keys from a node's store, and leaves its Merkle trees as they are.
 *
 * No disk does that, but a bug can. The node then agrees with its replicas about keys that it
 * lacks, and must still not destroy their copies. When the fault ends, the node is scrubbed.
 *
 *     wrong_trees_apply(run, host);       // before each step of the node
 */
#ifndef DUNLIN_HARNESS_WRONG_TREES_H
#define DUNLIN_HARNESS_WRONG_TREES_H

#include <stdint.h>

struct run;

void wrong_trees_apply(struct run *run, uint32_t host);

#endif
