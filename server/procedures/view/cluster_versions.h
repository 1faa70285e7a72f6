/* cluster_versions: what `dunlin cluster status` says around an upgrade: nodes of another version,
 * data that is being converted, and data that a node cannot read.
 *
 *     cluster_versions_judge(&view);      // once each node has the state that it gives itself
 */
#ifndef DUNLIN_SERVER_CLUSTER_VERSIONS_H
#define DUNLIN_SERVER_CLUSTER_VERSIONS_H

#include "server/procedures/view/cluster_view.h"

#include <stdio.h>

/* Sets states and problems. */
void cluster_versions_judge(struct cluster_view *view);
/* The newest version that a node's program speaks; 0 when the node has not answered. */
uint32_t cluster_versions_spoken(const struct node_answer *answer);
/* True, with a sentence that says what to do, if the node runs below the oldest cluster version
 * that this program speaks. Its view of the cluster cannot be judged then. */
MUST_USE bool cluster_versions_is_too_old(const struct node_answer *answer, const char *address,
                                          char *problem, size_t size);
/* The cluster's version; 0 when no node knows it. */
uint32_t cluster_versions_in_use(const struct cluster_view *view);
/* One line with the cluster's version and those of its nodes, if the former is known. */
void cluster_versions_print(FILE *file, const struct cluster_view *view);

#endif
