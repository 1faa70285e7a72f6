#include "harness/base/output.h"

#include <errno.h>
#include <ftw.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

enum { PATH_LENGTH_MAX = 4095, DIRECTORY_MODE = 0777 };

bool output_directory_make(const char *path) {
    char part[PATH_LENGTH_MAX + 1];
    size_t size = strlen(path);
    if (size > PATH_LENGTH_MAX) {
        fprintf(stderr, "dunlin-sim: %.40s...: the path is too long\n", path);
        return false;
    }
    memcpy(part, path, size + 1);
    for (size_t i = 1; i <= size; i++) {
        if (part[i] != '/' && part[i] != 0)
            continue;
        char kept = part[i];
        part[i] = 0;
        if (mkdir(part, DIRECTORY_MODE) != 0 && errno != EEXIST) {
            fprintf(stderr, "dunlin-sim: cannot make directory %s: %s\n", part, strerror(errno));
            return false;
        }
        part[i] = kept;
    }
    return true;
}

static bool cannot_write(const char *path) {
    fprintf(stderr, "dunlin-sim: cannot write %s: %s\n", path, strerror(errno));
    return false;
}

FILE *output_file_open(const char *path) {
    FILE *file = fopen(path, "w");
    if (file == NULL)
        (void)cannot_write(path);
    return file;
}

bool output_file_can_be_written(const char *path) {
    FILE *created = fopen(path, "wx");
    bool is_new = created != NULL;
    FILE *file = is_new ? created : fopen(path, "a");
    if (file == NULL)
        return cannot_write(path);
    (void)fclose(file);
    if (is_new)
        (void)remove(path);
    return true;
}

bool output_file_end(FILE *file, const char *path) {
    bool is_written = ferror(file) == 0;
    is_written = fclose(file) == 0 && is_written;
    return is_written || cannot_write(path);
}

bool output_file_close(FILE *file, const char *path, const struct buffer *text) {
    if (text->size > 0)
        fwrite(text->data, 1, text->size, file);
    return output_file_end(file, path);
}

bool output_file_write(const char *directory, const char *name, const struct buffer *text) {
    char path[PATH_LENGTH_MAX + 1];
    snprintf(path, sizeof path, "%s/%s", directory, name);
    FILE *file = output_file_open(path);
    return file != NULL && output_file_close(file, path, text);
}

void output_read_back(int file, size_t limit, struct buffer *to) {
    off_t size = lseek(file, 0, SEEK_END);
    size_t wanted = size < 0 ? 0 : (size_t)size < limit ? (size_t)size : limit;
    uint8_t *into = buffer_reserve(to, wanted + 1);
    ssize_t got = pread(file, into, wanted, 0);
    to->size += got > 0 ? (size_t)got : 0;
}

bool output_private_directory_make(const char *path) {
    if (!output_directory_make(path))
        return false;
    if (chmod(path, S_IRWXU) == 0)
        return true;
    fprintf(stderr, "dunlin-sim: cannot make %s private: %s\n", path, strerror(errno));
    return false;
}

static int remove_entry(const char *path, const struct stat *status, int kind, struct FTW *place) {
    (void)status, (void)kind, (void)place;
    (void)remove(path);
    return 0;
}

void output_directory_remove(const char *path) {
    enum { OPEN_MAX = 8 };
    nftw(path, remove_entry, OPEN_MAX, FTW_DEPTH | FTW_PHYS | FTW_MOUNT);
}
