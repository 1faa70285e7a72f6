/* change_command: `dunlin cluster add`, `remove` and the others that change a running cluster.
 *
 *     if (is_cluster_change(argv[1]))
 *         return run_cluster_change(argc, argv);      // argv[0] is "cluster"
 */
#ifndef DUNLIN_SERVER_CHANGE_COMMAND_H
#define DUNLIN_SERVER_CHANGE_COMMAND_H

#include <stdbool.h>

/* Whether this is the name of one of them. */
bool is_cluster_change(const char *name);
/* Returns the exit code. */
int run_cluster_change(int argc, char **argv);

#endif
