/* process_memory: the memory that the simulator lends the engine (engine/base/memory.h), and what
 * it does when none is left.
 *
 *     if (malloc(size) == NULL)
 *         process_memory_is_out();
 */
#ifndef DUNLIN_HARNESS_PROCESS_MEMORY_H
#define DUNLIN_HARNESS_PROCESS_MEMORY_H

/* Says so, and ends the process as a failure of the program. Needs no memory itself. */
_Noreturn void process_memory_is_out(void);

#endif
