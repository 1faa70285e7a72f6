/* What the injector hears of the operator's commands, and the fault `kill_tool`. */
#include "engine/node/core/core.h"
#include "harness/faults/injector_internal.h"

/* A change has a dozen requests of its own, and its jobs have several for each member. */
enum { KILLS_ONE_IN = 8, KILLS_ONE_OF_JOBS_IN = 64 };

void injector_kill_tool(struct injector *injector, const struct action *action) {
    (void)action;
    injector->tool_kills_due++;
}

static bool kills(void *context, bool is_of_job) {
    struct injector *injector = context;
    if (injector->tool_kills_due == 0 ||
        !prng_chance(&injector->tool_kills, 1, is_of_job ? KILLS_ONE_OF_JOBS_IN : KILLS_ONE_IN))
        return false;
    injector->tool_kills_due--;
    injector->history->figures[FIGURE_TOOLS_KILLED]++;
    return true;
}

static void hear(void *context, const struct tool_exchange *exchange) {
    injector_hear_of_losses(context, exchange);
}

static bool serves(void *context, uint32_t index) {
    const struct injector *injector = context;
    const struct node *node = *injector->nodes[index].running;
    return node != NULL && node_phase(node) == NODE_SERVING && node->takes_clients &&
           !injector->paused[index];
}

struct tool_watch injector_tool_watch(struct injector *injector) {
    return (struct tool_watch){injector, hear, kills, serves};
}

struct operator_tools *injector_tools(const struct injector *injector) {
    return injector->tools;
}
