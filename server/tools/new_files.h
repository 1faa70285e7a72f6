/* new_files: files that are written together or not at all. None replaces an existing file, which
 * might hold the only copy of a password or a key.
 *
 *     struct new_files files = {.directory = out};
 *     bool ok = new_files_write(&files, "n1", ".yaml", text, 0600) && ...;   // says why it fails
 *     new_files_close(&files, ok);
 */
#ifndef DUNLIN_SERVER_NEW_FILES_H
#define DUNLIN_SERVER_NEW_FILES_H

#include "engine/base/list.h"
#include "server/tls/tls_issue.h"

#include <sys/types.h>

struct new_files {
    const char *directory; /* made when it is missing */
    LIST_OF(char *) paths;
};

MUST_USE bool new_files_write(struct new_files *files, const char *name, const char *ending,
                              struct bytes text, mode_t mode);
/* NAME.pem, and NAME.key for its owner alone. */
MUST_USE bool new_files_write_identity(struct new_files *files, const char *name,
                                       const struct tls_identity *identity);
/* Removes the written files, unless `keeps` is set. */
void new_files_close(struct new_files *files, bool keeps);

#endif
