/* written_run: a run as a scenario in which operations and faults are written out, not drawn.
 *
 *     clients: [{rate: 40, keys: 20}]        operations:
 *     faults:                                  - {at: 1.203ms, client: client1, node: n2, set: k7}
 *       - {at: 2s..4s, kind: crash,    -->       - ...
 *          nodes: random}                      faults:
 *                                                - {at: 2.71s, kind: crash, nodes: n3}
 *
 * A fault that waits for a mark goes on doing so, because the moment moves when the run is changed.
 * What the world draws (latencies, disks) stays as the scenario has it.
 */
#ifndef DUNLIN_HARNESS_WRITTEN_RUN_H
#define DUNLIN_HARNESS_WRITTEN_RUN_H

#include "harness/clients/simulated_client.h"
#include "harness/scenario/yaml_tree.h"

/* What happened up to `end`. The scenario's text must be as it was read. */
struct tree *written_run(const struct scenario *scenario, uint64_t seed,
                         const struct written_operations *log, struct instant end);

/* In the place of those that the list has. */
void written_operations_put(const struct scenario *scenario, const struct written_operations *log,
                            struct tree *list);

/* Appends to the list what the faults of this seed came to (written_faults.c). */
struct schedule;
void write_faults(const struct scenario *scenario, const struct tree *faults,
                  const struct schedule *schedule, const struct written_operations *log,
                  struct instant end, struct tree *to);

uint64_t tree_number(const struct tree *tree, const char *key, uint64_t otherwise);
void tree_set_number(struct tree *tree, const char *key, uint64_t number);
/* Puts a duration, as short as it can be written. */
void tree_set_nanoseconds(struct tree *tree, const char *key, uint64_t nanoseconds);
/* Of the duration under a key; 0 when there is none. */
uint64_t tree_nanoseconds(const struct tree *tree, const char *key);

#endif
