#include "engine/store/work/backlog.h"

#include "engine/base/min_max.h"
#include "engine/store/memtable/memtables.h"
#include "engine/store/work/work.h"

enum {
    /* The steady score moves a sixteenth of the way for each eighth of a memtable. */
    STEADY_STEPS_PER_MEMTABLE = 8,
    STEADY_STEP_ONE_IN = 16,
    /* So close that compaction has work whenever writers are slowed for it. */
    STEADY_APART_MAX = 300,
    /* A written byte then costs about five of work. */
    GARBAGE_SCORE_MAX = 1530,
};
static_assert(BACKLOG_COMPACTION_SLOWS - STEADY_APART_MAX > (int)COMPACTION_SCORE_FULL &&
                  BACKLOG_ONE == (int)COMPACTION_SCORE_FULL,
              "writers wait only for work that is due");
static_assert(STORE_BACKLOG_FULL == (int)THROTTLE_PRESSURE_FULL, "one scale for both");

/* Where a value lies between two bounds, from 0 to STORE_BACKLOG_FULL. */
static uint32_t share_of(uint64_t value, uint64_t from, uint64_t to) {
    if (value >= to)
        return STORE_BACKLOG_FULL;
    return value <= from ? 0 : (uint32_t)((value - from) * STORE_BACKLOG_FULL / (to - from));
}

uint64_t backlog_compaction(const struct store *store) {
    const struct backlog *backlog = &store->work->backlog;
    uint64_t score = backlog->swept_score;
    if (score == 0)
        score = store->live->version->run_count * (uint64_t)BACKLOG_ONE / COMPACTION_RUNS;
    return score > backlog->garbage_score ? score : backlog->garbage_score;
}

static uint64_t garbage_score(const struct version *version) {
    uint64_t share = value_gc_garbage(version) * VALUE_GC_WHOLE / (version_bytes(version) + 1);
    uint64_t score = share * BACKLOG_ONE / VALUE_GC_BUSY;
    return score < GARBAGE_SCORE_MAX ? score : GARBAGE_SCORE_MAX;
}

void backlog_measure(struct store *store) {
    struct backlog *backlog = &store->work->backlog;
    if (backlog->installs_seen == store->live->installs)
        return;
    backlog->installs_seen = store->live->installs;
    backlog->is_large = version_bytes(store->live->version) > store->work->sweep.piece_bytes;
    backlog->swept_score = compaction_swept_score(store);
    backlog->garbage_score = garbage_score(store->live->version);
    uint64_t score = backlog_compaction(store);
    if (backlog->steady_score > score + STEADY_APART_MAX)
        backlog->steady_score = score + STEADY_APART_MAX;
    if (backlog->steady_score + STEADY_APART_MAX < score)
        backlog->steady_score = score - STEADY_APART_MAX;
}

void backlog_note_written(struct store *store, uint64_t bytes) {
    struct backlog *backlog = &store->work->backlog;
    backlog->written += bytes;
    if (backlog->written < store->config.memtable_bytes / STEADY_STEPS_PER_MEMTABLE)
        return;
    backlog->written = 0;
    backlog->steady_score =
        (backlog->steady_score * (STEADY_STEP_ONE_IN - 1) + backlog_compaction(store)) /
        STEADY_STEP_ONE_IN;
}

static uint64_t fill_of(const struct memtable *memtable) {
    if (memtable == NULL)
        return 0;
    uint64_t used = memtable_bytes(memtable) - arena_room(&memtable->arena);
    return used >= memtable->budget ? BACKLOG_ONE : used * BACKLOG_ONE / memtable->budget;
}

/* Without the part that the flush under way has written. */
static uint64_t unwritten_memtables(const struct store *store) {
    const struct memtables *memtables = store->memtables;
    const struct flush *flush = &store->work->flush;
    uint32_t flushing = flush->phase == FLUSH_IDLE ? 0 : flush->count;
    uint64_t waiting = fill_of(memtables->open), under_way = 0, entries = 0;
    for (uint32_t i = 0; i < memtables->frozen_count; i++) {
        *(i < flushing ? &under_way : &waiting) += fill_of(memtables->frozen[i]);
        entries += i < flushing ? memtables->frozen[i]->count : 0;
    }
    return waiting + (entries == 0 ? 0 : under_way * (entries - flush->entries_merged) / entries);
}

uint32_t store_job_backlog(const struct store *store, enum store_job job) {
    if (job == STORE_JOB_COMPACTION)
        return share_of(backlog_compaction(store), BACKLOG_ONE, BACKLOG_COMPACTION_SLOWS);
    uint32_t by_count = share_of(store->memtables->frozen_count, 1, PACING_FROZEN_MAX);
    if (!store->work->backlog.is_large)
        return by_count;
    return max_u32(by_count,
                   share_of(unwritten_memtables(store), BACKLOG_ONE, BACKLOG_FLUSH_SLOWS));
}

/* Without space, compaction cannot catch up, and only the deletes among the writes can help it. */
uint32_t store_write_pressure(const struct store *store) {
    const struct backlog *backlog = &store->work->backlog;
    if (!backlog->is_large || store->live->phase != STORE_PHASE_SERVING ||
        reclaim_is_urgent(store) || trouble_refuses_writes(&store->live->troubles))
        return 0;
    uint32_t compaction =
        share_of(backlog->steady_score, BACKLOG_COMPACTION_SLOWS, BACKLOG_COMPACTION_STOPS);
    if (store->memtables->frozen_count == 0)
        return compaction;
    return max_u32(compaction,
                   share_of(unwritten_memtables(store), BACKLOG_FLUSH_SLOWS, BACKLOG_FLUSH_STOPS));
}
