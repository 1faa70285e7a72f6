/* Tells the ground truth what condition each node and link is in (uptime.h). */
#include "harness/faults/injector_internal.h"

#include "harness/judge/oracles/reachable_quorum.h"
#include "harness/judge/record/key_promises.h"
#include "harness/judge/truth/obstacles.h"
#include "harness/judge/truth/truth_consensus.h"
#include "harness/judge/truth/uptime.h"

/* A node that has stood still refuses writes for this long after its next step. */
enum { WAKING_MILLISECONDS = 250 };

static const struct scenario_cluster *settings_of(const struct injector *injector, uint32_t node) {
    const struct scenario_cluster *changed = injector->nodes[node].settings;
    return changed != NULL ? changed : &injector->scenario->cluster;
}

/* docs/topology.md: while nodes place keys by different files, either side may refuse clients. And
 * nothing is promised while a member lies. */
static bool is_misled(const struct injector *injector, uint32_t node) {
    bool is = false;
    for (uint32_t other = 0; !is && other < injector->scenario->cluster.node_count; other++) {
        const struct scenario_cluster *own = settings_of(injector, node);
        is |= injector->lies[other] || (own != settings_of(injector, other) &&
                                        !scenario_places_alike(own, settings_of(injector, other)));
    }
    return is;
}

bool injector_is_impaired(const struct injector *injector, uint32_t node) {
    const struct node_uptime *record = &injector->history->truth.uptime->nodes[node];
    return injector->paused[node] || injector->nodes[node].is_slowed ||
           injector->nodes[node].lacks_memory ||
           obstacle_of_node(injector->scenario, node, record->config,
                            world_disk(injector->world, node), record->disk_bytes) != NULL;
}

static bool may_any_be_misled(const struct injector *injector) {
    bool may = false;
    for (uint32_t node = 0; node < injector->scenario->cluster.node_count; node++)
        may |= injector->lies[node] || injector->nodes[node].settings != NULL;
    return may;
}

/* One that is given up, or that others do not reach, has counted for no quorum, even if it runs. */
static bool has_served(const struct history *history, uint32_t node, struct instant now) {
    const struct uptime *uptime = history->truth.uptime;
    bool has = uptime->nodes[node].spell.condition == CONDITION_WELL &&
               !node_set_has(truth_given_up(history), node);
    for (uint32_t other = 0; has && other < uptime->node_count; other++)
        has = uptime->nodes[other].spell.condition != CONDITION_WELL ||
              uptime->nodes[other].removed_at != UINT64_MAX ||
              uptime_contact(history, other, node, now.nanoseconds) == CONTACT_LINKED;
    return has;
}

static void grade_node(struct injector *injector, uint32_t node, bool may_be_misled) {
    struct node_uptime *record = &injector->history->truth.uptime->nodes[node];
    struct instant now = world_now(injector->world);
    if (node_set_has(injector->history->nodes_removed, node) != (record->removed_at != UINT64_MAX))
        record->removed_at = record->removed_at != UINT64_MAX           ? UINT64_MAX
                             : has_served(injector->history, node, now) ? 0
                                                                        : now.nanoseconds;
    record->config = &settings_of(injector, node)->node;
    if (record->is_still && !injector->paused[node])
        record->resumed_at = now.nanoseconds;
    record->is_still = injector->paused[node];
    record->lacks_memory = injector->nodes[node].lacks_memory;
    record->may_be_refused = injector->nodes[node].had_old_disk || injector->was_founded_again ||
                             record->removed_at != UINT64_MAX;
    bool ails = injector_is_impaired(injector, node) ||
                (may_be_misled && is_misled(injector, node)) || injector->meant_down[node] ||
                injector->nodes[node].was_told_to_stop;
    uptime_set_node(injector->history, node,
                    !world_host_is_up(injector->world, node) ? CONDITION_ABSENT
                    : ails                                   ? CONDITION_AILING
                                                             : CONDITION_WELL,
                    now);
}

void injector_grade_nodes(struct injector *injector) {
    bool may_be_misled = may_any_be_misled(injector);
    for (uint32_t node = 0; node < injector->scenario->cluster.node_count; node++)
        grade_node(injector, node, may_be_misled);
}

static enum condition condition_of(struct injector *injector, uint32_t from, uint32_t to) {
    const struct link_settings *link = world_link(injector->world, from, to);
    uint32_t node = from < to ? from : to;
    if (link->blocked)
        return CONDITION_ABSENT;
    return obstacle_of_link(link, injector_configured_link(injector->scenario, from, to),
                            &settings_of(injector, node)->node) != NULL
               ? CONDITION_AILING
               : CONDITION_WELL;
}

static void grade_link(struct injector *injector, uint32_t host, uint32_t node) {
    struct uptime *uptime = injector->history->truth.uptime;
    enum condition forth = condition_of(injector, host, node);
    enum condition back = condition_of(injector, node, host);
    enum condition condition = forth < back ? forth : back;
    if (condition == CONDITION_ABSENT && forth != back)
        condition = CONDITION_ONE_WAY;
    bool has_moved = injector->nodes[node].has_moved ||
                     (host < uptime->node_count && injector->nodes[host].has_moved);
    if (condition == CONDITION_WELL && has_moved && injector->was_moving)
        condition = CONDITION_AILING;
    uptime_set_link(uptime, host, node, condition, world_now(injector->world));
}

