/* dunlin store restore: a checkpoint becomes a node's directory. */
#include "server/tools/store/subcommand_store.h"

#include "server/daemon/join/join.h"
#include "server/daemon/join/map_copy.h"
#include "server/files/empty_directory.h"
#include "server/files/whole_file.h"
#include "server/offline/stored_map.h"
#include "server/offline/unfinished_restore.h"
#include "server/subcommand.h"
#include "server/tools/store/store_check.h"

#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <unistd.h>

enum { COPY_BYTES = 1 << 20 };

static int fail(const char *path, const char *why) {
    fprintf(stderr, "dunlin: %s: %s\n", path, why);
    return EXIT_FAILED;
}

static bool copy_file(const struct stopped_store *from, int to, struct file_id file) {
    char name[FILE_NAME_SIZE];
    file_name(file, name);
    int descriptor = openat(to, name, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0640);
    bool copied = descriptor >= 0;
    struct buffer bytes = {0};
    for (uint64_t at = 0; copied; at += bytes.size) {
        buffer_clear(&bytes);
        copied = stopped_store_read(from, file, at, COPY_BYTES, &bytes) &&
                 store_file_write(descriptor, at, buffer_bytes(&bytes)) == DISK_OK;
        if (bytes.size < COPY_BYTES)
            break;
    }
    copied = copied && fsync(descriptor) == 0;
    buffer_deinit(&bytes);
    if (descriptor >= 0)
        close(descriptor);
    return copied;
}

/* With the checkpoint's map beside it, a node that starts with --join needs no member to ask. */
static bool keep_map(const struct stopped_store *from, int to) {
    struct cluster_map *map = stored_map_read(from);
    if (map == NULL)
        return true;
    int descriptor = openat(to, JOINED_MAP_NAME, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0640);
    bool is_kept = descriptor >= 0 && whole_file_fill(descriptor, cluster_map_bytes(map));
    if (descriptor >= 0)
        close(descriptor);
    cluster_map_destroy(map);
    return is_kept;
}

static bool copy_all(const struct stopped_store *from, const struct found_manifest *found, int to) {
    for (uint32_t i = 0; i < found->state.table_count; i++) {
        struct file_id table = table_file_id(found->state.tables[i].file);
        if (stopped_store_find(from, table) != NULL && !copy_file(from, to, table))
            return false;
    }
    return keep_map(from, to) && copy_file(from, to, found->file) && fsync(to) == 0;
}

static bool check(const struct stopped_store *stopped, const struct found_manifest *found,
                  bool is_quiet) {
    struct store_report report;
    store_report_init(&report, false, is_quiet, stopped->file_count);
    store_check(stopped, found, &report);
    bool sound = report.problems == 0;
    store_report_deinit(&report);
    return sound;
}

/* True when every byte of what lies there is sound; else the problems have been printed. */
static bool is_sound(const struct stopped_store *stopped, const struct found_manifest *found) {
    return check(stopped, found, true) || check(stopped, found, false);
}

static int verify_copy(const char *path) {
    struct stopped_store stopped;
    struct found_manifest found;
    struct buffer problem = {0};
    if (!stopped_store_open(&stopped, path, false, &problem)) {
        buffer_deinit(&problem);
        return fail(path, "what was copied cannot be looked at");
    }
    stopped_store_manifest(&stopped, &found);
    bool sound = is_sound(&stopped, &found);
    manifest_state_deinit(&found.state);
    stopped_store_close(&stopped);
    return sound ? EXIT_DONE : fail(path, "what was copied is damaged: do not use it");
}

