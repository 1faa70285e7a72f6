/* scenario_files: the scenarios in a directory and below it.
 *
 *     struct scenario_files files = {0};
 *     if (scenario_files_add(&files, "scenarios"))
 *         ... files.paths.items[0] ...
 *     scenario_files_deinit(&files);
 */
#ifndef DUNLIN_HARNESS_SCENARIO_FILES_H
#define DUNLIN_HARNESS_SCENARIO_FILES_H

#include "engine/base/list.h"

#include <stdbool.h>

struct scenario_files {
    LIST_OF(char *) paths;
};

/* Whether a file in a directory is taken for a scenario. */
bool scenario_file_name_fits(const char *name);

/* Adds the path itself, unless it is a directory. A directory's files come in the order of their
 * names, so that shards agree on every file system. Links within it are not followed: they would
 * bring a scenario twice. False, with the reason on standard error, if a directory cannot be read
 * or has no scenario. */
bool scenario_files_add(struct scenario_files *files, const char *path);
void scenario_files_deinit(struct scenario_files *files);

#endif
