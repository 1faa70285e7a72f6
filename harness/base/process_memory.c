/* The simulator lends this process's memory to the engine. When it runs out, that says nothing
 * about the engine, so the program fails. */
#include "engine/base/memory.h"
#include "harness/base/exit_code.h"

#include <stdio.h>
#include <stdlib.h>

static void *lent(void *memory, size_t size) {
    if (memory != NULL)
        return memory;
    fprintf(stderr, "dunlin-sim: out of memory: %zu bytes are not to be had\n", size);
    _Exit(EXIT_PROGRAM_FAILED);
}

/* Never asks for 0 bytes, because null would be no failure then. */
void *host_memory_allocate(size_t size) {
    return lent(malloc(size + (size == 0)), size);
}

void *host_memory_allocate_zeroed(size_t size) {
    return lent(calloc(1, size + (size == 0)), size);
}

void *host_memory_resize(void *memory, size_t size) {
    return lent(realloc(memory, size + (size == 0)), size);
}

void host_memory_release(void *memory) {
    free(memory);
}
