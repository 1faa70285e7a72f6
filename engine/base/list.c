#include "engine/base/list.h"

/* The simulator's ledger has nine lists for each key, and most never get a second item. */
enum { LIST_BYTES_MIN = 24 };

void *list_grow(void *items, size_t item_size, uint32_t *capacity) {
    CHECK(*capacity <= UINT32_MAX / 2);
    uint32_t first = item_size < LIST_BYTES_MIN ? (uint32_t)(LIST_BYTES_MIN / item_size) : 1;
    *capacity = *capacity == 0 ? first : 2 * *capacity;
    return memory_resize(items, *capacity * item_size);
}
