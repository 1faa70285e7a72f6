/* store: the log-structured merge tree, as a pure, resumable state machine.
 *
 *     store_write --> log buffer --> segment of the log, many writes at once
 *                 \-> memtable --full--> frozen --flush--> level 0 --compaction--> levels 1 to 6
 *
 *     store_get ----> memtable, frozen memtables, level 0 to 6: the youngest that knows the key
 *                 \-> STORE_NEED_BLOCK: a block is being read; ask again when woken
 *
 *     The manifest alone says which files live.
 *
 * It does no I/O: file operations go out as effects and come back as tickets. Every call does a
 * bounded amount of work; what is left over waits for the next store_pump(). Keys and values are
 * opaque bytes; keys beginning with a zero byte are the store's own.
 *
 * Durability is told by two watermarks. A write gets a sequence number; it is *written* once the
 * log holds it in the operating system's cache (it survives a kill of the process) and *durable*
 * once that was synced (it survives a loss of power). Both only grow. A caller that waits compares
 * its own sequence number after each store_on_disk().
 *
 *     struct store *store = store_create(&config);
 *     store_start(store, now, effects);             // until store_phase() is STORE_PHASE_SERVING
 *     store_write(store, &batch, now, &sequence);
 *     store_pump(store, now, effects);              // at the end of every step
 *     ... EVENT_DISK_DONE: store_on_disk(store, &event->disk, now, effects);
 *     if (store_written(store) >= sequence) ...
 *     while (store_next_ready(store, &waiter)) ...  // reads to ask again
 *     store_destroy(store);
 *
 * Source: O'Neil et al., "The log-structured merge-tree", 1996; the LevelDB file layout notes for
 * levels and blocks.
 */
#ifndef DUNLIN_STORE_STORE_H
#define DUNLIN_STORE_STORE_H

#include "engine/base/effect.h"
#include "engine/store/store_config.h"

enum store_status {
    STORE_OK,
    STORE_ABSENT,
    STORE_NEED_BLOCK, /* a read is under way; `waiter` will come out of store_next_ready() */
    STORE_BUSY,       /* too much is waiting already; nothing was done. Ask again later */
    STORE_FULL,       /* no space is left on the disk; nothing was done. See store_problem() */
    STORE_CORRUPT,    /* what could answer is lost: see store_next_damage() */
    STORE_FAILED,     /* the store is in STORE_PHASE_FAILED */
};

enum store_phase {
    STORE_PHASE_NEW,
    STORE_PHASE_RECOVERING,
    STORE_PHASE_SERVING,
    /* the disk refused too often, or recovery found what it cannot trust: see store_failure() */
    STORE_PHASE_FAILED,
};

/* How well a store is, whatever its phase. Reads are answered in all of them but the last. */
#define STORE_CONDITIONS(X)                                                                        \
    X(SOUND, "ok")                                                                                 \
    /* something failed and will be tried again; writes go on */                                   \
    X(TROUBLED, "troubled")                                                                        \
    /* no space is left: writes are answered STORE_FULL until there is some */                     \
    X(FULL, "full")                                                                                \
    /* the log failed: nothing is acknowledged until all is durable anew */                        \
    X(RECOVERING, "recovering")                                                                    \
    X(FAILED, "failed")                                                                            \
    /* only in a node: the disk has not answered for seconds */                                    \
    X(STALLED, "stalled")
#define STORE_CONDITION_AS_ENUMERATOR(name, text) STORE_CONDITION_##name,
enum store_condition { STORE_CONDITIONS(STORE_CONDITION_AS_ENUMERATOR) };
#undef STORE_CONDITION_AS_ENUMERATOR

/* A tally is a pair of running totals that is updated atomically with the write that carries the
 * change, flushed with the memtable, and recovered by replay: Merkle leaves and key counts live in
 * them. */
struct tally_change {
    uint32_t tally;
    uint64_t digest; /* XORed into the tally's digest */
    int64_t count;   /* added to the tally's count */
};
enum { STORE_TALLIES_PER_PAGE = 256 };

