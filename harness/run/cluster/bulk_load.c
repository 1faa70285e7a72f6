#include "harness/run/cluster/bulk_load.h"

#include "engine/base/min_max.h"
#include "engine/node/core/core.h"
#include "engine/store/memtable/memtables.h"
#include "engine/store/work/work.h"
#include "sim/world_at_once.h"
#include "sim/world_traffic.h"

enum { SLICE_BYTES = 256 << 10 };

/* The clock stands still meanwhile, so nothing may wait for it. */
struct bulk_load bulk_load_begin(struct world *world, uint32_t host, struct node *node) {
    struct bulk_load load = {.world = world,
                             .host = host,
                             .store = node->store,
                             .before = *node->store,
                             .reserve_bytes = node->config.disk_reserve_bytes};
    CHECK(store_phase(load.store) == STORE_PHASE_SERVING);
    load.store->config.compaction_rate = 0;
    load.store->config.log_spares = 0; /* they would only take memory */
    load.store->marks = NULL;
    store_give_way(load.store, (struct instant){0});
    return load;
}

static void take_outcome(void *context, const struct disk_done *done) {
    struct bulk_load *load = context;
    bool is_taken = store_on_disk(load->store, done, load->before.now, &load->effects);
    CHECK(is_taken);
}

/* Outcomes append further effects. False if there were none. */
static bool perform_effects(struct bulk_load *load) {
    bool has_any = load->effects.count > 0;
    for (size_t i = 0; i < load->effects.count; i++) {
        struct effect effect = load->effects.items[i];
        if (effect.kind != EFFECT_NOTE)
            world_perform_at_once(load->world, load->host, &effect, load, take_outcome);
    }
    effects_clear(&load->effects);
    return has_any;
}

/* A store takes all that it writes from the free space, until its node tells it what is left. */
static void tell_space(struct bulk_load *load) {
    const struct disk_settings *disk = world_disk(load->world, load->host);
    uint64_t used = min_u64(disk->capacity, world_disk_used(load->world, load->host));
    if (disk->reports_free_space && disk->capacity > 0)
        store_tell_space(load->store, disk->capacity - used, load->reserve_bytes, &load->effects);
}

/* Until the store has nothing more to do. */
static void settle(struct bulk_load *load) {
    struct instant now = load->before.now;
    load->unsettled_bytes = 0;
    for (bool is_busy = true; is_busy;) {
        tell_space(load);
        store_pump(load->store, now, &load->effects);
        is_busy = load->store->step_wanted;
        for (enum store_job job = STORE_JOB_FLUSH; job <= STORE_JOB_COMPACTION; job++) {
            if (!instant_reached(now, store_job_due(load->store, job)))
                continue;
            (void)store_job_run(load->store, job, SLICE_BYTES, now, &load->effects);
            is_busy = true;
        }
        is_busy |= perform_effects(load);
    }
}

bool bulk_load_write(struct bulk_load *load, const struct store_batch *batch) {
    if (load->unsettled_bytes > min_u64(SLICE_BYTES, load->store->config.memtable_bytes / 4))
        settle(load);
    load->unsettled_bytes += batch->entries[0].key.size + batch->entries[0].value.size;
    return store_write_undelayed(load->store, batch, load->before.now, &load->sequence) == STORE_OK;
}

/* Each key is there once. A survey for dead bytes would only take the disk from the first reads. */
static void spare_survey(struct store *store) {
    struct dead_bytes *account = &store->work->reclaim.account;
    account->entries = version_entries(store->live->version);
    account->writes = store->memtables->writes;
    account->installs = store->live->installs;
}

/* A store compacts some seconds after its last write. That must not fall into the load. */
static void come_to_rest(struct bulk_load *load) {
    load->store->work->rest_due = load->before.now;
    settle(load);
}

/* A snapshot freezes the memtable, which is then flushed. */
bool bulk_load_end(struct bulk_load *load) {
    struct store *store = load->store;
    struct store_snapshot *snapshot;
    store_want_durable(store, load->sequence);
    settle(load);
    if (store_snapshot_acquire(store, &snapshot) == STORE_OK)
        store_snapshot_release(snapshot);
    settle(load);
    come_to_rest(load);
    spare_survey(store);
    effects_deinit(&load->effects);
    store->config = load->before.config;
    store->marks = load->before.marks;
    store->figures = load->before.figures;
    store->entries_touched = load->before.entries_touched;
    store->bytes_in_jobs = load->before.bytes_in_jobs;
    return store_durable(store) >= load->sequence && store_condition(store) != STORE_CONDITION_FULL;
}
