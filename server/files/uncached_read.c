#include "server/files/uncached_read.h"

#include "engine/base/min_max.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <unistd.h>

enum { SECTOR = 512 };

static uint64_t round_up(uint64_t number) {
    return (number + UNCACHED_READ_ALIGNMENT - 1) / UNCACHED_READ_ALIGNMENT *
           UNCACHED_READ_ALIGNMENT;
}

/* Other threads share the descriptor's flags, so the file is opened again. Returns the number of
 * bytes, or the negated error number. */
static ssize_t read_directly(int descriptor, uint64_t offset, uint64_t size, uint8_t *into) {
    char path[32];
    (void)snprintf(path, sizeof path, "/proc/self/fd/%d", descriptor);
    int direct = open(path, O_RDONLY | O_DIRECT | O_CLOEXEC);
    if (direct < 0)
        return -EINVAL; /* This says nothing of the disk, and /proc may be missing. */
    ssize_t done = 0, got;
    /* A read may stop before a bad sector. One that ends within a sector has met the file's end. */
    do {
        got = pread(direct, into + done, size - (uint64_t)done, (off_t)offset + done);
        got = got < 0 ? -errno : got;
        done += got > 0 ? got : 0;
    } while (got == -EINTR || (got > 0 && got % SECTOR == 0 && (uint64_t)done < size));
    (void)close(direct);
    return got < 0 ? got : done;
}

/* O_DIRECT leaves the cached pages to the clients. Its errors are final, because the kernel keeps
 * pages that are mapped or dirty, and an ordinary read would get those. */
enum disk_status uncached_read(int descriptor, uint64_t offset, uint64_t size, struct buffer *to) {
    uint64_t before = offset % UNCACHED_READ_ALIGNMENT, length = round_up(before + size);
    uint8_t *room = buffer_reserve(to, size + UNCACHED_READ_SPARE);
    uint8_t *aligned = room + (round_up((uintptr_t)room) - (uintptr_t)room);
    ssize_t got = read_directly(descriptor, offset - before, length, aligned);
    if (got >= 0) {
        size = min_u64(size, max_u64((uint64_t)got, before) - before);
        memmove(room, aligned + before, size);
        to->size += size;
        return DISK_OK;
    }
    bool is_unsupported = got == -EINVAL || got == -EOPNOTSUPP;
    /* The kernel keeps a large page that the range covers only in part. Length 0 is the rest. */
    (void)posix_fadvise(descriptor, is_unsupported ? (off_t)(offset - before) : 0,
                        is_unsupported ? (off_t)length : 0, POSIX_FADV_DONTNEED);
    if (is_unsupported)
        return store_file_read(descriptor, offset, size, to);
    return disk_status_of_errno((int)-got);
}
