#include "engine/store/store_groups.h"

#include "engine/store/work/work.h"

void store_group_keys(struct store *store, uint32_t prefix_size, uint32_t count) {
    groups_init(&store->work->groups, prefix_size, count);
}

uint64_t store_scattered_bytes(const struct store *store) {
    return store->live->started ? gathering_bytes_left(store) : 0;
}

bool store_may_delay_compaction(const struct store *store) {
    const struct work *work = store->work;
    return work->value_gc.gathers && work->compaction.relocation != NULL &&
           backlog_compaction(store) < BACKLOG_ONE && !reclaim_is_urgent(store) &&
           store->live->closing == CLOSE_NOT_ASKED;
}
