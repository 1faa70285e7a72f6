/* machine_memory: how much memory this process may use: the least of what the machine has, what its
 * control groups allow, and what its resource limits (ulimit -v, -d) allow. The engine sees no
 * environment: it is told by `limits.memory`, whose default comes from here.
 * The same groups limit the cores.
 */
#ifndef DUNLIN_SERVER_MACHINE_MEMORY_H
#define DUNLIN_SERVER_MACHINE_MEMORY_H

#include <stdint.h>

/* Bytes; never 0. */
uint64_t machine_memory(void);
/* The lesser of what its affinity and the quotas of its control groups allow, rounded down; never
 * 0. */
uint32_t machine_cores(void);

#endif
