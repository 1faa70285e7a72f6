/* table_output: turns a run of ascending entries into synced table files, each of a bounded size.
 *
 *     add, ... --> builder --write_bytes--> write, ... --finish--> the rest, sync --> next table
 *     end --> after the last table: sync the directory --> done: `made` may go into the manifest
 *
 * One operation is under way at a time. The bytes of a write are the builder's own, so nothing is
 * added while one is out.
 *
 * Removed ranges are cut where tables are: the part up to a table's last key goes into it, the rest
 * on to the next.
 *
 *     while (table_output_has_room(&output)) table_output_add(&output, ...);
 *     table_output_pump(&output, effects);
 */
#ifndef DUNLIN_STORE_TABLE_OUTPUT_H
#define DUNLIN_STORE_TABLE_OUTPUT_H

#include "engine/store/live/live.h"
#include "engine/store/read/read.h"

enum { TABLE_OUTPUT_WRITE_MIN = 64 * 1024 };

struct table_output {
    struct store *store;
    enum trouble_kind trouble; /* that a failure is */
    struct table_options options;
    uint64_t table_bytes;
    uint64_t run;                  /* of the tables made; 0: the first one's number */
    struct table_builder *builder; /* null between tables */
    struct file_id file;
    uint64_t next_number;  /* drawn ahead for the next table; 0: none is */
    uint64_t write_bytes;  /* so many are written at once, or a block more */
    uint64_t room_seen_at; /* bytes of the table when has_room was last worked out */
    bool room_seen;
    struct instant write_began;
    size_t writing;     /* bytes of the write under way */
    struct buffer tail; /* everything that came out of finishing: the metadata lies at its end */
    bool is_cut;        /* the present table takes no more entries */
    bool finishing;     /* the builder is finished; when drained, the file is synced */
    bool ended;         /* no more entries come */
    bool done;
    bool failed; /* an operation was refused: nothing that was made can be trusted */
    struct table_list made;
    struct removed_ranges ranges; /* that go into the tables still to come */
    struct buffer last;           /* the last key added */
    struct disk_wait write_wait, sync_wait, directory_wait;
    uint64_t bytes_written;
};

/* For tables that go to this level, which may be VERSION_VALUES; `context` has the codec, and
 * `complete` takes the operations that come back. Value tables leave the sync of the directory to
 * the tables that refer to them. */
void table_output_init(struct table_output *output, struct store *store, uint32_t level,
                       struct table_context *context, enum trouble_kind trouble,
                       disk_completion *complete);
/* Releases the tables in `made`. */
void table_output_deinit(struct table_output *output);
/* How much is written at once from now on. */
static inline void table_output_set_write_bytes(struct table_output *output, uint64_t bytes) {
    output->write_bytes = bytes;
    output->room_seen_at = UINT64_MAX;
}
/* Before a job, which may begin a table and cannot draw its number. */
void table_output_draw_ahead(struct table_output *output);
/* True when an entry may be added now. */
bool table_output_has_room(struct table_output *output);
void table_output_add(struct table_output *output, const struct table_entry *entry);
/* The same for value tables. */
struct value_reference table_output_add_value(struct table_output *output, struct bytes key,
                                              struct bytes value);
/* Ends the present table, if there is one. */
void table_output_cut(struct table_output *output);
/* A range that the tables are to carry. */
void table_output_remove(struct table_output *output, struct bytes from, struct bytes to);
static inline void table_output_end(struct table_output *output) {
    output->ended = true;
}
static inline bool table_output_waits(const struct table_output *output) {
    return output->write_wait.pending || output->sync_wait.pending ||
           output->directory_wait.pending;
}
/* Only the sync of the directory may be left. */
static inline bool table_output_has_synced_all(const struct table_output *output) {
    return output->ended && output->builder == NULL && output->ranges.count == 0;
}
/* Emits the operation that is due, if any. */
void table_output_pump(struct table_output *output, struct effects *effects);
/* An operation of the wait's owner, an output, has come back. A failure is noted as trouble, and
 * sets `failed`. */
void table_output_on_done(struct disk_wait *wait, enum disk_status status, struct effects *effects);
/* Removes the files of tables that will not be used, and frees the output. */
void table_output_drop(struct table_output *output);

#endif
