/* scarce_memory: allocations of one thread that fail when a test says so. The test is linked with
 * --wrap for malloc, calloc and realloc (tests/CMakeLists.txt). */
#ifndef DUNLIN_TESTS_SCARCE_MEMORY_H
#define DUNLIN_TESTS_SCARCE_MEMORY_H

#include "tests/server/support/library_store.h"

/* How many allocations in a row fail, from the one numbered fail_at on. One alone is what the
 * reserve is for. */
enum way { ONE_FAILS = 1, TWO_FAIL = 2, ALL_FAIL = 1 << 30 };

/* Of the thread that sets it: other stores of the process do not notice. */
struct scarce_memory {
    bool counts, no_large;
    uint64_t count, fail_at, failures;
};
extern thread_local struct scarce_memory scarce;

#endif
