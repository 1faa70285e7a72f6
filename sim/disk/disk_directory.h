/* disk_directory: the names on a disk, as programs see them and as the disk has them.
 *
 *     000012.log   current --> file <-- durable      synced
 *     000013.log   current --> file      (none)      created; a loss of power may take the name
 *     000011.log   (none)      file <-- durable      removed; a loss of power may bring it back
 *
 *     000014.log   (none)      file <-- durable      renamed: a loss of power may leave the old
 *     000009.log   current ------^                   name, the new one or both, never none
 *
 * A program makes, moves or removes a name in the cache, and the change waits until the directory
 * is synced. A loss of power keeps the first few changes of each name, as its plan says, and loses
 * the others. A name that moved leaves its old place only when it has come to the new one.
 *
 * One object holds the names of the live directory and of all checkpoints. Each of these
 * directories is synced by itself.
 */
#ifndef DUNLIN_SIM_DISK_DIRECTORY_H
#define DUNLIN_SIM_DISK_DIRECTORY_H

#include "engine/base/file.h"
#include "engine/base/id_map.h"
#include "engine/base/units.h"
#include "sim/disk/simulated_file.h"

enum { DIRECTORY_UNSYNCED_CHANGES_MAX = 4096 };

struct directory_entry {
    struct directory_entry *next, *previous; /* oldest first */
    struct file_id id;
    struct simulated_file *current, *durable; /* one reference each, or null */
    uint64_t users;                           /* operations and changes that refer to this entry */
    struct instant busy_until;                /* when the last write issued to it completes */
    struct instant stored_at;                 /* and when it has left the cache, at a bandwidth */
    uint64_t stopped_at_crash; /* at the crash with this number, no further change of it happens */
};

struct directory_change {
    struct directory_change *next;
    uint64_t sequence;
    struct directory_entry *entry;
    /* what the name stands for from now on, one reference; null: removed */
    struct simulated_file *file;
    bool needs_previous; /* happens only when the change before it has happened */
};

struct disk_directory {
    struct file_memory *memory;
    struct object_pool entry_pool, change_pool;
    struct id_map entries;
    struct directory_entry *first, *last;
    struct directory_change *oldest, *newest;
    uint64_t unsynced_count;
    uint64_t sequence;   /* of the last change */
    uint64_t file_count; /* current */
};

void disk_directory_init(struct disk_directory *directory, struct file_memory *memory);
void disk_directory_deinit(struct disk_directory *directory);

/* `to` must be empty, and take chunks from the same pool. */
void disk_directory_clone(struct disk_directory *to, const struct disk_directory *from);

/* Null when nothing refers to the name. */
struct directory_entry *disk_directory_find(const struct disk_directory *directory,
                                            struct file_id file);
/* The entry of a name, whether or not there is such a file. It stays valid until it is released. */
struct directory_entry *disk_directory_acquire(struct disk_directory *directory,
                                               struct file_id file);
void disk_directory_release(struct disk_directory *directory, struct directory_entry *entry);
/* The name's file. Makes an empty one when there was none. */
struct simulated_file *disk_directory_create(struct disk_directory *directory,
                                             struct directory_entry *entry);
/* For each of these three a file must have the entry's name. A rename replaces the file that `to`
 * stood for; for a link, `to` must be free. */
void disk_directory_remove(struct disk_directory *directory, struct directory_entry *entry);
void disk_directory_rename(struct disk_directory *directory, struct directory_entry *entry,
                           struct directory_entry *to);
void disk_directory_link(struct disk_directory *directory, struct directory_entry *entry,
                         struct directory_entry *to);
/* Changes up to `sequence` of names in this checkpoint's directory are durable. */
void disk_directory_sync(struct disk_directory *directory, uint32_t checkpoint, uint64_t sequence);
/* Every change is durable. */
void disk_directory_sync_all(struct disk_directory *directory);
/* Loses or keeps unsynced names first, then the unsynced contents of the files that are left.
 * `crash` is a new number at each crash. */
void disk_directory_lose_power(struct disk_directory *directory, uint32_t sector_bytes,
                               uint64_t crash, struct crash_plan *plan);
/* Every file is gone for good; no operation may refer to an entry. */
void disk_directory_wipe(struct disk_directory *directory);

#endif
