/* file_image: the bytes of one file, in blocks that images share until one of them writes.
 *
 *     blocks   [*]--->[4096 bytes]<--+
 *              [ ] a hole: zeros     |
 *              [*]--->[4096 bytes]   +---[*] another image of the same file, or a snapshot
 *
 * In every block the bytes from `length` on are zero. So a file that grows over a gap has zeros
 * there.
 */
#ifndef DUNLIN_SIM_FILE_IMAGE_H
#define DUNLIN_SIM_FILE_IMAGE_H

#include "sim/base/chunk.h"

enum { FILE_BLOCK_BYTES = 4096 };
#define FILE_LENGTH_MAX ((uint64_t)1 << 36)

/* The zero value is an empty file. */
struct file_image {
    struct chunk **blocks;
    size_t block_count;
    uint64_t length;
    uint64_t version; /* another one after each change; no two images of a pool have the same */
};

void file_image_clear(struct file_image *image, struct chunk_pool *chunks);
/* Makes the file longer when necessary. offset + size <= FILE_LENGTH_MAX. */
void file_image_write(struct file_image *image, struct chunk_pool *chunks, uint64_t offset,
                      struct bytes bytes);
/* offset + size <= length. */
void file_image_read(const struct file_image *image, uint64_t offset, uint8_t *to, uint64_t size);
/* Whether nothing was ever written there. 0 < size, and offset + size <= length. */
bool file_image_is_hole(const struct file_image *image, uint64_t offset, uint64_t size);
/* Makes `to` a copy of `from`. */
void file_image_copy(struct file_image *to, struct chunk_pool *chunks,
                     const struct file_image *from);
/* Like file_image_write() with the bytes that `from` holds there, but shares whole blocks. */
void file_image_copy_range(struct file_image *to, struct chunk_pool *chunks,
                           const struct file_image *from, uint64_t offset, uint64_t size);
/* A file that becomes longer is filled up with zeros. */
void file_image_set_length(struct file_image *image, struct chunk_pool *chunks, uint64_t length);
/* False when the bit lies in a hole, which then stays one. bit / 8 < length. */
bool file_image_flip_bit(struct file_image *image, struct chunk_pool *chunks, uint64_t bit);

#endif
