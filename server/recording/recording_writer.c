#include "server/recording/recording_writer.h"

#include "engine/base/hash.h"
#include "engine/base/text.h"
#include "server/recording/recording_format.h"
#include "server/text/quoting.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <lz4.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

enum { BLOCK_BYTES = 64 << 10, FLUSH_NANOSECONDS = 10 * 1000 * 1000, LOOK_BYTES = 1 << 20 };
/* Recording must cost little time, and most of the gain is in long runs of zeros. */
enum { LZ4_ACCELERATION = 8 };

struct recording_writer {
    int descriptor;
    char path[PATH_MAX];
    uint64_t bytes_left, reserve_bytes, unlooked_bytes;
    struct instant flushed_at;
    struct recording_codec codec;
    struct buffer records, block; /* `block` always has room for the records that are whole */
    size_t whole;
    const char *end; /* why it has ended; null: it goes on */
    int error;
};

static const int FATAL_SIGNALS[] = {SIGABRT, SIGSEGV, SIGBUS, SIGFPE, SIGILL};
static struct recording_writer *volatile last_writer;

static void write_all(struct recording_writer *writer, struct bytes bytes) {
    if (writer->end == NULL && bytes.size > writer->bytes_left)
        writer->end = "it has reached --record-limit";
    while (writer->end == NULL && bytes.size > 0) {
        ssize_t done = write(writer->descriptor, bytes.data, bytes.size);
        if (done < 0 && errno != EINTR) {
            writer->error = errno;
            writer->end = "it cannot be written";
        } else if (done > 0) {
            writer->bytes_left -= (size_t)done;
            writer->unlooked_bytes += (size_t)done;
            bytes = bytes_slice(bytes, (size_t)done, bytes.size - (size_t)done);
        }
    }
}

/* Allocates nothing, because a signal's handler calls it too. */
static void write_block(struct recording_writer *writer) {
    struct buffer *block = &writer->block;
    uint8_t *stored = block->data + RECORDING_BLOCK_HEAD_SIZE;
    int size = (int)writer->whole;
    if (size == 0)
        return;
    writer->whole = 0;
    size_t stored_size =
        (size_t)LZ4_compress_fast((const char *)writer->records.data, (char *)stored, size,
                                  LZ4_compressBound(size), LZ4_ACCELERATION);
    buffer_put_u32(block, (uint32_t)stored_size);
    buffer_put_u32(block, (uint32_t)size);
    buffer_put_u32(block, checksum32(bytes_of(stored, stored_size)));
    buffer_put_u32(block, checksum32(buffer_bytes(block)));
    write_all(writer, bytes_of(block->data, block->size + stored_size));
    buffer_clear(block);
    buffer_clear(&writer->records);
}

static void write_last_block(int number) {
    if (last_writer != NULL)
        write_block(last_writer);
    (void)raise(number);
}

/* The node's data may lie on the same disk, and must not run out of space for a recording. */
static void look_at_disk(struct recording_writer *writer) {
    struct statvfs disk;
    writer->unlooked_bytes = 0;
    if (writer->end != NULL || fstatvfs(writer->descriptor, &disk) != 0)
        return;
    uint64_t half = disk.f_blocks * disk.f_frsize / 2, keep = 2 * writer->reserve_bytes;
    if (disk.f_bavail * disk.f_frsize < (keep < half ? keep : half))
        writer->end = "its disk is nearly full";
}

static void flush(struct recording_writer *writer) {
    write_block(writer);
    if (writer->unlooked_bytes >= LOOK_BYTES)
        look_at_disk(writer);
    if (writer->records.capacity > 16 * (size_t)BLOCK_BYTES) {
        buffer_deinit(&writer->records);
        buffer_deinit(&writer->block);
    }
}

