/* command_table: finds what a client asks for.
 *
 *     words --command_find()--> row of commands.h --command_run()--> a reply at once, or operations
 *                                                                         |
 *     reply <--command_complete()--------------- session_complete() <-----+
 *
 * What cannot be offered honestly has a row too: it says why, which helps more than "unknown
 * command".
 *
 *     const struct command *command = command_find(bytes_of_text("get"));
 *     CHECK(command_is_offered(command));
 */
#ifndef DUNLIN_NODE_COMMAND_TABLE_H
#define DUNLIN_NODE_COMMAND_TABLE_H

#include "engine/node/client/protocol/command.h"

/* Null when there is no such command. Ignores case. */
const struct command *command_find(struct bytes name);
/* Commands that are offered, in the order of their names: 0 .. command_count() - 1. */
uint32_t command_count(void);
const struct command *command_at(uint32_t index);
/* Commands that are known but refused. */
uint32_t command_refused_count(void);
const struct command *command_refused_at(uint32_t index);

#endif
