/* crash_images: the disks from which a recovery has been tried, so that none is tried twice.
 *
 *     disk --bytes and names--> image: what was recovered, and which history that ends
 *
 * A recovery is a function of the disk: from the same disk it recovers the same writes. So the
 * sweep need not run it again to know whether these writes are enough. Most crashes leave a disk
 * that another crash has left, because a sector that is not synced has only a few outcomes, however
 * many operations pass before its sync.
 *
 *     struct crash_image image = crash_image_of(&disk);
 *     const struct crash_image *known = crash_images_find(&images, &image);
 *     if (known == NULL) ...                     // recover, and fill in what was recovered, then:
 *     crash_images_add(&images, &image);
 */
#ifndef DUNLIN_TESTS_CRASH_IMAGES_H
#define DUNLIN_TESTS_CRASH_IMAGES_H

#include "tests/support/manual_disk.h"

struct crash_image {
    uint64_t hash[2]; /* of the disk */
    uint64_t recovered;
    uint64_t history; /* of all writes up to that one */
};

struct crash_images {
    struct crash_image *slots; /* free: all zero */
    size_t count, capacity;
};

/* The image of all that the disk shows now or after a crash, without operations that wait in its
 * queue. */
struct crash_image crash_image_of(const struct manual_disk *disk);
/* Null when it was never added. */
const struct crash_image *crash_images_find(const struct crash_images *images,
                                            const struct crash_image *image);
/* The image must not be there yet. */
void crash_images_add(struct crash_images *images, const struct crash_image *image);
void crash_images_deinit(struct crash_images *images);

#endif
