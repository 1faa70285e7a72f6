/* Preloaded into a node, this makes reads or writes of some files fail with EIO, or the disk
 * slow. The file that DUNLIN_FAILING_FILES names says which, for as long as it exists:
 *
 *     r4096 8192 000007.table     reads that meet these bytes of the files with this ending
 *     w0 99999999 .log            the same for writes
 *     s524288                     the disk writes so many bytes a second. A write returns at once,
 *                                 as with a page cache, and fdatasync waits for all earlier ones
 */
#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdatomic.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/syscall.h>
#include <sys/uio.h>
#include <time.h>
#include <unistd.h>

enum { RULE_BYTES = 128, NANOSECONDS_PER_SECOND = 1000000000 };

/* When the slow disk will have written all that it was given, in nanoseconds of CLOCK_MONOTONIC. */
static _Atomic int64_t disk_idle_at;

static bool has_ending(int descriptor, const char *ending) {
    char link[64], path[PATH_MAX] = "";
    (void)snprintf(link, sizeof link, "/proc/self/fd/%d", descriptor);
    ssize_t size = readlink(link, path, sizeof path - 1), wanted = (ssize_t)strlen(ending);
    return size >= wanted && strcmp(path + size - wanted, ending) == 0;
}

static bool read_rule(char kind, char rule[static RULE_BYTES]) {
    const char *path = getenv("DUNLIN_FAILING_FILES");
    int file = path == NULL ? -1 : open(path, O_RDONLY | O_CLOEXEC);
    if (file < 0)
        return false;
    bool applies = read(file, rule, RULE_BYTES - 1) > 0 && rule[0] == kind;
    (void)close(file);
    return applies;
}

static bool fails(char kind, int descriptor, off_t offset, size_t size) {
    char rule[RULE_BYTES] = "", *rest;
    if (!read_rule(kind, rule))
        return false;
    off_t from = strtol(rule + 1, &rest, 10), until = strtol(rest, &rest, 10);
    bool applies =
        offset < until && from < offset + (off_t)size && has_ending(descriptor, rest + 1);
    errno = EIO;
    return applies;
}

static void occupy_disk(size_t size) {
    char rule[RULE_BYTES] = "";
    int64_t bandwidth = read_rule('s', rule) ? strtol(rule + 1, nullptr, 10) : 0;
    struct timespec clock;
    if (bandwidth <= 0 || clock_gettime(CLOCK_MONOTONIC, &clock) != 0)
        return;
    int64_t now = clock.tv_sec * NANOSECONDS_PER_SECOND + clock.tv_nsec;
    int64_t takes = (int64_t)size * NANOSECONDS_PER_SECOND / bandwidth, idle_at = disk_idle_at;
    while (!atomic_compare_exchange_weak(&disk_idle_at, &idle_at,
                                         (idle_at > now ? idle_at : now) + takes)) {
    }
}

int fdatasync(int descriptor) {
    int64_t idle_at = disk_idle_at;
    struct timespec until = {idle_at / NANOSECONDS_PER_SECOND, idle_at % NANOSECONDS_PER_SECOND};
    int result = (int)syscall(SYS_fdatasync, descriptor);
    while (idle_at != 0 &&
           clock_nanosleep(CLOCK_MONOTONIC, TIMER_ABSTIME, &until, nullptr) == EINTR) {
    }
    return result;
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
    occupy_disk(size);
    return fails('w', descriptor, offset, size)
               ? -1
               : syscall(SYS_pwrite64, descriptor, from, size, offset);
}
