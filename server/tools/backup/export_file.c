#include "server/tools/backup/export_file.h"

#include "server/files/whole_file.h"
#include "server/tools/backup/backup_files.h"

#include <errno.h>
#include <fcntl.h>
#include <libgen.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

enum { LINKS_MAX = 40 };

static bool is_same_file(const struct stat *left, const struct stat *right) {
    return left->st_dev == right->st_dev && left->st_ino == right->st_ino;
}

/* Unlike realpath(), it also follows a link to a file that is yet to be made. False with errno. */
static bool follow_links(struct backup_path *path) {
    for (int i = 0; i < LINKS_MAX; i++) {
        struct backup_path next = {0};
        if (readlink(path->text, next.text, sizeof next.text - 1) < 0)
            return errno == EINVAL || errno == ENOENT;
        *path = next.text[0] == '/' ? next : backup_path_of(dirname(path->text), next.text);
    }
    errno = ELOOP;
    return false;
}

/* /dev/stdout and /dev/fd/N may lead to a regular file that the caller holds open. */
static bool is_stream(const char *path) {
    struct stat status;
    bool names_descriptor = strcmp(path, "/dev/stdout") == 0 ||
                            bytes_start_with(bytes_of_text(path), bytes_of_text("/dev/fd/")) ||
                            bytes_start_with(bytes_of_text(path), bytes_of_text("/proc/"));
    return stat(path, &status) == 0 && (!S_ISREG(status.st_mode) || names_descriptor);
}

/* The lock keeps two exports apart. Whoever had it before may have renamed the file by now. */
static bool claim(const struct export_file *file, int descriptor) {
    struct stat opened, named, earlier;
    if ((flock(descriptor, LOCK_EX | LOCK_NB) != 0 && errno == EWOULDBLOCK) ||
        fstat(descriptor, &opened) != 0 || lstat(file->partial, &named) != 0 ||
        !is_same_file(&opened, &named))
        return transfer_say("%s: another export is writing it", file->target.text);
    if (stat(file->target.text, &earlier) == 0)
        (void)fchmod(descriptor, earlier.st_mode & ACCESSPERMS); /* not every file system can */
    return ftruncate(descriptor, 0) == 0 || transfer_say_errno(file->partial);
}

bool export_file_open(struct export_file *file, const char *path) {
    *file = (struct export_file){0};
    bool is_direct = is_stream(path);
    errno = ENAMETOOLONG;
    if (snprintf(file->target.text, sizeof file->target.text, "%s", path) >= PATH_MAX ||
        (!is_direct && !follow_links(&file->target)))
        return transfer_say_errno(path);
    if (!is_direct)
        (void)snprintf(file->partial, sizeof file->partial, "%s" BACKUP_PARTIAL, file->target.text);
    int descriptor = is_direct
                         ? open(path, O_WRONLY | O_TRUNC | O_CLOEXEC)
                         : open(file->partial, O_WRONLY | O_CREAT | O_NOFOLLOW | O_CLOEXEC, 0640);
    if (descriptor < 0)
        return transfer_say_errno(is_direct ? path : file->partial);
    if (!is_direct && !claim(file, descriptor)) {
        (void)close(descriptor);
        return false;
    }
    file->stream = fdopen(descriptor, "wb");
    CHECK(file->stream != NULL);
    return true;
}

static bool replace_target(const struct export_file *file, bool is_complete) {
    bool is_renamed =
        is_complete &&
        ((fsync(fileno(file->stream)) == 0 && rename(file->partial, file->target.text) == 0) ||
         transfer_say_errno(file->target.text));
    if (!is_renamed)
        (void)unlink(file->partial);
    return is_renamed &&
           (whole_file_sync_name(file->target.text) || transfer_say_errno(file->target.text));
}

bool export_file_close(struct export_file *file, bool is_complete) {
    if (file->partial[0] != 0)
        is_complete = replace_target(file, is_complete);
    bool is_closed = fclose(file->stream) == 0;
    return is_complete && (is_closed || transfer_say_errno(file->target.text));
}
