/* distance: makes the way between the nodes of one machine as long as a real one.
 *
 *     a node dials 127.0.0.2:PORT --> here the bytes wait --> its peer at 127.0.0.1:PORT
 *
 * The kernel's own way to delay packets needs root, and not every kernel has it. Bytes are only
 * held back here: any number may be under way, and none is lost.
 *
 *     cluster_prepare(&cluster, 3, NULL);
 *     distance_begin(&cluster);            // before the nodes' files are written
 *     distance_set(10);                    // a round trip takes 10 ms from now on
 */
#ifndef DUNLIN_TESTS_DISTANCE_H
#define DUNLIN_TESTS_DISTANCE_H

#include "tests/server/support/processes.h"

/* Its threads work until the process ends. */
void distance_begin(struct test_cluster *cluster);
void distance_set(int round_trip_milliseconds);

#endif
