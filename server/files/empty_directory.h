/* empty_directory: whether a restore may write into a directory.
 *
 * The root of a new file system has lost+found, and a store that failed to start leaves its lock
 * file. Neither is data.
 */
#ifndef DUNLIN_SERVER_EMPTY_DIRECTORY_H
#define DUNLIN_SERVER_EMPTY_DIRECTORY_H

#include "engine/base/bytes.h"

/* On false, errno is set: to ENOTEMPTY if the directory holds anything else. */
bool directory_is_empty(const char *path);
/* False if it is empty, or does not exist. */
bool directory_has_entries(const char *path);
/* Appends the name of each entry that is data, with its zero byte. On false, errno is set. */
MUST_USE bool directory_list_data(const char *path, struct buffer *names);
/* Steps through such names, from a `*name` that is null. False after the last. */
bool directory_next_name(struct bytes names, const char **name);

#endif
