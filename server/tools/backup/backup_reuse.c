#include "server/tools/backup/backup_reuse.h"

#include <stdio.h>
#include <unistd.h>

enum { SAMPLE_ONE_IN = 8 };

/* What the previous backup says of the member's file of this name. */
struct precedent {
    const struct backup_file *file; /* null: nothing */
    bool is_same_run;
};

/* A node does not read the table again when the same run of it gave the previous backup, unless
 * that lacks keys: a read may have failed only once. */
static struct precedent find_precedent(const struct backup_copy *job, const char *member) {
    const struct backup_fetch *fetch = job->fetch;
    const struct backup_checkpoint *before = backup_index_checkpoint(&fetch->previous, member);
    const struct backup_file *file =
        before == NULL ? NULL : backup_checkpoint_file(before, job->file->name);
    if (file == NULL || file->size != job->file->size)
        return (struct precedent){0};
    const char *run_id = fetch->index.checkpoints.items[job->place].run_id;
    return (struct precedent){file,
                              strcmp(before->run_id, run_id) == 0 && fetch->previous.lacking == 0};
}

static struct backup_path path_in(const struct backup_copy *job, const struct backup_path *backup,
                                  const char *folder) {
    return backup_path_of(backup_path_of(backup->text, folder).text, job->file->name);
}

static enum reuse link_if_equal(struct backup_copy *job, struct precedent before,
                                const char *candidate, uint64_t checksum) {
    if (!before.is_same_run && !DRIVE(backup_read_checksum(tool, job->reading)))
        return REUSE_FAILED;
    job->file->checksum = before.is_same_run ? before.file->checksum : job->reading->checksum;
    if (checksum != job->file->checksum || link(candidate, job->path.text) != 0)
        return REUSE_NONE;
    /* A backup that broke off may not have synced it. */
    if (!backup_sync_path(job->path.text))
        return REUSE_FAILED;
    backup_fetch_advance(job->fetch, job->file->size);
    return REUSE_DONE;
}

/* While members are absent, a write may have only one copy in the backup. */
static bool is_trusted(const struct backup_copy *job, const struct backup_file *before,
                       const char *path) {
    const struct backup_fetch *fetch = job->fetch;
    return !fetch->reads_all && fetch->index.absent.count == 0 &&
           before->checksum % SAMPLE_ONE_IN != fetch->index.turn % SAMPLE_ONE_IN &&
           before->stamp == backup_stamp_file(path, before->size);
}

static enum reuse reuse_sound(struct backup_copy *job, struct precedent before, const char *path) {
    struct backup_file found;
    bool trusts = is_trusted(job, before.file, path);
    if (!trusts &&
        !(backup_measure_file(path, &found, NULL) && found.checksum == before.file->checksum)) {
        (void)transfer_say("warning: %s is missing or damaged, and is not used again", path);
        job->fetch->has_met_rot = true;
        return REUSE_NONE;
    }
    enum reuse reuse = link_if_equal(job, before, path, before.file->checksum);
    job->file->is_sound = reuse == REUSE_DONE;
    if (reuse == REUSE_DONE && trusts)
        job->fetch->unread_bytes += job->file->size;
    return reuse;
}

static enum reuse reuse_other(struct backup_copy *job, struct precedent before, const char *path) {
    struct backup_file found;
    if (backup_stamp_file(path, job->file->size) == 0 || !backup_measure_file(path, &found, NULL))
        return REUSE_NONE;
    return link_if_equal(job, before, path, found.checksum);
}

enum reuse backup_reuse(struct backup_copy *job) {
    const struct backup_fetch *fetch = job->fetch;
    char member[BACKUP_FOLDER_SIZE], early[BACKUP_FOLDER_SIZE + sizeof BACKUP_EARLY];
    backup_folder_of(bytes_of_text(backup_reading_pin(job->reading)->link.name), member);
    (void)snprintf(early, sizeof early, "%s" BACKUP_EARLY, member);
    struct precedent before = find_precedent(job, member);
    enum reuse reuse = REUSE_NONE;
    uint32_t others = fetch->earlier.count;
    if (before.file != NULL && before.file->is_sound) {
        CHECK(others > 0);
        reuse =
            reuse_sound(job, before, path_in(job, &fetch->earlier.items[--others], member).text);
    }
    /* A member's two checkpoints share most tables. */
    if (reuse == REUSE_NONE)
        reuse = reuse_other(job, before, path_in(job, &fetch->index.path, early).text);
    for (uint32_t i = 0; reuse == REUSE_NONE && i < others; i++)
        reuse = reuse_other(job, before, path_in(job, &fetch->earlier.items[i], member).text);
    return reuse;
}