static uint32_t count_hosts(const struct injector *injector) {
    return injector->scenario->cluster.node_count + scenario_client_count(injector->scenario);
}

void injector_grade_links(struct injector *injector) {
    injector->was_moving = injector->mover != NULL && mover_is_busy(injector->mover);
    for (uint32_t node = 0; node < injector->scenario->cluster.node_count; node++) {
        for (uint32_t host = node + 1; host < count_hosts(injector); host++)
            grade_link(injector, host, node);
    }
}

/* --- actions ---------------------------------------------------------------------------------- */

static void disturb_links(struct injector *injector, const struct action *action, uint64_t until) {
    for (uint32_t node = 0; node < injector->scenario->cluster.node_count; node++) {
        for (uint32_t host = node + 1; host < count_hosts(injector); host++) {
            if ((host_set_has(&action->from, node) && host_set_has(&action->to, host)) ||
                (host_set_has(&action->from, host) && host_set_has(&action->to, node)))
                uptime_disturb_link(injector->history->truth.uptime, host, node, until);
        }
    }
}

/* A node notices that it stood still if a step comes half of request_timeout late, or its wall
 * clock has leapt as far. An idle node takes a step four times in each request_timeout. */
static uint64_t waking_time(const struct injector *injector, uint32_t node, uint64_t stood_for) {
    uint64_t timeout = settings_of(injector, node)->node.request_timeout.nanoseconds;
    return stood_for < timeout / 4
               ? 0
               : timeout / 4 + duration_of_milliseconds(WAKING_MILLISECONDS).nanoseconds;
}

static uint64_t standstill_by(const struct injector *injector, const struct action *action,
                              uint32_t node) {
    if (action->kind == ACT_RESUME)
        return duration_between(injector->nodes[node].paused_at, world_now(injector->world))
            .nanoseconds;
    if (action->kind == ACT_CLOCK_STEP && action->milliseconds > 0)
        return duration_of_milliseconds((uint64_t)action->milliseconds).nanoseconds;
    return action->kind == ACT_UNFREEZE || action->kind == ACT_STEP_COST_BACK ? UINT64_MAX : 0;
}

static void disturb_node(struct injector *injector, const struct action *action, uint32_t node,
                         uint64_t until) {
    struct uptime *uptime = injector->history->truth.uptime;
    uint64_t waking = waking_time(injector, node, standstill_by(injector, action, node));
    if (waking == 0 && (action->kind == ACT_CLOCK_STEP || action->kind == ACT_FREEZE))
        return;
    uint64_t now = world_now(injector->world).nanoseconds;
    bool drains = action->kind == ACT_STOP && cluster_was_undisturbed(injector->history, node, now);
    uptime_disturb_node(uptime, node, until + waking);
    uptime->nodes[node].drains_since = drains ? now : 0;
    if (until > uptime->nodes[node].impaired_until)
        uptime->nodes[node].impaired_until = until;
    injector->nodes[node].has_moved |= action->kind == ACT_MOVE || action->kind == ACT_READDRESS;
    if (action->kind != ACT_SETTINGS)
        return;
    if (!scenario_places_alike(settings_of(injector, node), action->settings->cluster)) {
        uptime->nodes[node].has_settled = false;
        uptime->nodes[node].has_other_files = true;
    }
    uptime->nodes[node].replanned_at = world_now(injector->world).nanoseconds;
    uptime->nodes[node].is_slow =
        obstacle_of_timeout(injector->scenario, node, &action->settings->cluster->node) != NULL;
    injector->nodes[node].settings = action->settings->cluster;
}

void injector_note_disturbance(struct injector *injector, const struct action *action,
                               uint64_t until) {
    bool is_of_links = action_has(action->kind, ON_LINKS);
    if (action->kind == ACT_SETTINGS)
        truth_consensus_note_file(injector->history, action->settings->cluster,
                                  world_now(injector->world).nanoseconds);
    if (action->kind == ACT_SETTINGS || action->kind == ACT_KEYSPACES)
        promises_note_settings(injector->history, action->settings->cluster,
                               world_now(injector->world));
    if (action->kind == ACT_CUT || action->kind == ACT_LINK_BACK)
        disturb_links(injector, action, until);
    for (uint32_t node = 0; node < injector->scenario->cluster.node_count; node++) {
        if (!is_of_links && !action_has(action->kind, IS_PLANNED) &&
            host_set_has(&action->from, node))
            disturb_node(injector, action, node, until);
    }
    injector_grade_nodes(injector);
    if (is_of_links || injector->mover != NULL)
        injector_grade_links(injector);
}

/* No action says which faults have ended here, so it counts as a disturbance of every node. */
void injector_note_end_of_faults(struct injector *injector) {
    uint64_t until = injector_aftermath_end(injector).nanoseconds;
    for (uint32_t node = 0;
         injector->history->faults_active > 0 && node < injector->scenario->cluster.node_count;
         node++)
        uptime_disturb_node(injector->history->truth.uptime, node,
                            until + waking_time(injector, node, UINT64_MAX));
    injector_grade_nodes(injector);
    injector_grade_links(injector);
}
