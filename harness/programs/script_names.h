/* script_names: names a script by its file in the current directory, or by its first line of code.
 *
 *     script_names_note(scratch, &call);                          // in a run
 *     script_names_append(scratch, "script 075b0099", &title);    // script lua/pop.lua
 */
#ifndef DUNLIN_HARNESS_SCRIPT_NAMES_H
#define DUNLIN_HARNESS_SCRIPT_NAMES_H

#include "engine/node/client/protocol/command.h"

/* If the call has a script's text or a function's name, that is kept in the directory. */
void script_names_note(const char *directory, const struct call *call);
/* Appends the name of a shape (command_shape.h), with the known scripts' digests replaced. */
void script_names_append(const char *directory, const char *name, struct buffer *to);

#endif
