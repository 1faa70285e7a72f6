/* What happens to a disk as a whole: a process dies, power fails, files are gone or as they
 * were. */
#include "sim/disk/simulated_disk_internal.h"

#include <stdlib.h>

/* What decides about all that is not on the disk yet; null: it is lost. */
static struct prng *crash_prng(struct simulated_disk *disk) {
    return disk->settings.loses_unsynced
               ? NULL
               : moment_stream_at(&disk->crash_stream, disk->timeline->now);
}

/* Writes to one file happen in order: the first that did not happen wholly is the last that
 * happened at all. */
static void interrupt_write(struct simulated_disk *disk, struct disk_operation *operation) {
    if (operation->entry->stopped_at_crash == disk->crashes)
        return;
    struct prng *prng = crash_prng(disk);
    uint32_t fate = prng == NULL ? 2 : prng_below(prng, 3);
    if (fate == 0) {
        (void)disk_do_write(disk, operation);
        return;
    }
    operation->entry->stopped_at_crash = disk->crashes;
    if (fate == 1)
        disk_write_in_part(disk, operation, prng);
}

/* What an operation would answer to a program that is gone. */
static void perform_unheard(struct simulated_disk *disk, struct disk_operation *operation) {
    switch (operation->kind) {
    case EFFECT_ALLOCATE:
        (void)disk_do_allocate(disk, operation);
        return;
    case EFFECT_SYNC:
    case EFFECT_SYNC_DIRECTORY:
        (void)disk_do_sync(disk, operation);
        return;
    case EFFECT_RENAME:
        (void)disk_do_rename(disk, operation);
        return;
    case EFFECT_LINK:
        (void)disk_do_link(disk, operation);
        return;
    case EFFECT_REMOVE:
        (void)disk_do_remove(disk, operation);
        return;
    case EFFECT_WRITE:
    case EFFECT_READ:
    case EFFECT_LIST:
    case EFFECT_CONNECT:
    case EFFECT_SEND:
    case EFFECT_CLOSE:
    case EFFECT_NOTE:
    case EFFECT_HALT:
    case EFFECT_JOB:
        break;
    }
    CHECK_UNREACHABLE("this changes nothing wholly or not at all");
}

static void interrupt(struct simulated_disk *disk, struct disk_operation *operation) {
    struct prng *prng = crash_prng(disk);
    if (operation->kind == EFFECT_WRITE)
        interrupt_write(disk, operation);
    else if (operation->kind != EFFECT_READ && operation->kind != EFFECT_LIST && prng != NULL &&
             prng_chance(prng, 1, 2))
        perform_unheard(disk, operation);
    disk_finish_operation(disk, operation);
}

void simulated_disk_process_killed(struct simulated_disk *disk) {
    disk->crashes++;
    while (disk->first != NULL)
        interrupt(disk, disk->first);
    for (struct directory_entry *entry = disk->directory.first; entry != NULL; entry = entry->next)
        entry->busy_until = (struct instant){0};
}

static void count_used_bytes(struct simulated_disk *disk) {
    disk->used_bytes = 0;
    disk->counts++;
    for (const struct directory_entry *entry = disk->directory.first; entry != NULL;
         entry = entry->next) {
        struct simulated_file *file = entry->current;
        if (file == NULL || file->counted == disk->counts)
            continue;
        file->counted = disk->counts;
        disk->used_bytes += file->cached.length;
    }
}

void simulated_disk_lose_cache(struct simulated_disk *disk, struct crash_plan *plan) {
    CHECK(disk->first == NULL);
    disk->crashes++;
    disk_directory_lose_power(&disk->directory, disk_sector_bytes(disk), disk->crashes, plan);
    count_used_bytes(disk);
}

void simulated_disk_power_lost(struct simulated_disk *disk) {
    simulated_disk_process_killed(disk);
    simulated_disk_lose_cache(disk, &(struct crash_plan){.chance = crash_prng(disk)});
}

void simulated_disk_wipe(struct simulated_disk *disk) {
    CHECK(disk->first == NULL);
    disk_directory_wipe(&disk->directory);
    disk->used_bytes = 0;
}

/* The files of this checkpoint, as those of a store; with 0, all files as they are. */
static void take(const struct simulated_disk *disk, uint32_t checkpoint,
                 struct disk_snapshot *snapshot) {
    disk_drop_snapshot(disk, snapshot);
    uint64_t count = disk->directory.file_count;
    if (count == 0)
        return;
    snapshot->files = calloc((size_t)count, sizeof *snapshot->files);
    CHECK(snapshot->files != NULL);
    for (const struct directory_entry *entry = disk->directory.first; entry != NULL;
         entry = entry->next) {
        if (entry->current == NULL || (checkpoint != 0 && entry->id.checkpoint != checkpoint))
            continue;
        CHECK(snapshot->count < count);
        struct disk_snapshot_file *taken = &snapshot->files[snapshot->count++];
        taken->id = entry->id;
        taken->id.checkpoint -= checkpoint;
        taken->number = entry->current->number;
        file_image_copy(&taken->image, &disk->timeline->chunks, &entry->current->cached);
    }
}

void simulated_disk_take_snapshot(struct simulated_disk *disk) {
    take(disk, 0, &disk->snapshot);
}

