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

/* Writes all of it and syncs the file, but not its name. */
MUST_USE bool whole_file_fill(int descriptor, struct bytes contents);
/* Makes the name durable. In a directory that may be written but not read, nobody can. */
MUST_USE bool whole_file_sync_name(const char *path);
/* At any moment the path has what it had, or all of the contents. For one writer at a time. */
MUST_USE bool whole_file_replace(const char *path, struct bytes contents, mode_t mode);

#endif
