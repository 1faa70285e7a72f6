#include "tests/server/support/scarce_memory.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>

#include <cmocka.h>

void *__real_malloc(size_t size);
void *__real_calloc(size_t count, size_t size);
void *__real_realloc(void *memory, size_t size);
void *__wrap_malloc(size_t size);
void *__wrap_calloc(size_t count, size_t size);
void *__wrap_realloc(void *memory, size_t size);

enum {
    LARGE = 1 << 20, /* as large as the reserve */
};

thread_local struct scarce_memory scarce;

static bool fails(size_t size) {
    if (scarce.no_large && size >= LARGE)
        return true;
    if (!scarce.counts)
        return false;
    scarce.count++;
    return scarce.count >= scarce.fail_at && scarce.count < scarce.fail_at + scarce.failures;
}

void *__wrap_malloc(size_t size) {
    return fails(size) ? NULL : __real_malloc(size);
}

void *__wrap_calloc(size_t count, size_t size) {
    return fails(count * size) ? NULL : __real_calloc(count, size);
}

void *__wrap_realloc(void *memory, size_t size) {
    return fails(size) ? NULL : __real_realloc(memory, size);
}
