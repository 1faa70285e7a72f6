#include "reports/workload.h"

#include "engine/base/min_max.h"

static bool is_causal(enum client_action action) {
    return action == ACTION_READ || action == ACTION_PUT || action == ACTION_DELETE ||
           action == ACTION_MERGE;
}

/* As simulated_client_spelling.c spells it: by a script, or as a change of a hash or a set. */
static bool changes_part(enum spelling spelling, enum client_action action) {
    if (spelling == SPELLING_SCRIPTS)
        return action_is(action, ACTION_ADDS | ACTION_DATES);
    if (action == ACTION_REMOVE)
        return spelling == SPELLING_HASHES || spelling == SPELLING_SORTED_SETS;
    return spelling != SPELLING_COMMANDS &&
           action_is(action, ACTION_VALUE | ACTION_ADDS | ACTION_SHOWS);
}

static enum demand demand_of(enum spelling spelling, enum client_action action) {
    if (is_causal(action))
        return DEMAND_OWN_QUORUM;
    if (action_is(action, ACTION_CONDITIONAL) || changes_part(spelling, action))
        return DEMAND_MAJORITY;
    return action_is(action, ACTION_ADDS | ACTION_DATES) ? DEMAND_OWNER : DEMAND_QUORUM;
}

static bool reads_first(const struct client_group *group, enum client_action action) {
    if (action == ACTION_PUT || action == ACTION_DELETE)
        return group->context == CONTEXT_FRESH;
    return action == ACTION_MERGE || action_is(action, ACTION_COMPARES) ||
           (action == ACTION_SET && group->application == APPLICATION_CART);
}

struct workload workload_of(const struct scenario *scenario, const struct client_group *group) {
    struct workload workload = {.group = group};
    enum spelling spelling = scenario_spelling_of_group(scenario, group);
    if (!client_group_is_load(group))
        return workload;
    for (enum client_action action = 0; action < ACTION_COUNT; action++) {
        workload.weights[action] = scenario_draws_for(scenario, group) ? group->mix[action] : 0;
        workload.demands[action] = demand_of(spelling, action);
        workload.reads_first[action] = reads_first(group, action);
    }
    for (uint32_t i = 0; i < scenario->operation_count; i++) {
        const struct scenario_operation *operation = &scenario->operations[i];
        workload.weights[operation->action] +=
            scenario_group_of(scenario, operation->client) == group;
    }
    return workload;
}

uint64_t workload_weight_of(const struct workload *workload, enum request_type type) {
    uint64_t sum = 0;
    for (enum client_action action = 0; action < ACTION_COUNT; action++)
        sum += request_type_of(action) == type ? workload->weights[action] : 0;
    return sum;
}

const struct keyspace_config *workload_keyspace_of(const struct scenario *scenario,
                                                   const struct client_group *group) {
    return scenario_keyspace_at(&scenario->cluster, scenario_scope_of(group));
}

bool workload_sends_dget(const struct workload *sent, enum client_action action) {
    return sent->demands[action] == DEMAND_OWN_QUORUM &&
           (action == ACTION_READ || sent->reads_first[action]);
}

bool workload_sends_dset(const struct workload *sent, enum client_action action) {
    return sent->demands[action] == DEMAND_OWN_QUORUM && action != ACTION_READ;
}

static struct workload_refusal refusal_of_best_effort(const struct keyspace_config *keyspace,
                                                      const char *command) {
    if (keyspace_allows_best_effort(keyspace))
        return (struct workload_refusal){0};
    if (keyspace->atomicity == ATOMICITY_REFUSE)
        return (struct workload_refusal){"atomicity: refuse", command};
    return (struct workload_refusal){keyspace->linearizable
                                         ? "linearizable: true without atomicity: best_effort"
                                         : "strict: true without atomicity: best_effort",
                                     command};
}

/* A linearizable key has no siblings, so `merge` never sends its DSET there. */
static struct workload_refusal refusal_of_causal(const struct workload *sent,
                                                 enum client_action action,
                                                 const struct keyspace_config *keyspace) {
    const struct client_group *group = sent->group;
    bool reads = workload_sends_dget(sent, action);
    if (keyspace->linearizable && (action == ACTION_PUT || action == ACTION_DELETE))
        return (struct workload_refusal){"linearizable: true", action_command(action)};
    if (keyspace->linearizable && reads && group->r != 0 && group->r < keyspace->r)
        return (struct workload_refusal){"linearizable: true", "DGET with a smaller R"};
    if ((reads && max_u32(group->r, group->pr) > keyspace->n) ||
        (workload_sends_dset(sent, action) &&
         max_u32(group->w, max_u32(group->dw, group->pw)) > keyspace->n))
        return (struct workload_refusal){"too small an N", "own quorums (request)"};
    return (struct workload_refusal){0};
}

struct workload_refusal workload_refusal_of(const struct workload *sent, enum client_action action,
                                            const struct keyspace_config *keyspace) {
    if (sent->demands[action] == DEMAND_OWN_QUORUM)
        return refusal_of_causal(sent, action, keyspace);
    if (action == ACTION_FLUSH && !keyspace->survives_flush)
        return refusal_of_best_effort(keyspace, action_command(action));
    if (action == ACTION_WATCH && !keyspace->linearizable)
        return (struct workload_refusal){"a keyspace that is not linearizable", "WATCH"};
    if (action == ACTION_BATCH && sent->group->keys > 1)
        return refusal_of_best_effort(keyspace, "transactions on several keys");
    if (sent->demands[action] != DEMAND_MAJORITY || keyspace->linearizable)
        return (struct workload_refusal){0};
    return refusal_of_best_effort(keyspace, action_is(action, ACTION_CONDITIONAL)
                                                ? action_command(action)
                                                : "scripts and changes of hashes or sets");
}
