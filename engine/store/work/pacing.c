#include "engine/store/work/pacing.h"

#include "engine/store/memtable/memtables.h"
#include "engine/store/work/compaction_pick.h"
#include "engine/store/work/work.h"

/* Longer than the gaps of a steady load, and short for a store that is idle. */
enum { REST_AFTER_SECONDS = 2 };
/* Slices are largest by the time that writers are slowed. */
enum { SCORE_PER_DOUBLING = (BACKLOG_COMPACTION_SLOWS - BACKLOG_ONE) / PACING_PRESSURE_MAX };

bool store_delays_writes(struct store *store, struct instant now) {
    struct throttle *throttle = &store->work->throttle;
    throttle_pass_time(throttle, store_write_pressure(store), now);
    return !throttle_admits(throttle, now);
}

bool pacing_must_wait(const struct store *store, bool full) {
    return (full && store->memtables->frozen_count >= PACING_FROZEN_MAX) ||
           log_writer_backlog(store->log) >= PACING_LOG_BACKLOG_MAX;
}

bool pacing_may_flush(const struct store *store) {
    uint32_t most = store->work->backlog.is_large ? PACING_RUNS_SLOWED_MAX : PACING_RUNS_MAX;
    return store->live->version->run_count < most || store->live->closing != CLOSE_NOT_ASKED ||
           reclaim_lets_level_0_grow(store);
}

uint64_t pacing_slice_bytes(const struct store *store) {
    uint32_t waiting = store->memtables->frozen_count > 1 ? store->memtables->frozen_count - 1 : 0;
    uint64_t score = backlog_compaction(store);
    uint32_t late =
        score > BACKLOG_ONE ? (uint32_t)((score - BACKLOG_ONE) / SCORE_PER_DOUBLING) : 0;
    uint32_t pressure = waiting > late ? waiting : late;
    if (pressure > PACING_PRESSURE_MAX)
        pressure = PACING_PRESSURE_MAX;
    return (uint64_t)PACING_SLICE_BYTES << pressure;
}

bool pacing_may_merge(const struct store *store, struct instant now) {
    return store->config.compaction_rate == 0 || instant_reached(now, store->work->merge_due) ||
           pacing_slice_bytes(store) > PACING_SLICE_BYTES;
}

void store_give_way(struct store *store, struct instant until) {
    store->work->gives_way_until = until;
}

bool pacing_pauses(const struct store *store) {
    const struct work *work = store->work;
    return instant_before(store->now, work->turn_ends) && work->turn_bytes >= PACING_SLICE_BYTES &&
           instant_before(store->now, work->gives_way_until) &&
           pacing_slice_bytes(store) == PACING_SLICE_BYTES;
}

struct instant pacing_slice_due(const struct store *store) {
    struct instant due = log_priority_due(&store->work->log_priority, store->log);
    return due.nanoseconds != 0 && pacing_slice_bytes(store) == PACING_SLICE_BYTES
               ? due
               : (struct instant){0};
}

uint64_t pacing_slice_limit(const struct store *store) {
    return pacing_slice_bytes(store) == PACING_SLICE_BYTES
               ? log_priority_write_bytes(&store->work->log_priority)
               : 0;
}

void pacing_note_slice(struct store *store, uint64_t bytes) {
    struct work *work = store->work;
    if (instant_reached(store->now, work->turn_ends)) {
        work->turn_ends =
            instant_after(store->now, duration_of_microseconds(PACING_TURN_MICROSECONDS));
        work->turn_bytes = 0;
    }
    work->turn_bytes += bytes;
    log_priority_note_slice(&work->log_priority, store->log, bytes, store->now);
    throttle_note_worked(&work->throttle, bytes);
    store->figures.worked_bytes += bytes;
    if (bytes > store->figures.slice_bytes_max)
        store->figures.slice_bytes_max = bytes;
}

void pacing_note_merged(struct store *store, uint64_t bytes, struct instant now) {
    uint64_t rate = store->config.compaction_rate;
    pacing_note_slice(store, bytes);
    if (rate > 0)
        store->work->merge_due = instant_after(now, duration_of_bytes(bytes, rate));
}

void pacing_note_write(struct store *store, uint64_t bytes, struct instant now) {
    throttle_note_written(&store->work->throttle, bytes);
    backlog_note_written(store, bytes);
    store->work->rests = false;
    store->work->reads_seen = read_count(store);
    store->work->rest_due = instant_after(now, duration_of_seconds(REST_AFTER_SECONDS));
}

struct instant pacing_rest_due(const struct store *store) {
    bool reads_alone =
        !store->work->rests && read_count(store) - store->work->reads_seen >= PACING_REST_READS;
    return reads_alone ? (struct instant){0} : store->work->rest_due;
}

void pacing_note_time(struct store *store, struct instant now) {
    backlog_measure(store);
    throttle_pass_time(&store->work->throttle, store_write_pressure(store), now);
    if (!instant_reached(now, pacing_rest_due(store)))
        return;
    store->work->rests = true;
    compaction_reconsider(&store->work->compaction);
    store->work->rest_due = INSTANT_NEVER;
}
