/* The fault `procedures`: an operator's history. Procedures of docs/runbook.md, topology.md and
 * upgrade.md follow each other. Most end with the wait that the manual asks for, and some do not.
 * Each step becomes an ordinary fault, so that `shrink` can write the history out. */
#include "harness/faults/schedule_internal.h"

#include "engine/base/min_max.h"

enum { PROCEDURES_MIN = 5, PROCEDURES_MAX = 20, HASTY_ONE_IN = 6, MEMBERS_MIN = 3 };
/* Times are in beats of `suspect_after`, so that a history fits the cluster's timers. */
enum { PATIENCE_BEATS = 20, OUTAGE_BEATS = 8, BEATS_PER_PROCEDURE = 8 };

struct operator_plan {
    struct planner *planner;
    const struct scenario_cluster *cluster;
    const struct scenario_fault *fault;
    uint64_t now, beat;
    struct host_set members, spares, outdated, checkpointed, copied;
    bool must_raise_version;
};

static bool one_in(const struct operator_plan *plan, uint32_t count) {
    return prng_below(plan->planner->prng, count) == 0;
}

static uint64_t up_to(const struct operator_plan *plan, uint32_t beats) {
    return prng_between(plan->planner->prng, 1 + plan->beat / 16, 1 + beats * plan->beat);
}

/* Takes so many random nodes out of the set, or all that it has. */
static struct host_set take(const struct operator_plan *plan, struct host_set *from,
                            uint32_t count) {
    uint32_t order[SCENARIO_NODES_MAX];
    struct host_set taken = {0};
    name_set_shuffle(plan->planner->scenario, plan->planner->prng, order);
    for (uint32_t i = 0; i < plan->cluster->node_count && host_set_count(&taken) < count; i++) {
        if (!host_set_has(from, order[i]))
            continue;
        host_set_remove(from, order[i]);
        host_set_add(&taken, order[i]);
    }
    return taken;
}

static struct host_set pick(const struct operator_plan *plan, uint32_t count) {
    struct host_set members = plan->members;
    return take(plan, &members, count);
}

static void include(struct host_set *set, struct host_set more) {
    for (uint32_t i = 0; i < HOST_SET_WORDS; i++)
        set->words[i] |= more.words[i];
}

static void exclude(struct host_set *set, struct host_set less) {
    for (uint32_t i = 0; i < HOST_SET_WORDS; i++)
        set->words[i] &= ~less.words[i];
}

/* --- steps ------------------------------------------------------------------------------------ */

static struct fault_instance begin(struct operator_plan *plan, enum fault_kind kind,
                                   uint64_t lasting) {
    struct fault_instance step = planner_begin(plan->planner, plan->fault, ++plan->now, lasting);
    step.kind = kind;
    return step;
}

static void act(struct operator_plan *plan, enum fault_kind kind, struct host_set nodes,
                uint64_t lasting) {
    struct fault_instance step = begin(plan, kind, lasting);
    planner_do_kind(plan->planner, &step, kind, &nodes);
    plan->now += lasting;
}

/* A short outage of so many nodes, which it takes out of the set. The draws are statements of their
 * own, because compilers evaluate arguments in different orders. */
static void interrupt(struct operator_plan *plan, enum fault_kind kind, struct host_set *from,
                      uint32_t count) {
    uint64_t lasting = up_to(plan, 1);
    act(plan, kind, take(plan, from, count), lasting);
}

static void order(struct operator_plan *plan, enum fault_kind kind, enum action_kind what,
                  struct host_set from, struct host_set to) {
    struct fault_instance step = begin(plan, kind, 0);
    struct action *action = planner_add(plan->planner, &step, step.at, what);
    action->from = from;
    action->to = to;
}

/* The history goes on while these nodes are down. */
static void crash(struct operator_plan *plan, struct host_set nodes, uint64_t lasting) {
    struct fault_instance step = begin(plan, FAULT_CRASH, lasting);
    planner_do(plan->planner, &step, &nodes,
               plan->fault->how == OUTAGE_POWER ? ACT_POWER : ACT_KILL);
}

static void await_health(struct operator_plan *plan) {
    struct fault_instance step = begin(plan, FAULT_AWAIT_HEALTH, PATIENCE_BEATS * plan->beat);
    plan_await_health(plan->planner, &step);
}

static void mostly_await_health(struct operator_plan *plan) {
    plan->now += up_to(plan, 1);
    if (!one_in(plan, HASTY_ONE_IN))
        await_health(plan);
}

/* Long enough for writes, and for the members to hear of them. */
static void let_clients_work(struct operator_plan *plan) {
    plan->now += plan->beat + up_to(plan, 5);
}

