#include "engine/store/work/flush.h"

#include "engine/base/mark.h"
#include "engine/store/memtable/memtables.h"
#include "engine/store/work/work.h"

void flush_deinit(struct flush *flush) {
    merge_output_deinit(&flush->output);
    merge_deinit(&flush->merge);
    merge_job_deinit(&flush->job);
}

static bool may_begin(const struct store *store) {
    /* While the log is abandoned, writers wait for nothing but this. */
    return store->memtables->frozen_count > 0 &&
           !trouble_waits(&store->live->troubles, TROUBLE_FLUSH) &&
           (store->log->abandoned || pacing_may_flush(store));
}

static void carry_ranges(struct flush *flush, const struct memtable *memtable) {
    const struct removed_ranges *removed = &memtable->removed;
    for (uint32_t i = 0; i < removed->count; i++)
        table_output_remove(&flush->output.keys, buffer_bytes(&removed->items[i].from),
                            buffer_bytes(&removed->items[i].to));
}

/* What is in quarantine counts as older, too: a removed entry says that its key is not lost. */
static bool nothing_is_older(const struct store *store) {
    uint32_t tables = 0;
    for (uint32_t level = 0; level < VERSION_LEVELS; level++)
        tables += store->live->version->levels[level].count;
    return tables == 0 && store->live->quarantine.damages.count == 0;
}

/* A table could not be written: all of them are dropped, and the memtables wait for their next
 * turn. */
static void give_up(struct store *store) {
    struct flush *flush = &store->work->flush;
    MARK(store, FLUSH_FAILED);
    merge_output_drop(&flush->output);
    merge_clear(&flush->merge);
    flush->phase = FLUSH_IDLE;
}

static void on_output(struct store *store, struct disk_wait *wait, const struct disk_done *done,
                      struct effects *effects) {
    const struct merge_output *output = &store->work->flush.output;
    table_output_on_done(wait, done->status, effects);
    if (merge_output_has_failed(output) && !merge_output_waits(output))
        give_up(store);
}

static uint64_t run_slice(struct store *store, uint64_t slice) {
    struct flush *flush = &store->work->flush;
    struct merge *merge = &flush->merge;
    uint64_t bytes = 0;
    while (flush->step == MERGE_ENTRY && bytes < slice && merge_output_has_room(&flush->output)) {
        struct table_entry entry = merge_entry(merge);
        if (!entry.removed || !flush->hides_nothing)
            merge_output_add(&flush->output, &entry);
        bytes += merge->key.size + merge->value.size;
        flush->entries_passed++;
        flush->step = merge_next(merge);
    }
    return bytes;
}

static void finish_slice(struct store *store, uint64_t worked, struct effects *effects) {
    struct flush *flush = &store->work->flush;
    flush->entries_merged = flush->entries_passed;
    pacing_note_slice(store, worked);
    if (flush->step == MERGE_END)
        merge_output_end(&flush->output);
    merge_output_pump(&flush->output, effects);
}

static void begin(struct store *store) {
    struct flush *flush = &store->work->flush;
    MARK(store, FLUSH_BEGUN);
    flush->count = store->memtables->frozen_count;
    uint64_t large_bytes = 0;
    for (uint32_t i = 0; i < flush->count; i++)
        large_bytes += store->memtables->frozen[i]->large_bytes;
    merge_job_init(&flush->job, store, run_slice, finish_slice);
    merge_output_init(&flush->output, &flush->job, 0, large_bytes, TROUBLE_FLUSH, on_output);
    flush->entries_merged = flush->entries_passed = 0;
    flush->hides_nothing = nothing_is_older(store);
    for (uint32_t i = flush->count; i-- > 0;) {
        carry_ranges(flush, store->memtables->frozen[i]);
        merge_add_memtable(&flush->merge, store->memtables->frozen[i]);
    }
    flush->step = merge_seek(&flush->merge, (struct bytes){0});
    flush->phase = FLUSH_BUILDING;
}

static void start_slice(struct store *store, uint64_t slice, struct effects *effects) {
    struct flush *flush = &store->work->flush;
    bool is_apart = merge_output_prepare(&flush->output, &slice, flush->step == MERGE_ENTRY);
    merge_job_start(&flush->job, slice, is_apart, effects);
}

/* What the manifest says once the flushed memtables lie in tables. */
static struct manifest_facts facts_after(const struct store *store) {
    struct manifest_facts facts = store->live->facts;
    facts.flushed_sequence = store->memtables->frozen[store->work->flush.count - 1]->last_sequence;
    facts.log_first = log_writer_first_kept(store->log, facts.flushed_sequence, facts.next_file);
    for (uint32_t i = facts.sealed_count; i-- > 0;) {
        if (facts.sealed[i].last_sequence > facts.flushed_sequence)
            facts.log_first = facts.sealed[i].number;
    }
    return facts;
}

static void installed(struct store *store, struct effects *effects) {
    struct flush *flush = &store->work->flush;
    struct manifest_facts facts = facts_after(store);
    live_note_flushed(store, facts.flushed_sequence, facts.log_first);
    struct version_edit edit = {
        .added_level = 0, .added = flush->output.keys.made, .values = flush->output.values.made};
    /* First, because cursors then release the memtables that they look into. */
    live_install(store, &edit);
    merge_clear(&flush->merge);
    memtables_drop(store->memtables, flush->count);
    MARK(store, FLUSH_INSTALLED);
    MARK_IF(store, edit.values.count > 0, VALUE_TABLE_INSTALLED);
    live_retire_log(store);
    store->figures.flushes++;
    store->figures.table_bytes_written += merge_output_bytes(&flush->output);
    merge_output_deinit(&flush->output);
    flush->phase = FLUSH_IDLE;
    trouble_over(store, TROUBLE_FLUSH, effects);
}

static void not_installed(struct store *store, struct effects *effects) {
    (void)effects;
    store->work->flush.phase = FLUSH_BUILDING;
}

static void begin_install(struct store *store, struct effects *effects) {
    static const struct manifest_purpose PURPOSE = {.noted = installed, .failed = not_installed};
    if (!merge_output_fits_manifest(&store->work->flush.output, store))
        return;
    struct manifest_facts facts = facts_after(store);
    struct buffer *payload = live_begin_record(store, &PURPOSE, &facts);
    if (payload == NULL)
        return;
    merge_output_put_added(&store->work->flush.output, payload);
    manifest_writer_send(&store->live->manifest, effects);
    MARK(store, FLUSH_INSTALLING);
    store->work->flush.phase = FLUSH_INSTALLING;
}

bool flush_slice_is_left(const struct flush *flush) {
    return flush->phase == FLUSH_BUILDING && !merge_job_is_out(&flush->job) &&
           !merge_output_is_done(&flush->output) && !merge_output_waits(&flush->output);
}

bool flush_pump(struct store *store, uint64_t slice, struct effects *effects) {
    struct flush *flush = &store->work->flush;
    if (flush->phase == FLUSH_IDLE && may_begin(store))
        begin(store);
    if (flush->phase != FLUSH_BUILDING || merge_job_is_out(&flush->job))
        return false;
    if (!merge_output_is_done(&flush->output) && slice > 0)
        start_slice(store, slice, effects);
    if (merge_output_is_done(&flush->output))
        begin_install(store, effects);
    return slice > 0 && flush_slice_is_left(flush);
}
