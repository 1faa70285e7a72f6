#include "harness/programs/tape.h"

#include "engine/base/hash.h"
#include "engine/base/text.h"
#include "harness/base/output.h"
#include "harness/scenario/scenario_programs.h"
#include "server/text/quoting.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

enum { VERSION = 1, FILE_MEBIBYTES_MAX = 3 * TAPE_MEBIBYTES_MAX };
static const char MAGIC[] = "DUNLIN-PROGRAMS\n", NAME[] = "programs.rec";

void tape_begin(struct tape *tape, struct scenario *scenario, uint64_t seed) {
    struct timespec day;
    *tape = (struct tape){.seed = seed, .made_by = release_stamp_own()};
    if (scenario_has_wall_time(scenario) && clock_gettime(CLOCK_REALTIME, &day) == 0)
        scenario->world.epoch.milliseconds =
            (uint64_t)day.tv_sec * 1000 + (uint64_t)day.tv_nsec / 1000000;
}

void tape_deinit(struct tape *tape) {
    buffer_deinit(&tape->entries);
}

void tape_add(struct tape *tape, enum tape_kind kind, uint64_t number, struct bytes bytes) {
    buffer_put_varint(&tape->entries, tape->turn);
    buffer_put_varint(&tape->entries, kind);
    buffer_put_varint(&tape->entries, number);
    buffer_put_bytes(&tape->entries, bytes);
}

bool tape_next(const struct tape *tape, size_t *position, uint64_t turn, struct tape_entry *entry) {
    struct bytes all = buffer_bytes(&tape->entries);
    struct reader reader = reader_of(bytes_slice(all, *position, all.size - *position));
    uint64_t its_turn = reader_varint(&reader), kind = reader_varint(&reader);
    entry->number = reader_varint(&reader);
    entry->bytes = reader_bytes(&reader);
    if (reader.failed || its_turn != turn || kind >= TAPE_KINDS)
        return false;
    entry->kind = (enum tape_kind)kind;
    *position = all.size - reader.left;
    return true;
}

/* --- the file --------------------------------------------------------------------------------- */

static void encode(const struct tape *tape, const struct scenario *scenario, struct buffer *to) {
    struct buffer stamp = {0};
    release_stamp_append(&tape->made_by, &stamp);
    text_append(to, MAGIC);
    buffer_put_varint(to, VERSION);
    buffer_put_bytes(to, buffer_bytes(&stamp));
    buffer_put_bytes(to, buffer_bytes(&scenario->text));
    buffer_put_varint(to, tape->seed);
    buffer_put_varint(to, scenario->world.epoch.milliseconds);
    buffer_put_varint(to, tape->is_interactive);
    buffer_put_varint(to, tape->hash);
    buffer_put_bytes(to, buffer_bytes(&tape->entries));
    buffer_put_u64(to, hash64(buffer_bytes(to)));
    buffer_deinit(&stamp);
}

bool tape_save(const struct tape *tape, const struct scenario *scenario, const char *directory) {
    char path[PATH_MAX];
    struct buffer contents = {0};
    (void)snprintf(path, sizeof path, "%s/%s", directory, NAME);
    if (!output_private_directory_make(directory))
        return false;
    (void)unlink(path); /* an older file would keep its mode */
    mode_t mask = umask(S_IRWXG | S_IRWXO);
    FILE *file = output_file_open(path);
    umask(mask);
    encode(tape, scenario, &contents);
    bool is_saved = file != NULL && output_file_close(file, path, &contents);
    buffer_deinit(&contents);
    return is_saved;
}

static bool is_directory(const char *path) {
    struct stat status;
    return stat(path, &status) == 0 && S_ISDIR(status.st_mode);
}

/* A pipe is not even opened: it may bring a scenario. */
static bool read_file(const char *path, size_t limit, struct buffer *to) {
    struct stat status;
    errno = EINVAL;
    bool is_file = stat(path, &status) == 0 && S_ISREG(status.st_mode);
    int file = is_file ? open(path, O_RDONLY | O_CLOEXEC) : -1;
    if (file < 0)
        return false;
    output_read_back(file, limit, to);
    close(file);
    return true;
}

bool tape_is_at(const char *path) {
    char inside[PATH_MAX];
    struct buffer head = {0};
    (void)snprintf(inside, sizeof inside, "%s/%s", path, NAME);
    bool is_tape = access(inside, F_OK) == 0 || errno == EACCES ||
                   (read_file(path, sizeof MAGIC, &head) &&
                    bytes_start_with(buffer_bytes(&head), bytes_of_text(MAGIC)));
    buffer_deinit(&head);
    return is_tape;
}

static bool is_whole(struct bytes file) {
    size_t size = file.size - sizeof(uint64_t);
    return bytes_start_with(file, bytes_of_text(MAGIC)) &&
           hash64(bytes_slice(file, 0, size)) == load_u64(file.data + size);
}

static struct scenario *decode(struct tape *tape, struct bytes file, const char *path,
                               struct buffer *problem) {
    struct reader reader = reader_of(file);
    (void)reader_take(&reader, strlen(MAGIC));
    bool is_known = reader_varint(&reader) == VERSION;
    tape->made_by = release_stamp_parse(reader_bytes(&reader));
    struct bytes text = reader_bytes(&reader);
    tape->seed = reader_varint(&reader);
    uint64_t epoch = reader_varint(&reader);
    tape->is_interactive = reader_varint(&reader) != 0;
    tape->hash = reader_varint(&reader);
    buffer_append(&tape->entries, reader_bytes(&reader));
    if (!is_known || reader.failed || reader.left != sizeof(uint64_t)) {
        append_format(problem, "%s: the recording has the format of another release", path);
        return NULL;
    }
    struct scenario *scenario = scenario_load_bytes(text, path, problem);
    if (scenario != NULL)
        scenario->world.epoch.milliseconds = epoch;
    return scenario;
}

struct scenario *tape_load(struct tape *tape, const char *path, struct buffer *problem) {
    char inside[PATH_MAX];
    struct buffer file = {0};
    struct scenario *scenario = NULL;
    *tape = (struct tape){0};
    (void)snprintf(inside, sizeof inside, "%s/%s", path, NAME);
    path = is_directory(path) ? inside : path;
    if (!read_file(path, (size_t)FILE_MEBIBYTES_MAX << 20, &file))
        append_format(problem, "%s: %s", path, strerror(errno));
    else if (!is_whole(buffer_bytes(&file)))
        append_format(problem, "%s: the recording is damaged or cut short", path);
    else
        scenario = decode(tape, buffer_bytes(&file), path, problem);
    buffer_deinit(&file);
    return scenario;
}