enum { STORE_BATCH_MAX = 16, STORE_KEY_MAX = 65535, STORE_VALUE_MAX = 64 << 20 };

struct store_entry {
    struct bytes key;
    struct bytes value;
    bool removed;             /* the key is gone; value is empty */
    struct wall_time expires; /* 0: never; else the key is gone from then on: store_set_wall() */
};

/* Written and recovered as one: all or nothing. A batch with a tally has no entry that expires,
 * because nothing would subtract that entry from the tally. */
struct store_batch {
    uint32_t count;
    struct store_entry entries[STORE_BATCH_MAX];
    bool has_tally;
    struct tally_change tally;
};

struct store;

/* The settings have no problem. */
struct store *store_create(const struct store_config *config);
struct store *store_create_limited(const struct store_config *config,
                                   struct store_fixed_limits limits);
void store_destroy(struct store *store);
/* For a host that has left a call by a jump, and is about to free all memory that it has lent:
 * frees the rest. No call may follow. */
void store_abandon(struct store *store);

/* For an owner whose values have formats. The store keeps a list of them in its manifests and
 * checkpoints. When `are_readable` refuses the list that an earlier owner left, recovery fails with
 * its sentence and has changed nothing. Otherwise `renew` appends the list for this life. */
struct store_formats {
    bool (*are_readable)(struct bytes found, uint32_t newest, struct buffer *why);
    void (*renew)(struct bytes found, bool is_new_store, struct buffer *to);
    uint32_t newest; /* for are_readable */
};
/* Before the start. A store without this call keeps the list that it finds. */
void store_set_formats(struct store *store, const struct store_formats *formats);
/* The list, once the store serves. Valid until it is changed. */
struct bytes store_formats(const struct store *store);
/* Checkpoints have the new list at once, and the manifest soon. */
void store_change_formats(struct store *store, struct bytes list);
/* From now on flush and compaction move values of more than `inline_bytes` into tables of their
 * own, where compaction does not rewrite them. 0, as at first: none. Release 0.4 refuses a
 * directory that has such tables. Those that exist are read and collected whatever is said here.
 * Under Zstandard, a value of up to four times that size stays inline if it shrinks well. */
void store_separate_values(struct store *store, uint64_t inline_bytes);
/* Begins recovery in an existing directory, or births an empty store in an empty one. */
void store_start(struct store *store, struct instant now, struct effects *effects);
enum store_phase store_phase(const struct store *store);
/* One sentence that names what and where; empty unless STORE_PHASE_FAILED. */
struct bytes store_failure(const struct store *store);
enum store_condition store_condition(const struct store *store);
const char *store_condition_name(enum store_condition condition);
/* What was wrong last, in one sentence: "cannot write 000012.table: no space is left on the disk".
 * Empty while the store is sound. Borrowed until the next call that is not const. */
struct bytes store_problem(const struct store *store);
/* True when recovery found a directory without any store in it: this node's first life, or its disk
 * was lost. */
bool store_was_born(const struct store *store);
/* True when the log ended with a clean close: nothing acknowledged in the last life, durable or
 * not, was lost. */
bool store_was_closed_cleanly(const struct store *store);

/* True when the store may hold less than it once acknowledged, durable or not: it was started from
 * a checkpoint, or repaired. Its owner must not vouch for what came later, and calls
 * store_accept_rollback() once its own note of that is durable; until then every start says so
 * again. */
bool store_was_rolled_back(const struct store *store);
/* Which of the two it was. A checkpoint is a state that the store once had. A repaired store may
 * lack entries of any age. */
bool store_was_repaired(const struct store *store);
/* Returns true once the manifest has the acceptance. Until then a crash may undo it. */
bool store_accept_rollback(struct store *store);

