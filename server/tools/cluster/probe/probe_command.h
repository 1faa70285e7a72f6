/* probe_command: the options of `dunlin cluster probe`, which measures a cluster for simulations
 * (server/tools/cluster/probe/cluster_probe.h).
 *
 *     dunlin cluster probe measured.yaml --address 10.0.0.2:7000
 */
#ifndef DUNLIN_SERVER_PROBE_COMMAND_H
#define DUNLIN_SERVER_PROBE_COMMAND_H

/* With the arguments from "probe" on. Returns the exit code. */
int run_cluster_probe(int argc, char **argv);

#endif
