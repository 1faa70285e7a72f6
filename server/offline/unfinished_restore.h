/* unfinished_restore: fills a node's directory so that a restore may be killed at any step.
 *
 *     DIRECTORY/restore.unfinished    is there from the first step to the last, and no node starts
 *                                     meanwhile. It lists the files before they are moved up
 *     DIRECTORY/restore.partial/      the files are written and checked here
 *
 * A restore that finds the first of these removes the second and the listed files, and no others.
 *
 *     struct unfinished_restore restore;
 *     if (unfinished_restore_begin(&restore, directory, &problem) && fill(restore.staging))
 *         is_done = unfinished_restore_finish(&restore, &problem);
 *     unfinished_restore_close(&restore);
 */
#ifndef DUNLIN_SERVER_UNFINISHED_RESTORE_H
#define DUNLIN_SERVER_UNFINISHED_RESTORE_H

#include "server/files/store_directory.h"

#include <limits.h>

struct unfinished_restore {
    const char *path;
    struct store_directory directory; /* locked */
    char staging[PATH_MAX];           /* the folder to write into */
};

bool unfinished_restore_is_in(const char *directory);
/* False with a sentence, as when the directory has anything that no unfinished restore wrote. Close
 * `restore` either way. */
MUST_USE bool unfinished_restore_begin(struct unfinished_restore *restore, const char *directory,
                                       struct buffer *problem);
/* The files in `staging` must be synced. */
MUST_USE bool unfinished_restore_finish(struct unfinished_restore *restore, struct buffer *problem);
void unfinished_restore_close(struct unfinished_restore *restore);

#endif
