/* Files: short writes are made at once (into the page cache), reads from the page cache too, and
 * names change at once. What may take long goes to the thread pool: whatever may wait for the disk,
 * long writes, giving back a removed file's space, and the engine's jobs. Reads have a pool of
 * their own. Completions are handed to the node at the end of the turn, never within the step that
 * asked.
 *
 * Writes to one file keep their order: one that follows a write in the pool waits for it.
 */
#include "server/daemon/host/host_internal.h"

#include "engine/base/job.h"
#include "engine/base/min_max.h"
#include "server/last_words.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdlib.h>
#include <sys/uio.h>
#include <unistd.h>

/* An operation in the thread pool. */
struct pool_operation {
    uv_work_t work; /* first */
    struct host *host;
    enum effect_kind kind;
    struct store_file *file; /* acquired; null when a directory is synced */
    uint32_t checkpoint;     /* whose directory that is */
    uint64_t ticket, offset;
    uint64_t writes;     /* of a sync: those that it covers */
    struct buffer bytes; /* to be written */
    uint64_t size;       /* of a write: of the zeros behind it */
    struct job *job;
    bool is_plain_sync;
    enum disk_status status;
};

struct host_read {
    struct pool_read read; /* first */
    struct host *host;
    struct store_file *file; /* acquired */
    uint64_t ticket;
    uint32_t tries; /* without waiting */
};

static void complete(struct host *host, uint64_t ticket, enum disk_status status,
                     struct buffer bytes) {
    *LIST_ADD(&host->completions) =
        (struct host_completion){.ticket = ticket, .status = status, .bytes = bytes};
}

/* The last one to go closes a file that was removed: only then the kernel gives back its pages. */
static void close_removed(struct store_file *file) {
    close(file->descriptor);
    file->descriptor = -1;
}

/* Tells the kernel to begin with a long write. Otherwise a later sync, also of another file, has
 * much to do at once, and short writes wait for it. The file's own sync tells of errors. */
static void write_in_thread(struct pool_operation *operation) {
    int descriptor = operation->file->descriptor;
    size_t size = operation->bytes.size;
    operation->status =
        store_file_write(descriptor, operation->offset, buffer_bytes(&operation->bytes));
    if (operation->status == DISK_OK)
        store_file_fill(descriptor, operation->offset + size, operation->size);
    if (size >= HOST_LONG_WRITE_BYTES && operation->status == DISK_OK)
        (void)sync_file_range(descriptor, (off_t)operation->offset, (off_t)size,
                              SYNC_FILE_RANGE_WRITE);
}

static void pool_run(uv_work_t *work) {
    struct pool_operation *operation = (struct pool_operation *)work;
    if (operation->kind == EFFECT_WRITE)
        write_in_thread(operation);
    else if (operation->kind == EFFECT_JOB)
        job_run(operation->job);
    else if (operation->kind == EFFECT_REMOVE)
        close_removed(operation->file);
    else if (operation->kind == EFFECT_SYNC_DIRECTORY)
        operation->status =
            store_directory_sync(&operation->host->directory, operation->checkpoint);
    else if (operation->kind == EFFECT_SYNC)
        operation->status = store_file_sync(operation->file->descriptor);
    else
        operation->status = store_file_allocate(operation->file->descriptor, operation->size);
}

static void pool_done(uv_work_t *work, int status);

/* It runs within libuv's abort(), on this thread, so it may do what any function there may. */
static void tell_of_refused_thread(int number) {
    (void)number;
    last_words_without_thread("the disk's work");
}

/* libuv makes the pool's threads at its first use, and aborts without a word if it cannot. */
static void enter_pool(struct pool_operation *operation) {
    static bool has_threads;
    struct sigaction before;
    if (!has_threads)
        (void)sigaction(SIGABRT, &(struct sigaction){.sa_handler = tell_of_refused_thread},
                        &before);
    operation->host->in_pool++;
    CHECK(uv_queue_work(&operation->host->loop, &operation->work, pool_run, pool_done) == 0);
    if (!has_threads)
        (void)sigaction(SIGABRT, &before, NULL);
    has_threads = true;
}

/* The first of the writes to a file that are in the pool, or wait for it; null: none. */
static struct pool_operation *first_write(const struct host *host, const struct store_file *file) {
    for (uint32_t i = 0; i < host->writes.count; i++) {
        if (host->writes.items[i]->file == file)
            return host->writes.items[i];
    }
    return NULL;
}

/* The next write to the same file may begin. */
static void end_write(struct pool_operation *operation) {
    struct host *host = operation->host;
    operation->file->writes++;
    uint32_t kept = 0;
    for (uint32_t i = 0; i < host->writes.count; i++) {
        if (host->writes.items[i] != operation)
            host->writes.items[kept++] = host->writes.items[i];
    }
    host->writes.count = kept;
    struct pool_operation *next = first_write(host, operation->file);
    if (next != NULL)
        enter_pool(next);
    buffer_deinit(&operation->bytes);
}

