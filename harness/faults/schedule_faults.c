#include "harness/faults/schedule_internal.h"

enum { BACK_AFTER_MILLISECONDS = 1000, HEALTH_PATIENCE_MILLISECONDS = 60000 };

/* A node has no link to itself, though it is one of `all`. */
static struct host_set without_itself(const struct host_set *to, const struct host_set *from) {
    struct host_set others = *to;
    if (host_set_count(from) == 1) {
        for (uint32_t i = 0; i < HOST_SET_WORDS; i++)
            others.words[i] &= ~from->words[i];
    }
    return others;
}

static void block(struct planner *planner, const struct fault_instance *instance, uint64_t at,
                  const struct host_set *from, const struct host_set *all, bool one_way) {
    struct host_set others = without_itself(all, from), *to = &others;
    if (host_set_count(from) == 0 || host_set_count(to) == 0)
        return;
    struct action *there = planner_add(planner, instance, at, ACT_BLOCK);
    there->from = *from;
    there->to = *to;
    if (one_way)
        return;
    struct action *back = planner_add(planner, instance, at, ACT_BLOCK);
    back->from = *to;
    back->to = *from;
}

/* In a small cluster a partition may have nobody on one side. */
static bool has_blocked(const struct planner *planner, const struct fault_instance *instance) {
    const struct schedule *schedule = planner->schedule;
    const struct action *last = schedule->count == 0 ? NULL : &schedule->items[schedule->count - 1];
    return last != NULL && last->fault == instance->number && last->kind == ACT_BLOCK;
}

static void unblock_at_end(struct planner *planner, const struct fault_instance *instance) {
    if (instance->until != 0 && has_blocked(planner, instance))
        planner_add(planner, instance, instance->until, ACT_UNBLOCK);
}

void planner_do(struct planner *planner, const struct fault_instance *instance,
                const struct host_set *hosts, enum action_kind kind) {
    planner_add(planner, instance, instance->at, kind)->from = *hosts;
    if (instance->until != 0 && action_undo(kind) != ACT_NONE)
        planner_add(planner, instance, instance->until, action_undo(kind))->from = *hosts;
}

static void do_while_down(struct planner *planner, const struct fault_instance *instance,
                          const struct host_set *hosts, enum action_kind what) {
    uint64_t back =
        instance->until != 0
            ? instance->until
            : instance->at + duration_of_milliseconds(BACK_AFTER_MILLISECONDS).nanoseconds;
    enum action_kind end = action_has(what, AFTER_STOP)   ? ACT_STOP
                           : action_has(what, AFTER_KILL) ? ACT_KILL
                                                          : ACT_POWER;
    planner_add(planner, instance, instance->at, end)->from = *hosts;
    planner_add(planner, instance, instance->at, what)->from = *hosts;
    planner_add(planner, instance, back, ACT_START)->from = *hosts;
}

static enum action_kind end_of_process(const struct scenario_fault *fault) {
    return fault->stops ? ACT_STOP : fault->how == OUTAGE_POWER ? ACT_POWER : ACT_KILL;
}

/* The settings stay, so nothing undoes them. */
static void plan_settings(struct planner *planner, const struct fault_instance *instance) {
    struct host_set hosts = planner_hosts(planner, instance->fault->nodes);
    uint64_t back =
        instance->until != 0
            ? instance->until
            : instance->at + duration_of_milliseconds(BACK_AFTER_MILLISECONDS).nanoseconds;
    planner_add(planner, instance, instance->at, end_of_process(instance->fault))->from = hosts;
    planner_add(planner, instance, back, ACT_SETTINGS)->from = hosts;
    planner_add(planner, instance, back, ACT_START)->from = hosts;
}

static struct host_set nodes_outside(const struct planner *planner, const struct host_set *sets,
                                     uint32_t count) {
    struct host_set rest = {0};
    for (uint32_t i = 0; i < planner->scenario->cluster.node_count; i++) {
        bool named = false;
        for (uint32_t j = 0; j < count; j++)
            named |= host_set_has(&sets[j], i);
        if (!named)
            host_set_add(&rest, i);
    }
    return rest;
}

/* A client that no side names goes with its data centre, if that is all on one. */
static void add_residents(const struct scenario *scenario, struct host_set *sides, uint32_t count) {
    uint32_t nodes = scenario->cluster.node_count;
    for (uint32_t i = 0; i < scenario_client_count(scenario); i++) {
        const char *home = scenario_datacentre_of(scenario, i);
        bool is_placed = home == NULL || scenario_group_of(scenario, i)->audits;
        for (uint32_t side = 0; side < count; side++)
            is_placed |= host_set_has(&sides[side], nodes + i);
        for (uint32_t side = 0; side < count && !is_placed; side++) {
            is_placed = true;
            for (uint32_t node = 0; node < nodes; node++)
                is_placed &= host_set_has(&sides[side], node) ||
                             strcmp(scenario->cluster.nodes[node].datacentre, home) != 0;
            if (is_placed)
                host_set_add(&sides[side], nodes + i);
        }
    }
}

