/* process_memory: the memory that the simulator lends the engine (engine/base/memory.h), and what
 * it does when none is left.
 *
 *     if (malloc(size) == NULL)
 *         process_memory_is_out();
 */
#ifndef DUNLIN_HARNESS_PROCESS_MEMORY_H
#define DUNLIN_HARNESS_PROCESS_MEMORY_H

#include "harness/base/exit_code.h"

#include <stdio.h>
#include <stdlib.h>

/* Prints a message, and exits with EXIT_PROGRAM_FAILED. Needs no memory itself. Inline, because
 * tests lend other memory and so cannot link process_memory.c. */
[[noreturn]] static inline void process_memory_is_out(void) {
    (void)fputs("dunlin-sim: out of memory: give it more, or the scenario fewer keys, smaller "
                "values or less time\n",
                stderr);
    _Exit(EXIT_PROGRAM_FAILED);
}

#endif
