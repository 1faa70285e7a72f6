/* whole_file: small files outside the store, which a loss of power must not leave empty or cut.
 *
 *     if (!whole_file_replace(path, bytes, 0640))
 *         perror(path);
 *
 * All functions return false with errno set.
 */
#ifndef DUNLIN_SERVER_WHOLE_FILE_H
#define DUNLIN_SERVER_WHOLE_FILE_H

#include "engine/base/bytes.h"

#include <sys/types.h>

/* Appends the contents to `to`. False if the file cannot be opened. */
MUST_USE bool whole_file_read(const char *path, struct buffer *to);
/* Writes all contents and syncs the file, but not its directory entry. */
MUST_USE bool whole_file_fill(int descriptor, struct bytes contents);
/* Syncs the parent directory, or does nothing if the directory may be written but not read. */
MUST_USE bool whole_file_sync_name(const char *path);
/* Atomic: the path has either the old contents or all of the new. For one writer at a time. */
MUST_USE bool whole_file_replace(const char *path, struct bytes contents, mode_t mode);

#endif
