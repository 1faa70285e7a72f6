#include "server/offline/mark_file.h"

#include "server/files/store_directory.h"
#include "server/files/whole_file.h"
#include "server/text/quoting.h"

#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

enum { LASTS_SECONDS = 3600 };

static const char *name_mark(const char *directory, char path[PATH_MAX]) {
    (void)snprintf(path, PATH_MAX, "%s/may-found", directory);
    return path;
}

bool mark_file_set(const char *directory, struct buffer *problem) {
    char path[PATH_MAX];
    if (access(directory, F_OK) != 0) {
        struct store_directory made;
        if (!store_directory_open(&made, directory, problem))
            return false;
        store_directory_close(&made);
    }
    if (whole_file_replace(name_mark(directory, path), bytes_of_text(""), 0640))
        return true;
    append_format(problem, "cannot write %s: %s", path, strerror(errno));
    return false;
}

/* A clock that was set back must not make a mark last. */
bool mark_file_is_set(const char *directory) {
    char path[PATH_MAX];
    struct stat status;
    return stat(name_mark(directory, path), &status) == 0 &&
           llabs((long long)(time(NULL) - status.st_mtime)) < LASTS_SECONDS;
}

bool mark_file_remove(const char *directory) {
    char path[PATH_MAX];
    return unlink(name_mark(directory, path)) == 0 ? whole_file_sync_name(path) : errno == ENOENT;
}
