/* keyed_cluster: a small_cluster with many keys, in keyspaces that a test changes.
 *
 *     keyed_cluster_set_keyspaces(3, NULL, 0);
 *     struct small_cluster *cluster = keyed_cluster_create(3);
 */
#ifndef DUNLIN_TESTS_KEYED_CLUSTER_H
#define DUNLIN_TESTS_KEYED_CLUSTER_H

#include "tests/node/support/whole/small_cluster.h"

enum { KEYS = 100 };

/* What all nodes are given next: the keyspaces of small_cluster are those of its options. */
extern struct keyspace_config keyed_cluster_keyspaces[2];

void keyed_cluster_use_keyspaces(struct node_config *config);
void keyed_cluster_with_exchanges(struct node_config *config);
void keyed_cluster_set_keyspaces(uint8_t n, const char *prefix, uint8_t prefix_n);
struct small_cluster *keyed_cluster_create(uint32_t nodes);
void keyed_cluster_set_keys(struct small_cluster *cluster, uint32_t from, uint32_t to);
uint32_t keyed_cluster_count_keys(struct small_cluster *cluster, uint32_t node, uint32_t to);
void keyed_cluster_expect_all(struct small_cluster *cluster, uint32_t nodes, uint32_t keys);
void keyed_cluster_other_partitions(struct node_config *config);
void keyed_cluster_first_settings(struct node_config *config);

#endif
