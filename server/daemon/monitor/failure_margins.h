/* failure_margins: how many more nodes, hosts, racks or data centres may fail, as one node sees it.
 *
 * The rules are those of `dunlin cluster status` (tolerance.h). That command asks every member. A
 * node knows only whom it reaches, and assumes that those members are in sync and have disk space.
 * So the least value of all nodes is the one to watch.
 */
#ifndef DUNLIN_SERVER_FAILURE_MARGINS_H
#define DUNLIN_SERVER_FAILURE_MARGINS_H

#include "engine/base/host_report.h"
#include "engine/node/coordinator/quorum/tolerance.h"

enum { FAILURE_MARGINS_MAX = NODE_KEYSPACES_MAX * FAILURE_UNITS * 2 };

/* The zero value has no margins. The margins borrow names from the node. */
struct failure_margins {
    uint64_t found_from; /* a digest of all inputs of the margins */
    uint32_t count;
    struct failure_margin items[FAILURE_MARGINS_MAX];
};

/* Only a serving node has margins. A unit (such as racks) is skipped if the cluster has only one,
 * or at least as many as of the next smaller unit. Planning the quorums of all partitions holds up
 * the event loop, so it is done again only after a change. */
void failure_margins_update(struct failure_margins *margins, struct node *node);

#endif