static void take_snapshots(struct operator_plan *plan, struct host_set nodes) {
    include(&plan->copied, nodes);
    if (one_in(plan, 4))
        interrupt(plan, FAULT_DISK_SNAPSHOT, &nodes, SCENARIO_NODES_MAX);
    else
        act(plan, FAULT_LIVE_SNAPSHOT, nodes, 0);
}

static void in_turn(struct operator_plan *plan, enum fault_kind kind, struct host_set nodes) {
    for (bool is_first = true; host_set_count(&nodes) > 0; is_first = false) {
        if (!is_first)
            mostly_await_health(plan);
        interrupt(plan, kind, &nodes, 1);
    }
}

/* The nodes run on other disks, until theirs return. Returns when the first one does. */
static uint64_t change_volumes(struct operator_plan *plan, enum fault_kind kind,
                               struct host_set nodes, uint64_t period) {
    uint64_t lasting = 2 * plan->beat + up_to(plan, 4);
    struct fault_instance step = begin(plan, kind, lasting);
    (kind == FAULT_DISK_ABSENT ? planner_unmount : planner_mix_up)(
        plan->planner, &step, nodes, (struct value_range){period, period});
    include(&plan->copied, nodes);
    plan->now = step.until + (host_set_count(&nodes) - 1) * period;
    return step.until;
}

/* --- procedures. Each returns false if the cluster is not in a state for it. ------------------ */

static bool restart_node(struct operator_plan *plan) {
    struct host_set members = plan->members;
    interrupt(plan, FAULT_STOP, &members, 1);
    return true;
}

/* Takes `health` at its word that one more node may fail. */
static bool fail_one_node(struct operator_plan *plan) {
    await_health(plan);
    crash(plan, pick(plan, 1), OUTAGE_BEATS * plan->beat);
    plan->now += OUTAGE_BEATS * plan->beat;
    return true;
}

static bool reboot_all_but_one_late(struct operator_plan *plan) {
    struct host_set early = plan->members, late = take(plan, &early, 1);
    if (host_set_count(&early) == 0)
        return false;
    crash(plan, late, OUTAGE_BEATS * plan->beat);
    crash(plan, early, up_to(plan, 1));
    plan->now += OUTAGE_BEATS * plan->beat;
    return true;
}

static bool replace_disks_in_turn(struct operator_plan *plan) {
    in_turn(plan, FAULT_DISK_WIPE, pick(plan, 1 + prng_below(plan->planner->prng, 3)));
    return true;
}

static bool lose_two_disks(struct operator_plan *plan) {
    if (host_set_count(&plan->members) < MEMBERS_MIN)
        return false;
    struct host_set members = plan->members;
    interrupt(plan, FAULT_DISK_WIPE, &members, 2);
    return true;
}

/* Sometimes one other node misses the last writes before a disk returns, and a second one is down
 * afterwards. Then only the disk could hide that those writes exist. */
static bool forget_volumes(struct operator_plan *plan) {
    struct host_set others = plan->members;
    if (host_set_count(&others) < MEMBERS_MIN)
        return false;
    struct host_set nodes = take(plan, &others, one_in(plan, 3) ? 2 : 1);
    uint64_t period = up_to(plan, 3), back = change_volumes(plan, FAULT_DISK_ABSENT, nodes, period);
    if (host_set_count(&nodes) == 1 && one_in(plan, 2)) {
        plan->now = back - 2 * plan->beat;
        crash(plan, take(plan, &others, 1), 2 * plan->beat);
        plan->now = back;
        crash(plan, take(plan, &others, 1), period);
    }
    plan->now = back + period;
    return true;
}

/* Mostly the disks return. Otherwise the operator founds the cluster anew. */
static bool lose_all_volumes(struct operator_plan *plan) {
    struct host_set members = plan->members;
    if (one_in(plan, 4)) {
        interrupt(plan, FAULT_DISK_WIPE, &members, SCENARIO_NODES_MAX);
        plan->copied = plan->checkpointed = (struct host_set){0};
        return true;
    }
    uint64_t period = up_to(plan, 2);
    (void)change_volumes(plan, FAULT_DISK_ABSENT, members, period);
    return true;
}

/* The nodes have got new disks. Their former ones are mounted by mistake, and then the new ones. */
static bool mount_former_volumes(struct operator_plan *plan) {
    if (host_set_count(&plan->members) < MEMBERS_MIN)
        return false;
    struct host_set nodes = pick(plan, one_in(plan, 3) ? 1 : 2);
    take_snapshots(plan, nodes);
    in_turn(plan, FAULT_DISK_WIPE, nodes);
    mostly_await_health(plan);
    let_clients_work(plan);
    uint64_t period = up_to(plan, 2);
    (void)change_volumes(plan, FAULT_DISK_MIXUP, nodes, period);
    return true;
}

/* Sometimes another node misses the writes since the snapshot, and returns with the rollback.
 * Sometimes the rest restart before it, so that only their disks remember those writes. */
