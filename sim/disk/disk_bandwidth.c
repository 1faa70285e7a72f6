/* How long bytes take on a disk with a bandwidth. Writes go to a cache first, and from there to the
 * disk in their order. Reads go ahead of them, and take their share of the time. */
#include "sim/disk/simulated_disk_internal.h"

/* A write is complete when no more than this is left to do before it is on the disk. */
enum { CACHED_NANOSECONDS = 100000000 };

static uint64_t bytes_of_read(const struct disk_operation *read) {
    const struct simulated_file *file = read->entry->current;
    if (file == NULL || file->cached.length <= read->offset)
        return 0;
    uint64_t left = file->cached.length - read->offset;
    return read->size < left ? read->size : left;
}

static void occupy(struct instant *until, struct instant from, uint64_t bytes, uint64_t bandwidth) {
    CHECK(bytes <= UINT64_MAX / 1000000000);
    *until = instant_after(instant_later(*until, from),
                           (struct duration){bytes * 1000000000 / bandwidth});
}

struct instant disk_transfer(struct simulated_disk *disk, struct disk_operation *operation,
                             struct instant at) {
    uint64_t bandwidth = disk->settings.bandwidth;
    if (bandwidth == 0 || instant_before(at, disk->timeline->unlimited_until))
        return at;
    if (operation->kind == EFFECT_SYNC)
        return operation->entry->stored_at;
    if (operation->kind == EFFECT_READ) {
        occupy(&disk->transfers_until, at, bytes_of_read(operation), bandwidth);
        occupy(&disk->reads_until, at, bytes_of_read(operation), bandwidth);
        return disk->reads_until;
    }
    if (operation->kind != EFFECT_WRITE)
        return at;
    occupy(&disk->transfers_until, at, operation->size, bandwidth);
    operation->entry->stored_at = disk->transfers_until;
    uint64_t stored_at = disk->transfers_until.nanoseconds;
    return (struct instant){stored_at > CACHED_NANOSECONDS ? stored_at - CACHED_NANOSECONDS : 0};
}
