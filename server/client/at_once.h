/* at_once: waits for many nodes in parallel, so that ten hung nodes cost no more time than one.
 *
 *     static void ask(void *context, uint32_t index) { ... }      // touches only its own item
 *     at_once(count, ask, items);
 */
#ifndef DUNLIN_SERVER_AT_ONCE_H
#define DUNLIN_SERVER_AT_ONCE_H

#include <stdint.h>

typedef void at_once_job(void *context, uint32_t index);

/* Returns when the job has run for every index below `count`. Where the system gives too few
 * threads, some jobs run one after another. */
void at_once(uint32_t count, at_once_job *job, void *context);

#endif
