/* scrub_command: `dunlin cluster scrub` has nodes check their Merkle trees against their data
 * (engine/node/replica/scrub/scrub.h).
 *
 *     dunlin cluster scrub n1 n2 --wait
 */
#ifndef DUNLIN_SERVER_SCRUB_COMMAND_H
#define DUNLIN_SERVER_SCRUB_COMMAND_H

/* Returns the exit code. */
int run_cluster_scrub(int argc, char **argv);

#endif
