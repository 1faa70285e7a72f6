/* manual_disk: the simulator's disk without its clock. The test says when an operation completes,
 * which one fails, and what a crash leaves.
 *
 *     manual_disk_init(&disk, seed);
 *     manual_disk_take(&disk, &effects);
 *     while (manual_disk_perform(&disk, &done)) ...      // in any order that effect.h allows
 *     manual_disk_crash(&disk, CRASH_TEARS);
 *     manual_disk_flip(&disk, manual_disk_last(&disk, FILE_TABLE), 7, 0x10);
 *
 * The headers in sim/disk say what syncs and crashes do.
 */
#ifndef DUNLIN_TESTS_MANUAL_DISK_H
#define DUNLIN_TESTS_MANUAL_DISK_H

#include "sim/disk/simulated_disk.h"

/* What becomes of all that was not synced. CRASH_TEARS leaves it to chance. CRASH_KILLS ends the
 * process only: unsynced data stays in the page cache. */
enum crash_outcome { CRASH_LOSES, CRASH_KEEPS, CRASH_TEARS, CRASH_KILLS };

#define ANY_FILE ((enum file_kind)0)

/* This struct must not move in memory. */
struct manual_disk {
    struct simulated_disk simulated;
    struct prng prng;
    uint64_t performed; /* operations so far */
    uint64_t fail_at;   /* the operation that fails (counted from 1); 0: none */
    uint64_t fail_more; /* how many operations after it fail too */
    enum disk_status fail_status;
    bool fail_reads, fail_writes; /* which kinds fail_at may hit, and counts */
    uint64_t eligible;
    bool in_order; /* perform the oldest first */
    /* A bit for each effect_kind. Late ones wait until nothing else does, held ones for ever. */
    uint32_t late, held;
    struct chunk *lent;     /* what the last operation has read or listed */
    struct buffer contents; /* of manual_disk_bytes() */
};

void manual_disk_init(struct manual_disk *disk, uint64_t seed);
void manual_disk_deinit(struct manual_disk *disk);

/* Takes over the disk effects, and ignores others. */
void manual_disk_take(struct manual_disk *disk, const struct effects *effects);
/* Performs one waiting operation; false when none waits. *done is borrowed until the next call. */
bool manual_disk_perform(struct manual_disk *disk, struct disk_done *done);
/* Performs this operation of simulated_disk_begin(). The result is borrowed likewise. */
struct disk_done manual_disk_complete(struct manual_disk *disk, struct disk_operation *operation);
size_t manual_disk_waiting(const struct manual_disk *disk, enum effect_kind kind);
bool manual_disk_is_busy(const struct manual_disk *disk);

void manual_disk_crash(struct manual_disk *disk, enum crash_outcome outcome);
/* A loss of power in which no waiting operation happens. */
void manual_disk_crash_by(struct manual_disk *disk, struct crash_plan plan);
/* What a loss of power would have to decide about. */
struct crash_unsynced manual_disk_unsynced(const struct manual_disk *disk);

/* In these four the waiting operations of `disk` are dropped, and its settings stay. */
void manual_disk_wipe(struct manual_disk *disk);
/* Files and names as they are in `from`, durable or not. */
void manual_disk_clone(struct manual_disk *disk, const struct manual_disk *from);
/* The files that a program sees on `from`, all durable. */
void manual_disk_copy(struct manual_disk *disk, const struct manual_disk *from);
/* A checkpoint of `from`, which may be `disk`, as the live directory. */
void manual_disk_restore(struct manual_disk *disk, const struct manual_disk *from,
                         uint32_t checkpoint);

/* Files, also those of checkpoints, oldest name first. `kind` may be ANY_FILE. */
size_t manual_disk_count(const struct manual_disk *disk, enum file_kind kind);
struct file_id manual_disk_file(const struct manual_disk *disk, enum file_kind kind, size_t index);
/* The file of this kind with the highest number. Its kind is ANY_FILE when there is none. */
struct file_id manual_disk_last(const struct manual_disk *disk, enum file_kind kind);
bool manual_disk_has(const struct manual_disk *disk, struct file_id file);

/* For the following, the file must be there. */
bool manual_disk_name_is_durable(const struct manual_disk *disk, struct file_id file);
size_t manual_disk_size(const struct manual_disk *disk, struct file_id file);
/* A copy, borrowed until the next call. */
struct bytes manual_disk_bytes(struct manual_disk *disk, struct file_id file);
/* Both are writes that are not synced: CRASH_LOSES takes them back. */
void manual_disk_put(struct manual_disk *disk, struct file_id file, size_t at, struct bytes bytes);
void manual_disk_flip(struct manual_disk *disk, struct file_id file, size_t at, uint8_t mask);
void manual_disk_sync(struct manual_disk *disk, struct file_id file);
/* Makes the file shorter, and durable. */
void manual_disk_cut(struct manual_disk *disk, struct file_id file, size_t size);
/* Makes all names of its directory durable, too. */
void manual_disk_remove(struct manual_disk *disk, struct file_id file);
/* Reads of this part fail until it is written again. */
void manual_disk_spoil(struct manual_disk *disk, struct file_id file, size_t at, size_t size);

#endif
