/* kept_memory: memory for the runs of one process.
 *
 *     kept_memory_begin();     // once, before the first run
 *
 * A run touches some megabytes, with large values some hundred, and the kernel takes longer to hand
 * over a page than the run takes to fill it. So the process takes huge pages where the kernel has
 * them, and what one run gives back serves the next.
 */
#ifndef DUNLIN_HARNESS_KEPT_MEMORY_H
#define DUNLIN_HARNESS_KEPT_MEMORY_H

void kept_memory_begin(void);

#endif
