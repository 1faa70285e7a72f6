#include "harness/programs/program_recording.h"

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

enum { VERSION = 1, FILE_MEBIBYTES_MAX = 3 * RECORDED_MEBIBYTES_MAX };
static const char MAGIC[] = "DUNLIN-PROGRAMS\n", NAME[] = "programs.rec";

void program_recording_begin(struct program_recording *recording, struct scenario *scenario,
                             uint64_t seed) {
    struct timespec day;
    *recording = (struct program_recording){.seed = seed, .made_by = release_stamp_own()};
    if (scenario_has_wall_time(scenario) && clock_gettime(CLOCK_REALTIME, &day) == 0)
        scenario->world.epoch.milliseconds =
            (uint64_t)day.tv_sec * 1000 + (uint64_t)day.tv_nsec / 1000000;
}

void program_recording_deinit(struct program_recording *recording) {
    buffer_deinit(&recording->entries);
}

void program_recording_add(struct program_recording *recording, enum recorded_kind kind,
                           uint64_t number, struct bytes bytes) {
    buffer_put_varint(&recording->entries, recording->turn);
    buffer_put_varint(&recording->entries, kind);
    buffer_put_varint(&recording->entries, number);
    buffer_put_bytes(&recording->entries, bytes);
}

bool program_recording_next(const struct program_recording *recording, size_t *position,
                            uint64_t turn, struct recorded_entry *entry) {
    struct bytes all = buffer_bytes(&recording->entries);
    struct reader reader = reader_of(bytes_slice(all, *position, all.size - *position));
    uint64_t its_turn = reader_varint(&reader), kind = reader_varint(&reader);
    entry->number = reader_varint(&reader);
    entry->bytes = reader_bytes(&reader);
    if (reader.failed || its_turn != turn || kind >= RECORDED_KINDS)
        return false;
    entry->kind = (enum recorded_kind)kind;
    *position = all.size - reader.left;
    return true;
}

/* --- the file --------------------------------------------------------------------------------- */

static void encode(const struct program_recording *recording, const struct scenario *scenario,
                   struct buffer *to) {
    struct buffer stamp = {0};
    release_stamp_append(&recording->made_by, &stamp);
    text_append(to, MAGIC);
    buffer_put_varint(to, VERSION);
    buffer_put_bytes(to, buffer_bytes(&stamp));
    buffer_put_bytes(to, buffer_bytes(&scenario->text));
    buffer_put_varint(to, recording->seed);
    buffer_put_varint(to, scenario->world.epoch.milliseconds);
    buffer_put_varint(to, recording->is_interactive);
    buffer_put_varint(to, recording->hash);
    buffer_put_bytes(to, buffer_bytes(&recording->entries));
    buffer_put_u64(to, hash64(buffer_bytes(to)));
    buffer_deinit(&stamp);
}

bool program_recording_save(const struct program_recording *recording,
                            const struct scenario *scenario, const char *directory) {
    char path[PATH_MAX];
    struct buffer contents = {0};
    (void)snprintf(path, sizeof path, "%s/%s", directory, NAME);
    if (!output_private_directory_make(directory))
        return false;
    (void)unlink(path); /* an older file would keep its mode */
    mode_t mask = umask(S_IRWXG | S_IRWXO);
    FILE *file = output_file_open(path);
    umask(mask);
    encode(recording, scenario, &contents);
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

bool program_recording_is_at(const char *path) {
    char inside[PATH_MAX];
    struct buffer head = {0};
    (void)snprintf(inside, sizeof inside, "%s/%s", path, NAME);
    bool is_recording = access(inside, F_OK) == 0 || errno == EACCES ||
                        (read_file(path, sizeof MAGIC, &head) &&
                         bytes_start_with(buffer_bytes(&head), bytes_of_text(MAGIC)));
    buffer_deinit(&head);
    return is_recording;
}

static bool is_whole(struct bytes file) {
    size_t size = file.size - sizeof(uint64_t);
    return bytes_start_with(file, bytes_of_text(MAGIC)) &&
           hash64(bytes_slice(file, 0, size)) == load_u64(file.data + size);
}

static struct scenario *decode(struct program_recording *recording, struct bytes file,
                               const char *path, struct buffer *problem) {
    struct reader reader = reader_of(file);
    (void)reader_take(&reader, strlen(MAGIC));
    bool is_known = reader_varint(&reader) == VERSION;
    recording->made_by = release_stamp_parse(reader_bytes(&reader));
    struct bytes text = reader_bytes(&reader);
    recording->seed = reader_varint(&reader);
    uint64_t epoch = reader_varint(&reader);
    recording->is_interactive = reader_varint(&reader) != 0;
    recording->hash = reader_varint(&reader);
    buffer_append(&recording->entries, reader_bytes(&reader));
    if (!is_known || reader.failed || reader.left != sizeof(uint64_t)) {
        append_format(problem, "%s: the recording has the format of another release", path);
        return NULL;
    }
    struct scenario *scenario = scenario_load_bytes(text, path, problem);
    if (scenario != NULL)
        scenario->world.epoch.milliseconds = epoch;
    return scenario;
}

struct scenario *program_recording_load(struct program_recording *recording, const char *path,
                                        struct buffer *problem) {
    char inside[PATH_MAX];
    struct buffer file = {0};
    struct scenario *scenario = NULL;
    *recording = (struct program_recording){0};
    (void)snprintf(inside, sizeof inside, "%s/%s", path, NAME);
    path = is_directory(path) ? inside : path;
    if (!read_file(path, (size_t)FILE_MEBIBYTES_MAX << 20, &file))
        append_format(problem, "%s: %s", path, strerror(errno));
    else if (!is_whole(buffer_bytes(&file)))
        append_format(problem, "%s: the recording is damaged or cut short", path);
    else
        scenario = decode(recording, buffer_bytes(&file), path, problem);
    buffer_deinit(&file);
    return scenario;
}