/* --- entries that expire
 *
 *     time of day   ----- 12:00 ----------- 12:05 ---------------> told by store_set_wall()
 *     key           | value, expires 12:05  | absent, as if removed; compaction frees its space
 *
 * The store knows no clock. It goes by the latest time that store_set_wall() has told it in this
 * life, 0 before the first: an entry has expired once that time has come to its expiry. So:
 *
 * - An entry that has expired stays so for as long as the store lives, also when the clock steps
 *   back.
 * - While the clock is behind the latest time told, an entry that is to expire before that time is
 *   absent at once. When a clock was far ahead by mistake, set it and start the store again.
 * - The next life believes the clock that it is told. When that one is behind, an entry that had
 *   expired may be there again, unless its space was given up already. An older value of its key
 *   never is, because an entry hides it whether it has expired or not.
 * - A snapshot has the time of its acquisition: nothing expires in it.
 */
/* Tells the store the time of day. This costs next to nothing and does no work: call it before
 * calls that depend on the time. */
void store_set_wall(struct store *store, struct wall_time wall);
/* False when no entry of the store expires: the time of day is of no use to it. */
bool store_has_expiring(const struct store *store);

/* Takes a disk event whose ticket the store drew. False when the ticket is not the store's. */
bool store_on_disk(struct store *store, const struct disk_done *done, struct instant now,
                   struct effects *effects);
/* Until then, flush and compaction pause between their slices, unless they fall behind. */
void store_give_way(struct store *store, struct instant until);
/* Emits what is due: the next log write or sync, a slice of flush or compaction. Bounded work. */
void store_pump(struct store *store, struct instant now, struct effects *effects);
/* The log's part of store_pump() alone, for a host that gives flush and compaction their slices at
 * times of its own. */
void store_pump_log(struct store *store, struct instant now, struct effects *effects);
/* When store_pump() has something to do although no event came: now for an unfinished slice of
 * work, the interval sync, the next attempt at what failed, a table of which much will have
 * expired, or INSTANT_NEVER. */
struct instant store_deadline(const struct store *store);
/* The same without entries that are to expire, for a caller that waits until there is nothing more
 * to do. */
struct instant store_work_deadline(const struct store *store);

/* --- for an owner that schedules flush and compaction among work of its own
 *
 *     store_leave_jobs_to_owner(store);
 *     if (instant_reached(now, store_job_due(store, job)))
 *         store_job_run(store, job, slice_for(store_job_backlog(store, job)), now, effects);
 *     store_pump(store, now, effects);
 */
enum store_job { STORE_JOB_FLUSH, STORE_JOB_COMPACTION };
enum { STORE_BACKLOG_FULL = 1000 };
/* From now on store_pump() begins and ends these jobs but runs none of their slices, and
 * store_deadline() leaves the slices out. store_close() takes them back. */
void store_leave_jobs_to_owner(struct store *store);
/* When a slice would make progress. INSTANT_NEVER while the job is idle or waits for the disk. */
struct instant store_job_due(const struct store *store, enum store_job job);
/* Runs a slice that writes about `bytes` at most, if one is due; compaction reads as much again.
 * Returns the bytes worked off. store_pump() follows in the same step. */
uint64_t store_job_run(struct store *store, enum store_job job, uint64_t bytes, struct instant now,
                       struct effects *effects);
/* From 0, the job keeps up, to STORE_BACKLOG_FULL, where writers begin to wait for it. */
uint32_t store_job_backlog(const struct store *store, enum store_job job);

/* Applies the batch to the memtable and the log buffer. STORE_BUSY while too many frozen memtables
 * wait for their flush or the log is being made anew: nothing was done, ask again after the next
 * disk event. Also while store_delays_writes(). STORE_FULL while the disk has no space: nothing was
 * done either. */
MUST_USE enum store_status store_write(struct store *store, const struct store_batch *batch,
                                       struct instant now, uint64_t *sequence);
/* The same for an owner's own small records, which do not wait for store_delays_writes(). Their
 * bytes count against the rate of the others. */
MUST_USE enum store_status store_write_undelayed(struct store *store,
                                                 const struct store_batch *batch,
                                                 struct instant now, uint64_t *sequence);
