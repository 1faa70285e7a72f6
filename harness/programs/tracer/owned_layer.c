#include "harness/programs/tracer/owned_layer.h"

#include <fcntl.h>
#include <fts.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/sendfile.h>
#include <sys/stat.h>
#include <unistd.h>

enum { FILE_BYTES_MAX = 64 << 20, LAYER_BYTES_MAX = 512 << 20 };

struct owned_layer {
    const char *path;
    size_t root_size;
    off_t bytes;
};

static bool is_foreign(const FTSENT *entry) {
    return entry->fts_statp->st_uid != geteuid() || entry->fts_statp->st_gid != getegid();
}

/* Installed packages and git's objects are many, and tests do not rewrite them. */
static void copy_file(struct owned_layer *layer, const FTSENT *entry, const char *path) {
    const struct stat *status = entry->fts_statp;
    if (status->st_size > FILE_BYTES_MAX || layer->bytes + status->st_size > LAYER_BYTES_MAX ||
        strstr(path, "/.git/") != NULL ||
        (strstr(path, "/node_modules/") != NULL && strstr(path, "/node_modules/.") == NULL))
        return;
    int from = open(entry->fts_path, O_RDONLY | O_NOFOLLOW | O_NONBLOCK);
    int to = open(path, O_WRONLY | O_CREAT | O_EXCL, (status->st_mode & ACCESSPERMS) | S_IWUSR);
    if (from < 0 || to < 0 ||
        sendfile(to, from, NULL, (size_t)status->st_size) != status->st_size ||
        futimens(to, (struct timespec[]){status->st_atim, status->st_mtim}) != 0)
        unlink(path);
    layer->bytes += status->st_size;
    close(from);
    close(to);
}

/* `fts_number` marks what was copied. Ancestors share the buffer of `walked`, the current path. */
static void copy_with_parents(struct owned_layer *layer, FTSENT *entry, const char *walked) {
    char path[2 * PATH_MAX];
    if (entry->fts_level == FTS_ROOTLEVEL || entry->fts_number != 0)
        return;
    entry->fts_number = 1;
    copy_with_parents(layer, entry->fts_parent, walked);
    (void)snprintf(path, sizeof path, "%s/%.*s", layer->path,
                   (int)(entry->fts_pathlen - layer->root_size), walked + layer->root_size);
    if (entry->fts_info == FTS_F)
        copy_file(layer, entry, path);
    else if (mkdir(path, S_IRWXU) == 0)
        chmod(path, entry->fts_statp->st_mode | S_IRWXU);
}

void owned_layer_make(char *directory, const char *layer) {
    struct owned_layer owned = {layer, strlen(directory), 0};
    FTS *walk = fts_open((char *[]){directory, NULL}, FTS_PHYSICAL | FTS_NOCHDIR | FTS_XDEV, NULL);
    if (walk == NULL)
        return;
    mkdir(layer, S_IRWXU);
    for (FTSENT *entry; (entry = fts_read(walk)) != NULL;) {
        if (entry->fts_level == FTS_ROOTLEVEL ||
            (entry->fts_info != FTS_D && entry->fts_info != FTS_F))
            continue;
        FTSENT *foreign = entry;
        while (foreign->fts_level > FTS_ROOTLEVEL && !is_foreign(foreign))
            foreign = foreign->fts_parent;
        if (foreign->fts_level > FTS_ROOTLEVEL && access(entry->fts_path, W_OK) == 0)
            copy_with_parents(&owned, foreign, entry->fts_path);
    }
    fts_close(walk);
}
