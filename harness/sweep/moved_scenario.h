/* moved_scenario: a scenario for a file in another directory. Its programs keep their directory.
 *
 *     struct tree *tree = moved_scenario_make(scenario, "cases/small.yaml");
 */
#ifndef DUNLIN_HARNESS_MOVED_SCENARIO_H
#define DUNLIN_HARNESS_MOVED_SCENARIO_H

#include "harness/scenario/scenario.h"
#include "harness/scenario/yaml_tree.h"

/* The file `out` must exist. */
struct tree *moved_scenario_make(const struct scenario *scenario, const char *out);

#endif
