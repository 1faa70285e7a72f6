#include "server/files/whole_file.h"

#include <errno.h>
#include <fcntl.h>
#include <libgen.h>
#include <limits.h>
#include <stdio.h>
#include <unistd.h>

/* Keeps the errno of what went wrong first. */
static bool close_after(int descriptor, bool is_good) {
    int error = errno;
    bool is_closed = close(descriptor) == 0;
    errno = is_good ? errno : error;
    return is_good && is_closed;
}

static bool make_path(char to[PATH_MAX], const char *path, const char *ending) {
    errno = ENAMETOOLONG;
    return snprintf(to, PATH_MAX, "%s%s", path, ending) < PATH_MAX;
}

bool whole_file_read(const char *path, struct buffer *to) {
    FILE *file = fopen(path, "rb");
    if (file == NULL)
        return false;
    uint8_t part[4096];
    for (size_t size; (size = fread(part, 1, sizeof part, file)) > 0;)
        buffer_append(to, bytes_of(part, size));
    (void)fclose(file);
    return true;
}

bool whole_file_fill(int descriptor, struct bytes contents) {
    for (size_t done = 0; done < contents.size;) {
        ssize_t written = write(descriptor, contents.data + done, contents.size - done);
        if (written < 0 && errno != EINTR)
            return false;
        done += written > 0 ? (size_t)written : 0;
    }
    return fsync(descriptor) == 0;
}

bool whole_file_sync_name(const char *path) {
    char copy[PATH_MAX];
    if (!make_path(copy, path, ""))
        return false;
    int descriptor = open(dirname(copy), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    return descriptor < 0 ? errno == EACCES : close_after(descriptor, fsync(descriptor) == 0);
}

bool whole_file_replace(const char *path, struct bytes contents, mode_t mode) {
    char partial[PATH_MAX];
    if (!make_path(partial, path, ".partial"))
        return false;
    int descriptor = open(partial, O_WRONLY | O_CREAT | O_TRUNC | O_NOFOLLOW | O_CLOEXEC, mode);
    if (descriptor < 0)
        return false;
    if (close_after(descriptor, whole_file_fill(descriptor, contents)) &&
        rename(partial, path) == 0)
        return whole_file_sync_name(path);
    int error = errno;
    (void)unlink(partial);
    errno = error;
    return false;
}
