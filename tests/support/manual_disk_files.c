/* What a test sees of the files of a manual_disk, and how it damages them. */
#include "tests/support/manual_disk.h"

/* The first file of this kind from `entry` on; null when there is none. */
static const struct directory_entry *next(const struct directory_entry *entry,
                                          enum file_kind kind) {
    while (entry != NULL &&
           (entry->current == NULL || (kind != ANY_FILE && entry->id.kind != kind)))
        entry = entry->next;
    return entry;
}

size_t manual_disk_count(const struct manual_disk *disk, enum file_kind kind) {
    size_t count = 0;
    for (const struct directory_entry *entry = next(disk->simulated.directory.first, kind);
         entry != NULL; entry = next(entry->next, kind))
        count++;
    return count;
}

struct file_id manual_disk_file(const struct manual_disk *disk, enum file_kind kind, size_t index) {
    const struct directory_entry *entry = next(disk->simulated.directory.first, kind);
    for (; entry != NULL && index > 0; index--)
        entry = next(entry->next, kind);
    CHECK(entry != NULL);
    return entry->id;
}

struct file_id manual_disk_last(const struct manual_disk *disk, enum file_kind kind) {
    struct file_id last = {.kind = ANY_FILE};
    for (const struct directory_entry *entry = next(disk->simulated.directory.first, kind);
         entry != NULL; entry = next(entry->next, kind)) {
        if (last.kind == ANY_FILE || entry->id.number > last.number)
            last = entry->id;
    }
    return last;
}

bool manual_disk_has(const struct manual_disk *disk, struct file_id file) {
    const struct directory_entry *entry = disk_directory_find(&disk->simulated.directory, file);
    return entry != NULL && entry->current != NULL;
}

static struct directory_entry *entry_of(const struct manual_disk *disk, struct file_id file) {
    struct directory_entry *entry = disk_directory_find(&disk->simulated.directory, file);
    CHECK(entry != NULL && entry->current != NULL);
    return entry;
}

bool manual_disk_name_is_durable(const struct manual_disk *disk, struct file_id file) {
    return entry_of(disk, file)->durable == entry_of(disk, file)->current;
}

size_t manual_disk_size(const struct manual_disk *disk, struct file_id file) {
    return entry_of(disk, file)->current->cached.length;
}

struct bytes manual_disk_bytes(struct manual_disk *disk, struct file_id file) {
    const struct file_image *image = &entry_of(disk, file)->current->cached;
    buffer_clear(&disk->contents);
    file_image_read(image, 0, buffer_reserve(&disk->contents, image->length + 1), image->length);
    disk->contents.size = image->length;
    return buffer_bytes(&disk->contents);
}

/* At once, and whatever the test has told to fail. */
static void perform(struct manual_disk *disk, struct effect effect) {
    struct delivery done = simulated_disk_complete(simulated_disk_begin(&disk->simulated, &effect));
    CHECK(done.status == DISK_OK);
}

void manual_disk_put(struct manual_disk *disk, struct file_id file, size_t at, struct bytes bytes) {
    perform(disk,
            (struct effect){.kind = EFFECT_WRITE, .file = file, .offset = at, .bytes = bytes});
}

void manual_disk_flip(struct manual_disk *disk, struct file_id file, size_t at, uint8_t mask) {
    uint8_t byte = 0;
    file_image_read(&entry_of(disk, file)->current->cached, at, &byte, 1);
    byte ^= mask;
    manual_disk_put(disk, file, at, bytes_of(&byte, 1));
}

void manual_disk_sync(struct manual_disk *disk, struct file_id file) {
    perform(disk, (struct effect){.kind = EFFECT_SYNC, .file = file});
}

void manual_disk_cut(struct manual_disk *disk, struct file_id file, size_t size) {
    struct simulated_file *cut = entry_of(disk, file)->current;
    CHECK(size <= cut->cached.length);
    manual_disk_sync(disk, file);
    disk->simulated.used_bytes -= cut->cached.length - size;
    file_image_set_length(&cut->cached, disk->simulated.memory.chunks, size);
    file_image_set_length(&cut->durable, disk->simulated.memory.chunks, size);
}

void manual_disk_remove(struct manual_disk *disk, struct file_id file) {
    perform(disk, (struct effect){.kind = EFFECT_REMOVE, .file = file});
    perform(disk, (struct effect){.kind = EFFECT_SYNC_DIRECTORY, .file = file});
}

void manual_disk_spoil(struct manual_disk *disk, struct file_id file, size_t at, size_t size) {
    entry_of(disk, file)->current->bad_at = at;
    entry_of(disk, file)->current->bad_bytes = size;
}
