/* server_commands: which commands of a real server write, and which keys they use, as its reply to
 * COMMAND says in its key specifications. That covers the commands of modules too.
 *
 *     if (server_commands_read(&commands, reply))
 *         call.command = server_commands_find(&commands, &call);
 *     server_command_put_keys(&call, &keys);
 */
#ifndef DUNLIN_HARNESS_SERVER_COMMANDS_H
#define DUNLIN_HARNESS_SERVER_COMMANDS_H

#include "engine/base/arena.h"
#include "engine/base/id_map.h"
#include "engine/node/client/protocol/command.h"

struct server_commands {
    struct id_map by_name;
    struct arena rows;
};

/* False if the reply has no key specifications, which came with Redis 7. */
bool server_commands_read(struct server_commands *commands, struct bytes reply);
void server_commands_deinit(struct server_commands *commands);
/* Null if the server lacks the command. Commands unknown to Dunlin have the place
 * COMMAND_PLACES. */
const struct command *server_commands_find(const struct server_commands *commands,
                                           const struct call *call);

/* Both take only commands that were found above. Each key is put with its size before it. */
void server_command_put_keys(const struct call *call, struct buffer *keys);
bool server_command_blocks(const struct command *command);

#endif
