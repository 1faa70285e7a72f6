/* scenario_overrides: values from the command line in the place of a file's own.
 *
 *     cluster.nodes=6      clients.web.rate=500      faults[0].for=2s      cluster.keyspace={r: 1}
 *
 * An entry of a list is chosen by its name or by its place, from 0. A value is YAML, and `~`
 * removes the key. They are applied in their order, after the file's choices are drawn.
 *
 *     *LIST_ADD(&overrides) = "cluster.nodes=6";
 *     if (scenario_overrides_apply(&overrides, text, &changed, &problem)) ...
 */
#ifndef DUNLIN_HARNESS_SCENARIO_OVERRIDES_H
#define DUNLIN_HARNESS_SCENARIO_OVERRIDES_H

#include "engine/base/list.h"
#include "server/yaml/config_problem.h"

/* Each item is KEY=VALUE, and is owned by the caller. */
struct scenario_overrides {
    const char **items;
    uint32_t count, capacity;
};

/* Whether a key exists, and takes its value, shows only when the changed file is read. */
bool scenario_overrides_apply(const struct scenario_overrides *overrides, struct bytes plain,
                              struct buffer *changed, struct config_problem *problem);
/* Appends " --set cluster.nodes=6" for each override, quoted for a shell. */
void scenario_overrides_append(const struct scenario_overrides *overrides, struct buffer *to);

#endif