static int fill(const struct stopped_store *from, const struct found_manifest *found,
                const char *to, const struct store_options *options, bool is_damaged) {
    int folder = open(to, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    bool copied = folder >= 0 && copy_all(from, found, folder);
    int number = errno;
    if (folder >= 0)
        close(folder);
    if (!copied)
        return fail(to, strerror(number));
    int code = is_damaged ? store_repair(to, &(struct store_options){.yes = true, .salvages = true})
                          : verify_copy(to);
    return code != EXIT_DONE || map_copy_write(to, options->map) ? code : fail(to, strerror(errno));
}

static int write_directory(const struct stopped_store *from, const struct found_manifest *found,
                           const char *to, const struct store_options *options, bool is_damaged) {
    struct unfinished_restore unfinished;
    struct buffer problem = {0};
    int code = unfinished_restore_begin(&unfinished, to, &problem)
                   ? fill(from, found, unfinished.staging, options, is_damaged)
                   : EXIT_FAILED;
    if (code == EXIT_DONE && !unfinished_restore_finish(&unfinished, &problem))
        code = EXIT_FAILED;
    unfinished_restore_close(&unfinished);
    if (problem.size > 0)
        fprintf(stderr, "dunlin: %.*s\n", (int)problem.size, (const char *)problem.data);
    buffer_deinit(&problem);
    return code;
}

static bool have_same_file(const struct stopped_store *one, const struct stopped_store *other,
                           struct file_id file) {
    const struct file_entry *first = stopped_store_find(one, file);
    const struct file_entry *second = stopped_store_find(other, file);
    bool is_same = first != NULL && second != NULL && first->size == second->size;
    struct buffer left = {0}, right = {0};
    for (uint64_t at = 0; is_same && at < first->size; at += COPY_BYTES) {
        buffer_clear(&left);
        buffer_clear(&right);
        is_same = stopped_store_read(one, file, at, COPY_BYTES, &left) &&
                  stopped_store_read(other, file, at, COPY_BYTES, &right) &&
                  bytes_equal(buffer_bytes(&left), buffer_bytes(&right));
    }
    buffer_deinit(&left);
    buffer_deinit(&right);
    return is_same;
}

/* Whether the directory has this checkpoint, byte for byte, and nothing else. A restore that is
 * killed after its last step leaves it so. */
static bool is_restored(const struct stopped_store *from, const struct found_manifest *found,
                        const char *to) {
    struct stopped_store there;
    struct buffer names = {0}, ignored = {0};
    bool is_open = stopped_store_open(&there, to, false, &ignored);
    bool is = is_open && directory_list_data(to, &names);
    for (const char *name = NULL; is && directory_next_name(buffer_bytes(&names), &name);) {
        struct file_id file;
        is = strcmp(name, JOINED_MAP_NAME) == 0 || strcmp(name, MAP_COPY_NAME) == 0 ||
             (file_parse(name, &file) && have_same_file(from, &there, file));
    }
    is = is && stopped_store_find(&there, found->file) != NULL && check(&there, found, true) &&
         fsync(there.directory.descriptor) == 0;
    if (is_open)
        stopped_store_close(&there);
    buffer_deinit(&names);
    buffer_deinit(&ignored);
    return is;
}

static int restore(const struct stopped_store *from, const struct found_manifest *found,
                   const char *to, const struct store_options *options) {
    bool salvages = options->salvages;
    if (found->finding == MANIFEST_MISSING)
        return fail(from->path, "this is not a complete checkpoint: it has no manifest");
    bool is_damaged = salvages ? !check(from, found, true) : !is_sound(from, found);
    if (is_damaged && !(salvages && found->finding == MANIFEST_HOLDS))
        return fail(from->path,
                    "the checkpoint is damaged, nothing was restored: take another one");
    if (!found->state.facts.rolled_back)
        return fail(from->path,
                    "this is not a checkpoint but a node's own directory: make one with "
                    "`dunlin checkpoint create` and restore that");
    int code = !is_damaged && is_restored(from, found, to)
                   ? EXIT_DONE
                   : write_directory(from, found, to, options, is_damaged);
    store_warn_of_quarantine(to, found->state.damages.count);
    if (code == EXIT_DONE)
        printf("%s: restored %u tables; start the node with --dir %s: it takes part as one that "
               "lost what came after the checkpoint\n",
               to, found->state.table_count, to);
    return code;
}

int store_restore(const char *from, const char *to, const struct store_options *options) {
    struct stopped_store stopped;
    struct found_manifest found;
    struct buffer problem = {0};
    if (!stopped_store_open(&stopped, from, false, &problem)) {
        fprintf(stderr, "dunlin: %.*s\n", (int)problem.size, (const char *)problem.data);
        buffer_deinit(&problem);
        return EXIT_FAILED;
    }
    stopped_store_manifest(&stopped, &found);
    int code = restore(&stopped, &found, to, options);
    manifest_state_deinit(&found.state);
    stopped_store_close(&stopped);
    return code;
}