static void pool_done(uv_work_t *work, int status) {
    struct pool_operation *operation = (struct pool_operation *)work;
    CHECK(status == 0);
    struct store_file *file = operation->file;
    operation->host->in_pool--;
    if (operation->is_plain_sync)
        operation->host->plain_sync_late_at = 0;
    else
        operation->host->syncs -= operation->kind == EFFECT_SYNC;
    if (operation->kind == EFFECT_WRITE)
        end_write(operation);
    if (operation->kind == EFFECT_SYNC && operation->status == DISK_OK)
        file->writes_synced = operation->writes;
    if (file != NULL)
        store_directory_release(&operation->host->directory, file);
    complete(operation->host, operation->ticket, operation->status, (struct buffer){0});
    memory_release(operation);
}

/* `file` is acquired, or null. */
static struct pool_operation *prepare(struct host *host, const struct effect *effect,
                                      struct store_file *file) {
    struct pool_operation *operation = memory_allocate_zeroed(1, sizeof *operation);
    operation->host = host;
    operation->kind = effect->kind;
    operation->file = file;
    operation->checkpoint = effect->file.checkpoint;
    operation->ticket = effect->ticket;
    operation->offset = effect->offset;
    operation->writes = file != NULL ? file->writes : 0;
    operation->size = effect->size;
    return operation;
}

/* A sync of overwritten space needs no journal, so writes need not wait for it. */
static bool is_plain_sync(const struct host *host, const struct store_file *file) {
    return host->overwrites_freely && host->plain_sync_late_at == 0 &&
           file->last_new_write <= file->writes_synced && file->writes_synced < file->writes;
}

static void start_in_pool(struct host *host, const struct effect *effect, struct store_file *file) {
    struct pool_operation *operation = prepare(host, effect, file);
    operation->is_plain_sync =
        effect->kind == EFFECT_SYNC && file != NULL && is_plain_sync(host, file);
    if (operation->is_plain_sync)
        host->plain_sync_late_at = uv_hrtime() + HOST_PLAIN_SYNC_NANOSECONDS;
    else
        host->syncs += effect->kind == EFFECT_SYNC;
    enter_pool(operation);
}

static void write_in_pool(struct host *host, const struct effect *effect, struct store_file *file,
                          uint64_t zeros) {
    struct pool_operation *operation = prepare(host, effect, file);
    operation->size = zeros;
    buffer_append(&operation->bytes, effect->bytes);
    bool is_first = first_write(host, file) == NULL;
    *LIST_ADD(&host->writes) = operation;
    if (is_first)
        enter_pool(operation);
}

/* While metadata is synced, the file system's journal makes even short writes wait. Of other
 * processes' syncs only such a write tells. A plain sync that is late may mean a hung disk. */
static bool may_take_long(const struct host *host, const struct effect *write, uint64_t now) {
    return write->bytes.size >= HOST_LONG_WRITE_BYTES || host->syncs > 0 ||
           now < host->disk_is_busy_until ||
           (host->plain_sync_late_at != 0 && now >= host->plain_sync_late_at);
}

/* A write that waits for a thread would wait for another one's sync. */
static bool goes_to_pool(const struct host *host, const struct effect *write,
                         const struct store_file *file, uint64_t now) {
    return first_write(host, file) != NULL ||
           (host->in_pool < HOST_POOL_THREADS && may_take_long(host, write, now));
}

static enum disk_status write_at_once(struct host *host, const struct effect *effect,
                                      struct store_file *file, uint64_t began) {
    enum disk_status status = store_file_write(file->descriptor, effect->offset, effect->bytes);
    uint64_t ended = uv_hrtime();
    file->writes++;
    if (ended - began > HOST_WRITE_WAITED_NANOSECONDS)
        host->disk_is_busy_until = ended + HOST_BUSY_DISK_NANOSECONDS;
    return status;
}

/* A log segment that is used again may have left the page cache. A write to a part of a page would
 * then wait until the disk has read the rest. So the kernel reads the pages ahead of the writes. */
static void read_log_ahead(const struct effect *write, int descriptor) {
    uint64_t end = write->offset + write->bytes.size;
    if (write->offset == 0 || write->offset / HOST_LOG_AHEAD_BYTES != end / HOST_LOG_AHEAD_BYTES)
        (void)posix_fadvise(descriptor, (off_t)end, 2 * HOST_LOG_AHEAD_BYTES, POSIX_FADV_WILLNEED);
}

