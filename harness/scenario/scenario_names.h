/* scenario_names: the names that `cluster.names` gives to nodes in place of n1, n2, ...
 *
 * A name decides where a node's keys lie. It is also a term in sets of hosts (name_set.h) and the
 * host of a simulated address, so it must be one word that nothing else in the scenario has.
 */
#ifndef DUNLIN_HARNESS_SCENARIO_NAMES_H
#define DUNLIN_HARNESS_SCENARIO_NAMES_H

#include "harness/scenario/scenario_units.h"

/* Why no simulated node can have this name; null if one can. */
const char *scenario_fault_of_node_name(const char *name);
/* After the nodes have been counted and numbered. */
void scenario_load_names(struct loader *loader, const struct cluster_file *file);
/* After the clients and the faults, which decide what other hosts there are. */
void scenario_check_names(struct loader *loader);
/* Why simulated clients cannot use keys with this prefix; null if they can. */
const char *scenario_fault_of_key_prefix(struct bytes prefix);

#endif
