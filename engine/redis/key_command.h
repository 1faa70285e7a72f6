/* key_command: finds a command on one key by its name, checks what it may do, and runs it.
 *
 *     key_command_run(&call);                    // of an update
 *     key_command_run_in_script(&call, &key);    // of redis.call()
 *
 * Either leaves a whole reply in the call's `out`.
 */
#ifndef DUNLIN_REDIS_KEY_COMMAND_H
#define DUNLIN_REDIS_KEY_COMMAND_H

#include "engine/redis/key_call.h"

/* A CALLS row. The words come from another node, and may be anything. */
void key_command_run(struct key_call *call);
/* Any command whose keys are all `key`, which is null if the script has declared none. */
void key_command_run_in_script(struct key_call *call, const struct bytes *key);

#endif
