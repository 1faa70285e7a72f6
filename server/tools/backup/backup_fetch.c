#include "server/tools/backup/backup_fetch.h"

#include "engine/data/backup_protocol.h"
#include "engine/data/entry_key.h"
#include "engine/data/stored_formats.h"
#include "server/files/store_directory.h"

#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

enum { CHUNKS_IN_FLIGHT = 8, RENEW_MILLISECONDS = BACKUP_LEASE_SECONDS * 1000 / 10 };

struct job {
    struct backup_fetch *fetch;
    struct member_link *link;
    const struct backup_checkpoint *checkpoint;
    struct backup_file *file;
    struct backup_path path;
};

/* Members wait for their turn, perhaps for hours. `busy` has requests under way. */
static bool renew_leases(struct backup_fetch *fetch, const struct member_link *busy) {
    if (change_milliseconds_now() - fetch->renewed < RENEW_MILLISECONDS)
        return true;
    fetch->renewed = change_milliseconds_now();
    for (uint32_t i = 0; i < fetch->pins.count; i++) {
        struct member_link *link = &fetch->pins.items[i];
        if (link == busy || link->node.connection == NULL)
            continue;
        redisReply *reply = client_ask(&link->node, "DBACKUP RENEW");
        if (reply == NULL)
            return member_link_complain(link);
        freeReplyObject(reply);
    }
    return true;
}

static bool store_chunk(const struct job *job, const redisReply *reply, uint64_t hash,
                        int descriptor, uint64_t offset) {
    uint64_t left = job->file->size - offset;
    struct bytes chunk = reply_bytes(reply->element[1]);
    if (chunk.size != (left < BACKUP_CHUNK_BYTES ? left : BACKUP_CHUNK_BYTES) ||
        hash64(chunk) != hash)
        return transfer_say("%s: %s was damaged in transit", job->link->name, job->file->name);
    if (store_file_write(descriptor, offset, chunk) != DISK_OK)
        return transfer_say_errno(job->path.text);
    /* Start the write-back now, so that the sync at the end has little to wait for. */
    (void)sync_file_range(descriptor, (off_t)offset, (off_t)chunk.size, SYNC_FILE_RANGE_WRITE);
    job->fetch->copied_bytes += chunk.size;
    transfer_advance(&job->fetch->progress, chunk.size);
    return true;
}

static bool take_chunk(const struct job *job, int descriptor, uint64_t offset) {
    redisReply *reply = client_receive(&job->link->node);
    if (reply == NULL)
        return transfer_say("%s: %s: %s", job->link->name, job->file->name,
                            job->link->node.problem.sentence);
    bool is_taken = reply_is_strings(reply, descriptor >= 0 ? 2 : 1) ||
                    transfer_say("%s: unexpected reply to DBACKUP", job->link->name);
    if (is_taken) {
        uint64_t hash = strtoull(reply->element[0]->str, NULL, 16);
        job->file->checksum = backup_checksum_add(job->file->checksum, hash);
        is_taken = descriptor < 0 || store_chunk(job, reply, hash, descriptor, offset);
    }
    freeReplyObject(reply);
    return is_taken;
}

/* Sets the file's checksum. With a descriptor, also asks for the bytes and writes them. */
static bool read_from_node(const struct job *job, int descriptor) {
    uint64_t asked = 0, size = job->file->size;
    job->file->checksum = 0;
    for (uint64_t offset = 0; offset < size; offset += BACKUP_CHUNK_BYTES) {
        for (; asked < size && asked - offset < (uint64_t)CHUNKS_IN_FLIGHT * BACKUP_CHUNK_BYTES;
             asked += BACKUP_CHUNK_BYTES)
            (void)redisAppendCommand(job->link->node.connection, "DBACKUP %s %s %llu",
                                     descriptor >= 0 ? "READ" : "SUM", job->file->name,
                                     (unsigned long long)asked);
        if (!take_chunk(job, descriptor, offset) || !renew_leases(job->fetch, job->link))
            return false;
    }
    return true;
}

static bool copy(const struct job *job) {
    int descriptor = open(job->path.text, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0640);
    if (descriptor < 0)
        return transfer_say_errno(job->path.text);
    bool is_copied = read_from_node(job, descriptor) &&
                     (fsync(descriptor) == 0 || transfer_say_errno(job->path.text));
    return (close(descriptor) == 0 || transfer_say_errno(job->path.text)) && is_copied;
}

/* --- tables that are here already ------------------------------------------------------------- */

/* A node does not read the table again when the same run of it gave the previous backup, unless
 * that lacks keys: a read may have failed only once. */
static bool learn_checksum(const struct job *job) {
    const struct backup_checkpoint *before =
        backup_index_checkpoint(&job->fetch->previous, job->checkpoint->folder);
    bool is_same_run = before != NULL && strcmp(before->run_id, job->checkpoint->run_id) == 0 &&
                       job->fetch->previous.lacking == 0;
    for (uint32_t i = 0; is_same_run && i < before->files.count; i++) {
        if (strcmp(before->files.items[i].name, job->file->name) == 0) {
            job->file->checksum = before->files.items[i].checksum;
            return true;
        }
    }
    return read_from_node(job, -1);
}