bool simulated_disk_keep_checkpoint(struct simulated_disk *disk) {
    uint32_t newest = 0;
    for (const struct directory_entry *entry = disk->directory.first; entry != NULL;
         entry = entry->next) {
        bool completes =
            entry->current != NULL && entry->id.kind == FILE_MANIFEST && entry->id.number != 0;
        if (completes && entry->id.checkpoint > newest)
            newest = entry->id.checkpoint;
    }
    if (newest != 0)
        take(disk, newest, &disk->checkpoint);
    return newest != 0;
}

static void restore(struct simulated_disk *disk, const struct disk_snapshot *snapshot,
                    const struct disk_snapshot_file *taken) {
    struct directory_entry *entry = disk_directory_acquire(&disk->directory, taken->id);
    const struct disk_snapshot_file *same = snapshot->files;
    while (same->number != taken->number)
        same++;
    if (same == taken) {
        struct simulated_file *file = disk_directory_create(&disk->directory, entry);
        file_image_copy(&file->cached, &disk->timeline->chunks, &taken->image);
        file_image_copy(&file->durable, &disk->timeline->chunks, &taken->image);
    } else {
        struct directory_entry *other = disk_directory_acquire(&disk->directory, same->id);
        disk_directory_link(&disk->directory, other, entry);
        disk_directory_release(&disk->directory, other);
    }
    disk_directory_release(&disk->directory, entry);
}

static void put_back(struct simulated_disk *disk, const struct disk_snapshot *snapshot) {
    simulated_disk_wipe(disk);
    for (uint64_t i = 0; i < snapshot->count; i++)
        restore(disk, snapshot, &snapshot->files[i]);
    disk_directory_sync_all(&disk->directory);
    count_used_bytes(disk);
}

void simulated_disk_roll_back(struct simulated_disk *disk) {
    put_back(disk, &disk->snapshot);
}

void simulated_disk_exchange(struct simulated_disk *disk) {
    struct disk_snapshot present = {0};
    take(disk, 0, &present);
    put_back(disk, &disk->snapshot);
    disk_drop_snapshot(disk, &disk->snapshot);
    disk->snapshot = present;
}

void simulated_disk_restore_checkpoint(struct simulated_disk *disk) {
    put_back(disk, &disk->checkpoint);
    disk_drop_snapshot(disk, &disk->checkpoint);
    disk_drop_snapshot(disk, &disk->snapshot);
}

void simulated_disk_load(struct simulated_disk *to, const struct simulated_disk *from,
                         uint32_t checkpoint) {
    CHECK(to->timeline == from->timeline);
    struct disk_snapshot snapshot = {0};
    take(from, checkpoint, &snapshot);
    put_back(to, &snapshot);
    disk_drop_snapshot(to, &snapshot);
}

void simulated_disk_clone(struct simulated_disk *to, const struct simulated_disk *from) {
    simulated_disk_wipe(to);
    disk_directory_clone(&to->directory, &from->directory);
    to->used_bytes = from->used_bytes;
}

/* Two worlds share no chunks. */
static void copy_file(struct simulated_disk *to, const struct directory_entry *from) {
    struct directory_entry *entry = disk_directory_acquire(&to->directory, from->id);
    struct simulated_file *file = disk_directory_create(&to->directory, entry);
    const struct file_image *image = &from->current->cached;
    for (size_t i = 0; i < image->block_count; i++) {
        uint64_t offset = (uint64_t)i * FILE_BLOCK_BYTES;
        if (image->blocks[i] == NULL || offset >= image->length)
            continue;
        uint64_t size = image->length - offset;
        size = size < FILE_BLOCK_BYTES ? size : FILE_BLOCK_BYTES;
        file_image_write(&file->cached, &to->timeline->chunks, offset,
                         bytes_of(image->blocks[i]->data, (size_t)size));
    }
    simulated_file_allocate(file, &to->memory, image->length);
    disk_directory_release(&to->directory, entry);
}

void simulated_disk_copy(struct simulated_disk *to, const struct simulated_disk *from) {
    simulated_disk_wipe(to);
    for (const struct directory_entry *entry = from->directory.first; entry != NULL;
         entry = entry->next) {
        if (entry->current != NULL)
            copy_file(to, entry);
    }
    disk_directory_sync_all(&to->directory);
    count_used_bytes(to);
}

static void swap_bytes(void *left, void *right, size_t size) {
    uint8_t *a = left, *b = right;
    for (size_t i = 0; i < size; i++) {
        uint8_t kept = a[i];
        a[i] = b[i];
        b[i] = kept;
    }
}

void simulated_disk_swap(struct simulated_disk *left, struct simulated_disk *right) {
    CHECK(left->first == NULL && right->first == NULL);
    swap_bytes(&left->memory, &right->memory, sizeof left->memory);
    swap_bytes(&left->directory, &right->directory, sizeof left->directory);
    swap_bytes(&left->used_bytes, &right->used_bytes, sizeof left->used_bytes);
    swap_bytes(&left->snapshot, &right->snapshot, sizeof left->snapshot);
    left->directory.memory = &left->memory;
    right->directory.memory = &right->memory;
    /* Numbers of crashes and counts that files remember must not come again. */
    left->crashes = right->crashes =
        left->crashes > right->crashes ? left->crashes : right->crashes;
    left->counts = right->counts = left->counts > right->counts ? left->counts : right->counts;
}
