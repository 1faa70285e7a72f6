/* oracle_commands: the oracle `linearizability` for all commands on one key. It says what each
 * logged operation has found and left, and command_order.h looks for an order.
 *
 *     struct clock_bounds *clocks = clock_bounds_create(history);
 *     oracle_check_commands(history, clocks, operations, count, span, now);
 *     clock_bounds_destroy(clocks);
 */
#ifndef DUNLIN_HARNESS_ORACLE_COMMANDS_H
#define DUNLIN_HARNESS_ORACLE_COMMANDS_H

#include "harness/judge/ledger/clock_bounds.h"
#include "harness/judge/oracles/command_order.h"

/* Sets what the write has needed and left. `reply` is null if none counts. */
void oracle_describe_write(const struct write_record *write, uint32_t id, const struct shown *reply,
                           struct ordered_command *command);
/* False when the operation says nothing, and has done nothing. */
bool oracle_describe_command(const struct history *history, const struct clock_bounds *clocks,
                             const struct logged_operation *operation, struct span span,
                             struct ordered_command *command);
/* Fails `linearizability` if these logged commands of one key have no order. */
enum order_verdict oracle_check_order(struct history *history, struct ordered_command *commands,
                                      uint32_t count, struct instant now);
/* `operations` are the log positions of all operations of one key. Replies count only within the
 * span. Writes from before it count as in doubt, and as if they had no condition. */
enum order_verdict oracle_check_commands(struct history *history, const struct clock_bounds *clocks,
                                         const uint32_t *operations, uint32_t count,
                                         struct span span, struct instant now);
/* A backup of a linearizable counter that has only grown holds every increment that was
 * acknowledged before the backup began. oracle_end.c asks as much of other writes. */
void oracle_check_backed_up_counter(struct history *history, uint32_t key, struct shown held,
                                    struct instant began, struct instant now);

#endif
