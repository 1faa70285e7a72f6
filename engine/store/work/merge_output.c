#include "engine/store/work/merge_output.h"

#include "engine/store/work/work.h"

enum { SHRINKING_TIMES_MAX = 4, SHRINKING_SAVES_ONE_IN = 4 };

void store_separate_values(struct store *store, uint64_t inline_bytes) {
    store->work->inline_bytes_max = inline_bytes == 0 ? UINT64_MAX : inline_bytes;
}

void store_summarize_values(struct store *store, store_summarizer *summarize) {
    store->work->summarize = summarize;
}

void merge_output_init(struct merge_output *output, struct merge_job *job, uint32_t level,
                       uint64_t large_bytes, enum trouble_kind trouble, disk_completion *complete) {
    struct store *store = job->store;
    bool separates = large_bytes > store->config.memtable_bytes / VALUE_TABLE_SMALL_ONE_IN;
    *output = (struct merge_output){.level = level,
                                    .cutter = group_cutter_for(store, level),
                                    .summarize = store->work->summarize,
                                    .inline_bytes_max =
                                        separates ? store->work->inline_bytes_max : UINT64_MAX};
    table_output_init(&output->keys, store, level, &job->context, trouble, complete);
    table_output_init(&output->values, store, VERSION_VALUES, &job->context, trouble, complete);
}

void merge_output_deinit(struct merge_output *output) {
    table_output_deinit(&output->keys);
    table_output_deinit(&output->values);
    buffer_deinit(&output->reference);
    buffer_deinit(&output->shrunk);
}

void merge_output_drop(struct merge_output *output) {
    table_output_drop(&output->keys);
    table_output_drop(&output->values);
    merge_output_deinit(output);
}

bool merge_output_prepare(struct merge_output *output, uint64_t *slice, bool may_be_job) {
    const struct store *store = output->keys.store;
    may_be_job = may_be_job && merge_job_is_wanted(store);
    *slice *= may_be_job ? MERGE_JOB_SLICES : 1;
    if (store->work->slice_limit != 0 && *slice > store->work->slice_limit)
        *slice = store->work->slice_limit;
    table_output_set_write_bytes(&output->keys, *slice);
    table_output_set_write_bytes(&output->values, *slice);
    output->wall = store->wall;
    if (!may_be_job || merge_output_waits(output) || !merge_output_has_room(output))
        return false;
    table_output_draw_ahead(&output->keys);
    if (output->inline_bytes_max != UINT64_MAX)
        table_output_draw_ahead(&output->values);
    return true;
}

/* The store's own entries are soon written over, and recovery reads them all. */
static bool is_large(const struct merge_output *output, const struct table_entry *entry) {
    return entry->value.size > output->inline_bytes_max && !entry->is_reference &&
           entry->key.data[0] != 0;
}

/* A value table compresses each value alone. Zstandard does far better with a block of similar
 * ones, and those cost compaction few bytes. So they stay inline if a block holds several. */
static bool shrinks_inline(struct merge_output *output, struct bytes value) {
    const struct table_options *options = &output->values.options;
    if (options->compression != COMPRESSION_ZSTD || value.size > options->block_bytes / 2 ||
        value.size / SHRINKING_TIMES_MAX >= output->inline_bytes_max)
        return false;
    size_t room = value.size - value.size / SHRINKING_SAVES_ONE_IN;
    return output->skips_shrinking ||
           block_codec_compress(&options->context->codec, COMPRESSION_ZSTD, value,
                                buffer_reserve(&output->shrunk, room), room) > 0;
}

static void add_apart(struct merge_output *output, struct table_entry entry) {
    struct value_reference reference =
        table_output_add_value(&output->values, entry.key, entry.value);
    buffer_clear(&output->reference);
    value_reference_encode(&reference, &output->reference);
    size_t bare = output->reference.size;
    if (output->summarize != NULL)
        output->summarize(entry.key, entry.value, &output->reference);
    if (output->reference.size - bare > entry.value.size / 2)
        output->reference.size = bare;
    entry.value = buffer_bytes(&output->reference);
    entry.is_reference = true;
    table_output_add(&output->keys, &entry);
}

/* Before it is dropped, what has expired has to hide what older tables hold, and needs no value for
 * that. */
void merge_output_add(struct merge_output *output, const struct table_entry *entry) {
    if (has_expired(entry->expires, output->wall))
        table_output_add(&output->keys, &(struct table_entry){.key = entry->key, .removed = true});
    else if (is_large(output, entry) && !shrinks_inline(output, entry->value))
        add_apart(output, *entry);
    else
        table_output_add(&output->keys, entry);
}

void merge_output_end(struct merge_output *output) {
    table_output_end(&output->keys);
    table_output_end(&output->values);
}

/* The keys end with the sync of the directory, which must cover the value tables too. */
void merge_output_pump(struct merge_output *output, struct effects *effects) {
    if (merge_output_has_failed(output))
        return;
    table_output_pump(&output->values, effects);
    if (output->values.done || !table_output_has_synced_all(&output->keys))
        table_output_pump(&output->keys, effects);
}

bool merge_output_fits_manifest(const struct merge_output *output, struct store *store) {
    return output->values.made.count == 0 || live_admits_value_tables(store);
}

void merge_output_put_added(const struct merge_output *output, struct buffer *payload) {
    for (uint32_t i = 0; i < output->values.made.count; i++)
        manifest_put_added(payload, VERSION_VALUES, output->values.made.items[i]);
    for (uint32_t i = 0; i < output->keys.made.count; i++)
        manifest_put_added(payload, output->level, output->keys.made.items[i]);
}
