#include "harness/scenario/scenario_files.h"

#include <fts.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

bool scenario_file_name_fits(const char *name) {
    const char *dot = strrchr(name, '.');
    return name[0] != '.' && dot != NULL && (strcmp(dot, ".yaml") == 0 || strcmp(dot, ".yml") == 0);
}

static void add_path(struct scenario_files *files, const char *path) {
    char *copy = strdup(path);
    CHECK(copy != NULL);
    *LIST_ADD(&files->paths) = copy;
}

static int by_name(const FTSENT **a, const FTSENT **b) {
    return strcmp((*a)->fts_name, (*b)->fts_name);
}

static bool add_directory(struct scenario_files *files, const char *top) {
    char *const roots[] = {(char *)top, NULL};
    FTS *walk = fts_open(roots, FTS_PHYSICAL | FTS_COMFOLLOW | FTS_NOCHDIR, by_name);
    bool is_read = true;
    CHECK(walk != NULL);
    for (FTSENT *entry = fts_read(walk); entry != NULL; entry = fts_read(walk)) {
        if (entry->fts_info == FTS_DNR || entry->fts_info == FTS_ERR || entry->fts_info == FTS_NS) {
            (void)fprintf(stderr, "dunlin-sim: cannot read %s: %s\n", entry->fts_path,
                          strerror(entry->fts_errno));
            is_read = false;
        } else if (entry->fts_info == FTS_D && entry->fts_level > 0 && entry->fts_name[0] == '.') {
            (void)fts_set(walk, entry, FTS_SKIP);
        } else if (entry->fts_info == FTS_F && scenario_file_name_fits(entry->fts_name)) {
            add_path(files, entry->fts_path);
        }
    }
    (void)fts_close(walk);
    return is_read;
}

bool scenario_files_add(struct scenario_files *files, const char *path) {
    struct stat status;
    uint32_t before = files->paths.count;
    if (stat(path, &status) != 0 || !S_ISDIR(status.st_mode)) {
        add_path(files, path);
        return true;
    }
    if (!add_directory(files, path))
        return false;
    if (files->paths.count == before)
        (void)fprintf(stderr, "dunlin-sim: %s has no scenarios (*.yaml; links are not followed)\n",
                      path);
    return files->paths.count > before;
}

void scenario_files_deinit(struct scenario_files *files) {
    for (uint32_t i = 0; i < files->paths.count; i++)
        free(files->paths.items[i]);
    LIST_DEINIT(&files->paths);
}
