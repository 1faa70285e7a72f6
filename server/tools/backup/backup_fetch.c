#include "server/tools/backup/backup_fetch.h"

#include "server/files/store_directory.h"
#include "server/tools/backup/backup_reuse.h"

#include <fcntl.h>
#include <pthread.h>
#include <unistd.h>

void backup_fetch_advance(struct backup_fetch *fetch, uint64_t bytes) {
    static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
    pthread_mutex_lock(&lock);
    transfer_advance(&fetch->progress, bytes);
    pthread_mutex_unlock(&lock);
}

bool backup_fetch_is_in_doubt(const struct backup_fetch *fetch) {
    return fetch->unread_bytes > 0 && (fetch->has_met_rot || fetch->gaps.count > 0);
}

static struct backup_copy *copy_of(void *context, const struct backup_reading *reading) {
    return &((struct backup_fetch *)context)->copies[reading->pin];
}

static struct backup_path folder_of(const struct backup_copy *job) {
    const struct backup_index *index = &job->fetch->index;
    return backup_path_of(index->path.text, index->checkpoints.items[job->place].folder);
}

/* --- one file --------------------------------------------------------------------------------- */

static enum reuse reuse_file(void *context, struct backup_reading *reading) {
    struct backup_copy *job = copy_of(context, reading);
    job->reading = reading;
    job->file = &job->fetch->index.checkpoints.items[job->place].files.items[reading->file];
    job->path = backup_path_of(folder_of(job).text, job->file->name);
    enum reuse reuse = backup_reuse(job);
    if (reuse == REUSE_DONE)
        job->file->stamp = backup_stamp_file(job->path.text, job->file->size);
    return reuse;
}

static bool create_file(void *context, const struct backup_reading *reading) {
    struct backup_copy *job = copy_of(context, reading);
    job->descriptor = open(job->path.text, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0640);
    return job->descriptor >= 0 || transfer_say_errno(job->path.text);
}

static bool write_chunk(void *context, const struct backup_reading *reading, uint64_t offset,
                        struct bytes chunk) {
    struct backup_copy *job = copy_of(context, reading);
    if (store_file_write(job->descriptor, offset, chunk) != DISK_OK)
        return transfer_say_errno(job->path.text);
    /* Start the write-back now, so that the sync at the end has little to wait for. */
    (void)sync_file_range(job->descriptor, (off_t)offset, (off_t)chunk.size, SYNC_FILE_RANGE_WRITE);
    job->fetch->copied_bytes += chunk.size;
    backup_fetch_advance(job->fetch, chunk.size);
    return true;
}

static bool close_file(void *context, const struct backup_reading *reading, bool is_copied) {
    struct backup_copy *job = copy_of(context, reading);
    is_copied = is_copied && (fsync(job->descriptor) == 0 || transfer_say_errno(job->path.text));
    is_copied = (close(job->descriptor) == 0 || transfer_say_errno(job->path.text)) && is_copied;
    job->file->checksum = reading->checksum;
    job->file->stamp = backup_stamp_file(job->path.text, job->file->size);
    return is_copied;
}

/* --- one checkpoint --------------------------------------------------------------------------- */

/* A checkpoint that cannot be opened has no tables, and fails when it is sealed. */
static enum table_finding verify_table(void *context, const struct backup_reading *reading,
                                       char name[FILE_NAME_SIZE]) {
    struct backup_copy *job = copy_of(context, reading);
    struct backup_survey *survey = &job->survey;
    bool is_usable = job->is_surveyed ||
                     backup_survey_open(survey, &job->fetch->index, job->place, &job->gaps, NULL);
    job->is_surveyed = true;
    if (!is_usable || !backup_survey_next(survey))
        return TABLES_ARE_VERIFIED;
    if (survey->listed != NULL)
        survey->listed->is_sound = survey->finding == SURVEY_SOUND;
    memcpy(name, survey->name, FILE_NAME_SIZE);
    if (survey->finding == SURVEY_SOUND)
        return TABLE_IS_SOUND;
    return survey->finding == SURVEY_LOST_TABLE ? TABLE_IS_LOST : TABLE_LACKS_BLOCKS;
}

static bool seal_checkpoint(void *context, const struct backup_reading *reading, bool is_copied) {
    struct backup_copy *job = copy_of(context, reading);
    backup_reading_pin(reading)->has_gaps = job->gaps.count > 0;
    return job->is_surveyed && backup_survey_close(&job->survey) && is_copied &&
           backup_sync_path(folder_of(job).text);
}

/* --- all checkpoints -------------------------------------------------------------------------- */

static void begin_copy(void *context) {
    struct backup_fetch *fetch = context;
    uint32_t count = fetch->index.checkpoints.count;
    fetch->progress = transfer_begin("saved", TRANSFER_BYTES, backup_index_bytes(&fetch->index));
    fetch->copies = memory_allocate_zeroed(count, sizeof *fetch->copies);
    for (uint32_t i = 0; i < count; i++)
        fetch->copies[i] = (struct backup_copy){.fetch = fetch, .place = i};
}

static bool end_copy(void *context) {
    struct backup_fetch *fetch = context;
    for (uint32_t place = 0; place < fetch->index.checkpoints.count; place++) {
        struct backup_gaps *gaps = &fetch->copies[place].gaps;
        for (uint32_t i = 0; i < gaps->count; i++)
            *LIST_ADD(&fetch->gaps) = gaps->items[i];
        LIST_DEINIT(gaps);
    }
    memory_release(fetch->copies);
    transfer_end(&fetch->progress);
    return !backup_fetch_is_in_doubt(fetch);
}

void backup_fetch_fill_target(struct backup_target *target) {
    target->begin_copy = begin_copy;
    target->reuse = reuse_file;
    target->create = create_file;
    target->write = write_chunk;
    target->close = close_file;
    target->verify = verify_table;
    target->seal = seal_checkpoint;
    target->end_copy = end_copy;
}
