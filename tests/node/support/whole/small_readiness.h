/* small_readiness: a test that called node_is_ready() itself would be linked with the fake core. */
#ifndef DUNLIN_TESTS_SMALL_READINESS_H
#define DUNLIN_TESTS_SMALL_READINESS_H

#include "tests/node/support/whole/small_cluster.h"

bool small_cluster_says_ready(struct small_cluster *cluster, uint32_t node, struct buffer *why_not);

#endif
