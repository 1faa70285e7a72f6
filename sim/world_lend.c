#include "sim/world_lend.h"

#include "engine/base/hash.h"
#include "sim/world_internal.h"

/* One block of zeros stays, so that a torn record reads as it does in the whole file. */
static uint64_t written_length(const struct file_image *image) {
    size_t blocks = image->block_count;
    while (blocks > 0 && image->blocks[blocks - 1] == NULL)
        blocks--;
    uint64_t length = (uint64_t)(blocks + 1) * FILE_BLOCK_BYTES;
    return length < image->length ? length : image->length;
}

/* The lender keeps its references, so no block of its own comes into the borrower's pool. */
static struct simulated_file *lend_file(struct simulated_disk *to, struct file_id id,
                                        const struct file_image *image, enum lending lending) {
    bool is_cut = lending == LEND_WRITTEN_LOGS && id.kind == FILE_LOG;
    uint64_t length = is_cut ? written_length(image) : image->length;
    struct directory_entry *entry = disk_directory_acquire(&to->directory, id);
    struct simulated_file *file = disk_directory_create(&to->directory, entry);
    file_image_copy_range(&file->cached, &to->timeline->chunks, image, 0, length);
    to->used_bytes += length;
    disk_directory_release(&to->directory, entry);
    return file;
}

void world_lend_disk(struct world *to, uint32_t to_host, const struct world *from,
                     uint32_t from_host, enum lending lending) {
    CHECK(to != from && from_host < from->host_count);
    world_wipe_disk(to, to_host);
    struct simulated_disk *disk = &to->hosts[to_host]->disk;
    for (const struct directory_entry *entry = from->hosts[from_host]->disk.directory.first;
         entry != NULL; entry = entry->next) {
        if (entry->current == NULL)
            continue;
        struct simulated_file *file = lend_file(disk, entry->id, &entry->current->cached, lending);
        file->bad_at = entry->current->bad_at;
        file->bad_bytes = entry->current->bad_bytes;
    }
    disk_directory_sync_all(&disk->directory);
}

void world_lend_checkpoint(struct world *to, uint32_t to_host, const struct world *from,
                           uint32_t from_host) {
    CHECK(to != from && from_host < from->host_count);
    world_wipe_disk(to, to_host);
    struct simulated_disk *disk = &to->hosts[to_host]->disk;
    const struct disk_snapshot *kept = &from->hosts[from_host]->disk.checkpoint;
    for (uint64_t i = 0; i < kept->count; i++)
        (void)lend_file(disk, kept->files[i].id, &kept->files[i].image, LEND_WRITTEN_LOGS);
    disk_directory_sync_all(&disk->directory);
}

uint64_t world_disk_stamp(const struct world *world, uint32_t host) {
    uint64_t stamp = 0;
    for (const struct directory_entry *entry = world->hosts[host]->disk.directory.first;
         entry != NULL; entry = entry->next) {
        if (entry->current == NULL)
            continue;
        const struct file_image *image = &entry->current->cached;
        uint64_t words[] = {
            stamp,          entry->id.kind, entry->id.checkpoint,   entry->id.number,
            image->version, image->length,  entry->current->bad_at, entry->current->bad_bytes};
        stamp = hash64(bytes_of(words, sizeof words));
    }
    return stamp | 1;
}
