/* little_memory: a small_cluster whose nodes have little memory and large values. */
#ifndef DUNLIN_TESTS_LITTLE_MEMORY_H
#define DUNLIN_TESTS_LITTLE_MEMORY_H

#include "tests/node/support/whole/small_cluster.h"

enum { MEMORY = 16 << 20, VALUE_MAX = 200000, BIG_KEYS = 16 };

void little_memory_configure(struct node_config *config);
void little_memory_fill(struct small_cluster *cluster);

#endif
