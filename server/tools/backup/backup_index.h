/* backup_index: the backups in a directory, and the file that says what each consists of.
 * docs/formats/backup.md has the format.
 *
 *     DIR/backup-000001/index              written last
 *     DIR/backup-000001/map
 *     DIR/backup-000001/n1/...             a checkpoint of n1, and its knowledge
 *     DIR/backup-000002.partial/           loses its suffix when it is complete and durable
 *
 *     struct backup_index index;
 *     if (backup_index_find(&index, "/backups")) ...       // the newest, or the one that is named
 *     backup_index_deinit(&index);
 */
#ifndef DUNLIN_SERVER_BACKUP_INDEX_H
#define DUNLIN_SERVER_BACKUP_INDEX_H

#include "engine/base/file.h"
#include "engine/base/list.h"
#include "engine/cluster/map/cluster_map.h"

#include <limits.h>

/* A backup at risk has a format of its own, which older programs cannot take for complete. */
enum { BACKUP_FORMAT = 1, BACKUP_FORMAT_AT_RISK = 2 };
enum { BACKUP_FOLDER_SIZE = 3 * MAP_NAME_MAX + 8, BACKUP_ID_SIZE = 48 };

#define BACKUP_PARTIAL ".partial"
#define BACKUP_EARLY ".hints"
#define BACKUP_KNOWLEDGE "knowledge"

struct backup_path {
    char text[PATH_MAX];
};
/* "directory/name"; a path that is too long becomes one that cannot be opened. */
struct backup_path backup_path_of(const char *directory, const char *name);

struct backup_file {
    char name[FILE_NAME_SIZE];
    uint64_t size, checksum;
    bool is_sound;  /* a table whose blocks have all passed their own checksums */
    uint64_t stamp; /* of such a table: backup_stamp_file() */
};

struct backup_numbers {
    uint32_t *items; /* ascending */
    uint32_t count, capacity;
};

struct backup_checkpoint {
    char folder[BACKUP_FOLDER_SIZE];
    char run_id[BACKUP_ID_SIZE]; /* within one run of a node, a table's name identifies it */
    LIST_OF(struct backup_file) files;
    struct backup_numbers out_of_sync; /* partitions, as far as the node has told */
};

struct backup_index {
    struct backup_path path;
    uint64_t began; /* seconds since 1970 */
    char cluster_id[BACKUP_ID_SIZE];
    uint64_t keys;                 /* an estimate */
    uint64_t lacking;              /* partitions in which some keys had no sound copy */
    uint64_t lost;                 /* partitions in which the cluster reported a loss */
    struct backup_numbers absent;  /* members that did not answer, by place in the map */
    struct backup_numbers at_risk; /* partitions that may lack writes because of `absent` */
    uint64_t turn;                 /* of the sample of linked tables: backup_reuse.h */
    struct cluster_map *map;
    LIST_OF(struct backup_checkpoint) checkpoints;
};

struct backup_entry {
    uint32_t number;
    bool is_partial;
};
struct backup_entries {
    struct backup_entry *items; /* by ascending number */
    uint32_t count, capacity;
};

/* Every function that returns false has printed why. */

MUST_USE bool backup_entries_list(struct backup_entries *entries, const char *directory);
struct backup_path backup_entry_path(const char *directory, struct backup_entry entry);

/* Reads the index of the backup at `path`. Deinitialize the index either way. */
MUST_USE bool backup_index_read(struct backup_index *index, const char *path);
/* Like backup_index_read(), but for a directory of backups reads the newest complete one. */
MUST_USE bool backup_index_find(struct backup_index *index, const char *path);
/* Like backup_index_find(), for a restore. It does not choose by itself a backup that was made
 * during a loss, or that lies beside backups of another cluster: `path` must name such a backup. */
MUST_USE bool backup_index_choose(struct backup_index *index, const char *path);
/* Warns and returns false if the backup was made during a loss. */
bool backup_index_warn_of_loss(const struct backup_index *index);
/* Writes the map and the index into index->path, durably. */
MUST_USE bool backup_index_write(const struct backup_index *index);
void backup_index_deinit(struct backup_index *index);

/* The folder of a member's checkpoint: its name, with "%XX" for bytes that are not plain. */
void backup_folder_of(struct bytes member, char folder[BACKUP_FOLDER_SIZE]);
const struct backup_checkpoint *backup_index_checkpoint(const struct backup_index *index,
                                                        const char *folder);
/* The member's last checkpoint; null when the member was absent, or had never started. */
const struct backup_checkpoint *backup_index_member(const struct backup_index *index,
                                                    struct bytes name);
MUST_USE bool backup_index_has_member(const struct backup_index *index, const char *name);
/* Null when the checkpoint has no such file. */
struct backup_file *backup_checkpoint_file(const struct backup_checkpoint *checkpoint,
                                           const char *name);
uint64_t backup_checkpoint_bytes(const struct backup_checkpoint *checkpoint);
/* Of all checkpoints, as a reader goes through them. */
uint64_t backup_index_bytes(const struct backup_index *index);
/* The space that they take: a table in both checkpoints of a member is one file with two names. */
uint64_t backup_index_stored_bytes(const struct backup_index *index);

#endif
