/* The founding mark (engine/node/founding_mark.h), and the operator who founds a cluster anew.
 *
 * Founders have the mark on their first disks. If all members wait for one and no disk will
 * return, the operator marks one of them, and so accepts the loss of everything. */
#include "harness/faults/injector_internal.h"

#include "harness/judge/truth/truth_reports.h"

enum { PATIENCE_SECONDS = 3 };

bool injector_node_has_mark(const struct injector *injector, uint32_t node) {
    return injector->nodes[node].has_mark;
}

void injector_note_founding(struct injector *injector, uint32_t node, bool awaits_mark,
                            bool is_founded) {
    injector->nodes[node].awaits_mark = awaits_mark;
    injector->nodes[node].has_mark &= !is_founded;
    injector->nodes[node].is_confirmed |= is_founded;
}

/* Release 0.9 founds without a mark. */
void injector_give_mark(struct injector *injector, uint32_t node, struct node_config *config) {
    injector->nodes[node].awaits_mark = injector->nodes[node].is_confirmed = false;
    config->lacks_mark = !injector->nodes[node].has_mark && !injector->nodes[node].has_old_program;
    if (!config->lacks_mark)
        truth_note_mark(injector->history, node);
}

static struct node_set members_of(const struct injector *injector) {
    struct node_set members = {0};
    for (uint32_t node = 0; node < injector->scenario->cluster.node_count; node++)
        node_set_put(&members, node, injector->roll == NULL || roll_needs(injector->roll, node));
    return members;
}

static bool is_unfounded(const struct injector *injector) {
    struct node_set members = members_of(injector);
    for (uint32_t node = 0; node_set_next(members, &node); node++) {
        if (!injector->nodes[node].awaits_mark || !world_host_is_up(injector->world, node))
            return false;
    }
    return true;
}

void injector_found_anew(struct injector *injector) {
    struct instant now = world_now(injector->world);
    if (!is_unfounded(injector) || injector_awaits_volume(injector))
        injector->unfounded_since = now;
    if (!instant_reached(
            now, instant_after(injector->unfounded_since, duration_of_seconds(PATIENCE_SECONDS))))
        return;
    injector->unfounded_since = now;
    uint32_t first = 0;
    if (!node_set_next(members_of(injector), &first))
        return;
    injector->nodes[first].has_mark = true;
    truth_note_mark(injector->history, first);
    for (uint32_t node = 0; node < injector->scenario->cluster.node_count; node++)
        truth_note_acceptance(injector->history, node, now.nanoseconds);
}
