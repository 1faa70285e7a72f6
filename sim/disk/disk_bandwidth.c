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

/* Returns how long these bytes take. */
static struct duration occupy(struct simulated_disk *disk, struct instant from, uint64_t bytes) {
    CHECK(bytes <= UINT64_MAX / 1000000000);
    struct duration takes = {bytes * 1000000000 / disk->settings.bandwidth};
    (void)disk_add_work(disk, METER_BYTES, from, takes);
    return takes;
}

struct instant disk_transfer(struct simulated_disk *disk, struct disk_operation *operation,
                             struct instant at) {
    uint64_t bandwidth = disk->settings.bandwidth;
    if (bandwidth == 0 || instant_before(at, disk->timeline->free_until))
        return at;
    if (operation->kind == EFFECT_SYNC)
        return operation->entry->stored_at;
    if (operation->kind == EFFECT_READ) {
        disk->reads_until = instant_after(instant_later(disk->reads_until, at),
                                          occupy(disk, at, bytes_of_read(operation)));
        return disk->reads_until;
    }
    if (operation->kind != EFFECT_WRITE)
        return at;
    (void)occupy(disk, at, operation->size);
    operation->entry->stored_at = disk->meters[METER_BYTES].until;
    uint64_t stored_at = operation->entry->stored_at.nanoseconds;
    return (struct instant){stored_at > CACHED_NANOSECONDS ? stored_at - CACHED_NANOSECONDS : 0};
}