/* Writes wait behind the zeros, so these are about what the log has lately written in a moment. */
static uint64_t next_fill(struct store_file *file, uint64_t now) {
    bool was_used_soon = now - file->filled_at < HOST_LOG_FILL_NANOSECONDS;
    uint64_t bytes = was_used_soon ? 2 * file->fill_bytes : file->fill_bytes / 2;
    file->fill_bytes = min_u64(max_u64(bytes, HOST_LOG_FILL_BYTES_MIN), HOST_LOG_FILL_BYTES_MAX);
    file->filled_at = now;
    return file->fill_bytes;
}

/* The first write to allocated space changes metadata, which doubles the time of its sync. So where
 * syncs are frequent, zeros go ahead of the writes. Returns how many this write takes along. */
static uint64_t take_zeros(struct store_file *file, const struct effect *write, uint64_t now) {
    uint64_t end = write->offset + write->bytes.size;
    if (end <= file->unwritten_from)
        return 0;
    file->last_new_write = file->writes + 1;
    bool is_synced_often = file->writes - file->writes_synced < HOST_WRITES_PER_SYNC_MAX &&
                           file->writes > HOST_WRITES_PER_SYNC_MAX;
    bool fills =
        is_synced_often && end < file->unwritten_to && write->bytes.size < HOST_LONG_WRITE_BYTES;
    file->unwritten_from = fills ? min_u64(end + next_fill(file, now), file->unwritten_to) : end;
    return file->unwritten_from - end;
}

static void perform_write(struct host *host, const struct effect *effect) {
    enum disk_status status;
    struct store_file *file =
        store_directory_acquire(&host->directory, effect->file, true, &status);
    if (file == NULL) {
        complete(host, effect->ticket, status, (struct buffer){0});
        return;
    }
    if (effect->file.kind == FILE_LOG && effect->bytes.size < HOST_LONG_WRITE_BYTES)
        read_log_ahead(effect, file->descriptor);
    uint64_t now = uv_hrtime(), zeros = take_zeros(file, effect, now);
    if (zeros > 0 || goes_to_pool(host, effect, file, now)) {
        write_in_pool(host, effect, file, zeros);
        return;
    }
    status = write_at_once(host, effect, file, now);
    store_directory_release(&host->directory, file);
    complete(host, effect->ticket, status, (struct buffer){0});
}

/* The name goes at once. A large file's pages take the kernel many milliseconds, so its last
 * descriptor is closed in the pool. */
static void perform_remove(struct host *host, const struct effect *effect) {
    enum disk_status status;
    struct store_file *file =
        store_directory_acquire(&host->directory, effect->file, false, &status);
    status = store_directory_remove(&host->directory, effect->file);
    if (file != NULL && file->users == 1 && status == DISK_OK) {
        start_in_pool(host, effect, file);
        return;
    }
    if (file != NULL)
        store_directory_release(&host->directory, file);
    complete(host, effect->ticket, status, (struct buffer){0});
}

enum quick_read { READ_IS_DONE, READ_HAS_BEGUN, READ_NEEDS_THREAD };

/* Reads at once what is in the page cache: most reads never leave the loop's thread. Linux asks the
 * disk for what is missing there, although it does not wait. */
static enum quick_read read_without_waiting(struct pool_read *read) {
    struct iovec part = {.iov_base = buffer_reserve(&read->bytes, read->size),
                         .iov_len = read->size};
    ssize_t got = preadv2(read->descriptor, &part, 1, (off_t)read->offset, RWF_NOWAIT);
    if (got < 0 || (uint64_t)got != read->size)
        return got > 0 || (got < 0 && errno == EAGAIN) ? READ_HAS_BEGUN : READ_NEEDS_THREAD;
    read->bytes.size = (size_t)got;
    read->status = DISK_OK;
    return READ_IS_DONE;
}

void host_end_read(struct pool_read *read) {
    struct host_read *ended = (struct host_read *)read;
    store_directory_release(&ended->host->directory, ended->file);
    complete(ended->host, ended->ticket, read->status, read->bytes);
    memory_release(ended);
}

/* A thread that sleeps for a read costs a third as much again as the request. On a busy node, a
 * fast disk has mostly answered by the next turn. Returns true while the read waits for that. */
static bool try_read(struct host *host, struct host_read *read) {
    enum quick_read result =
        read->read.is_uncached ? READ_NEEDS_THREAD : read_without_waiting(&read->read);
    if (result == READ_HAS_BEGUN && ++read->tries < HOST_READ_TRIES_MAX)
        return true;
    if (result == READ_IS_DONE)
        host_end_read(&read->read);
    else
        read_pool_start(&host->reads, &read->read);
    return false;
}

void host_collect_reads(struct host *host) {
    uint32_t kept = 0;
    for (uint32_t i = 0; i < host->begun_reads.count; i++) {
        if (try_read(host, host->begun_reads.items[i]))
            host->begun_reads.items[kept++] = host->begun_reads.items[i];
    }
    host->begun_reads.count = kept;
}