void planner_block(struct planner *planner, const struct fault_instance *instance, uint64_t at,
                   const struct host_set *from, const struct host_set *all, bool one_way) {
    struct host_set sides[] = {*from, without_itself(all, from)};
    add_residents(planner->scenario, sides, 2);
    block(planner, instance, at, &sides[0], &sides[1], one_way);
}

static void expand_groups(struct planner *planner, const struct fault_instance *instance) {
    const struct scenario_fault *fault = instance->fault;
    struct host_set sets[SCENARIO_PARTITION_GROUPS_MAX];
    for (uint32_t i = 0; i < fault->group_count; i++)
        sets[i] = planner_hosts(planner, fault->groups[i]);
    struct host_set rest = nodes_outside(planner, sets, fault->group_count);
    for (uint32_t i = 0; i < fault->group_count; i++) {
        for (uint32_t j = 0; sets[i].rest && j < HOST_SET_WORDS; j++)
            sets[i].words[j] |= rest.words[j];
    }
    add_residents(planner->scenario, sets, fault->group_count);
    for (uint32_t i = 0; i < fault->group_count; i++) {
        for (uint32_t j = i + 1; j < fault->group_count; j++) {
            if (!fault->one_way || i == 0)
                block(planner, instance, instance->at, &sets[i], &sets[j], fault->one_way);
        }
    }
}

/* Two halves that only the first node of the shuffled order sees both of. */
static void expand_bridge(struct planner *planner, const struct fault_instance *instance) {
    uint32_t count = planner->scenario->cluster.node_count;
    uint32_t order[SCENARIO_NODES_MAX];
    struct host_set halves[2] = {0};
    name_set_shuffle(planner->scenario, planner->prng, order);
    for (uint32_t i = 1; i < count; i++)
        host_set_add(&halves[i % 2], order[i]);
    planner_block(planner, instance, instance->at, &halves[0], &halves[1],
                  instance->fault->one_way);
}

/* Nodes on a circle of which each sees its nearest majority, and no two see the same one. */
static void expand_ring(struct planner *planner, const struct fault_instance *instance) {
    uint32_t count = planner->scenario->cluster.node_count;
    uint32_t order[SCENARIO_NODES_MAX];
    uint32_t reach = (count / 2 + 1) / 2;
    name_set_shuffle(planner->scenario, planner->prng, order);
    for (uint32_t i = 0; i < count; i++) {
        struct host_set self = {0}, far = {0};
        host_set_add(&self, order[i]);
        for (uint32_t step = reach + 1; step + reach < count; step++)
            host_set_add(&far, order[(i + step) % count]);
        planner_block(planner, instance, instance->at, &self, &far, true);
    }
}

static void plan_partition(struct planner *planner, const struct fault_instance *instance) {
    switch (instance->fault->shape) {
    case SHAPE_GROUPS:
        expand_groups(planner, instance);
        break;
    case SHAPE_BRIDGE:
        expand_bridge(planner, instance);
        break;
    case SHAPE_RING:
        expand_ring(planner, instance);
        break;
    }
    unblock_at_end(planner, instance);
}

static void plan_outage(struct planner *planner, const struct fault_instance *instance) {
    const struct scenario *scenario = planner->scenario;
    const struct scenario_fault *fault = instance->fault;
    struct host_set inside = {0}, outside = {0};
    for (uint32_t i = 0; i < scenario->cluster.node_count; i++) {
        bool there = strcmp(scenario->cluster.nodes[i].datacentre, fault->datacentre) == 0;
        host_set_add(there ? &inside : &outside, i);
    }
    if (fault->how != OUTAGE_NETWORK) {
        planner_do(planner, instance, &inside, fault->how == OUTAGE_KILL ? ACT_KILL : ACT_POWER);
        return;
    }
    struct host_set clients = planner_hosts(planner, "clients");
    add_residents(scenario, &inside, 1);
    for (uint32_t i = 0; i < HOST_SET_WORDS; i++)
        outside.words[i] |= clients.words[i] & ~inside.words[i];
    planner_block(planner, instance, instance->at, &inside, &outside, false);
    unblock_at_end(planner, instance);
}

