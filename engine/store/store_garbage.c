#include "engine/store/store_garbage.h"

#include "engine/store/work/work.h"

uint64_t store_garbage_bytes(const struct store *store) {
    if (!store->live->started)
        return 0;
    struct version *version = store->live->version;
    const struct dead_bytes *account = &store->work->reclaim.account;
    uint64_t bytes = value_gc_garbage(version) + dead_bytes_total(account, version);
    return bytes < version_bytes(version) ? bytes : version_bytes(version);
}

void store_hurry_survey(struct store *store) {
    reclaim_hurry_survey(store);
}
