#include "engine/store/store_garbage.h"

#include "engine/store/work/work.h"

uint64_t store_garbage_bytes(const struct store *store) {
    return store->live->started ? value_gc_garbage(store->live->version) : 0;
}
