/* mark_file: the founding mark, by which an operator lets an empty directory found a cluster.
 *
 * It lies in the data directory, so it goes missing with the volume. A mark that is never used
 * could found a second cluster later: that of a founder that starts late, or one that a volume was
 * mounted over. So a mark lapses after an hour, unless a running node has taken it by then.
 *
 *     if (!mark_file_set(directory, &problem)) ...
 *     if (mark_file_is_set(directory)) ...
 */
#ifndef DUNLIN_SERVER_MARK_FILE_H
#define DUNLIN_SERVER_MARK_FILE_H

#include "engine/base/bytes.h"

/* Makes the directory if it is missing. Works beside a node that runs. */
MUST_USE bool mark_file_set(const char *directory, struct buffer *problem);
bool mark_file_is_set(const char *directory);
/* Also removes one that has lapsed. False with errno set. */
MUST_USE bool mark_file_remove(const char *directory);

#endif