static bool roll_back_nodes(struct operator_plan *plan) {
    struct host_set others = plan->members;
    if (host_set_count(&others) < MEMBERS_MIN)
        return false;
    struct host_set nodes = take(plan, &others, one_in(plan, 3) ? 2 : 1);
    take_snapshots(plan, nodes);
    uint64_t writes_for = 2 * plan->beat + up_to(plan, 6), begun = plan->now;
    uint64_t restart_for = one_in(plan, 3) ? 2 * plan->beat : 0;
    if (host_set_count(&nodes) == 1 && one_in(plan, 2)) {
        uint64_t lasting = writes_for + restart_for + up_to(plan, 1);
        crash(plan, take(plan, &others, 1), lasting);
    }
    plan->now = begun + writes_for;
    if (restart_for != 0 && one_in(plan, 2))
        crash(plan, others, up_to(plan, 1));
    else if (restart_for != 0)
        interrupt(plan, FAULT_STOP, &others, SCENARIO_NODES_MAX);
    plan->now = max_u64(plan->now, begun + writes_for + restart_for);
    interrupt(plan, FAULT_DISK_ROLLBACK, &nodes, SCENARIO_NODES_MAX);
    return true;
}

/* Whatever an earlier procedure has left as a node's snapshot. */
static bool roll_back_far(struct operator_plan *plan) {
    struct host_set nodes = plan->copied, gone = plan->copied;
    exclude(&gone, plan->members);
    exclude(&nodes, gone);
    if (host_set_count(&nodes) == 0)
        return false;
    interrupt(plan, FAULT_DISK_ROLLBACK, &nodes, 1);
    return true;
}

/* The operator accepts a report after three seconds, and the second loss comes at about that time.
 * One disk is enough for a report in a keyspace with one replica. */
static bool lose_disks_during_acceptance(struct operator_plan *plan) {
    struct host_set members = plan->members;
    if (host_set_count(&members) < MEMBERS_MIN)
        return false;
    interrupt(plan, FAULT_DISK_WIPE, &members, one_in(plan, 3) ? 2 : 1);
    plan->now += prng_between(plan->planner->prng, duration_of_seconds(2).nanoseconds,
                              duration_of_milliseconds(3200).nanoseconds);
    interrupt(plan, FAULT_DISK_WIPE, &members, 2);
    return true;
}

static void join(struct operator_plan *plan, struct host_set node) {
    act(plan, FAULT_JOIN, node, 0);
    include(&plan->members, node);
}

static bool add_node(struct operator_plan *plan) {
    if (host_set_count(&plan->spares) == 0)
        return false;
    struct host_set node = take(plan, &plan->spares, 1);
    if (!one_in(plan, 3)) {
        join(plan, node);
        return true;
    }
    order(plan, FAULT_REPLACE, ACT_REPLACE, take(plan, &plan->members, 1), node);
    include(&plan->members, node);
    return true;
}

static bool remove_node(struct operator_plan *plan) {
    if (host_set_count(&plan->members) <= MEMBERS_MIN)
        return false;
    enum fault_kind kind = one_in(plan, 3) ? FAULT_LOSE : FAULT_LEAVE;
    act(plan, kind, take(plan, &plan->members, 1), 0);
    return true;
}

static bool change_weight(struct operator_plan *plan) {
    act(plan, FAULT_REWEIGH, pick(plan, 1), 0);
    return true;
}

static bool change_rack(struct operator_plan *plan) {
    struct host_set others = plan->members, node = take(plan, &others, 1);
    if (plan->cluster->nodes[0].rack[0] == 0 || host_set_count(&others) == 0)
        return false;
    order(plan, FAULT_PLACE, ACT_PLACE, node, take(plan, &others, 1));
    return true;
}

/* An upgrade takes several turns, so that other procedures come between its steps. */
static bool go_on_upgrading(struct operator_plan *plan) {
    if (!plan->must_raise_version)
        return false;
    if (host_set_count(&plan->outdated) == 0) {
        order(plan, FAULT_RAISE_VERSION, ACT_RAISE_VERSION, plan->outdated, plan->outdated);
        plan->must_raise_version = false;
    }
    while (host_set_count(&plan->outdated) > 0) {
        interrupt(plan, FAULT_UPGRADE, &plan->outdated, 1);
        if (one_in(plan, 6))
            break;
        mostly_await_health(plan);
    }
    return true;
}

static bool back_up(struct operator_plan *plan) {
    act(plan, FAULT_BACKUP, pick(plan, 1), 0);
    return true;
}

/* A restore uses the node's snapshot up. */
static void restore(struct operator_plan *plan, struct host_set node, uint64_t lasting) {
    exclude(&plan->checkpointed, node);
    exclude(&plan->copied, node);
    act(plan, FAULT_RESTORE, node, lasting);
}

