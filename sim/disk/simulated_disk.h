/* simulated_disk: one host's files, and how long their operations take and how they fail.
 *
 *     submit --> operations under way, oldest first --(latency)--> performed, EVENT_DISK_DONE
 *                      |
 *                 process killed: each write has happened wholly, in part or not; no event says so
 *
 * An operation takes effect when it completes. Writes to one file complete in the order in which
 * they were asked for. A sync, of a file or a directory, covers what was complete when it was asked
 * for.
 */
#ifndef DUNLIN_SIM_SIMULATED_DISK_H
#define DUNLIN_SIM_SIMULATED_DISK_H

#include "engine/base/effect.h"
#include "engine/base/list.h"
#include "sim/base/random_stream.h"
#include "sim/base/timeline.h"
#include "sim/disk/disk_directory.h"
#include "sim/world.h"

struct simulated_disk;

/* METER_WRITES is the time with a write or sync under way. The others are capacities. */
enum disk_meter { METER_READS, METER_WRITES, METER_IOPS, METER_BYTES, DISK_METERS };

struct disk_operation {
    struct disk_operation *next, *previous;
    struct simulated_disk *disk;
    uint32_t generation; /* raised when the memory is used again */
    enum effect_kind kind;
    uint64_t ticket;
    uint32_t checkpoint;           /* whose directory it concerns; 0: the live one */
    struct directory_entry *entry; /* of the file, when the operation has one */
    struct directory_entry *to;    /* of a rename or a link: the new name */
    struct simulated_file *file;   /* of a sync: one reference; null when there was no file */
    struct chunk *chunk;           /* of a write: owned */
    uint64_t offset, size;
    uint64_t sequence; /* of a sync: what it covers */
    uint64_t length;
    struct instant asked, done;
    enum { READ_UNCOUNTED, READ_QUEUED, READ_SERVED } turn;
};

struct disk_snapshot_file {
    struct file_id id;
    /* of the file, so that a rollback knows which names shared one file */
    uint64_t number;
    struct file_image image;
};

/* Files as they were when they were copied off the disk. */
struct disk_snapshot {
    struct disk_snapshot_file *files;
    uint64_t count;
};

struct simulated_disk {
    struct disk_settings settings;
    struct timeline *timeline;
    uint32_t host;
    struct file_memory memory;
    struct disk_directory directory;
    struct object_pool operation_pool;
    struct disk_operation *first, *last;
    uint64_t used_bytes; /* lengths of all current files, each once however many names it has */
    struct meter meters[DISK_METERS];
    struct meter under_way;        /* anything at all */
    struct instant reads_until;    /* its bandwidth is taken by reads */
    uint32_t reads_served;         /* now */
    struct disk_operation *queued; /* the oldest read that waits for its turn; null: none */
    uint64_t crashes, counts;
    struct disk_accidents accidents;
    LIST_OF(struct disk_accident) spoilt; /* by name, so that it outlasts a rollback */
    struct disk_snapshot snapshot, checkpoint;
    struct moment_stream latency_stream, read_error_stream, write_error_stream, sync_error_stream;
    struct moment_stream rot_stream, lost_write_stream, misdirected_write_stream;
    struct moment_stream crash_stream, refusal_stream;
    struct prng list_stream, slow_stream, rest_stream;
    struct instant slow_from, slow_until; /* the newest spell; zeros while there are none */
    bool slow_is_told;
    struct instant rots_at; /* the next flip of a bit; zero while there are none */
};

void simulated_disk_init(struct simulated_disk *disk, struct timeline *timeline, uint32_t host,
                         const struct disk_settings *settings);
/* From now on. */
void simulated_disk_draw_from(struct simulated_disk *disk, uint64_t seed);
void simulated_disk_deinit(struct simulated_disk *disk);

/* Starts the operation that a disk effect asks for, at `at`. */
void simulated_disk_submit(struct simulated_disk *disk, const struct effect *effect,
                           struct instant at);
/* HAPPENING_DISK: performs the operation and delivers its outcome. */
void simulated_disk_perform(const struct happening *happening);

/* Without time: the operation is under way until the caller completes it, or lets it fail. */
struct disk_operation *simulated_disk_begin(struct simulated_disk *disk,
                                            const struct effect *effect);
/* The caller releases the delivery's chunk. */
struct delivery simulated_disk_complete(struct disk_operation *operation);
/* A write leaves half of its bytes. A sync loses all that it covers, and the cache shows it. */
void simulated_disk_fail(struct disk_operation *operation);
/* No operation that is under way happens. */
void simulated_disk_abandon(struct simulated_disk *disk);

/* Operations under way happen wholly, in part or not at all. What was written stays. */
void simulated_disk_process_killed(struct simulated_disk *disk);
/* The same, and then what was only in the cache is lost, kept or torn. */
void simulated_disk_power_lost(struct simulated_disk *disk);
/* Only the latter, as the plan says. No operation may be under way. */
void simulated_disk_lose_cache(struct simulated_disk *disk, struct crash_plan *plan);

/* No operation may be under way in a wipe or a rollback. A disk without a snapshot rolls back to
 * empty. */
void simulated_disk_wipe(struct simulated_disk *disk);
void simulated_disk_take_snapshot(struct simulated_disk *disk);
void simulated_disk_roll_back(struct simulated_disk *disk);
/* A rollback, after which the snapshot has the files that the disk had before. */
void simulated_disk_exchange(struct simulated_disk *disk);
/* See world_keep_checkpoint(). */
bool simulated_disk_keep_checkpoint(struct simulated_disk *disk);
void simulated_disk_restore_checkpoint(struct simulated_disk *disk);
/* Swaps the files. No operation may be under way on either disk. Each disk keeps its settings and
 * its random streams. */
void simulated_disk_swap(struct simulated_disk *left, struct simulated_disk *right);
/* `to` gets the files that programs see on `from`, all of them durable. */
void simulated_disk_copy(struct simulated_disk *to, const struct simulated_disk *from);
/* For two disks of one timeline. `to` gets the files and names of `from`, durable or not. */
void simulated_disk_clone(struct simulated_disk *to, const struct simulated_disk *from);
/* Likewise, but all durable: the files of a checkpoint as the live ones, or with 0 all as programs
 * see them. `from` may be `to`. */
void simulated_disk_load(struct simulated_disk *to, const struct simulated_disk *from,
                         uint32_t checkpoint);
/* Flips so many bits of durable files whose kind is in `kinds`. */
void simulated_disk_rot(struct simulated_disk *disk, uint32_t kinds, uint32_t bits);
/* One sector of a durable file whose kind is in `kinds` can no longer be read. */
void simulated_disk_wear(struct simulated_disk *disk, uint32_t kinds);
/* See world_spoil_log(). */
bool simulated_disk_spoil_log(struct simulated_disk *disk, enum log_harm harm);
/* See world_disk_has_spoilt(). It looks at the bytes from `from` to before `until`. */
bool simulated_disk_has_spoilt(const struct simulated_disk *disk, struct file_id file,
                               uint64_t from, uint64_t until);

#endif
