/* command_shape: what stays the same when one line of a program sends its command again.
 *
 *     SET lock:7f3a x NX PX 500      name "SET NX", pattern "lock:*"
 *     EVAL and EVALSHA of a script   name "script 1b6e3c02"
 */
#ifndef DUNLIN_HARNESS_COMMAND_SHAPE_H
#define DUNLIN_HARNESS_COMMAND_SHAPE_H

#include "engine/node/client/protocol/command.h"

enum { SHAPE_TEXT_MAX = 80, SCRIPT_DIGEST_SIZE = 41, SCRIPT_DIGITS_SHOWN = 8 };

/* Adds the call's name to those in `name`, as for a transaction. */
void command_shape_add_name(const struct call *call, char name[SHAPE_TEXT_MAX]);
void command_shape_pattern(struct bytes key, char pattern[SHAPE_TEXT_MAX]);
/* The SHA-1 by which EVALSHA calls this script. */
void command_shape_digest(struct bytes script, char digest[SCRIPT_DIGEST_SIZE]);

#endif
