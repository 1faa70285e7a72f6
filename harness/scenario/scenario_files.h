/* scenario_files: the scenarios in a directory and below it.
 *
 *     struct scenario_files files = {0};
 *     if (scenario_files_add(&files, "scenarios", &problem))
 *         ... files.paths.items[0] ...
 *     scenario_files_deinit(&files);
 */
#ifndef DUNLIN_HARNESS_SCENARIO_FILES_H
#define DUNLIN_HARNESS_SCENARIO_FILES_H

#include "engine/base/bytes.h"
#include "engine/base/list.h"

#define KNOWN_FAILURES_KEY "known_failures"

/* What a YAML file beside the scenarios may be. A file with a mistake counts as a scenario, so that
 * the mistake is reported. */
enum yaml_role { YAML_SCENARIO, YAML_NODE_CONFIG, YAML_KNOWN_FAILURES };

struct scenario_files {
    bool takes_known_failures;
    LIST_OF(char *) paths;
};

/* Whether a file in a directory is taken for a scenario. */
bool scenario_file_name_fits(const char *name);
enum yaml_role scenario_file_role(const char *path);

/* Adds the path itself, unless it is a directory. A directory's files come in the order of their
 * names, so that shards agree on every file system. Links within it are not followed: they would
 * bring a scenario twice. False, with the reason in `problem`, if a directory cannot be read
 * or has no scenario. */
bool scenario_files_add(struct scenario_files *files, const char *path, struct buffer *problem);
void scenario_files_deinit(struct scenario_files *files);

#endif
