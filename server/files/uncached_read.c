#include "server/files/uncached_read.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <unistd.h>

static uint64_t round_up(uint64_t number) {
    return (number + UNCACHED_READ_ALIGNMENT - 1) / UNCACHED_READ_ALIGNMENT *
           UNCACHED_READ_ALIGNMENT;
}

/* Other threads share the descriptor's flags, so the file is opened again. O_DIRECT leaves the
 * cached pages to the clients. Where it fails, the pages are dropped, and an ordinary read tells
 * whether the disk is at fault. */
enum disk_status uncached_read(int descriptor, uint64_t offset, uint64_t size, struct buffer *to) {
    char path[32];
    uint64_t before = offset % UNCACHED_READ_ALIGNMENT, length = round_up(before + size);
    uint8_t *room = buffer_reserve(to, size + UNCACHED_READ_SPARE);
    uint8_t *aligned = room + (round_up((uintptr_t)room) - (uintptr_t)room);
    (void)snprintf(path, sizeof path, "/proc/self/fd/%d", descriptor);
    int direct = open(path, O_RDONLY | O_DIRECT | O_CLOEXEC);
    ssize_t got = direct < 0 ? -1 : pread(direct, aligned, length, (off_t)(offset - before));
    bool has_failed = got < 0 && errno == EIO;
    if (direct >= 0)
        (void)close(direct);
    if (got >= 0 && (uint64_t)got >= before + size) {
        memmove(room, aligned + before, size);
        to->size += size;
        return DISK_OK;
    }
    /* The kernel keeps a large page that the range covers only in part. Length 0 is the rest. */
    (void)posix_fadvise(descriptor, has_failed ? 0 : (off_t)(offset - before),
                        has_failed ? 0 : (off_t)length, POSIX_FADV_DONTNEED);
    return store_file_read(descriptor, offset, size, to);
}
