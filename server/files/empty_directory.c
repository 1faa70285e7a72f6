#include "server/files/empty_directory.h"

#include <dirent.h>
#include <errno.h>
#include <string.h>

static bool is_data(const char *name) {
    return strcmp(name, ".") != 0 && strcmp(name, "..") != 0 && strcmp(name, "lost+found") != 0 &&
           strcmp(name, "lock") != 0;
}

bool directory_is_empty(const char *path) {
    DIR *listing = opendir(path);
    if (listing == NULL)
        return false;
    const struct dirent *found;
    errno = 0;
    while ((found = readdir(listing)) != NULL && !is_data(found->d_name))
        continue;
    int number = found != NULL ? ENOTEMPTY : errno;
    (void)closedir(listing);
    errno = number;
    return number == 0;
}

bool directory_has_entries(const char *path) {
    return !directory_is_empty(path) && errno != ENOENT;
}

bool directory_list_data(const char *path, struct buffer *names) {
    DIR *listing = opendir(path);
    if (listing == NULL)
        return false;
    const struct dirent *found;
    while (errno = 0, (found = readdir(listing)) != NULL) {
        if (is_data(found->d_name))
            buffer_append(names, bytes_of(found->d_name, strlen(found->d_name) + 1));
    }
    int number = errno;
    (void)closedir(listing);
    errno = number;
    return number == 0;
}

bool directory_next_name(struct bytes names, const char **name) {
    size_t at = *name == NULL ? 0 : (size_t)(*name - (const char *)names.data) + strlen(*name) + 1;
    if (at == names.size || memchr(names.data + at, 0, names.size - at) == NULL)
        return false;
    *name = (const char *)names.data + at;
    return true;
}
