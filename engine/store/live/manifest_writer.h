/* manifest_writer: one record at a time, each synced before the next, so that every record but the
 * last is known to be durable.
 *
 *     edit          write --> sync ------------------------> done
 *     new manifest  write --> sync, and sync the directory -> done; the older one may be removed
 *
 *     struct buffer *payload = manifest_writer_begin(&manifest, &purpose, 0);
 *     manifest_put_facts(payload, ...);
 *     manifest_writer_send(&manifest, effects);
 *     ... manifest_writer_on_done() answers MANIFEST_DONE: the change holds
 *
 * After MANIFEST_FAILED it is not known whether the record is durable, and a further sync of that
 * file would prove nothing. So the file takes no more records. A new manifest says what held before
 * the record. Until the new one is durable, all files that either of the two could name must stay.
 */
#ifndef DUNLIN_STORE_MANIFEST_WRITER_H
#define DUNLIN_STORE_MANIFEST_WRITER_H

#include "engine/base/effect.h"
#include "engine/store/table/tables.h"

/* What follows a record; null for nothing. */
struct manifest_purpose {
    void (*noted)(struct store *store, struct effects *effects); /* it is durable */
    /* It may be durable or not: the change is to be tried again once a manifest takes records. */
    void (*failed)(struct store *store, struct effects *effects);
};

enum manifest_progress { MANIFEST_WAITING, MANIFEST_DONE, MANIFEST_FAILED };

struct manifest_writer {
    struct tickets *tickets;
    struct file_id file;
    uint64_t offset; /* where the next record goes */
    uint64_t records;
    uint64_t snapshot_end; /* offset behind the snapshot: how far the file has grown since */
    uint64_t older;        /* number of the manifest that a new one replaces; 0 for none */
    const struct manifest_purpose *purpose; /* of the record under way; null: the writer is idle */
    bool creating;
    bool admits_value_tables; /* the format of the file does; set before its first record */
    bool failed;   /* the record under way */
    bool doubtful; /* the file takes no more records: a new one must be written */
    struct buffer frame;
    struct disk_wait write_wait, sync_wait, directory_wait;
};

/* `complete` takes its operations that come back. */
void manifest_writer_init(struct manifest_writer *writer, struct tickets *tickets,
                          disk_completion *complete);
void manifest_writer_deinit(struct manifest_writer *writer);
static inline bool manifest_writer_is_idle(const struct manifest_writer *writer) {
    return writer->purpose == NULL;
}
static inline bool manifest_writer_may_append(const struct manifest_writer *writer) {
    return writer->purpose == NULL && !writer->doubtful;
}
/* Begins an edit, or a new manifest with that number when it is not 0. Returns where the payload is
 * to be appended. The writer is idle. */
struct buffer *manifest_writer_begin(struct manifest_writer *writer,
                                     const struct manifest_purpose *purpose, uint64_t new_number);
void manifest_writer_send(struct manifest_writer *writer, struct effects *effects);
/* An operation has come back. On MANIFEST_DONE and MANIFEST_FAILED *purpose says what is done or
 * not, and the writer is idle. */
MUST_USE enum manifest_progress manifest_writer_on_done(struct manifest_writer *writer,
                                                        const struct disk_wait *wait,
                                                        enum disk_status status,
                                                        const struct manifest_purpose **purpose,
                                                        struct effects *effects);

#endif
