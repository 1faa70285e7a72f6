#include "tests/store/support/crash_images.h"

#include "engine/base/check.h"

#include <stdlib.h>
#include <xxhash.h>

enum { CAPACITY_MIN = 1024 };

static void mix(struct crash_image *image, const void *data, size_t size) {
    XXH128_hash_t hash = XXH3_128bits_withSeed(data, size, image->hash[0]);
    image->hash[0] = hash.low64;
    image->hash[1] = image->hash[1] * 0x9e3779b97f4a7c15 + hash.high64;
}

static void mix_bytes(struct crash_image *image, const struct file_image *file) {
    static const uint8_t HOLE[FILE_BLOCK_BYTES];
    mix(image, &file->length, sizeof file->length);
    for (uint64_t at = 0; at < file->length; at += FILE_BLOCK_BYTES) {
        const struct chunk *block = file->blocks[at / FILE_BLOCK_BYTES];
        uint64_t left = file->length - at;
        mix(image, block == NULL ? HOLE : block->data, left < sizeof HOLE ? left : sizeof HOLE);
    }
}

/* The name, and what it stands for. */
static void mix_file(struct crash_image *image, struct file_id name,
                     const struct simulated_file *file) {
    uint64_t numbers[] = {name.kind, name.number, name.checkpoint,
                          file == NULL ? UINT64_MAX : file->names};
    mix(image, numbers, sizeof numbers);
    if (file == NULL)
        return;
    mix_bytes(image, &file->cached);
    mix_bytes(image, &file->durable);
}

struct crash_image crash_image_of(const struct manual_disk *disk) {
    const struct disk_directory *directory = &disk->simulated.directory;
    struct crash_image image = {.hash = {1, 1}};
    for (const struct directory_entry *entry = directory->first; entry != NULL;
         entry = entry->next) {
        if (entry->current != NULL)
            mix_file(&image, entry->id, entry->current);
        if (entry->durable != entry->current)
            mix_file(&image, entry->id, entry->durable);
    }
    for (const struct directory_change *made = directory->oldest; made != NULL; made = made->next)
        mix_file(&image, made->entry->id, made->file);
    return image;
}

/* Where it is, or would go. */
static struct crash_image *slot_of(const struct crash_images *images,
                                   const struct crash_image *image) {
    size_t at = (size_t)image->hash[1] & (images->capacity - 1);
    for (;; at = (at + 1) & (images->capacity - 1)) {
        struct crash_image *slot = &images->slots[at];
        bool is_free = slot->hash[0] == 0 && slot->hash[1] == 0;
        if (is_free || (slot->hash[0] == image->hash[0] && slot->hash[1] == image->hash[1]))
            return slot;
    }
}

static void grow(struct crash_images *images) {
    struct crash_images larger = {.capacity =
                                      images->capacity == 0 ? CAPACITY_MIN : images->capacity * 2};
    larger.slots = calloc(larger.capacity, sizeof *larger.slots);
    CHECK(larger.slots != NULL);
    for (size_t i = 0; i < images->capacity; i++) {
        if (images->slots[i].hash[0] != 0 || images->slots[i].hash[1] != 0)
            crash_images_add(&larger, &images->slots[i]);
    }
    free(images->slots);
    *images = larger;
}

const struct crash_image *crash_images_find(const struct crash_images *images,
                                            const struct crash_image *image) {
    if (images->capacity == 0)
        return NULL;
    const struct crash_image *slot = slot_of(images, image);
    return slot->hash[0] == image->hash[0] && slot->hash[1] == image->hash[1] ? slot : NULL;
}

void crash_images_add(struct crash_images *images, const struct crash_image *image) {
    if (images->count * 4 >= images->capacity * 3)
        grow(images);
    *slot_of(images, image) = *image;
    images->count++;
}

void crash_images_deinit(struct crash_images *images) {
    free(images->slots);
    *images = (struct crash_images){0};
}
