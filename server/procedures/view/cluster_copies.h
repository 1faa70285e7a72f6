/* cluster_copies: where the copies of each partition lie, and which of them are complete, as the
 * nodes of one view say. */
#ifndef DUNLIN_SERVER_CLUSTER_COPIES_H
#define DUNLIN_SERVER_CLUSTER_COPIES_H

#include "server/procedures/view/cluster_view.h"

/* The states of the nodes must be known. Fills view->copies, and the figures of the nodes that
 * follow from where copies lie. False when the members have changed since they were told. */
MUST_USE bool cluster_copies_take(struct cluster_view *view);

#endif
