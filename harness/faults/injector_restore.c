/* The actions CHECKPOINT, BACKUP and RESTORE. */
#include "harness/faults/injector_internal.h"

#include "harness/judge/truth/truth_witnesses.h"

/* A copy that is handed on after one node's checkpoint and before another's is in neither. */
static bool copies_are_settled(const struct injector *injector) {
    for (uint32_t i = 0; i < injector->scenario->cluster.node_count; i++) {
        if (!injector->keeps_no_hints(injector->nodes_context, i))
            return false;
    }
    return scenario_keys_stay(injector->scenario);
}

void injector_checkpoint(struct injector *injector, const struct action *action, uint32_t node) {
    (void)action;
    archivist_ask(injector->archivist, node, copies_are_settled(injector));
}

void injector_backup(struct injector *injector, const struct action *action, uint32_t node) {
    (void)action;
    if (!injector->history->truth.is_real)
        archivist_back_up(injector->archivist, node);
}

/* If no member that its checkpoint knows has kept its disk, the node takes all for restored. It
 * draws a new identity, and refuses those that have joined since. */
static bool splits_cluster(const struct injector *injector, const struct action *action,
                           uint32_t node) {
    const struct kept_checkpoint *kept = archivist_kept(injector->archivist, node);
    bool lacks_member = false;
    for (uint32_t i = 0; kept->exists && i < injector->scenario->cluster.node_count; i++) {
        bool is_known = node_set_has(kept->members, i);
        bool is_intact = !host_set_has(&action->from, i) && !injector->nodes[i].had_old_disk;
        if (!roll_needs(injector->roll, i))
            continue;
        if (is_known && is_intact)
            return false;
        lacks_member |= !is_known;
    }
    return lacks_member;
}

/* The manual lets a whole cluster be restored only from checkpoints of one map. A single node
 * learns the present map from the others. */
bool injector_restore_keeps_map(const struct injector *injector, const struct action *action) {
    bool all_are_current = true;
    for (uint32_t i = 0; injector->roll != NULL && i < injector->scenario->cluster.node_count;
         i++) {
        if (host_set_has(&action->from, i) && splits_cluster(injector, action, i))
            return false;
    }
    for (uint32_t i = 0; injector->roll != NULL && i < injector->scenario->cluster.node_count;
         i++) {
        const struct kept_checkpoint *kept = archivist_kept(injector->archivist, i);
        if (!roll_needs(injector->roll, i))
            continue;
        if (!host_set_has(&action->from, i))
            return true;
        all_are_current &= kept->exists && kept->map == injector->history->newest_map;
    }
    return all_are_current;
}

static void restore_node(struct injector *injector, uint32_t node) {
    const struct kept_checkpoint *kept = archivist_kept(injector->archivist, node);
    struct instant now = world_now(injector->world);
    replica_samples_forget(injector->samples, node, now);
    if (kept->exists)
        truth_note_restore(injector->history, node, kept->covers, now.nanoseconds);
    else
        truth_note_wipe(injector->history, node, now.nanoseconds);
    truth_witnesses_note_snapshot(injector->history, node);
    injector->history->figures[FIGURE_RESTORES] += kept->exists;
    injector->blank[node] = !kept->exists;
    injector->nodes[node].last_map = kept->exists ? kept->own_map : 0;
    world_restore_checkpoint(injector->world, node);
    injector->nodes[node].has_mark = false;
    injector->nodes[node].has_snapshot = injector->nodes[node].has_former_volume = false;
    archivist_forget(injector->archivist, node);
}

/* A disk that was swapped stays as it is, as with every fault that erases. */
void injector_restore(struct injector *injector, const struct action *action) {
    for (uint32_t i = 0; i < injector->scenario->cluster.node_count; i++) {
        if (host_set_has(&action->from, i) && injector->disk_of[i] == i)
            restore_node(injector, i);
    }
}
