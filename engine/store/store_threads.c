#include "engine/store/store_threads.h"

#include "engine/store/store_rooms.h"

void store_merge_in_jobs(struct store *store) {
    store->merges_in_jobs = true;
}

uint64_t store_bytes_worked_in_steps(const struct store *store) {
    return store->figures.worked_bytes - store->bytes_in_jobs;
}
