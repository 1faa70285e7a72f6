/* upgrade_command: `dunlin cluster upgrade` raises the cluster's version to the newest that all
 * members speak (engine/node/shape/cluster_version.h). */
#ifndef DUNLIN_SERVER_UPGRADE_COMMAND_H
#define DUNLIN_SERVER_UPGRADE_COMMAND_H

/* argv[0] is "upgrade". Returns the exit code. */
int run_cluster_upgrade(int argc, char **argv);

#endif
