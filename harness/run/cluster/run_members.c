/* Which nodes belong to the cluster, and whether they are at rest. */
#include "harness/run/run_internal.h"

#include <stdarg.h>
#include <stdio.h>

bool run_has_node(const struct run *run, uint32_t node) {
    return run->roll == NULL || roll_has_member(run->roll, node);
}

bool run_may_keep_hints(const struct run *run, uint32_t host) {
    const struct node *node = run->nodes[host].node;
    struct node_figures figures;
    if (node == NULL || node_phase(node) != NODE_SERVING)
        return true;
    node_figures(node, &figures);
    return figures.hints_pending > 0;
}

struct violation *run_note_obstacle(struct run *run, const char *format, ...) {
    va_list arguments;
    va_start(arguments, format);
    (void)vsnprintf(run->why_not, sizeof run->why_not, format, arguments);
    va_end(arguments);
    run->obstacle = (struct violation){.oracle = ORACLE_CONVERGENCE};
    violation_take_rule(&run->obstacle, format);
    return &run->obstacle;
}

/* Their keys are named only when the time is over, because that takes a look at the disk. */
static void complain_of_hints(struct run *run, uint32_t node, uint64_t count, bool is_over) {
    struct buffer keys = {0};
    struct named key = is_over ? run_name_hints(run, node, &keys) : (struct named){0};
    buffer_put_u8(&keys, 0);
    struct violation *obstacle = run_note_obstacle(
        run, "%s still keeps %llu hint%s%s", run->scenario->cluster.nodes[node].name,
        (unsigned long long)count, count == 1 ? "" : "s", (const char *)keys.data);
    obstacle->node = named(node);
    obstacle->key = key;
    buffer_deinit(&keys);
}

bool run_nodes_serve(struct run *run, bool is_over) {
    for (uint32_t i = 0; i < run->scenario->cluster.node_count; i++) {
        struct node *node = run->nodes[i].node;
        if (!run_has_node(run, i))
            continue;
        if (node == NULL) {
            struct bytes reason = world_host_halt_reason(run->world, i);
            run_note_obstacle(run, "%s has given up: %.*s", run->scenario->cluster.nodes[i].name,
                              (int)reason.size, (const char *)reason.data)
                ->node = named(i);
            return false;
        }
        if (node_phase(node) != NODE_SERVING) {
            run_note_obstacle(run, "%s does not serve yet", run->scenario->cluster.nodes[i].name)
                ->node = named(i);
            return false;
        }
        struct node_figures figures;
        node_figures(node, &figures);
        uint64_t hints = figures.hints_pending;
        /* With handoff off, hints are never delivered. Then the run waits only until the owners
         * agree. */
        if (hints > 0 && run->cluster->node.handoff_interval.nanoseconds > 0) {
            complain_of_hints(run, i, hints, is_over);
            return false;
        }
    }
    return true;
}

bool run_nodes_rest(struct run *run) {
    return run_nodes_serve(run, false) && run_any_member(run) != NULL &&
           (run->roll == NULL || !run_map_is_changing(run));
}
