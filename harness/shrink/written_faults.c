/* What the faults of one seed came to, as faults with one time and with names. */
#include "harness/faults/schedule.h"
#include "harness/shrink/written_run.h"
#include "harness/tables/mark_names.h"

#include <stdio.h>
#include <stdlib.h>

/* The actions of one instance of a fault, in order. */
struct instance {
    const struct scenario *scenario;
    const struct action *actions[SCHEDULE_ACTIONS_MAX];
    uint32_t count;
};

static const struct action *find(const struct instance *instance, enum action_kind kind) {
    for (uint32_t i = 0; i < instance->count; i++) {
        if (instance->actions[i]->kind == kind)
            return instance->actions[i];
    }
    return NULL;
}

static struct tree *new_text(const char *key, const struct instance *instance,
                             const struct host_set *set) {
    char text[4096] = "", name[2 * SCENARIO_NAME_MAX];
    size_t size = 0;
    for (uint32_t i = 0; i < scenario_host_count(instance->scenario); i++) {
        if (!host_set_has(set, i))
            continue;
        scenario_host_name(instance->scenario, i, name);
        size +=
            (size_t)snprintf(text + size, sizeof text - size, "%s%s", size > 0 ? " " : "", name);
        CHECK(size < sizeof text);
    }
    if (host_set_has(set, HOST_MASTER))
        size += (size_t)snprintf(text + size, sizeof text - size, "%smaster", size > 0 ? " " : "");
    if (host_set_has(set, HOST_MARKED))
        snprintf(text + size, sizeof text - size, "%smarked", size > 0 ? " " : "");
    return tree_new(TREE_TEXT, key, text);
}

/* Links that flap are written as partitions, and a data centre that fails as crashes. */
static enum fault_kind kind_of(const struct action *first) {
    if (first->kind == ACT_BLOCK)
        return FAULT_PARTITION;
    return first->fault_kind == FAULT_DATACENTRE_OUTAGE ? FAULT_CRASH : first->fault_kind;
}

static struct tree *new_fault(const struct action *first) {
    struct tree *fault = tree_new(TREE_MAPPING, NULL, NULL);
    tree_set_nanoseconds(fault, "at", first->at);
    tree_set(fault, "kind", fault_kind_name(kind_of(first)));
    return fault;
}

static void set_lasting(struct tree *fault, const struct action *first, const struct action *last) {
    if (last != NULL && last->at > first->at)
        tree_set_nanoseconds(fault, "for", last->at - first->at);
}

/* --- the network ------------------------------------------------------------------------------ */

static bool is_opposite(const struct action *left, const struct action *right) {
    return left->kind == ACT_BLOCK && left->at == right->at &&
           memcmp(left->from.words, right->to.words, sizeof left->from.words) == 0 &&
           memcmp(left->to.words, right->from.words, sizeof left->to.words) == 0;
}

/* Whatever shape it had: each pair of sides that was held apart becomes a partition. */
static void write_blocks(const struct instance *instance, struct tree *to) {
    for (uint32_t i = 0; i < instance->count; i++) {
        const struct action *block = instance->actions[i], *end = NULL;
        bool there = false, back = false;
        /* A link that flaps until the end of the run does not get to its last turns. */
        if (block->kind != ACT_BLOCK || block->at >= instance->scenario->duration.nanoseconds)
            continue;
        for (uint32_t j = 0; j < instance->count; j++) {
            const struct action *other = instance->actions[j];
            there |= j < i && is_opposite(other, block);
            back |= j > i && is_opposite(other, block);
            if (j > i && end == NULL && other->kind == ACT_UNBLOCK)
                end = other;
        }
        if (there)
            continue;
        struct tree *fault = new_fault(block);
        struct tree *groups = tree_new(TREE_LIST, "groups", NULL);
        set_lasting(fault, block, end);
        tree_append(groups, new_text(NULL, instance, &block->from));
        tree_append(groups, new_text(NULL, instance, &block->to));
        tree_append(fault, groups);
        if (!back)
            tree_set(fault, "one_way", "true");
        tree_append(to, fault);
    }
}

static struct tree *write_between(const struct instance *instance) {
    const struct action *first = instance->actions[0];
    struct tree *fault = new_fault(first);
    tree_append(fault, new_text("from", instance, &first->from));
    tree_append(fault, new_text("to", instance, &first->to));
    if (first->kind != ACT_LINK)
        return fault;
    set_lasting(fault, first, find(instance, ACT_LINK_BACK));
    if (instance->count < 2 || instance->actions[1]->kind != ACT_LINK)
        tree_set(fault, "one_way", "true");
    return fault;
}

/* --- nodes ------------------------------------------------------------------------------------ */

/* When the first volume returns; null in faults in which none does. */
static const struct action *find_return(const struct instance *instance) {
    const struct action *first = instance->actions[0];
    if (first->fault_kind != FAULT_DISK_ABSENT && first->fault_kind != FAULT_DISK_MIXUP)
        return NULL;
    for (uint32_t i = 0; i < instance->count; i++) {
        if (instance->actions[i]->kind == ACT_ROLLBACK && instance->actions[i]->at > first->at)
            return instance->actions[i];
    }
    return NULL;
}

