/* spare_memory: keeps a node serving when the system refuses it memory.
 *
 * The engine cannot undo half a step, so the daemon sets two amounts aside. A refused allocation
 * first gets the *reserve*, and then as much of the *spare range* as it needs. Both are untouched
 * pages: they count against `ulimit -v`, `ulimit -d` and strict overcommit, which are what makes an
 * allocation fail, and they take no physical memory.
 *
 * Memory is *short* for a second after a refusal, and until the reserve and half of the range are
 * back. The node then refuses writes and shrinks its caches.
 *
 *     spare_memory_begin(node->memory_bytes_max);
 *     event.memory_is_short = spare_memory_is_short(now);
 */
#ifndef DUNLIN_SERVER_SPARE_MEMORY_H
#define DUNLIN_SERVER_SPARE_MEMORY_H

#include "engine/base/units.h"

/* `budget_bytes` is limits.memory. Call this on the main thread, before other threads start. */
void spare_memory_begin(uint64_t budget_bytes);
/* Also tries to regain the reserve and the spare range. Only the main thread calls this. */
bool spare_memory_is_short(struct instant now);

#endif
