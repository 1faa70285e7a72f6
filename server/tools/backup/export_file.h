/* export_file: the file of an export, which replaces an earlier one only when it is complete.
 *
 * A symbolic link stays, and the file that it leads to is replaced. A pipe or a device is written
 * as it is.
 *
 *     struct export_file file;
 *     ok = export_file_open(&file, "keys.resp") && export_file_close(&file, fill(file.stream));
 */
#ifndef DUNLIN_SERVER_EXPORT_FILE_H
#define DUNLIN_SERVER_EXPORT_FILE_H

#include "server/tools/backup/backup_index.h"

#include <stdio.h>

struct export_file {
    FILE *stream;
    struct backup_path target;
    char partial[PATH_MAX + sizeof BACKUP_PARTIAL]; /* empty: the target is written as it is */
};

/* Both return false after a message. */
MUST_USE bool export_file_open(struct export_file *file, const char *path);
/* The stream is flushed. Unless `is_complete`, what was written is removed. */
MUST_USE bool export_file_close(struct export_file *file, bool is_complete);

#endif