/* Half of each period nothing passes, the other half everything does. */
static void plan_flap(struct planner *planner, const struct fault_instance *instance) {
    const struct scenario_fault *fault = instance->fault;
    struct host_set from = planner_hosts(planner, fault->from);
    struct host_set to = planner_hosts(planner, fault->to);
    uint64_t end = planner->scenario->duration.nanoseconds, at = instance->at;
    uint64_t until = instance->until != 0 && instance->until < end ? instance->until : end;
    for (uint32_t i = 0; at < until && i < SCHEDULE_FLAPS_MAX; i++) {
        uint64_t half = planner_draw(planner, fault->period) / 2 + 1;
        planner_block(planner, instance, at, &from, &to, fault->one_way);
        if (!has_blocked(planner, instance))
            return;
        planner_add(planner, instance, at + half < until ? at + half : until, ACT_UNBLOCK);
        at += half + planner_draw(planner, fault->period) / 2 + 1;
    }
    if (at < until)
        planner->schedule->cut_short = fault;
}

static void plan_link(struct planner *planner, const struct fault_instance *instance) {
    struct host_set from = planner_hosts(planner, instance->fault->from);
    struct host_set to = planner_hosts(planner, instance->fault->to);
    for (int back = 0; back < (instance->fault->one_way ? 1 : 2); back++) {
        struct action *action = planner_add(planner, instance, instance->at, ACT_LINK);
        action->from = back ? to : from;
        action->to = back ? from : to;
        if (instance->until == 0)
            continue;
        struct action *undo = planner_add(planner, instance, instance->until, ACT_LINK_BACK);
        undo->from = back ? to : from;
        undo->to = back ? from : to;
    }
}

static void swap_at(struct planner *planner, const struct fault_instance *instance,
                    const struct host_set *hosts, uint64_t at) {
    uint64_t back = at + duration_of_milliseconds(BACK_AFTER_MILLISECONDS).nanoseconds;
    planner_add(planner, instance, at, ACT_POWER)->from = *hosts;
    planner_add(planner, instance, at, ACT_SWAP)->from = *hosts;
    planner_add(planner, instance, back, ACT_START)->from = *hosts;
}

/* What is swapped again is as it was. */
static void plan_swap(struct planner *planner, const struct fault_instance *instance) {
    struct host_set hosts = planner_hosts(planner, instance->fault->nodes);
    swap_at(planner, instance, &hosts, instance->at);
    if (instance->until != 0)
        swap_at(planner, instance, &hosts, instance->until);
}

static void plan_heal(struct planner *planner, const struct fault_instance *instance) {
    planner_add(planner, instance, instance->at, ACT_HEAL);
}

static void plan_keyspaces(struct planner *planner, const struct fault_instance *instance) {
    planner_add(planner, instance, instance->at, ACT_KEYSPACES);
}

static void plan_raise_version(struct planner *planner, const struct fault_instance *instance) {
    planner_add(planner, instance, instance->at, ACT_RAISE_VERSION);
}

static void plan_kill_tool(struct planner *planner, const struct fault_instance *instance) {
    planner_add(planner, instance, instance->at, ACT_KILL_TOOL);
}

static void plan_audit(struct planner *planner, const struct fault_instance *instance) {
    planner_add(planner, instance, instance->at, ACT_AUDIT);
}

static void plan_lose_reply(struct planner *planner, const struct fault_instance *instance) {
    struct action *loss = planner_add(planner, instance, instance->at, ACT_LOSE_REPLY);
    host_set_add(&loss->from, HOST_SENDER);
    if (instance->until != 0)
        loss->milliseconds = (int64_t)((instance->until - instance->at) / 1000000);
}

static void plan_pair(struct planner *planner, const struct fault_instance *instance,
                      enum action_kind kind) {
    struct action *action = planner_add(planner, instance, instance->at, kind);
    action->from = planner_hosts(planner, instance->fault->from);
    action->to = planner_hosts(planner, instance->fault->to);
}

static void plan_cut(struct planner *planner, const struct fault_instance *instance) {
    plan_pair(planner, instance, ACT_CUT);
}

static void plan_crash(struct planner *planner, const struct fault_instance *instance) {
    struct host_set nodes = planner_hosts(planner, instance->fault->nodes);
    planner_do(planner, instance, &nodes,
               instance->fault->how == OUTAGE_KILL ? ACT_KILL : ACT_POWER);
}

/* Each node's turn is a fault of its own, as if the scenario had written them out. */
static void plan_rolling_restart(struct planner *planner, const struct fault_instance *instance) {
    const struct scenario_fault *fault = instance->fault;
    struct host_set nodes = planner_hosts(planner, fault->nodes);
    uint64_t at = instance->at;
    uint64_t down = instance->until != 0
                        ? instance->until - at
                        : duration_of_milliseconds(BACK_AFTER_MILLISECONDS).nanoseconds;
    for (uint32_t i = 0; i < planner->scenario->cluster.node_count; i++) {
        if (!host_set_has(&nodes, i))
            continue;
        struct fault_instance turn = planner_begin(planner, fault, at, down);
        struct host_set node = {0};
        host_set_add(&node, i);
        turn.kind = fault->stops ? FAULT_STOP : FAULT_CRASH;
        planner_do(planner, &turn, &node, end_of_process(fault));
        at += planner_draw(planner, fault->period);
    }
}

