/* The actions on addresses and impostors, and what an operator does about an identity that is
 * refused. */
#include "harness/faults/injector_internal.h"

#include "engine/cluster/peer_message.h"

void injector_meet_node(struct injector *injector, uint32_t node, const struct node_config *config,
                        struct node *const *running) {
    injector->nodes[node].config = config;
    injector->nodes[node].running = running;
}

void injector_identity_hosts(struct injector *injector, uint32_t impostor_host,
                             struct program *mover, struct program *impostor) {
    injector->mover = mover_create(injector);
    injector->impostor = impostor_create(injector, impostor_host);
    *mover = mover_program(injector->mover);
    *impostor = impostor_program(injector->impostor);
}

/* 0: it is down, or has none. */
static uint64_t identity_of(const struct injector *injector, uint32_t node) {
    struct node_figures figures = {0};
    const struct node *running = *injector->nodes[node].running;
    if (running != NULL && node_phase(running) == NODE_SERVING)
        node_figures(running, &figures);
    return figures.cluster_id;
}

/* --- actions ---------------------------------------------------------------------------------- */

void injector_move(struct injector *injector, const struct action *action, uint32_t node) {
    if (injector->roll != NULL && !roll_needs(injector->roll, node))
        return;
    impostor_end_foreigner(injector->impostor);
    mover_move(injector->mover, node, action->kind == ACT_MOVE);
    injector->history->figures[FIGURE_ADDRESS_CHANGES]++;
}

void injector_copy(struct injector *injector, const struct action *action, uint32_t node) {
    if (action->kind == ACT_COPY)
        impostor_start_copy(injector->impostor, node);
    else
        impostor_end_copy(injector->impostor);
}

/* A node without an identity takes that of whoever is at a member's address and has its own on
 * record: docs/guarantees.md. So the foreigner comes only while all have one, and goes before any
 * node starts. */
void injector_other_cluster(struct injector *injector, const struct action *action, uint32_t node) {
    (void)action;
    for (uint32_t i = 0; i < injector->scenario->cluster.node_count; i++) {
        if (world_host_is_up(injector->world, i) && identity_of(injector, i) == 0)
            return;
    }
    if (node < injector->scenario->cluster.founder_count)
        impostor_start_foreigner(injector->impostor, node);
}

void injector_prepare_start(struct injector *injector, uint32_t node, struct node_config *config,
                            struct member_config *members) {
    injector_give_secrets(injector, node, config);
    config->protocol_newest = injector->nodes[node].has_old_program ? PEER_PROTOCOL_OLDEST : 0;
    injector->nodes[node].was_outdated = false;
    if (injector->mover == NULL)
        return;
    impostor_end_foreigner(injector->impostor);
    mover_read_file(injector->mover, config, members);
    mover_note_start(injector->mover, node, config);
}

/* --- disks of a former cluster ---------------------------------------------------------------- */

static void note_identities(struct injector *injector) {
    for (uint32_t node = 0; node < injector->scenario->cluster.node_count; node++) {
        uint64_t identity = identity_of(injector, node);
        bool is_new = identity != 0;
        for (uint32_t i = 0; i < injector->identities.count; i++)
            is_new &= injector->identities.items[i] != identity;
        if (is_new)
            *LIST_ADD(&injector->identities) = identity;
    }
}

void injector_note_old_disks(struct injector *injector, const struct action *action) {
    note_identities(injector);
    for (uint32_t node = 0; node < injector->scenario->cluster.node_count; node++) {
        if (action->kind == ACT_ROLLBACK || action->kind == ACT_RESTORE)
            injector->nodes[node].had_old_disk |= host_set_has(&action->from, node);
    }
}

/* In a healed network it has had time enough to take the newest identity. */
static bool is_refused(struct injector *injector, uint32_t node) {
    enum { PATIENCE_SECONDS = 10 };
    struct instant now = world_now(injector->world), *since = &injector->nodes[node].fitted_at;
    uint64_t newest = injector->identities.items[injector->identities.count - 1];
    bool may_be_outdated =
        injector->nodes[node].had_old_disk || (injector->history->nodes_removed >> node & 1) != 0;
    if (!may_be_outdated || injector->history->faults_active > 0 ||
        !world_host_is_up(injector->world, node) || identity_of(injector, node) == newest)
        *since = now;
    return instant_reached(now, instant_after(*since, duration_of_seconds(PATIENCE_SECONDS)));
}

/* A cluster that has lost or restored all its disks is a new one, and refuses older disks: those
 * that were put back, and those of removed nodes, which cannot learn of their removal then. The log
 * tells the operator to empty them. Any other refusal stays, and the run does not converge. */
bool injector_empty_refused_disks(struct injector *injector) {
    static const enum action_kind STEPS[] = {ACT_POWER, ACT_WIPE, ACT_START};
    bool has_emptied = false;
    note_identities(injector);
    for (uint32_t node = 0; node < injector->scenario->cluster.node_count; node++) {
        if (injector->identities.count < 2 || !is_refused(injector, node))
            continue;
        for (size_t i = 0; i < sizeof STEPS / sizeof STEPS[0]; i++) {
            struct action action = {.kind = STEPS[i]};
            host_set_add(&action.from, node);
            injector_apply(injector, &action);
        }
        injector->nodes[node].had_old_disk = false;
        has_emptied = true;
    }
    return has_emptied;
}
