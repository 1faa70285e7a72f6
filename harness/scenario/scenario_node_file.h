/* scenario_node_file: takes a scenario's cluster from the configuration file of a real node.
 *
 *     cluster:                         cluster:
 *       config: db1.yaml                 nodes: 3
 *       hedge_after: 5ms       -->       names: [db1, db2, db3]
 *                                        node_settings: [{nodes: db1, rack: a}, ...]
 *                                        keyspace: {n: 3, r: 2, w: 2}
 *                                        hedge_after: 5ms
 *
 * The result is a plain scenario that needs no other file, so everything that prints or shrinks a
 * scenario works on it. It has no address, directory or password.
 */
#ifndef DUNLIN_HARNESS_SCENARIO_NODE_FILE_H
#define DUNLIN_HARNESS_SCENARIO_NODE_FILE_H

#include "server/yaml/config_problem.h"

/* Whether the text is a node's configuration. No scenario is one, because a node has no `name`. */
bool scenario_is_node_file(struct bytes text);

/* From now on this process refuses `cluster.config`, because its scenarios come from strangers. */
void scenario_forbid_node_files(void);

/* Appends the scenario with its `cluster.config` resolved, relative to `path`, the scenario's own
 * file. If `node_file` is not null, that file replaces the members and settings of the scenario
 * instead. `text` must have passed scenario_file_load(). */
MUST_USE bool scenario_take_node_file(struct bytes text, const char *path, const char *node_file,
                                      struct buffer *plain, struct config_problem *problem);

#endif
