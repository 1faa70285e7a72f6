#include "server/tools/backup/backup_copy.h"

#include "engine/base/min_max.h"
#include "engine/data/backup_protocol.h"
#include "server/client/socket_driver.h"
#include "server/files/store_directory.h"

#include <fcntl.h>
#include <poll.h>
#include <pthread.h>
#include <stdlib.h>
#include <unistd.h>

enum { CHUNKS_IN_FLIGHT = 8, RENEW_MILLISECONDS = BACKUP_LEASE_SECONDS * 1000 / 10 };

void backup_copy_advance(struct backup_copy *job, uint64_t bytes) {
    static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
    pthread_mutex_lock(&lock);
    transfer_advance(&job->fetch->progress, bytes);
    pthread_mutex_unlock(&lock);
}

/* A member's second checkpoint waits for its first, perhaps for hours. */
bool backup_copy_renew(struct backup_copy *job, const struct member_link *busy) {
    if (change_milliseconds_now() - job->renewed < RENEW_MILLISECONDS)
        return true;
    job->renewed = change_milliseconds_now();
    for (uint32_t i = job->place; i < job->fetch->pins.count; i++) {
        struct member_link *link = &job->fetch->pins.items[i];
        if (link == busy || strcmp(link->name, job->link->name) != 0 ||
            link->node.connection == NULL)
            continue;
        redisReply *reply = client_ask(&link->node, "DBACKUP RENEW");
        if (reply == NULL)
            return member_link_complain(link);
        freeReplyObject(reply);
    }
    return true;
}

static bool store_chunk(struct backup_copy *job, const redisReply *reply, uint64_t hash,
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
    backup_copy_advance(job, chunk.size);
    return true;
}

static bool take_chunk(struct backup_copy *job, int descriptor, uint64_t offset) {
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

/* Whether the limit allows a read of so many bytes now. Waits for that only if no reply is to come,
 * because the node closes a connection whose replies pile up. */
static bool takes_turn(struct backup_copy *job, uint64_t bytes, bool may_wait) {
    enum { CREDIT_MICROSECONDS = 50000 };
    uint64_t now = change_milliseconds_now() * 1000;
    if (job->fetch->limit == 0)
        return true;
    if (job->due > now && !may_wait)
        return false;
    for (uint64_t left = job->due > now ? (job->due - now) / 1000 : 0; left > 0;) {
        uint64_t pause = min_u64(left, RENEW_MILLISECONDS);
        (void)poll(NULL, 0, (int)pause);
        left = backup_copy_renew(job, NULL) ? left - pause : 0; /* or the read fails next */
    }
    job->due = max_u64(job->due, now - CREDIT_MICROSECONDS) + bytes * 1000000 / job->fetch->limit;
    return true;
}

/* Sets the file's checksum. With a descriptor, also asks for the bytes and writes them. */
static bool read_from_node(struct backup_copy *job, int descriptor) {
    uint64_t asked = 0, size = job->file->size;
    job->file->checksum = 0;
    for (uint64_t offset = 0; offset < size; offset += BACKUP_CHUNK_BYTES) {
        for (; asked < size && asked - offset < (uint64_t)CHUNKS_IN_FLIGHT * BACKUP_CHUNK_BYTES &&
               takes_turn(job, min_u64(size - asked, BACKUP_CHUNK_BYTES), asked == offset);
             asked += BACKUP_CHUNK_BYTES)
            (void)redisAppendCommand(job->link->node.connection, "DBACKUP %s %s %llu",
                                     descriptor >= 0 ? "READ" : "SUM", job->file->name,
                                     (unsigned long long)asked);
        if (!take_chunk(job, descriptor, offset) || !backup_copy_renew(job, job->link))
            return false;
    }
    return true;
}

bool backup_copy_file(struct backup_copy *job) {
    int descriptor = open(job->path.text, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0640);
    if (descriptor < 0)
        return transfer_say_errno(job->path.text);
    bool is_copied = read_from_node(job, descriptor) &&
                     (fsync(descriptor) == 0 || transfer_say_errno(job->path.text));
    return (close(descriptor) == 0 || transfer_say_errno(job->path.text)) && is_copied;
}

bool backup_copy_checksum(struct backup_copy *job) {
    return read_from_node(job, -1);
}
