/* status_waits: why hints, repairs, tombstones and planned changes wait. Reads have their reasons
 * in each node's remarks, and moves in change_wait.h.
 *
 *     status_waits_explain(&view, &lines);     // "182 hints for n3 wait: its disk is full\n"
 */
#ifndef DUNLIN_SERVER_STATUS_WAITS_H
#define DUNLIN_SERVER_STATUS_WAITS_H

#include "server/procedures/view/cluster_view.h"

/* Appends a line for each wait. */
void status_waits_explain(const struct cluster_view *view, struct buffer *to);
/* What to append to a `horizon_waits_for` or `expiry_waits_for` of INFO: "; turn anti-entropy on".
 * It is empty for an unknown reason. */
const char *status_waits_remedy(const char *reason);

#endif
