/* What is done to one open file. */
#include "server/files/store_directory.h"

#include "engine/base/min_max.h"

#include <errno.h>
#include <fcntl.h>
#include <linux/magic.h>
#include <stdio.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <sys/sysmacros.h>
#include <sys/vfs.h>
#include <unistd.h>

enum disk_status store_file_write(int descriptor, uint64_t offset, struct bytes bytes) {
    while (bytes.size > 0) {
        ssize_t written = pwrite(descriptor, bytes.data, bytes.size, (off_t)offset);
        if (written < 0 && errno == EINTR)
            continue;
        if (written <= 0)
            return written < 0 ? disk_status_of_errno(errno) : DISK_ERROR;
        bytes = bytes_slice(bytes, (size_t)written, bytes.size - (size_t)written);
        offset += (uint64_t)written;
    }
    return DISK_OK;
}

/* Where space cannot be taken in advance the file only becomes longer, and a later write may find
 * the disk full. */
static enum disk_status lengthen(int descriptor, uint64_t size) {
    struct stat facts;
    if (fstat(descriptor, &facts) != 0)
        return disk_status_of_errno(errno);
    if ((uint64_t)facts.st_size >= size)
        return DISK_OK;
    while (ftruncate(descriptor, (off_t)size) != 0) {
        if (errno != EINTR)
            return disk_status_of_errno(errno);
    }
    return DISK_OK;
}

enum disk_status store_file_allocate(int descriptor, uint64_t size) {
    if (size == 0)
        return DISK_OK;
    while (fallocate(descriptor, 0, 0, (off_t)size) != 0) {
        if (errno == EOPNOTSUPP || errno == ENOSYS)
            return lengthen(descriptor, size);
        if (errno != EINTR)
            return disk_status_of_errno(errno);
    }
    return DISK_OK;
}

/* A page at a time, because one long write makes large folios, which each later write pays for. */
void store_file_fill(int descriptor, uint64_t offset, uint64_t size) {
    static const uint8_t ZEROS[4096];
    for (uint64_t end = offset + size; offset < end; offset += size) {
        size = min_u64(sizeof ZEROS - offset % sizeof ZEROS, end - offset);
        if (store_file_write(descriptor, offset, bytes_of(ZEROS, size)) != DISK_OK)
            return;
    }
}

enum disk_status store_file_read(int descriptor, uint64_t offset, uint64_t size,
                                 struct buffer *to) {
    uint8_t *into = buffer_reserve(to, size);
    uint64_t done = 0;
    while (done < size) {
        ssize_t got = pread(descriptor, into + done, size - done, (off_t)(offset + done));
        if (got < 0 && errno == EINTR)
            continue;
        if (got < 0)
            return disk_status_of_errno(errno);
        if (got == 0)
            break;
        done += (uint64_t)got;
    }
    to->size += done;
    return DISK_OK;
}

/* Bytes, length and space are enough: times need not be durable. An interrupted sync has promised
 * nothing, and has not taken an error from the file, so it is repeated. */
enum disk_status store_file_sync(int descriptor) {
    while (fdatasync(descriptor) != 0) {
        if (errno != EINTR)
            return disk_status_of_errno(errno);
    }
    return DISK_OK;
}

uint64_t store_file_free_bytes(int descriptor) {
    struct statvfs facts;
    if (fstatvfs(descriptor, &facts) != 0)
        return 0;
    return facts.f_bavail == 0 ? 1 : (uint64_t)facts.f_bavail * facts.f_frsize;
}

/* Devices that checksum a page, and file systems that copy on write, need "stable writes": Linux,
 * Documentation/ABI/stable/sysfs-block. A partition has the queue of its disk. */
bool store_file_overwrites_freely(int descriptor) {
    struct statfs system;
    struct stat facts;
    if (fstatfs(descriptor, &system) != 0 || fstat(descriptor, &facts) != 0 ||
        (system.f_type != EXT4_SUPER_MAGIC && system.f_type != XFS_SUPER_MAGIC))
        return false;
    for (int is_partition = 0; is_partition <= 1; is_partition++) {
        char path[80], answer;
        (void)snprintf(path, sizeof path, "/sys/dev/block/%u:%u/%squeue/stable_writes",
                       major(facts.st_dev), minor(facts.st_dev), is_partition ? "../" : "");
        int setting = open(path, O_RDONLY | O_CLOEXEC);
        if (setting < 0)
            continue;
        bool is_free = read(setting, &answer, 1) == 1 && answer == '0';
        close(setting);
        return is_free;
    }
    return false;
}