static void start_read(struct host *host, const struct effect *effect, struct store_file *file) {
    struct host_read *read = memory_allocate(sizeof *read);
    *read = (struct host_read){.read = {.descriptor = file->descriptor,
                                        .offset = effect->offset,
                                        .size = effect->size,
                                        .is_uncached = effect->is_uncached},
                               .host = host,
                               .file = file,
                               .ticket = effect->ticket};
    if (try_read(host, read))
        *LIST_ADD(&host->begun_reads) = read; /* NOLINT(bugprone-sizeof-expression) */
}

/* Operations that may wait for the disk: reads, syncs, and taking space. */
static void perform_slowly(struct host *host, const struct effect *effect) {
    enum disk_status status;
    bool creates = effect->kind == EFFECT_ALLOCATE;
    struct store_file *file =
        store_directory_acquire(&host->directory, effect->file, creates, &status);
    if (file != NULL && creates && lseek(file->descriptor, 0, SEEK_END) == 0)
        file->unwritten_to = effect->size;
    /* The store reads its manifest to learn whether the disk works, so no cache may answer. */
    if (file != NULL && effect->kind == EFFECT_READ && effect->file.kind == FILE_MANIFEST)
        (void)posix_fadvise(file->descriptor, 0, 0, POSIX_FADV_DONTNEED);
    if (file == NULL) {
        complete(host, effect->ticket, status, (struct buffer){0});
    } else if (effect->kind == EFFECT_READ) {
        start_read(host, effect, file);
    } else {
        start_in_pool(host, effect, file);
    }
}

static void perform_on_names(struct host *host, const struct effect *effect) {
    enum disk_status status;
    if (effect->kind == EFFECT_RENAME)
        status = store_directory_rename(&host->directory, effect->file, effect->to);
    else
        status = store_directory_link(&host->directory, effect->file, effect->to);
    complete(host, effect->ticket, status, (struct buffer){0});
}

/* The listing travels as an array of struct file_entry in the completion's bytes. */
static void perform_list(struct host *host, const struct effect *effect) {
    struct buffer entries = {0};
    enum disk_status status =
        store_directory_list(&host->directory, effect->file.checkpoint, &entries);
    complete(host, effect->ticket, status, entries);
    host->completions.items[host->completions.count - 1].is_list = true;
}

void host_perform_disk(struct host *host, const struct effect *effect) {
    if (effect->kind == EFFECT_WRITE)
        perform_write(host, effect);
    else if (effect->kind == EFFECT_REMOVE)
        perform_remove(host, effect);
    else if (effect->kind == EFFECT_SYNC_DIRECTORY)
        start_in_pool(host, effect, NULL);
    else if (effect->kind == EFFECT_LIST)
        perform_list(host, effect);
    else if (effect->kind == EFFECT_READ || effect->kind == EFFECT_SYNC ||
             effect->kind == EFFECT_ALLOCATE)
        perform_slowly(host, effect);
    else
        perform_on_names(host, effect);
}

void host_perform_job(struct host *host, const struct effect *effect) {
    struct pool_operation *operation = prepare(host, effect, NULL);
    operation->job = effect->job;
    enter_pool(operation);
}

bool host_deliver_completions(struct host *host) {
    if (host->completions.count == 0)
        return false;
    /* Steps add further completions, which may move the list. They wait for the next round. */
    uint32_t present = host->completions.count;
    for (uint32_t i = 0; i < present; i++) {
        struct host_completion completion = host->completions.items[i];
        struct bytes bytes = buffer_bytes(&completion.bytes);
        struct event event = {.kind = EVENT_DISK_DONE,
                              .disk = {.ticket = completion.ticket, .status = completion.status}};
        if (completion.is_list) {
            event.disk.files = (const void *)bytes.data;
            event.disk.file_count = bytes.size / sizeof(struct file_entry);
        } else {
            event.disk.bytes = bytes;
        }
        host_step(host, &event);
        buffer_deinit(&completion.bytes);
    }
    host->completions.count -= present;
    memmove(host->completions.items, host->completions.items + present,
            host->completions.count * sizeof *host->completions.items);
    return true;
}

uint64_t host_look_at_space(struct host *host) {
    uint64_t now = uv_now(&host->loop);
    if (now < host->space_is_known_until)
        return 0;
    host->space_is_known_until = now + HOST_SPACE_MILLISECONDS;
    return store_file_free_bytes(host->directory.descriptor);
}

void host_close_files(struct host *host) {
    store_directory_close(&host->directory);
    for (uint32_t i = 0; i < host->completions.count; i++)
        buffer_deinit(&host->completions.items[i].bytes);
    LIST_DEINIT(&host->completions);
}