/* How hard writers are slowed, because flush or compaction is behind: from 0, not at all, to
 * STORE_BACKLOG_FULL. */
uint32_t store_write_pressure(const struct store *store);
/* True when writers have used up their rate for the moment. store_deadline() then tells when to ask
 * again, which is within a millisecond. */
bool store_delays_writes(struct store *store, struct instant now);
/* Removes every key that begins with `prefix`, however many there are, at the cost of one small
 * write; with it, when `tally_page` is not STORE_NO_PAGE, all tallies of that page become zero. As
 * atomic and as durable as a batch. The prefix does not begin with a zero byte and is not all bytes
 * of 255. STORE_BUSY as for a write. */
static const uint32_t STORE_NO_PAGE = UINT32_MAX;
MUST_USE enum store_status store_remove_prefix(struct store *store, struct bytes prefix,
                                               uint32_t tally_page, struct instant now,
                                               uint64_t *sequence);
/* For an owner that keeps a reserve of space for deletes: tells how much the disk has left. The
 * reserve is at most a quarter of that and the tables together; 0 is none. */
void store_tell_space(struct store *store, uint64_t free_bytes, uint64_t reserve_bytes,
                      struct effects *effects);
/* False when only the reserve is left: the owner is to refuse a write that adds data, and it is
 * counted as refused. store_write() itself does not look at the reserve. */
MUST_USE bool store_admits_data(struct store *store);
uint64_t store_reserve_bytes(const struct store *store);
/* Whether more than this part of the reserve is free. False when the disk keeps none. */
bool store_has_reserve_left(const struct store *store, uint32_t percent);
/* A removal takes space before it frees some. True while the store needs what is left of the
 * reserve to free that of earlier ones: removals that can wait are to wait. */
bool store_must_free_first(const struct store *store);
/* The owner has deleted so many bytes by writing a marker in their place. */
void store_note_deleted(struct store *store, uint64_t bytes);
/* Everything up to this sequence number is in the operating system's cache / synced. */
uint64_t store_written(const struct store *store);
/* The sequence number that the next write will have. */
uint64_t store_next_sequence(const struct store *store);
uint64_t store_durable(const struct store *store);
/* A caller waits for durability up to `sequence`: the next pump syncs, whatever the interval. */
void store_want_durable(struct store *store, uint64_t sequence);

/* `value` is borrowed until the next call on this store that is not const. `waiter` (not 0) comes
 * back from store_next_ready() when the answer was STORE_NEED_BLOCK. With STORE_CORRUPT, `value` is
 * what older sources have, which may be superseded, or empty. */
MUST_USE enum store_status store_get(struct store *store, struct bytes key, uint64_t waiter,
                                     struct bytes *value, struct effects *effects);
/* The first live entry whose key is >= `from` (> `from` when `after`) and begins with `prefix`, in
 * key order; STORE_ABSENT at the end. Key and value are borrowed as in store_get(). Where keys on
 * the way may be lost the answer is STORE_CORRUPT; a store that salvages passes over them, once
 * store_next_damage() lists the loss. */
MUST_USE enum store_status store_scan(struct store *store, struct bytes prefix, struct bytes from,
                                      bool after, uint64_t waiter, struct store_entry *entry,
                                      struct effects *effects);
/* How far the scan has come for which `waiter` waits: it does not meet what is written before this
 * key from now on. Empty when it waits for none. Borrowed as in store_get(). */
struct bytes store_scan_position(const struct store *store, uint64_t waiter);

/* --- cursors
 *
 * A cursor walks the live entries of a range in key order, one at a call. Without a snapshot it
 * holds nothing between calls: each step finds the next key as the store is then. So it meets every
 * key that is there all the time exactly once, none that was removed before the step began, and may
 * miss those that are written behind it, or while the step that passes them waits for a block. With
 * a snapshot it meets what was there when that was acquired.
 *
 *     struct store_range range = {.prefix = bytes_of_text("cart:")};
 *     struct store_cursor *cursor = store_cursor_open(store, &range, NULL);
 *     while ((status = store_cursor_next(cursor, waiter, &entry, effects)) == STORE_OK)
 *         use(&entry);
 *     store_cursor_close(cursor);  // or wait for the block, or STORE_ABSENT: the end
 */
