/* The actions on addresses and impostors, and what an operator does about an identity that is
 * refused. */
#include "harness/faults/injector_internal.h"

#include "engine/cluster/peer_message.h"
#include "engine/node/core/core.h"
#include "sim/world_traffic.h"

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
    else if (impostor_stands_for(injector->impostor, node))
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

/* The old program would found a cluster of its own version, whose keyspaces promise less than those
 * of a scenario without `old_program`. A disk counts as empty until a cluster has confirmed it. */
static bool may_found_old_cluster(const struct injector *injector, uint32_t node) {
    return !scenario_has_old_program(injector->scenario) && !injector->history->truth.is_real &&
           node < injector->scenario->cluster.founder_count &&
           (injector->nodes[node].has_mark || !injector->nodes[node].is_confirmed ||
            world_disk_used(injector->world, node) == 0);
}

void injector_prepare_start(struct injector *injector, uint32_t node, struct node_config *config,
                            struct member_config *members) {
    injector_give_secrets(injector, node, config);
    injector->nodes[node].has_old_program &= !may_found_old_cluster(injector, node);
    config->protocol_newest = injector->nodes[node].has_old_program ? PEER_PROTOCOL_OLDEST : 0;
    config->release = injector_release_lines(injector, node);
    injector->nodes[node].was_outdated = false;
    injector_give_mark(injector, node, config);
    if (injector->mover == NULL)
        return;
    impostor_end_foreigner(injector->impostor);
    mover_read_file(injector->mover, config, members);
    mover_note_start(injector->mover, node, config);
}

/* --- disks of a former cluster ---------------------------------------------------------------- */

static struct known_identity *find_identity(const struct injector *injector, uint64_t value) {
    for (uint32_t i = 0; i < injector->identities.count; i++) {
        if (injector->identities.items[i].value == value)
            return &injector->identities.items[i];
    }
    return NULL;
}

/* An identity is noted when it is drawn: an old disk may first show it after a later one. */
void injector_note_identity(struct injector *injector, uint32_t node) {
    const struct cluster_id *id = &(*injector->nodes[node].running)->cluster_id;
    if (id->value == 0 || find_identity(injector, id->value) != NULL)
        return;
    injector->was_founded_again |= injector->identities.count > 0 || id->follows_restore;
    *LIST_ADD(&injector->identities) = (struct known_identity){.value = id->value};
}

static bool is_removed(const struct injector *injector, uint32_t node) {
    return node_set_has(injector->history->nodes_removed, node);
}

/* A removed node takes no part when the members draw a new identity. */
static bool may_be_outdated(const struct injector *injector, uint32_t node) {
    return injector->nodes[node].had_old_disk || is_removed(injector, node);
}

/* Returns the cluster's identity: the newest that a member has. 0: none. */
static uint64_t note_identities(struct injector *injector) {
    uint32_t count = injector->scenario->cluster.node_count;
    uint64_t values[SCENARIO_NODES_MAX];
    for (uint32_t node = 0; node < count; node++)
        values[node] = identity_of(injector, node);
    const struct known_identity *newest = NULL;
    for (uint32_t node = 0; node < count; node++) {
        const struct known_identity *known = find_identity(injector, values[node]);
        if (known != NULL && !is_removed(injector, node) && (newest == NULL || known > newest))
            newest = known;
    }
    for (uint32_t node = 0; newest != NULL && node < count; node++) {
        struct known_identity *known = find_identity(injector, values[node]);
        if (known != NULL && known != newest)
            known->is_on_old_disk |= may_be_outdated(injector, node);
    }
    return newest == NULL ? 0 : newest->value;
}

void injector_note_old_disks(struct injector *injector, const struct action *action) {
    (void)note_identities(injector);
    for (uint32_t node = 0; node < injector->scenario->cluster.node_count; node++) {
        if (action_has(action->kind, BRINGS_OLD_DISK))
            injector->nodes[node].had_old_disk |= host_set_has(&action->from, node);
    }
}

/* An old disk passes its identity on to the empty nodes that it meets. */
static bool is_refused(const struct injector *injector, uint32_t node, uint64_t present) {
    uint64_t identity = identity_of(injector, node);
    const struct known_identity *known = find_identity(injector, identity);
    return world_host_is_up(injector->world, node) && identity != present &&
           (may_be_outdated(injector, node) || (known != NULL && known->is_on_old_disk));
}

/* A cluster that has lost or restored all its disks is a new one, and refuses older disks: those
 * that were put back, and those of removed nodes, which cannot learn of their removal then. The log
 * tells the operator to empty them. All go at once, or an emptied node could take the former
 * identity again. Any other refusal stays, and the run does not converge. */
void injector_empty_refused_disks(struct injector *injector) {
    enum { PATIENCE_SECONDS = 10 }; /* enough to take the identity in a healed network */
    static const enum action_kind STEPS[] = {ACT_POWER, ACT_WIPE, ACT_START};
    struct instant now = world_now(injector->world);
    uint64_t present = note_identities(injector);
    bool may_act =
        present != 0 && injector->was_founded_again && injector->history->faults_active == 0;
    struct action action = {0};
    for (uint32_t node = 0; may_act && node < injector->scenario->cluster.node_count; node++) {
        if (is_refused(injector, node, present))
            host_set_add(&action.from, node);
    }
    if (host_set_count(&action.from) == 0)
        injector->refusals_since = now;
    if (!instant_reached(
            now, instant_after(injector->refusals_since, duration_of_seconds(PATIENCE_SECONDS))))
        return;
    for (size_t i = 0; i < sizeof STEPS / sizeof STEPS[0]; i++) {
        action.kind = STEPS[i];
        injector_apply(injector, &action);
        injector_note_aftermath(injector, &action);
    }
    for (uint32_t node = 0; node < injector->scenario->cluster.node_count; node++)
        injector->nodes[node].had_old_disk &= !host_set_has(&action.from, node);
    injector->refusals_since = now;
}
