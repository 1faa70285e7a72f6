/* failure_margins: how many more nodes, hosts, racks or data centres may fail, as one node sees it.
 *
 * The rules are those of `dunlin cluster status` (tolerance.h). That command asks every member. A
 * node knows only whom it reaches, and takes those to be in sync and to have disk space. So the
 * least value of all nodes is the one to watch.
 */
#ifndef DUNLIN_SERVER_FAILURE_MARGINS_H
#define DUNLIN_SERVER_FAILURE_MARGINS_H

#include "engine/base/host_report.h"
#include "engine/node/coordinator/tolerance.h"

enum { FAILURE_MARGINS_MAX = NODE_KEYSPACES_MAX * FAILURE_UNITS * 2 };

/* Returns how many there are: none unless the node serves, and none for a unit of which the cluster
 * has only one, or no fewer than of the next smaller unit. They borrow names from the node. */
uint32_t failure_margins_find(struct node *node,
                              struct failure_margin margins[FAILURE_MARGINS_MAX]);

#endif
