#include "tests/node/support/whole/small_readiness.h"

#include "engine/node/coordinator/quorum/reach.h"

bool small_cluster_says_ready(struct small_cluster *cluster, uint32_t node,
                              struct buffer *why_not) {
    return node_is_ready(small_cluster_node(cluster, node), why_not);
}
