/* stack: the functions that a failed check was called from, by name.
 *
 *     check_level < version_check < live_check < store_check_rooms < node_check
 *
 * The names come from the program's own symbol table. A stripped program has none.
 */
#ifndef DUNLIN_HARNESS_STACK_H
#define DUNLIN_HARNESS_STACK_H

#include "engine/base/bytes.h"

/* From the caller outwards, up to the function `last`, which it leaves out. Adds nothing when there
 * are no names. */
void stack_append(struct buffer *to, const char *last);

#endif
