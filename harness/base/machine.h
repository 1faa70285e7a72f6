/* machine: the clocks and processors of the real machine. No run depends on them.
 *
 *     uint64_t before = cpu_nanoseconds();
 */
#ifndef DUNLIN_HARNESS_MACHINE_H
#define DUNLIN_HARNESS_MACHINE_H

#include <stdint.h>

enum { JOBS_MAX = 256 };

uint64_t wall_nanoseconds(void);
/* Of this process alone. */
uint64_t cpu_nanoseconds(void);
/* That this process may use, up to JOBS_MAX: a container has fewer than the machine. */
uint64_t machine_count_processors(void);

#endif
