/* empty_directory: whether a restore may write into a directory.
 *
 * The root of a new file system has lost+found, and a store that failed to start leaves its lock
 * file. Neither is data.
 */
#ifndef DUNLIN_SERVER_EMPTY_DIRECTORY_H
#define DUNLIN_SERVER_EMPTY_DIRECTORY_H

/* On false, errno is set: to ENOTEMPTY if the directory holds anything else. */
bool directory_is_empty(const char *path);
/* False if it is empty, or does not exist. */
bool directory_has_entries(const char *path);

#endif
