/* private_files: keeps what one run leaves in files away from the next.
 *
 * Every run has a temporary directory of its own. A run with a layer has more: overlay mounts send
 * all its changes to /tmp, $TMPDIR and the current directory there.
 *
 *     the run's layer        written, and then removed
 *     a base layer           what an earlier run has compiled or cached
 *     an owned layer         without root: copies of what others own (owned_layer.h)
 *     the user's directory   only read
 *
 *     private_files_enter(&files, has_namespaces);       // before the program starts
 */
#ifndef DUNLIN_HARNESS_PRIVATE_FILES_H
#define DUNLIN_HARNESS_PRIVATE_FILES_H

#include <limits.h>

/* All are absolute paths of directories, or null. */
struct private_files {
    const char *scratch; /* The simulator shares this with the program. Null: nothing is private. */
    const char *temporary; /* This is created if it is needed. */
    const char *layer, *base_layer;
    bool drops_caches; /* Whether test runners are kept from leaving their caches. */
};

/* Makes the owned layer, for all layers that lie directly in this directory. */
void private_files_prepare(const char *layers);
/* Does as much as the system allows. False if the program cannot run. */
bool private_files_enter(const struct private_files *files, bool has_namespaces);
/* Whether the system has let this layer cover the current directory. */
bool private_files_were_covered(const char *layer);
/* Finds what the run has written to `path`. False if that is not in its layer. */
bool private_files_locate(const char *layer, const char *path, char found[PATH_MAX]);

#endif