enum reuse { REUSE_NONE, REUSE_DONE, REUSE_FAILED };

static enum reuse reuse_from(const struct job *job, const char *backup, const char *folder) {
    struct backup_path candidate =
        backup_path_of(backup_path_of(backup, folder).text, job->file->name);
    struct stat status;
    struct backup_file found;
    if (stat(candidate.text, &status) != 0 || (uint64_t)status.st_size != job->file->size ||
        !backup_measure_file(candidate.text, &found, NULL))
        return REUSE_NONE;
    if (!learn_checksum(job))
        return REUSE_FAILED;
    if (found.checksum != job->file->checksum || link(candidate.text, job->path.text) != 0)
        return REUSE_NONE;
    /* A backup that broke off may not have synced it. */
    if (!backup_sync_path(job->path.text))
        return REUSE_FAILED;
    transfer_advance(&job->fetch->progress, found.size);
    return REUSE_DONE;
}

static bool fetch_file(const struct job *job) {
    const struct backup_fetch *fetch = job->fetch;
    /* A member's two checkpoints share most tables. */
    char member[BACKUP_FOLDER_SIZE], early[BACKUP_FOLDER_SIZE + sizeof BACKUP_EARLY];
    backup_folder_of(bytes_of_text(job->link->name), member);
    (void)snprintf(early, sizeof early, "%s" BACKUP_EARLY, member);
    enum reuse reuse = reuse_from(job, fetch->index.path.text, early);
    for (uint32_t i = 0; reuse == REUSE_NONE && i < fetch->earlier.count; i++)
        reuse = reuse_from(job, fetch->earlier.items[i].text, member);
    return reuse == REUSE_DONE || (reuse == REUSE_NONE && copy(job));
}

/* --- damage ----------------------------------------------------------------------------------- */

/* Release 0.3 cannot scrub. It finds a damaged block of keys when a scan passes through it. */
static bool scan_gaps(const struct backup_fetch *fetch, struct member_link *link, uint32_t first) {
    bool is_told = true;
    for (uint32_t i = first; i < fetch->gaps.count; i++) {
        struct entry_key from;
        if (!entry_key_decode(buffer_bytes(&fetch->gaps.items[i].from), &from) ||
            from.space != ENTRY_DATA)
            from = (struct entry_key){0};
        unsigned long long cursor = 1 + ((unsigned)from.partition << 8 | from.leaf);
        redisReply *reply = client_ask(&link->node, "SCAN %llu COUNT 1000 HELD", cursor);
        is_told = is_told && reply != NULL;
        freeReplyObject(reply);
    }
    return is_told;
}

/* The gaps from `first` on are those of the survey's last table. */
static void tell_node(const struct backup_fetch *fetch, struct member_link *link,
                      const struct backup_survey *survey, uint32_t first) {
    if (survey->finding == SURVEY_LOST_TABLE) {
        (void)transfer_say("warning: %s cannot open %s again: restart it, so that it fetches these "
                           "keys from other replicas",
                           link->name, survey->name);
        return;
    }
    redisReply *reply = client_ask(&link->node, "DBACKUP SCRUB %s", survey->name);
    bool is_old = reply == NULL && client_is_refused(&link->node, "ERR") &&
                  info_number(link->info, "format_peer_protocol") < PROTOCOL_ACTORS;
    if (reply != NULL || (is_old && scan_gaps(fetch, link, first)))
        (void)transfer_say("%s was told of the damage in its %s", link->name, survey->name);
    else
        (void)transfer_say("warning: %s was not told of the damage in its %s: %s", link->name,
                           survey->name, link->node.problem.sentence);
    freeReplyObject(reply);
}

static bool verify_blocks(struct backup_fetch *fetch, uint32_t place) {
    struct backup_survey survey;
    bool is_usable = backup_survey_open(&survey, &fetch->index, place, &fetch->gaps, NULL);
    for (uint32_t first = fetch->gaps.count; is_usable && backup_survey_next(&survey);
         first = fetch->gaps.count) {
        if (survey.finding != SURVEY_SOUND)
            tell_node(fetch, &fetch->pins.items[place], &survey, first);
        is_usable = renew_leases(fetch, NULL);
    }
    return backup_survey_close(&survey) && is_usable;
}

bool backup_fetch_checkpoint(struct backup_fetch *fetch, uint32_t place) {
    struct backup_checkpoint *checkpoint = &fetch->index.checkpoints.items[place];
    struct backup_path folder = backup_path_of(fetch->index.path.text, checkpoint->folder);
    struct job job = {.fetch = fetch, .link = &fetch->pins.items[place], .checkpoint = checkpoint};
    for (uint32_t i = 0; i < checkpoint->files.count; i++) {
        job.file = &checkpoint->files.items[i];
        job.path = backup_path_of(folder.text, job.file->name);
        bool is_here = strcmp(job.file->name, BACKUP_KNOWLEDGE) == 0;
        if (!is_here && !(renew_leases(fetch, NULL) && fetch_file(&job)))
            return false;
    }
    bool is_usable = verify_blocks(fetch, place);
    member_link_close(job.link);
    return is_usable && backup_sync_path(folder.text);
}