static bool save_or_restore_node(struct operator_plan *plan) {
    if (host_set_count(&plan->checkpointed) > 0) {
        restore(plan, plan->checkpointed, up_to(plan, 1));
        return true;
    }
    plan->checkpointed = pick(plan, 1);
    act(plan, FAULT_CHECKPOINT, plan->checkpointed, 0);
    return true;
}

/* Another disk is lost before the restored node has caught up. Sometimes a third node has missed
 * the writes since the backup, so that they are gone. */
static bool restore_and_lose_disk(struct operator_plan *plan) {
    struct host_set others = plan->members;
    if (host_set_count(&others) < MEMBERS_MIN)
        return false;
    struct host_set node = take(plan, &others, 1);
    act(plan, FAULT_CHECKPOINT, node, 0);
    let_clients_work(plan);
    if (one_in(plan, 2)) {
        crash(plan, take(plan, &others, 1), 3 * plan->beat);
        plan->now += 2 * plan->beat;
    }
    uint64_t begun = plan->now, lasting = up_to(plan, 1);
    restore(plan, node, lasting);
    plan->now = begun + prng_below_u64(plan->planner->prng, lasting + plan->beat / 8);
    interrupt(plan, FAULT_DISK_WIPE, &others, 1);
    plan->now = max_u64(plan->now, begun + lasting);
    return true;
}

/* Volumes are given up for lost, their keys move, and then they turn up again. Without a node to
 * join, few keys move. */
static bool find_volumes_late(struct operator_plan *plan) {
    if (host_set_count(&plan->members) < MEMBERS_MIN ||
        (host_set_count(&plan->spares) == 0 && !one_in(plan, 4)))
        return false;
    struct host_set nodes = pick(plan, 1 + prng_below(plan->planner->prng, 2)), lost = nodes;
    take_snapshots(plan, nodes);
    interrupt(plan, FAULT_DISK_WIPE, &lost, SCENARIO_NODES_MAX);
    await_health(plan);
    if (host_set_count(&plan->spares) > 0)
        join(plan, take(plan, &plan->spares, 1));
    else
        (void)change_weight(plan);
    plan->now += plan->beat;
    await_health(plan);
    mostly_await_health(plan);
    in_turn(plan, FAULT_DISK_ROLLBACK, nodes);
    return true;
}

static const struct {
    bool (*plan)(struct operator_plan *plan);
    uint32_t weight;
} PROCEDURES[] = {
    {restart_node, 2},
    {fail_one_node, 1},
    {reboot_all_but_one_late, 1},
    {replace_disks_in_turn, 3},
    {lose_two_disks, 1},
    {forget_volumes, 3},
    {lose_all_volumes, 1},
    {mount_former_volumes, 1},
    {roll_back_nodes, 4},
    {roll_back_far, 1},
    {lose_disks_during_acceptance, 1},
    {add_node, 2},
    {remove_node, 2},
    {change_weight, 1},
    {change_rack, 2},
    {go_on_upgrading, 15},
    {back_up, 1},
    {save_or_restore_node, 2},
    {restore_and_lose_disk, 2},
    {find_volumes_late, 3},
};

static bool try_procedure(struct operator_plan *plan) {
    uint32_t chosen = 0, total = 0;
    for (uint32_t i = 0; i < sizeof PROCEDURES / sizeof *PROCEDURES; i++) {
        total += PROCEDURES[i].weight;
        if (prng_below(plan->planner->prng, total) < PROCEDURES[i].weight)
            chosen = i;
    }
    return PROCEDURES[chosen].plan(plan);
}

void plan_procedures(struct planner *planner, const struct fault_instance *instance) {
    const struct scenario_cluster *cluster = &planner->scenario->cluster;
    struct operator_plan plan = {.planner = planner,
                                 .cluster = cluster,
                                 .fault = instance->fault,
                                 .now = instance->at,
                                 .beat = 1 + cluster->node.suspect_after_min.nanoseconds};
    for (uint32_t node = 0; node < cluster->node_count; node++) {
        host_set_add(node < cluster->founder_count ? &plan.members : &plan.spares, node);
        if (cluster->nodes[node].old_program)
            host_set_add(&plan.outdated, node);
    }
    plan.must_raise_version = host_set_count(&plan.outdated) > 0;
    uint64_t end = planner->scenario->duration.nanoseconds;
    end = instance->until == 0 ? end : min_u64(end, instance->until);
    uint64_t room = (end - min_u64(end, instance->at)) / (BEATS_PER_PROCEDURE * plan.beat);
    for (uint64_t left = min_u64(max_u64(room, PROCEDURES_MIN), PROCEDURES_MAX);
         left > 0 && plan.now < end;) {
        if (!try_procedure(&plan))
            continue;
        mostly_await_health(&plan);
        left--;
    }
}
