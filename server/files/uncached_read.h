/* uncached_read: reads from the disk itself, for a scrub. The page cache would hide damage until
 * it drops the page, which may be when the other replicas are gone.
 *
 *     status = uncached_read(descriptor, offset, size, &bytes);
 */
#ifndef DUNLIN_SERVER_UNCACHED_READ_H
#define DUNLIN_SERVER_UNCACHED_READ_H

#include "server/files/store_directory.h"

/* O_DIRECT needs an aligned offset, size and address, so the buffer grows by this much more. */
enum { UNCACHED_READ_ALIGNMENT = 4096, UNCACHED_READ_SPARE = 3 * UNCACHED_READ_ALIGNMENT };

/* As store_file_read(). */
MUST_USE enum disk_status uncached_read(int descriptor, uint64_t offset, uint64_t size,
                                        struct buffer *to);

#endif
