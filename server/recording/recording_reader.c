#include "server/recording/recording_reader.h"

#include "engine/base/hash.h"
#include "engine/base/text.h"
#include "server/text/quoting.h"

#include <errno.h>
#include <inttypes.h>
#include <lz4.h>
#include <sys/stat.h>

enum { READ_BYTES = 1 << 20, LZ4_RATIO_MAX = 255 };

static bool has_magic(FILE *file) {
    char magic[sizeof RECORDING_MAGIC - 1];
    return fread(magic, sizeof magic, 1, file) == 1 &&
           memcmp(magic, RECORDING_MAGIC, sizeof magic) == 0;
}

bool recording_is_at(const char *path) {
    struct stat status;
    FILE *file = stat(path, &status) == 0 && S_ISREG(status.st_mode) ? fopen(path, "rb") : NULL;
    bool is_recording = file != NULL && has_magic(file);
    if (file != NULL)
        (void)fclose(file);
    return is_recording;
}

static bool damaged(const struct recording_reader *reader, struct buffer *problem) {
    append_format(problem, "it is damaged in the block at byte %" PRIu64, reader->block_at);
    return false;
}

/* In pieces, so that a size takes no more memory than the file has bytes. */
static bool read_stored(struct recording_reader *reader, size_t size, struct buffer *problem) {
    buffer_clear(&reader->stored);
    for (size_t got = 1; got > 0 && reader->stored.size < size; reader->stored.size += got) {
        size_t left = size - reader->stored.size, piece = left < READ_BYTES ? left : READ_BYTES;
        got = fread(buffer_reserve(&reader->stored, piece), 1, piece, reader->file);
    }
    if (ferror(reader->file) != 0)
        append_format(problem, "it cannot be read: %s", strerror(errno));
    reader->next_block_at += reader->stored.size;
    return reader->stored.size == size;
}

static bool read_block(struct recording_reader *reader, struct buffer *problem) {
    reader->block_at = reader->next_block_at;
    if (!read_stored(reader, RECORDING_BLOCK_HEAD_SIZE, problem))
        return false;
    struct reader head = reader_of(buffer_bytes(&reader->stored));
    uint32_t stored_size = reader_u32(&head), size = reader_u32(&head), sum = reader_u32(&head);
    if (reader_u32(&head) != checksum32(bytes_of(reader->stored.data, 3 * sizeof(uint32_t))) ||
        size == 0 || size > LZ4_MAX_INPUT_SIZE || stored_size > INT32_MAX ||
        size > (uint64_t)stored_size * LZ4_RATIO_MAX)
        return damaged(reader, problem);
    if (!read_stored(reader, stored_size, problem))
        return false;
    char *records = (char *)buffer_reserve(&reader->records, size);
    if (sum != checksum32(buffer_bytes(&reader->stored)) ||
        LZ4_decompress_safe((const char *)reader->stored.data, records, (int)stored_size,
                            (int)size) != (int)size)
        return damaged(reader, problem);
    reader->codec.from = reader_of(bytes_of(records, size));
    return true;
}

static bool begin_record(struct recording_reader *reader, enum recording_record record,
                         struct buffer *problem) {
    if (reader_finished(&reader->codec.from) && !read_block(reader, problem))
        return false;
    return reader_u8(&reader->codec.from) == record || damaged(reader, problem);
}

static bool is_of_this_build(struct recording_reader *reader, struct buffer *problem) {
    char line[RECORDING_BUILD_MAX] = "";
    struct buffer own = {0};
    recording_append_build(&own);
    bool is_whole = fgets(line, sizeof line, reader->file) != NULL && strchr(line, '\n') != NULL;
    struct bytes build = bytes_of(line, strcspn(line, "\n"));
    bool is_own = is_whole && bytes_equal(build, buffer_bytes(&own));
    if (is_whole && !is_own) {
        text_append(problem, "only the build that recorded it can replay it. That was '");
        append_one_line(problem, build);
        append_format(problem, "', and this is '%.*s'", (int)own.size, (const char *)own.data);
    }
    buffer_deinit(&own);
    reader->next_block_at = strlen(RECORDING_MAGIC) + build.size + 1;
    return is_whole ? is_own : damaged(reader, problem);
}

bool recording_reader_begin(struct recording_reader *reader, struct node_config *config,
                            struct buffer *problem) {
    if (!has_magic(reader->file)) {
        text_append(problem, "it is no recording");
        return false;
    }
    if (is_of_this_build(reader, problem) && begin_record(reader, RECORDED_CONFIG, problem))
        return recording_take_config(&reader->codec, config) || damaged(reader, problem);
    if (problem->size == 0)
        text_append(problem, "it ends before the node's start");
    return false;
}

bool recording_reader_next_event(struct recording_reader *reader, struct event *event,
                                 struct buffer *problem) {
    return begin_record(reader, RECORDED_EVENT, problem) &&
           (recording_take_event(&reader->codec, event) || damaged(reader, problem));
}

bool recording_reader_next_effects(struct recording_reader *reader, uint32_t *hash,
                                   struct buffer *problem) {
    if (!begin_record(reader, RECORDED_EFFECTS, problem))
        return false;
    *hash = reader_u32(&reader->codec.from);
    return !reader->codec.from.failed || damaged(reader, problem);
}

void recording_reader_deinit(struct recording_reader *reader) {
    buffer_deinit(&reader->stored);
    buffer_deinit(&reader->records);
    arena_deinit(&reader->codec.arena);
}
