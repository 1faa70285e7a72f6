/* The simulator's host in a browser. Each instance answers the file `request` in the file `answer`,
 * both of which lie in its memory. */
#include "engine/base/arena.h"
#include "engine/base/memory.h"
#include "harness/base/process_memory.h"
#include "harness/run/watchdog.h"
#include "reports/play/play_run.h"
#include "server/memory/machine_memory.h"

#include <malloc.h>

/* Arenas count on 16 bytes of alignment, and Emscripten's malloc() gives 8. */
void *host_memory_allocate(size_t size) {
    void *memory = size < machine_memory() ? memalign(ARENA_ALIGNMENT, size + (size == 0)) : NULL;
    if (memory == NULL)
        process_memory_is_out();
    return memory;
}

void *host_memory_allocate_zeroed(size_t size) {
    return memset(host_memory_allocate(size), 0, size);
}

void *host_memory_resize(void *memory, size_t size) {
    size_t had = malloc_usable_size(memory);
    void *moved = host_memory_allocate(size);
    if (memory != NULL)
        memcpy(moved, memory, had < size ? had : size);
    free(memory);
    return moved;
}

void host_memory_release(void *memory) {
    free(memory);
}

void host_check_failed(const char *expression, const char *file, int line) {
    (void)fprintf(stderr, "check failed: %s (%s:%d)\n", expression, file, line);
    _Exit(EXIT_PROGRAM_FAILED);
}

uint64_t machine_memory(void) {
    return UINT64_C(2) << 30;
}

/* A browser has no signals. The page's Stop button ends a run that hangs. */
void watchdog_begin(const struct run *run) {
    (void)run;
}

void watchdog_end(void) {
}

int main(void) {
    static uint8_t text[PLAY_REQUEST_BYTES_MAX];
    FILE *request = fopen("request", "r"), *answer = fopen("answer", "w");
    CHECK(request != NULL && answer != NULL);
    return play_run(bytes_of(text, fread(text, 1, sizeof text, request)), answer);
}
