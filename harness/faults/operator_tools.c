#include "harness/faults/operator_tools.h"

#include "harness/clients/simulated_connection.h"
#include "server/procedures/accept_loss.h"
#include "server/procedures/health_check.h"

struct command {
    struct simulated_tool *tool;
    struct cluster_options options;
    char address[CLIENT_ADDRESS_SIZE];
};

struct operator_tools {
    const struct scenario *scenario;
    struct world *world;
    uint32_t host;
    uint64_t links_made;
    struct command acceptance, health;
    bool has_verdict;
    struct health_verdict verdict;
};

struct operator_tools *operator_tools_create(const struct scenario *scenario, struct world *world,
                                             struct tool_watch watch) {
    struct operator_tools *tools = memory_allocate_zeroed(1, sizeof *tools);
    *tools = (struct operator_tools){
        .scenario = scenario, .world = world, .host = scenario_host_count(scenario) - 1};
    struct tool_setup setup = {scenario, world, TOOL_OF_LOSSES, &tools->links_made, watch};
    tools->acceptance.tool = simulated_tool_create(&setup);
    setup.number = TOOL_OF_HEALTH;
    tools->health.tool = simulated_tool_create(&setup);
    return tools;
}

void operator_tools_destroy(struct operator_tools *tools) {
    simulated_tool_destroy(tools->acceptance.tool);
    simulated_tool_destroy(tools->health.tool);
    memory_release(tools);
}

static void start(struct operator_tools *tools, struct command *command,
                  const struct tool_command *how) {
    tool_options_for(tools->scenario, how->node, command->address, &command->options);
    simulated_tool_start(command->tool, how);
    if (world_host_is_up(tools->world, tools->host))
        world_ask_deadline(tools->world, tools->host);
    else
        world_start_host(tools->world, tools->host);
}

/* --- accept-loss ------------------------------------------------------------------------------ */

static void accept(struct tool *tool, void *context, uint32_t) {
    struct operator_tools *tools = context;
    VOID_STEPS(struct accept_loss request;) {
        my->request.access = &tools->acceptance.options.access;
        my->request.is_sure = true;
        AWAIT(accept_loss_run(tool, &my->request));
    }
}

void operator_tools_accept_loss(struct operator_tools *tools, uint32_t node,
                                struct duration reading_time) {
    start(tools, &tools->acceptance,
          &(struct tool_command){.job = accept,
                                 .context = tools,
                                 .is_beside_node = true,
                                 .node = node,
                                 .reading_time = reading_time});
}

bool operator_tools_are_accepting(const struct operator_tools *tools) {
    return simulated_tool_is_running(tools->acceptance.tool);
}

void operator_tools_interrupt_acceptance(struct operator_tools *tools) {
    simulated_tool_kill(tools->acceptance.tool);
    world_ask_deadline(tools->world, tools->host);
}

/* --- health ----------------------------------------------------------------------------------- */

static void check_health(struct tool *tool, void *context, uint32_t) {
    struct operator_tools *tools = context;
    struct cluster_options *options = &tools->health.options;
    int code;
    VOID_STEPS(struct cluster_view view;) {
        options->waits = true;
        options->patience = duration_of_milliseconds(1);
        AWAIT(code = health_check(tool, options, false, &my->view));
    }
    tools->has_verdict = !tool->is_killed;
    tools->verdict = (struct health_verdict){.may_lose_a_node = code == 0};
    for (uint32_t i = 0; i < my->view.keyspace_count; i++) {
        const struct tolerance *now = my->view.keyspaces[i].now[FAILS_NODE];
        if (now[LOSES_READS].failures > 1 && now[LOSES_WRITES].failures > 1)
            tools->verdict.keyspaces |= 1U << i;
    }
    cluster_view_free(&my->view);
}

void operator_tools_check_health(struct operator_tools *tools, uint32_t node) {
    tools->has_verdict = false;
    start(tools, &tools->health,
          &(struct tool_command){.job = check_health, .context = tools, .node = node});
}

bool operator_tools_are_checking(const struct operator_tools *tools) {
    return simulated_tool_is_running(tools->health.tool);
}

bool operator_tools_take_health(struct operator_tools *tools, struct health_verdict *verdict) {
    bool has_verdict = tools->has_verdict;
    *verdict = tools->verdict;
    tools->has_verdict = false;
    return has_verdict;
}

/* --- the program ------------------------------------------------------------------------------ */

static void step(void *instance, const struct event *event, struct effects *effects) {
    struct operator_tools *tools = instance;
    effects_clear(effects);
    simulated_tool_step(tools->acceptance.tool, event, effects);
    simulated_tool_step(tools->health.tool, event, effects);
}

static struct instant deadline(const void *instance) {
    const struct operator_tools *tools = instance;
    return instant_earlier(simulated_tool_deadline(tools->acceptance.tool),
                           simulated_tool_deadline(tools->health.tool));
}

struct program operator_tools_program(struct operator_tools *tools) {
    return lasting_program(tools, step, deadline);
}
