/* status_screen: a cluster on one screen, for people.
 *
 *     AT RISK  2 of 3 nodes are up
 *     No node may fail now: without n1, reads and writes of default stop.
 *
 *     may still fail before    reads stop    writes stop   data is lost
 *     default                  0 nodes       0 nodes       1 node
 *
 *     node   state       share      bytes  hints kept  still to do
 *     n1     up         33.3 %   12.1 MiB         120
 *     n2     up         33.3 %   12.1 MiB           0
 *     n3     down       33.3 %          -           -  gets 120 hints
 */
#ifndef DUNLIN_SERVER_STATUS_SCREEN_H
#define DUNLIN_SERVER_STATUS_SCREEN_H

#include "server/procedures/view/cluster_view.h"

#include <stdio.h>

struct screen {
    FILE *file;
    bool has_colours;
    uint32_t rows;  /* where there are more nodes, those that are well share one; 0: a page */
    bool shows_all; /* nodes, and all that they say, however many rows it takes */
};

void status_screen_print(const struct screen *screen, const struct cluster_view *view);
/* Its first two lines: the state, and how many more nodes may fail before which keyspace stops. */
void status_verdict_print(const struct screen *screen, const struct cluster_view *view);
void status_hosts_print(const struct screen *screen, const struct cluster_view *view);
/* To standard output, as an object on one line: docs/monitoring.md lists its fields. */
void status_json_print(const struct cluster_view *view);

#endif
