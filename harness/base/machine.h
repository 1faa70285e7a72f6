/* machine: clocks, processors and signals of the real machine. No run depends on them.
 *
 *     uint64_t before = cpu_nanoseconds();
 */
#ifndef DUNLIN_HARNESS_MACHINE_H
#define DUNLIN_HARNESS_MACHINE_H

#include <limits.h>
#include <stdint.h>
#include <sys/types.h>

enum { JOBS_MAX = 256 };

uint64_t wall_nanoseconds(void);
/* Processor time of this process alone, without its children. */
uint64_t cpu_nanoseconds(void);
uint64_t cpu_nanoseconds_of(pid_t process);
/* Processors that this process may use, up to JOBS_MAX. A container has fewer than the machine. */
uint64_t machine_count_processors(void);
/* Returns the status of the child's end, and adds the processor time that it took to `cpu`. */
int machine_wait_for(pid_t child, uint64_t *cpu);
bool machine_is_program(const char *path, char absolute[PATH_MAX]);
/* A name without a slash is looked for on the PATH. */
bool machine_find_program(const char *name, char absolute[PATH_MAX]);

/* From now on this signal only sets machine_interrupt(), also in new children. */
void machine_note_interrupt(int number);
/* Does the same for SIGINT, SIGTERM and SIGHUP, except those that are ignored, as under nohup. */
void machine_note_interrupts(void);
/* The signal that came; 0: none. */
int machine_interrupt(void);

#endif
