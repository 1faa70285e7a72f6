/* live: which files live, and what the disk has refused or lost.
 *
 *     manifest --> facts    numbers, sequences, segments of the log that are still needed
 *              \-> version  the tables, by level
 *              \-> damages  what cannot be read any more (quarantine.h)
 *
 *     a change:  live_begin_record() --> payload --> manifest_writer_send()
 *                  the record is durable ------> purpose->noted()
 *                  it may be durable or not ---> purpose->failed()
 *
 * Files of tables that no version names any more are removed, one after the other, and so is what
 * live_remove_file() is told of. An operation that fails is tried again (trouble.h); when it fails
 * each time, the store fails for good.
 *
 *     static const struct manifest_purpose PURPOSE = {.noted = flush_installed};
 *     struct buffer *payload = live_begin_record(store, &PURPOSE, &facts);
 *     if (payload != NULL) {
 *         manifest_put_added(payload, ...);
 *         manifest_writer_send(&live->manifest, effects);
 *     }
 */
#ifndef DUNLIN_STORE_LIVE_H
#define DUNLIN_STORE_LIVE_H

#include "engine/store/live/manifest.h"
#include "engine/store/live/manifest_writer.h"
#include "engine/store/live/quarantine.h"
#include "engine/store/live/trouble.h"
#include "engine/store/live/unreadable.h"
#include "engine/store/live/version.h"
#include "engine/store/log/log.h"
#include "engine/store/store_rooms.h"

enum close_phase { CLOSE_NOT_ASKED, CLOSE_FLUSHING, CLOSE_MARKING, CLOSE_DONE };

/* Called when the version changes, or a block of it is lost: readers let go of what they hold. */
typedef void live_listener(struct store *store);

struct live {
    enum store_phase phase;
    enum close_phase closing;
    bool started;              /* a manifest of this life is durable: writes are taken */
    bool born, closed_cleanly; /* what recovery has found */
    bool has_expiring;         /* a table may hold an entry that expires */
    struct buffer failure;     /* why the store has failed */
    struct troubles troubles;
    struct manifest_facts facts; /* as the manifest has them, next_file ahead of it */
    struct manifest_writer manifest;
    struct version *version;
    uint64_t installs; /* versions so far: compaction compares it, to see whether anything has
                        * changed */
    struct quarantine quarantine;
    struct unreadable unreadable;
    bool log_end_is_in_doubt;      /* store_receipts.h */
    struct table_list dead_tables; /* in no version any more: a merge leaves hundreds at once */
    struct file_id *removals;      /* files that are not needed any more */
    uint32_t removal_count, removal_capacity;
    struct disk_wait remove_wait;
    live_listener *on_change;
    struct store_formats formats; /* of store_set_formats(); zero without it */
    bool owes_acceptance;         /* of a rollback, to the manifest */
    bool formats_changed;         /* since they were last given to the manifest */
    bool wants_value_tables;      /* so the manifest needs the format that has them */
};

struct live *live_create(struct store *store, live_listener *on_change);
void live_destroy(struct store *store);

/* Recovery: what a manifest has said, which is moved. */
void live_adopt(struct store *store, struct manifest_state *state);
/* The number of a file on the disk is never given again, also when the manifest does not know
 * it. */
void live_pass_number(struct store *store, uint64_t number);
uint64_t live_draw_number(struct store *store);
/* The log of earlier lives ends where these segments do. */
void live_seal_logs(struct store *store, const struct sealed_segment *segments, uint32_t count);
/* Takes out of the version what cannot be opened. Its files are set aside, not removed. */
void live_drop_lost_tables(struct store *store, const struct table_list *lost);
/* All that earlier lives have left is known. */
void live_begin(struct store *store, bool born, bool closed_cleanly);
void live_enter(struct store *store, enum store_phase phase);
/* The manifest of this life is durable: the store takes writes. */
void live_start(struct store *store);

/* For good; the sentence says why. */
void live_fail(struct store *store, struct bytes sentence);
/* "cannot read 000012.log: the disk reports an error" */
void live_fail_disk(struct store *store, const char *verb, struct file_id file,
                    enum disk_status status);

/* Puts the version after the edit in place of the present one. */
void live_install(struct store *store, const struct version_edit *edit);
/* Tables hold everything up to there, and the log is needed from that segment on. */
void live_note_flushed(struct store *store, uint64_t sequence, uint64_t log_first);
void live_release_table(struct store *store, struct table_file *file);
void live_release_version(struct store *store, struct version *version);
/* Destroys some of the tables that versions have left behind; true when there are no more. */
bool live_destroy_dead_tables(struct store *store, uint32_t most);

void live_remove_file(struct store *store, struct file_id file);
void live_pump_removals(struct store *store, struct effects *effects);

/* Begins a manifest record; the facts are in it already. Null while another is under way. */
struct buffer *live_begin_record(struct store *store, const struct manifest_purpose *purpose,
                                 const struct manifest_facts *facts);
/* False until a manifest of the format that has value tables is in use; one is begun then. A store
 * that never makes any keeps the older format, which earlier releases read. */
bool live_admits_value_tables(struct store *store);
/* Everything that a manifest's snapshot says. */
void live_put_snapshot(const struct store *store, struct buffer *to,
                       const struct manifest_facts *facts, const struct version *version);
/* Writes a whole new manifest. The writer is idle. */
void live_begin_manifest(struct store *store, const struct manifest_purpose *purpose,
                         struct effects *effects);
/* False also while any other record of the manifest is under way. */
bool live_has_saved_formats(const struct store *store);
/* Does so when the present one has become long or takes no more records. Notes new formats. */
void live_pump_manifest(struct store *store, struct effects *effects);

/* Tables, manifest and log agree on what lives. */
void live_check(const struct store *store);

/* live_log.c: a step of the log; makes it anew when it has failed. */
void live_pump_log(struct store *store, struct effects *effects);
/* Lets go of the log's segments that the tables have made superfluous. */
void live_retire_log(struct store *store);
/* Gives spare segments back, because their space is needed. */
void live_give_spares_back(struct store *store);
disk_completion live_on_log, live_on_segment;

/* live_close.c: flushes everything, then writes the mark of a clean close. */
void live_close(struct store *store);
void live_pump_close(struct store *store, struct effects *effects);
/* Recovery has cut off a record that may have been synced (store_receipts.h). */
void live_doubt_log_end(struct store *store);

#endif
