#include "server/offline/unfinished_restore.h"

#include "server/files/empty_directory.h"
#include "server/files/whole_file.h"
#include "server/text/quoting.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define MARKER "restore.unfinished"
#define STAGING "restore.partial"

static const char *name_marker(const char *directory, char path[PATH_MAX]) {
    (void)snprintf(path, PATH_MAX, "%s/" MARKER, directory);
    return path;
}

bool unfinished_restore_is_in(const char *directory) {
    char path[PATH_MAX];
    return access(name_marker(directory, path), F_OK) == 0;
}

static bool complain(const struct unfinished_restore *restore, struct buffer *problem) {
    append_format(problem, "%s: %s", restore->path,
                  errno == ENOTEMPTY ? "the directory is not empty: restore into a new one, or "
                                       "move what is there away first"
                                     : strerror(errno));
    return false;
}

/* The marker has the names as directory_list_data() gives them. */
static bool is_listed(struct bytes names, const char *name) {
    for (const char *listed = NULL; directory_next_name(names, &listed);) {
        if (strcmp(listed, name) == 0)
            return true;
    }
    return false;
}

static bool is_bookkeeping(const char *name) {
    return strcmp(name, MARKER) == 0 || strcmp(name, MARKER ".partial") == 0 ||
           strcmp(name, STAGING) == 0;
}

/* A repair leaves its lock file there. */
static bool remove_staging(const struct unfinished_restore *restore) {
    struct buffer names = {0};
    int folder = openat(restore->directory.descriptor, STAGING,
                        O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
    if (folder < 0)
        return errno == ENOENT;
    bool is_done = directory_list_data(restore->staging, &names);
    for (const char *name = NULL; is_done && directory_next_name(buffer_bytes(&names), &name);)
        is_done = unlinkat(folder, name, 0) == 0;
    is_done = is_done && (unlinkat(folder, "lock", 0) == 0 || errno == ENOENT);
    int number = errno;
    buffer_deinit(&names);
    (void)close(folder);
    errno = number;
    return is_done && rmdir(restore->staging) == 0;
}

/* Anything else in the directory may be a node's data, so then nothing is removed. */
static bool remove_leftovers(const struct unfinished_restore *restore, struct buffer *problem) {
    char path[PATH_MAX];
    struct buffer listed = {0}, found = {0};
    bool is_done = (whole_file_read(name_marker(restore->path, path), &listed) &&
                    directory_list_data(restore->path, &found)) ||
                   complain(restore, problem);
    for (const char *name = NULL; is_done && directory_next_name(buffer_bytes(&found), &name);) {
        is_done = is_bookkeeping(name) || is_listed(buffer_bytes(&listed), name);
        if (!is_done)
            append_format(problem,
                          "%s: the directory is not empty: the unfinished restore there did not "
                          "write %s. Move that away first",
                          restore->path, name);
    }
    for (const char *name = NULL; is_done && directory_next_name(buffer_bytes(&found), &name);) {
        is_done = is_bookkeeping(name) || unlinkat(restore->directory.descriptor, name, 0) == 0 ||
                  complain(restore, problem);
    }
    buffer_deinit(&listed);
    buffer_deinit(&found);
    return is_done && (remove_staging(restore) || complain(restore, problem));
}

/* The removal of listed files must be durable before their list is emptied. */
static bool mark(const struct unfinished_restore *restore) {
    int directory = restore->directory.descriptor;
    if (fsync(directory) != 0)
        return false;
    int marker =
        openat(directory, MARKER, O_WRONLY | O_CREAT | O_TRUNC | O_NOFOLLOW | O_CLOEXEC, 0640);
    return marker >= 0 && close(marker) == 0 && fsync(directory) == 0;
}

bool unfinished_restore_begin(struct unfinished_restore *restore, const char *directory,
                              struct buffer *problem) {
    *restore = (struct unfinished_restore){.path = directory,
                                           .directory = {.descriptor = -1, .lock_descriptor = -1}};
    (void)snprintf(restore->staging, sizeof restore->staging, "%s/" STAGING, directory);
    /* A directory that is refused gets no lock file. */
    if (!unfinished_restore_is_in(directory) && directory_has_entries(directory))
        return complain(restore, problem);
    if (!store_directory_open(&restore->directory, directory, problem))
        return false;
    bool is_clear = unfinished_restore_is_in(directory)
                        ? remove_leftovers(restore, problem)
                        : directory_is_empty(directory) || complain(restore, problem);
    return is_clear &&
           ((mark(restore) && mkdir(restore->staging, 0750) == 0) || complain(restore, problem));
}

static bool move_up(const struct unfinished_restore *restore, const char *name) {
    char from[sizeof STAGING + NAME_MAX + 1];
    (void)snprintf(from, sizeof from, STAGING "/%s", name);
    return renameat(restore->directory.descriptor, from, restore->directory.descriptor, name) == 0;
}

bool unfinished_restore_finish(struct unfinished_restore *restore, struct buffer *problem) {
    char marker[PATH_MAX];
    int directory = restore->directory.descriptor;
    struct buffer names = {0};
    bool is_done =
        directory_list_data(restore->staging, &names) &&
        whole_file_replace(name_marker(restore->path, marker), buffer_bytes(&names), 0640);
    for (const char *name = NULL; is_done && directory_next_name(buffer_bytes(&names), &name);)
        is_done = move_up(restore, name);
    is_done = (is_done && remove_staging(restore) && fsync(directory) == 0 && unlink(marker) == 0 &&
               fsync(directory) == 0) ||
              complain(restore, problem);
    buffer_deinit(&names);
    return is_done;
}

void unfinished_restore_close(struct unfinished_restore *restore) {
    store_directory_close(&restore->directory);
}
