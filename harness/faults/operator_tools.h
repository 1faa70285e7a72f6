/* operator_tools: the host on which the operator runs `dunlin cluster accept-loss` and `dunlin
 * cluster health`. Every run has it, and starts it with the first command.
 *
 *     operator_tools_check_health(tools, node);
 *     if (operator_tools_take_health(tools, &verdict) && verdict.may_lose_a_node) ...
 */
#ifndef DUNLIN_HARNESS_OPERATOR_TOOLS_H
#define DUNLIN_HARNESS_OPERATOR_TOOLS_H

#include "harness/clients/simulated_tool.h"

struct operator_tools;

/* What `health --wait` has said. */
struct health_verdict {
    bool may_lose_a_node; /* Its exit code was 0. */
    uint32_t keyspaces;   /* a bit for each whose reads and writes survive the loss of any node */
};

struct operator_tools *operator_tools_create(const struct scenario *scenario, struct world *world,
                                             struct tool_watch watch);
void operator_tools_destroy(struct operator_tools *tools);
struct program operator_tools_program(struct operator_tools *tools);

/* `accept-loss --yes`, whose screen blocks it until `reading_time` after its start. */
void operator_tools_accept_loss(struct operator_tools *tools, uint32_t node,
                                struct duration reading_time);
bool operator_tools_are_accepting(const struct operator_tools *tools);
void operator_tools_interrupt_acceptance(struct operator_tools *tools);

/* One look of `health --wait`. */
void operator_tools_check_health(struct operator_tools *tools, uint32_t node);
bool operator_tools_are_checking(const struct operator_tools *tools);
/* True once for each check that has ended, and was not killed. */
bool operator_tools_take_health(struct operator_tools *tools, struct health_verdict *verdict);

#endif