struct store_range {
    struct bytes from; /* keys >= from */
    struct bytes to;   /* and < to; no bound when empty */
    struct bytes prefix;
    bool reverse; /* from the last key down */
};

struct store_cursor;
struct store_snapshot;

/* Before the first entry of the range, which is copied. The prefix does not begin with a zero byte.
 * `snapshot` may be null; it stays acquired while the cursor is open. */
struct store_cursor *store_cursor_open(struct store *store, const struct store_range *range,
                                       struct store_snapshot *snapshot);
/* Goes on with the first entry whose key is >= `key`, in reverse with the last whose key is <=
 * `key`, within the range. */
void store_cursor_seek(struct store_cursor *cursor, struct bytes key);
/* The next entry; STORE_ABSENT at the end, and from then on until a seek. Key and value are
 * borrowed as in store_get(). */
MUST_USE enum store_status store_cursor_next(struct store_cursor *cursor, uint64_t waiter,
                                             struct store_entry *entry, struct effects *effects);
/* Before the store is destroyed. */
void store_cursor_close(struct store_cursor *cursor);

/* --- snapshots
 *
 * A snapshot is the store as it is now, for as long as it is held; it dies with the process. It
 * freezes the memtable and keeps it, and keeps on disk what tables it needs; holding many costs
 * little, and those that see the same share all. STORE_BUSY: so many memtables wait for their flush
 * that no other may be frozen; ask again after the next disk event.
 */
MUST_USE enum store_status store_snapshot_acquire(struct store *store,
                                                  struct store_snapshot **snapshot);
/* Before the store is destroyed. */
void store_snapshot_release(struct store_snapshot *snapshot);
/* store_get() in the snapshot. */
MUST_USE enum store_status store_snapshot_get(struct store_snapshot *snapshot, struct bytes key,
                                              uint64_t waiter, struct bytes *value,
                                              struct effects *effects);

/* Takes one waiter whose block has arrived (or whose read has failed: asking again tells). False
 * when there is none. */
bool store_next_ready(struct store *store, uint64_t *waiter);

/* The digests of one page of tallies: STORE_TALLIES_PER_PAGE of them, or null when all are zero.
 * Borrowed until the next store_write(). */
const uint64_t *store_tally_digests(const struct store *store, uint32_t page);
int64_t store_tally_count(const struct store *store, uint32_t tally);
/* The sum of the counts of a page of tallies. */
int64_t store_page_count(const struct store *store, uint32_t page);
/* A write will change this tally soon: the processor fetches it while the key is looked up. */
void store_tally_prefetch(const struct store *store, uint32_t tally);
/* Sum over all tallies. */
int64_t store_count_total(const struct store *store);
/* XOR over all tallies. */
uint64_t store_digest_total(const struct store *store);

/* A checkpoint is the store as it was when it was asked for, or a little later, in a directory of
 * its own, made of second names for the store's tables; see checkpoint.h. It is itself a store. */
struct store_checkpoint {
    uint32_t number;   /* its directory is checkpoint_name() of it */
    uint64_t sequence; /* it holds every write up to this; 0 when it was made in an earlier life */
    uint64_t tables, bytes;
};
enum checkpoint_state { CHECKPOINT_ABSENT, CHECKPOINT_MAKING, CHECKPOINT_COMPLETE };
/* Begins one, while the store goes on serving. STORE_BUSY while one is made or removed, STORE_FULL
 * when the store was started on a disk that has had no space since. When its state ceases to be
 * CHECKPOINT_MAKING it is complete and durable, or it could not be made and nothing is left of
 * it. */
