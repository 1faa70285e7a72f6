/* merge_output: what a flush or a compaction writes: tables for its level, and value tables for the
 * large values among their entries.
 *
 *     add --small--------------------------------> keys     tables of the level
 *         \-large--> values --reference----------/          and value tables
 *
 * Both are written side by side, so that value tables do not make a flush wait longer for the disk.
 *
 *     merge_output_init(&output, &job, level, large_bytes, TROUBLE_FLUSH, on_output);
 *     while (merge_output_has_room(&output)) merge_output_add(&output, &entry);
 *     merge_output_pump(&output, effects);
 */
#ifndef DUNLIN_STORE_MERGE_OUTPUT_H
#define DUNLIN_STORE_MERGE_OUTPUT_H

#include "engine/store/store_summary.h"
#include "engine/store/work/groups.h"
#include "engine/store/work/merge_job.h"
#include "engine/store/work/table_output.h"

/* Less than this part of a memtable is not worth a value table: they would become too many. */
enum { VALUE_TABLE_SMALL_ONE_IN = 8 };

struct merge_output {
    struct table_output keys, values;
    uint32_t level;
    uint64_t inline_bytes_max; /* a larger value goes into a value table */
    bool skips_shrinking;      /* all values were inline before, so none is compressed on trial */
    struct buffer shrunk;      /* for such a trial */
    struct wall_time wall;     /* what has expired by then is written as removed */
    store_summarizer *summarize;
    struct buffer reference;
    struct group_cutter cutter;
};

/* `large_bytes`: how much of what is to come may be large values. `complete` takes the operations
 * that come back, and gives them to table_output_on_done(). */
void merge_output_init(struct merge_output *output, struct merge_job *job, uint32_t level,
                       uint64_t large_bytes, enum trouble_kind trouble, disk_completion *complete);
void merge_output_deinit(struct merge_output *output);
/* Removes the files of tables that will not be used, and frees the output. */
void merge_output_drop(struct merge_output *output);

/* Before each slice: takes from the store all that adding needs, and sizes the slice. True when
 * that is to be a job: the merge allows it, and the output has room for its work. */
bool merge_output_prepare(struct merge_output *output, uint64_t *slice, bool may_be_job);
static inline bool merge_output_has_room(struct merge_output *output) {
    return table_output_has_room(&output->keys) &&
           (output->inline_bytes_max == UINT64_MAX || table_output_has_room(&output->values));
}
/* A compaction asks before each entry. True when the tables end before its key: the entry has to
 * wait until there is room again. */
static inline bool merge_output_cuts_before(struct merge_output *output, struct bytes key) {
    if (output->cutter.prefix_size == 0 || !group_cutter_cuts_before(&output->cutter, key))
        return false;
    table_output_cut(&output->keys);
    table_output_cut(&output->values);
    return true;
}
void merge_output_add(struct merge_output *output, const struct table_entry *entry);
void merge_output_end(struct merge_output *output);
/* Emits the operations that are due. */
void merge_output_pump(struct merge_output *output, struct effects *effects);

static inline bool merge_output_waits(const struct merge_output *output) {
    return table_output_waits(&output->keys) || table_output_waits(&output->values);
}
/* A failed output may be dropped once it no longer waits for the disk. */
static inline bool merge_output_has_failed(const struct merge_output *output) {
    return output->keys.failed || output->values.failed;
}
static inline bool merge_output_is_done(const struct merge_output *output) {
    return output->keys.done;
}
static inline uint64_t merge_output_bytes(const struct merge_output *output) {
    return output->keys.bytes_written + output->values.bytes_written;
}

/* False while the manifest has a format that cannot name its tables. */
bool merge_output_fits_manifest(const struct merge_output *output, struct store *store);
/* Appends the facts that add its tables. */
void merge_output_put_added(const struct merge_output *output, struct buffer *payload);

#endif
