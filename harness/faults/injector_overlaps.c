/* Faults that overlap. The end of one does not end another:
 *
 *     crash n1    |-------------------------------|
 *     crash n1          |-----|                        n1 stays down until both are over
 *
 * Where both change a setting, the one that began last holds while it lasts.
 */
#include "harness/faults/injector_internal.h"

/* What an action that lasts is undone by. */
static const struct undoing {
    enum action_kind action, undo;
    bool is_setting; /* a second one replaces the first, instead of adding nothing */
} UNDOINGS[] = {
    {ACT_KILL, ACT_START, false},     {ACT_POWER, ACT_START, false},
    {ACT_STOP, ACT_START, false},     {ACT_PAUSE, ACT_RESUME, false},
    {ACT_SUSPEND, ACT_RESUME, false}, {ACT_FREEZE, ACT_UNFREEZE, false},
    {ACT_LIE, ACT_LIE_BACK, false},   {ACT_STEP_COST, ACT_STEP_COST_BACK, true},
    {ACT_DISK, ACT_DISK_BACK, true},  {ACT_CLOCK_DRIFT, ACT_CLOCK_DRIFT_BACK, true},
    {ACT_LINK, ACT_LINK_BACK, true},  {ACT_SHORT_MEMORY, ACT_MEMORY_BACK, false},
};

static const struct undoing *undoing_of(enum action_kind kind) {
    for (size_t i = 0; i < sizeof UNDOINGS / sizeof UNDOINGS[0]; i++) {
        if (UNDOINGS[i].action == kind)
            return &UNDOINGS[i];
    }
    return NULL;
}

static bool undoes(const struct action *action, const struct action *hold) {
    return undoing_of(hold->kind)->undo == action->kind;
}

/* These are meant to end what other faults began. */
static bool overrides(const struct action *action) {
    return action->fault_kind == FAULT_RESTART || action->fault_kind == FAULT_RESUME;
}

static void subtract(struct host_set *from, const struct host_set *set) {
    for (uint32_t i = 0; i < HOST_SET_WORDS; i++)
        from->words[i] &= ~set->words[i];
}

struct action injector_without_held(const struct injector *injector, const struct action *action) {
    struct action left = *action;
    if (overrides(action) || action->kind == ACT_LINK_BACK)
        return left;
    for (uint32_t i = 0; i < injector->holds.count; i++) {
        const struct action *hold = &injector->holds.items[i];
        if (hold->fault != action->fault && undoes(action, hold))
            subtract(&left.from, &hold->from);
    }
    return left;
}

/* A pause also ends with the process that it froze. */
static void release(struct injector *injector, const struct action *action) {
    uint32_t kept = 0;
    for (uint32_t i = 0; i < injector->holds.count; i++) {
        struct action hold = injector->holds.items[i];
        if (undoes(action, &hold) && overrides(action))
            subtract(&hold.from, &action->from);
        for (uint32_t node = 0; node < injector->scenario->cluster.node_count; node++) {
            if (undoing_of(hold.kind)->undo == ACT_RESUME && !injector->paused[node])
                host_set_remove(&hold.from, node);
        }
        bool is_over = undoes(action, &hold) && hold.fault == action->fault;
        if (!is_over && host_set_count(&hold.from) > 0)
            injector->holds.items[kept++] = hold;
    }
    injector->holds.count = kept;
}

/* The fault that ends may have replaced the settings of others. */
static void renew_settings(struct injector *injector, const struct action *ended) {
    for (uint32_t i = 0; i < injector->holds.count; i++) {
        struct action hold = injector->holds.items[i];
        if (!undoes(ended, &hold) || !undoing_of(hold.kind)->is_setting)
            continue;
        for (uint32_t j = 0; j < HOST_SET_WORDS; j++)
            hold.from.words[j] &= ended->from.words[j];
        injector_apply(injector, &hold);
    }
}

void injector_apply_among_others(struct injector *injector, const struct action *action) {
    struct action left = injector_without_held(injector, action);
    injector_apply(injector, &left);
    if (undoing_of(action->kind) != NULL)
        *LIST_ADD(&injector->holds) = *action;
    release(injector, action);
    renew_settings(injector, action);
}
