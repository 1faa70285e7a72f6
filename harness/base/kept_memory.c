#include "harness/base/kept_memory.h"

#include <malloc.h>
#include <stdint.h>
#include <stdlib.h>
#include <sys/mman.h>

enum { HEAP_BYTES = 1 << 30, HUGE_PAGE_BYTES = 1 << 21 };

void kept_memory_begin(void) {
    /* With this, malloc() would fill the whole block below, for seconds. */
    if (getenv("MALLOC_PERTURB_") != NULL)
        return;
    /* Another allocator, as that of a sanitizer, refuses these. */
    if (mallopt(M_MMAP_MAX, 0) == 0 || mallopt(M_TRIM_THRESHOLD, -1) == 0)
        return;
    /* The heap grows by this block, and keeps the addresses. Pages come when they are touched. */
    char *block = malloc(HEAP_BYTES);
    if (block == NULL)
        return;
    size_t to_page = -(uintptr_t)block % HUGE_PAGE_BYTES;
    (void)madvise(block + to_page, HEAP_BYTES - HUGE_PAGE_BYTES, MADV_HUGEPAGE);
    free(block);
}
