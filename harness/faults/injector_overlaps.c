/* Faults that overlap. The end of one does not end another:
 *
 *     crash n1    |-------------------------------|
 *     crash n1          |-----|                        n1 stays down until both are over
 *
 * Where both change a setting, the one that began last holds while it lasts.
 */
#include "harness/faults/injector_internal.h"

static bool undoes(const struct action *action, const struct action *hold) {
    return action_undo(hold->kind) == action->kind;
}

static bool overrides(const struct action *action) {
    return fault_has(action->fault_kind, ENDS_OTHERS);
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
            if (action_undo(hold.kind) == ACT_RESUME && !injector->paused[node])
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
        if (!undoes(ended, &hold) || !action_has(hold.kind, LAST_ONE_HOLDS))
            continue;
        for (uint32_t j = 0; j < HOST_SET_WORDS; j++)
            hold.from.words[j] &= ended->from.words[j];
        injector_apply(injector, &hold);
    }
}

void injector_apply_among_others(struct injector *injector, const struct action *action) {
    struct action left = injector_without_held(injector, action);
    injector_apply(injector, &left);
    if (action_undo(action->kind) != ACT_NONE)
        *LIST_ADD(&injector->holds) = *action;
    release(injector, action);
    renew_settings(injector, action);
}
