#include "server/tools/new_files.h"

#include "server/files/whole_file.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

static bool cannot_write(const char *path) {
    (void)fprintf(stderr, "dunlin: %s: %s; nothing was written\n", path, strerror(errno));
    return false;
}

bool new_files_write(struct new_files *files, const char *name, const char *ending,
                     struct bytes text, mode_t mode) {
    if (mkdir(files->directory, 0700) == 0 ? !whole_file_sync_name(files->directory)
                                           : errno != EEXIST)
        return cannot_write(files->directory);
    char *path;
    CHECK(asprintf(&path, "%s/%s%s", files->directory, name, ending) > 0);
    int descriptor = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, mode);
    if (descriptor < 0) {
        cannot_write(path);
        free(path);
        return false;
    }
    *LIST_ADD(&files->paths) = path;
    bool is_written = whole_file_fill(descriptor, text) && whole_file_sync_name(path);
    return (close(descriptor) == 0 && is_written) || cannot_write(path);
}

bool new_files_write_identity(struct new_files *files, const char *name,
                              const struct tls_identity *identity) {
    struct buffer certificate = {0}, key = {0};
    tls_append_certificate(&certificate, identity->certificate);
    tls_append_key(&key, identity->key);
    bool is_written = new_files_write(files, name, ".pem", buffer_bytes(&certificate), 0644) &&
                      new_files_write(files, name, ".key", buffer_bytes(&key), 0600);
    buffer_deinit(&certificate);
    buffer_deinit(&key);
    return is_written;
}

void new_files_close(struct new_files *files, bool keeps) {
    for (uint32_t i = 0; i < files->paths.count; i++) {
        if (!keeps)
            unlink(files->paths.items[i]);
        free(files->paths.items[i]);
    }
    LIST_DEINIT(&files->paths);
}
