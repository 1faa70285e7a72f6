/* Preloaded into a node, this makes reads or writes of some files fail with EIO. The file that
 * DUNLIN_FAILING_FILES names says which, for as long as it exists:
 *
 *     r4096 8192 000007.table     reads that meet these bytes of the files with this ending
 *     w0 99999999 .log            the same for writes
 */
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <unistd.h>

static bool has_ending(int descriptor, const char *ending) {
    char link[64], path[PATH_MAX] = "";
    (void)snprintf(link, sizeof link, "/proc/self/fd/%d", descriptor);
    ssize_t size = readlink(link, path, sizeof path - 1), wanted = (ssize_t)strlen(ending);
    return size >= wanted && strcmp(path + size - wanted, ending) == 0;
}

static bool fails(char kind, int descriptor, off_t offset, size_t size) {
    char rule[128] = "", *rest;
    const char *path = getenv("DUNLIN_FAILING_FILES");
    int file = path == NULL ? -1 : open(path, O_RDONLY | O_CLOEXEC);
    if (file < 0)
        return false;
    bool applies = read(file, rule, sizeof rule - 1) > 0 && rule[0] == kind;
    (void)close(file);
    off_t from = strtol(rule + 1, &rest, 10), until = strtol(rest, &rest, 10);
    applies = applies && offset < until && from < offset + (off_t)size &&
              has_ending(descriptor, rest + 1);
    errno = EIO;
    return applies;
}

ssize_t pread(int descriptor, void *to, size_t size, off_t offset) {
    return fails('r', descriptor, offset, size)
               ? -1
               : syscall(SYS_pread64, descriptor, to, size, offset);
}

ssize_t preadv64v2(int descriptor, const struct iovec *parts, int count, off_t offset, int flags) {
    return fails('r', descriptor, offset, parts[0].iov_len)
               ? -1
               : syscall(SYS_preadv2, descriptor, parts, count, offset, 0L, flags);
}

ssize_t pwrite(int descriptor, const void *from, size_t size, off_t offset) {
    return fails('w', descriptor, offset, size)
               ? -1
               : syscall(SYS_pwrite64, descriptor, from, size, offset);
}