MUST_USE enum store_status store_checkpoint(struct store *store, uint32_t *number);
enum checkpoint_state store_checkpoint_state(const struct store *store, uint32_t number);
/* STORE_OK: it begins to go, and is not listed any more. STORE_ABSENT, STORE_BUSY as above. */
MUST_USE enum store_status store_checkpoint_remove(struct store *store, uint32_t number);
/* The complete ones, ascending. */
uint32_t store_checkpoint_count(const struct store *store);
struct store_checkpoint store_checkpoint_at(const struct store *store, uint32_t index);

/* --- what the disk has lost
 *
 * A block of a table that cannot be read puts the keys that it could hold into quarantine: which of
 * them it held is not known, so store_get() answers STORE_CORRUPT for those that nothing younger
 * answers for. The store goes on, also with compaction. A store that salvages also starts when a
 * table, the log or the manifest is damaged: the file is set aside as NNNNNN.quarantined, and
 *
 *     a table       its keys are in quarantine
 *     the log       it ends before the damage. What came after is lost, so all keys are in
 *                   quarantine
 *     the manifest  the store is born empty, and all keys are in quarantine
 *
 * Which keys are in quarantine is durable. A caller that has them elsewhere writes them anew, then
 * calls store_heal().
 */
enum store_damage_kind {
    STORE_DAMAGE_BLOCK,
    STORE_DAMAGE_TABLE,
    STORE_DAMAGE_LOG,
    STORE_DAMAGE_MANIFEST,
    STORE_DAMAGE_KINDS,
};

struct store_damage {
    uint64_t id; /* the later it was found, the larger */
    enum store_damage_kind kind;
    struct file_id file; /* where it lies, or lay */
    uint64_t offset;
    struct bytes from, to; /* the keys that it may concern; an empty `to` is the end of all keys */
    bool after;            /* `from` itself is sound */
};

/* The first damage whose id is greater than `after`. Borrowed until the next call that is not
 * const. */
bool store_next_damage(const struct store *store, uint64_t after, struct store_damage *damage);
/* Differs from an earlier answer when there may be a new damage. */
uint64_t store_damage_changes(const struct store *store);
/* The keys of the damage were written anew, or are given up. From now on, and durably soon, an
 * absent key in its range counts as absent. Unknown ids are ignored. */
void store_heal(struct store *store, uint64_t id);

/* Flushes and syncs everything and writes the clean-close mark; done when store_is_closed(). No
 * write may follow. */
void store_close(struct store *store, struct instant now, struct effects *effects);
bool store_is_closed(const struct store *store);

struct store_figures {
    uint64_t log_segments_recycled, log_segments_allocated;
    uint64_t log_bytes_written, log_syncs, flushes, compactions;
    uint64_t table_bytes_written, table_count, table_bytes, level_count;
    uint64_t worked_bytes;    /* that flush and compaction have worked off, read and written */
    uint64_t slice_bytes_max; /* the most of them in one step */
    uint64_t memtable_bytes, frozen_count, frozen_bytes;
    uint64_t pinned_bytes, cache_bytes; /* of the first, at most half the budget is charged */
    uint64_t block_count, block_bytes;  /* in memory: in the cache, just read, or held by cursors */
    uint64_t cache_hits, cache_misses, filter_skips, blocks_read;
    uint64_t stalls;       /* writes answered STORE_BUSY */
    uint64_t refusals;     /* writes answered STORE_FULL */
    uint64_t disk_errors;  /* operations that failed and were tried again */
    uint64_t log_restarts; /* the log had failed, and all was made durable anew */
    uint64_t ranges_removed;
    uint64_t checkpoints, checkpoint_failures; /* made and given up in this life */
    uint64_t damages;                          /* that are not healed yet */
    uint64_t damages_found, damages_healed;
};
void store_figures(const struct store *store, struct store_figures *figures);
/* Entries that were looked up, passed by a cursor, or written. */
uint64_t store_entries_touched(const struct store *store);

/* Fails a check when the state of the store's rooms contradicts itself. For tests and simulations,
 * after a step: it walks over all that is in memory, but for the entries. */
void store_check_rooms(const struct store *store);

#endif