/* The nodes get their right volumes back one `period` apart. */
static void return_volumes(struct planner *planner, const struct fault_instance *instance,
                           struct host_set nodes, struct value_range period) {
    static const enum action_kind RETURNS[] = {ACT_POWER, ACT_ROLLBACK, ACT_START};
    uint64_t back = instance->until;
    for (uint32_t node = 0; node <= HOST_MARKED; node++) {
        if (!host_set_has(&nodes, node))
            continue;
        for (size_t i = 0; i < sizeof RETURNS / sizeof *RETURNS; i++)
            host_set_add(&planner_add(planner, instance, back, RETURNS[i])->from, node);
        back += planner_draw(planner, period);
    }
}

/* The nodes start on empty directories, as if their volumes were not mounted. What a node has
 * stored meanwhile is lost when its volume returns. */
void planner_unmount(struct planner *planner, const struct fault_instance *instance,
                     struct host_set nodes, struct value_range period) {
    static const enum action_kind GOES[] = {ACT_KILL, ACT_SNAPSHOT, ACT_POWER, ACT_WIPE, ACT_START};
    for (size_t i = 0; i < sizeof GOES / sizeof *GOES; i++)
        planner_add(planner, instance, instance->at, GOES[i])->from = nodes;
    return_volumes(planner, instance, nodes, period);
}

static void plan_absent(struct planner *planner, const struct fault_instance *instance) {
    planner_unmount(planner, instance, planner_hosts(planner, instance->fault->nodes),
                    instance->fault->period);
}

/* In this fault a rollback keeps the disk that it takes out, in place of the copy. */
void planner_mix_up(struct planner *planner, const struct fault_instance *instance,
                    struct host_set nodes, struct value_range period) {
    static const enum action_kind GOES[] = {ACT_KILL, ACT_ROLLBACK, ACT_START};
    for (size_t i = 0; i < sizeof GOES / sizeof *GOES; i++)
        planner_add(planner, instance, instance->at, GOES[i])->from = nodes;
    return_volumes(planner, instance, nodes, period);
}

static void plan_mixup(struct planner *planner, const struct fault_instance *instance) {
    planner_mix_up(planner, instance, planner_hosts(planner, instance->fault->nodes),
                   instance->fault->period);
}

static void plan_replace(struct planner *planner, const struct fault_instance *instance) {
    plan_pair(planner, instance, ACT_REPLACE);
}

static void plan_place(struct planner *planner, const struct fault_instance *instance) {
    plan_pair(planner, instance, ACT_PLACE);
}

void plan_await_health(struct planner *planner, const struct fault_instance *instance) {
    planner_add(planner, instance, instance->at, ACT_AWAIT_HEALTH)->milliseconds =
        instance->until == 0 ? HEALTH_PATIENCE_MILLISECONDS
                             : (int64_t)((instance->until - instance->at + 999999) / 1000000);
}

static void plan_clock_step(struct planner *planner, const struct fault_instance *instance) {
    const struct value_range *by = &instance->fault->by;
    int64_t low = (int64_t)by->low;
    struct action *action = planner_add(planner, instance, instance->at, ACT_CLOCK_STEP);
    action->from = planner_hosts(planner, instance->fault->nodes);
    action->milliseconds = low + (int64_t)prng_below_u64(planner->prng, by->high - by->low + 1);
}

/* What a row of FAULTS says: a function, or actions on its nodes. */
static const struct {
    void (*plan)(struct planner *planner, const struct fault_instance *instance);
    enum action_kind act;
    bool while_down;
} PLANS[FAULT_KINDS] = {
#define PLAN(name) .plan = plan_##name
#define DO(what) .act = ACT_##what
#define DO_WHILE_DOWN(what) .act = ACT_##what, .while_down = true
#define DRAWS .plan = NULL
#define FAULT_PLAN(enumerator, name, needs, may, actions, traits) [FAULT_##enumerator] = {actions},
    FAULTS(FAULT_PLAN)};

void planner_do_kind(struct planner *planner, const struct fault_instance *instance,
                     enum fault_kind kind, const struct host_set *hosts) {
    CHECK(PLANS[kind].plan == NULL && kind != FAULT_RANDOM);
    if (PLANS[kind].while_down)
        do_while_down(planner, instance, hosts, PLANS[kind].act);
    else
        planner_do(planner, instance, hosts, PLANS[kind].act);
}

void planner_expand(struct planner *planner, const struct fault_instance *instance) {
    enum fault_kind kind = instance->fault->kind;
    if (PLANS[kind].plan != NULL) {
        PLANS[kind].plan(planner, instance);
        return;
    }
    struct host_set nodes = planner_hosts(planner, instance->fault->nodes);
    planner_do_kind(planner, instance, kind, &nodes);
}