static struct tree *write_on_nodes(const struct instance *instance) {
    const struct action *first = instance->actions[0];
    const struct action *last = instance->actions[instance->count - 1];
    struct tree *fault = new_fault(first);
    if (host_set_count(&first->from) > 0)
        tree_append(fault, new_text("nodes", instance, &first->from));
    if (find(instance, ACT_SWAP) != NULL)
        last = last->at - first->at > duration_of_seconds(1).nanoseconds
                   ? instance->actions[instance->count - 2]
                   : first;
    const struct action *back = find_return(instance);
    if (back != NULL && back->at < last->at) {
        tree_set_nanoseconds(fault, "period",
                             (last->at - back->at) / (host_set_count(&first->from) - 1));
        last = back;
    }
    set_lasting(fault, first, last);
    if (kind_of(first) == FAULT_CRASH && first->kind == ACT_POWER)
        tree_set(fault, "how", "power");
    if (first->kind == ACT_AWAIT_HEALTH)
        tree_set_nanoseconds(fault, "for", (uint64_t)first->milliseconds * 1000000);
    if (first->kind == ACT_CLOCK_STEP) {
        char by[32];
        snprintf(by, sizeof by, "%lldms", (long long)first->milliseconds);
        tree_set(fault, "by", by);
    }
    return fault;
}

/* --- all -------------------------------------------------------------------------------------- */

/* What the file says of the fault, and nothing draws. */
static void copy_settings(const struct tree *from, enum fault_kind kind, struct tree *fault) {
    static const char *const KEPT[] = {"how",  "drift_per_million", "step_cost", "disk",
                                       "link", "cluster",           "files",     "bits",
                                       "operation"};
    for (size_t i = 0; i < sizeof KEPT / sizeof KEPT[0]; i++) {
        const struct tree *kept = tree_find(from, KEPT[i]);
        if (kept != NULL && tree_find(fault, KEPT[i]) == NULL &&
            fault_kind_need(kind, KEPT[i]) != FAULT_HAS_NO)
            tree_append(fault, tree_copy(kept));
    }
    /* What a random fault does to a processor. */
    if (kind == FAULT_SLOW && tree_find(fault, "step_cost") == NULL) {
        tree_set(fault, "step_cost.low", "100us");
        tree_set(fault, "step_cost.high", "5ms");
    }
}

static void write_instance(const struct instance *instance, const struct tree *from,
                           struct tree *to) {
    uint32_t before = to->count;
    switch ((int)instance->actions[0]->kind) {
    case ACT_BLOCK:
        write_blocks(instance, to);
        break;
    case ACT_CUT:
    case ACT_REPLACE:
    case ACT_PLACE:
    case ACT_LINK:
        tree_append(to, write_between(instance));
        break;
    default:
        tree_append(to, write_on_nodes(instance));
        break;
    }
    for (uint32_t i = before; i < to->count; i++)
        copy_settings(from, kind_of(instance->actions[0]), to->children[i]);
}

/* `fault` was written as if the mark came at once. With an anchor it waits for the first hit from
 * there on, so that it does not depend on how many came before. */
static void write_trigger(const struct instance *instance, const struct mark_wait *wait,
                          uint64_t anchor, struct tree *fault) {
    const struct scenario_trigger *when = wait->when;
    uint64_t delay = when->delay.nanoseconds + tree_nanoseconds(fault, "at") - wait->from;
    bool is_anchored = anchor != 0 && when->occurrence > 1;
    tree_set_nanoseconds(fault, "at", is_anchored ? anchor : wait->from);
    tree_set(fault, "when.mark", mark_name((enum mark)when->mark));
    if (when->nodes != NULL)
        tree_append(tree_find(fault, "when"), new_text("node", instance, &wait->nodes));
    if (!is_anchored && when->occurrence > 1)
        tree_set_number(fault, "when.occurrence", when->occurrence);
    if (delay > 0)
        tree_set_nanoseconds(fault, "when.delay", delay);
}

static void collect(struct instance *instance, uint32_t fault, const struct action *actions,
                    uint32_t count) {
    for (uint32_t i = 0; i < count; i++) {
        if (actions[i].fault == fault)
            instance->actions[instance->count++] = &actions[i];
    }
}

void write_faults(const struct scenario *scenario, const struct tree *faults,
                  const struct schedule *schedule, const struct written_operations *log,
                  struct instant end, struct tree *to) {
    struct instance *instance = malloc(sizeof *instance);
    CHECK(instance != NULL);
    for (uint32_t fault = 0; fault < schedule->fault_count; fault++) {
        instance->scenario = scenario;
        instance->count = 0;
        collect(instance, fault, schedule->items, schedule->count);
        collect(instance, fault, schedule->waiting.items, schedule->waiting.count);
        if (instance->count == 0 || instance->actions[0]->at > end.nanoseconds)
            continue;
        const struct scenario_fault *settings = instance->actions[0]->settings;
        /* An operator's procedure may plan more steps than the run has time for. */
        if (!settings->when.is_set && instance->actions[0]->at >= scenario->duration.nanoseconds)
            continue;
        uint32_t first = to->count, wait = 0;
        write_instance(instance, faults->children[settings - scenario->faults], to);
        if (!settings->when.is_set)
            continue;
        while (schedule->waits.items[wait].when != &settings->when)
            wait++;
        for (uint32_t i = first; i < to->count; i++)
            write_trigger(instance, &schedule->waits.items[wait],
                          wait < WRITTEN_ANCHORS_MAX ? log->anchors[wait] : 0, to->children[i]);
    }
    free(instance);
}
