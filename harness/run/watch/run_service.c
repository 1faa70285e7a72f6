/* Objectives, and the report on groups of clients and nodes. */
#include "harness/run/run_internal.h"

#include "engine/base/min_max.h"

#include <math.h>
#include <stdio.h>

static struct objective_result result_of(const struct run *run, uint32_t objective) {
    return objective_worst(&run->history->requests->objectives[objective],
                           &run->scenario->expect.objectives[objective]);
}

void run_check_objectives(struct run *run) {
    for (uint32_t i = 0; i < run->scenario->expect.objective_count; i++) {
        struct objective_result result = result_of(run, i);
        if (objective_is_met(&result))
            continue;
        struct violation *violation = VIOLATION(ORACLE_OBJECTIVES, world_now(run->world));
        struct buffer text = {0};
        (void)snprintf(violation->rule, sizeof violation->rule, "%s: %s", result.text,
                       result.due == 0 ? "no samples" : "too few");
        (void)snprintf(violation->detail, sizeof violation->detail, "at least %g%%",
                       (double)result.least_per_million / 1e4);
        objective_append(&result, &text);
        history_fail(run->history, violation, "%.*s", (int)text.size, (const char *)text.data);
        buffer_deinit(&text);
    }
}

static uint32_t load_of(const struct node_host *node) {
    uint32_t most = 0;
    for (enum resource resource = 0; resource < RESOURCES; resource++)
        most = max_u32(most, node->busy_per_million[resource]);
    return most;
}

static bool is_among_busiest(const struct run *run, uint32_t node) {
    uint32_t ahead = 0, load = load_of(&run->nodes[node]);
    for (uint32_t i = 0; i < run->scenario->cluster.node_count; i++)
        ahead += load_of(&run->nodes[i]) > load || (load_of(&run->nodes[i]) == load && i < node);
    return ahead < SCENARIO_NODES_FEW;
}

static struct bound_result measure_bound(const struct run *run, const struct figure_limit *limit) {
    struct bound_result bound = {.least = limit->least,
                                 .most = limit->has_most ? limit->most : UINT64_MAX};
    bool is_known = figure_find(limit->figure, &bound.figure);
    CHECK(is_known);
    bound.value = run_figures_of(run, limit->clients)[bound.figure];
    bound.is_met = bound.value >= bound.least && bound.value <= bound.most &&
                   run_has_samples(run, bound.figure, limit->clients);
    if (limit->clients != NULL)
        memcpy(bound.clients, limit->clients, strnlen(limit->clients, SCENARIO_NAME_MAX));
    return bound;
}

/* A queue outlasts the load that built it, so the rate at a spell's end says nothing of what
 * saturates. Only a load that never ramps up has no better figure, because it begins saturated. */
static double rate_of_spell(const struct scenario *scenario, struct value_range spell) {
    double first = ramp_rate_at(scenario, spell.low);
    for (uint32_t i = 0; i < scenario->group_count; i++) {
        if (scenario->groups[i].ramp_millis > scenario->groups[i].rate_millis)
            return first;
    }
    uint64_t end = min_u64(spell.high, scenario_load_time(scenario).high);
    return fmin(first, ramp_rate_at(scenario, end - 1));
}

static struct ramp_result measure_ramp(const struct run *run) {
    struct ramp_result result = ramp_find_limit(run->history->requests->ramp);
    uint64_t longest = 0;
    for (uint32_t host = 0; host < run->scenario->cluster.node_count + run->client_count; host++) {
        for (enum resource resource = 0; resource < RESOURCES; resource++) {
            const struct saturation *saturation = &run->saturations[host][resource];
            if (saturation->lasted.nanoseconds <= longest)
                continue;
            longest = saturation->lasted.nanoseconds;
            run_name_resource(run, host, resource, result.saturated);
            result.saturated_at = rate_of_spell(run->scenario, saturation->longest);
        }
    }
    return result;
}

static double measure_load_seconds(const struct run *run) {
    struct value_range load = scenario_load_time(run->scenario);
    uint64_t from = max_u64(load.low, run->load_began.nanoseconds);
    uint64_t until = min_u64(load.high, run->load_ended.nanoseconds);
    for (uint32_t i = 0; i < run->scenario->group_count; i++) {
        if (client_group_is_load(&run->scenario->groups[i]))
            until = max_u64(until, run->history->requests->groups[i].last_answer);
    }
    return until > from ? (double)(until - from) / 1e9 : 0;
}

void run_fill_service(const struct run *run, struct service_report *report) {
    const struct scenario *scenario = run->scenario;
    report->load_seconds = measure_load_seconds(run);
    if (run->history->requests->ramp != NULL)
        report->ramp = measure_ramp(run);
    report->objective_count = scenario->expect.objective_count;
    for (uint32_t i = 0; i < report->objective_count; i++)
        report->objectives[i] = result_of(run, i);
    report->bound_count = scenario->expect.limit_count;
    for (uint32_t i = 0; i < report->bound_count; i++)
        report->bounds[i] = measure_bound(run, &scenario->expect.limits[i]);
    report->group_count = scenario->group_count;
    for (uint32_t i = 0; i < scenario->group_count; i++) {
        struct group_result *group = &report->groups[i];
        memcpy(group->name, scenario->groups[i].name, sizeof group->name);
        memcpy(group->figures, run->history->group_figures[i], sizeof group->figures);
        report->reads_answered += run->history->group_reads[i];
    }
    for (uint32_t i = 0; run->setup.real == NULL && i < scenario->cluster.node_count; i++) {
        if (!is_among_busiest(run, i))
            continue;
        struct node_result *node = &report->nodes[report->node_count++];
        memcpy(node->name, scenario->cluster.nodes[i].name, sizeof node->name);
        for (enum resource resource = 0; resource < RESOURCES; resource++) {
            node->busy_per_million[resource] = run->nodes[i].busy_per_million[resource];
            node->saturated |= (uint32_t)(run->saturations[i][resource].lasted.nanoseconds > 0)
                               << resource;
        }
    }
}