static void end_record(struct recording_writer *writer) {
    size_t size = writer->records.size;
    if (size > LZ4_MAX_INPUT_SIZE) {
        writer->end = "an event is too large";
        buffer_clear(&writer->records);
        writer->whole = 0;
        return;
    }
    buffer_reserve(&writer->block, RECORDING_BLOCK_HEAD_SIZE + (size_t)LZ4_COMPRESSBOUND(size));
    writer->whole = size;
    if (size >= BLOCK_BYTES)
        flush(writer);
}

void recording_writer_add_event(struct recording_writer *writer, const struct event *event) {
    buffer_put_u8(&writer->records, RECORDED_EVENT);
    recording_put_event(&writer->codec, event);
    end_record(writer);
}

void recording_writer_add_effects(struct recording_writer *writer, const struct effects *effects) {
    buffer_put_u8(&writer->records, RECORDED_EFFECTS);
    buffer_put_u32(&writer->records, (uint32_t)recording_hash_effects(effects));
    end_record(writer);
}

bool recording_writer_flush_soon(struct recording_writer *writer, struct instant now,
                                 struct buffer *problem) {
    if (now.nanoseconds - writer->flushed_at.nanoseconds >= FLUSH_NANOSECONDS) {
        writer->flushed_at = now;
        flush(writer);
    }
    if (writer->end != NULL)
        append_format(problem, "the recording %s ends here: %s%s%s", writer->path, writer->end,
                      writer->error != 0 ? ": " : "",
                      writer->error != 0 ? strerror(writer->error) : "");
    return writer->end == NULL;
}

static bool create_file(struct recording_writer *writer, const char *path) {
    for (unsigned number = 0;; number++) {
        struct stat earlier;
        int size = number == 0 ? snprintf(writer->path, PATH_MAX, "%s", path)
                               : snprintf(writer->path, PATH_MAX, "%s.%u", path, number);
        errno = ENAMETOOLONG;
        if (size >= PATH_MAX)
            return false;
        writer->descriptor = open(writer->path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
        if (writer->descriptor >= 0 || errno != EEXIST || lstat(writer->path, &earlier) != 0)
            return writer->descriptor >= 0;
        errno = S_ISDIR(earlier.st_mode) ? EISDIR : EEXIST;
        if (!S_ISREG(earlier.st_mode))
            return false;
        uint64_t taken = (uint64_t)earlier.st_size;
        writer->bytes_left -= taken < writer->bytes_left ? taken : writer->bytes_left;
    }
}

struct recording_writer *recording_writer_open(const char *path, uint64_t bytes_max,
                                               const struct node_config *config,
                                               struct buffer *problem) {
    struct recording_writer *writer = calloc(1, sizeof *writer);
    CHECK(writer != NULL && last_writer == NULL);
    writer->bytes_left = bytes_max;
    writer->reserve_bytes = config->disk_reserve_bytes;
    writer->codec.to = &writer->records;
    if (!create_file(writer, path)) {
        append_format(problem, "cannot make the recording %s: %s", writer->path, strerror(errno));
        free(writer);
        return NULL;
    }
    text_append(&writer->records, RECORDING_MAGIC);
    recording_append_build(&writer->records);
    text_append(&writer->records, "\n");
    write_all(writer, buffer_bytes(&writer->records));
    buffer_clear(&writer->records);
    buffer_put_u8(&writer->records, RECORDED_CONFIG);
    recording_put_config(&writer->codec, config);
    end_record(writer);
    last_writer = writer;
    struct sigaction action = {.sa_handler = write_last_block, .sa_flags = (int)SA_RESETHAND};
    for (size_t i = 0; i < sizeof FATAL_SIGNALS / sizeof FATAL_SIGNALS[0]; i++)
        (void)sigaction(FATAL_SIGNALS[i], &action, NULL);
    return writer;
}

void recording_writer_close(struct recording_writer *writer) {
    if (writer == NULL)
        return;
    last_writer = NULL;
    write_block(writer);
    close(writer->descriptor);
    arena_deinit(&writer->codec.arena);
    buffer_deinit(&writer->records);
    buffer_deinit(&writer->block);
    free(writer);
}

const char *recording_writer_path(const struct recording_writer *writer) {
    return writer->path;
}
