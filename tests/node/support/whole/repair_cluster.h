/* repair_cluster: a small_cluster in which one kind of repair works at a time.
 *
 *     struct small_cluster *cluster =
 *         repair_cluster_create(5, true, false, repair_cluster_handoff_only);
 */
#ifndef DUNLIN_TESTS_REPAIR_CLUSTER_H
#define DUNLIN_TESTS_REPAIR_CLUSTER_H

#include "tests/node/support/whole/small_cluster.h"

void repair_cluster_no_repair(struct node_config *config);
void repair_cluster_handoff_only(struct node_config *config);
/* All kinds of repair, on few partitions. */
void repair_cluster_repairs_often(struct node_config *config);
struct small_cluster *repair_cluster_create(uint32_t nodes, bool sloppy, bool strict,
                                            void (*configure)(struct node_config *config));
void repair_cluster_set_keys(struct small_cluster *cluster, uint32_t node, uint32_t from,
                             uint32_t to, const char *value);
bool repair_cluster_local_has(struct small_cluster *cluster, uint32_t node, const char *key,
                              const char *value);
uint64_t repair_cluster_pending_hints(struct small_cluster *cluster, uint32_t nodes);

#endif
