/* memory: the host lends the engine its memory, and an allocation never fails.
 *
 *     engine --memory_allocate--> host --> memory
 *                                  \-----> none left, not even in reserve: the call does not return
 *
 * The engine cannot handle an allocation that failed, because it would have to undo half of a step.
 * So when no memory is left, the host does not return. The daemon ends the process; what was
 * acknowledged lies on disk, as after any crash. The library, which runs in another program's
 * process, leaves the call by a jump and frees all that it had lent (server/memory/host_memory.h).
 *
 *     struct node *node = memory_allocate_zeroed(1, sizeof *node);
 *     list->items = memory_resize(list->items, list->capacity * sizeof *list->items);
 *     memory_release(node);
 *
 * Callers bound sizes that come from a wire or a disk. Only zstd allocates memory by itself;
 * after such a jump, store_abandon() frees that.
 */
#ifndef DUNLIN_BASE_MEMORY_H
#define DUNLIN_BASE_MEMORY_H

#include "engine/base/check.h"

#include <stddef.h>
#include <stdint.h>

/* The host defines these four. Memory is aligned for any type, and never null, also for size 0. */
void *host_memory_allocate(size_t size);
void *host_memory_allocate_zeroed(size_t size);
/* `memory` may be null, and is not valid afterwards. Its contents are kept, up to the smaller
 * size. */
void *host_memory_resize(void *memory, size_t size);
/* `memory` may be null. */
void host_memory_release(void *memory);

/* Uninitialised. */
static inline void *memory_allocate(size_t size) {
    return host_memory_allocate(size);
}

static inline void *memory_allocate_zeroed(size_t count, size_t size) {
    CHECK(size == 0 || count <= SIZE_MAX / size);
    return host_memory_allocate_zeroed(count * size);
}

static inline void *memory_resize(void *memory, size_t size) {
    return host_memory_resize(memory, size);
}

static inline void memory_release(void *memory) {
    host_memory_release(memory);
}

#endif
