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
