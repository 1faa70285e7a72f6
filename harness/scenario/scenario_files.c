#include "harness/scenario/scenario_files.h"

#include "harness/scenario/scenario.h"
#include "harness/scenario/scenario_node_file.h"
#include "server/text/quoting.h"
#include "server/yaml/config_events.h"
#include "server/yaml/config_reader.h"

#include <fts.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

bool scenario_file_name_fits(const char *name) {
    const char *dot = strrchr(name, '.');
    return name[0] != '.' && dot != NULL && (strcmp(dot, ".yaml") == 0 || strcmp(dot, ".yml") == 0);
}

/* It has that key alone: a scenario in which someone wrote the key must not be skipped. */
static bool lists_known_failures(struct bytes text) {
    struct config_problem unused = {0};
    struct config_events *events = config_events_open(text, &unused);
    bool lists = config_events_next(events).kind == CONFIG_MAPPING &&
                 strcmp(config_events_next(events).text, KNOWN_FAILURES_KEY) == 0;
    if (lists) {
        config_events_skip(events, config_events_next(events));
        lists = config_events_next(events).kind == CONFIG_END;
    }
    config_events_close(events);
    return lists;
}

enum yaml_role scenario_file_role(const char *path) {
    struct config_problem unused = {0};
    struct buffer text = {0};
    enum yaml_role role = YAML_SCENARIO;
    bool is_read = config_read_text(path, SCENARIO_MEBIBYTES_MAX, &text, &unused);
    if (is_read && lists_known_failures(buffer_bytes(&text)))
        role = YAML_KNOWN_FAILURES;
    else if (is_read && scenario_is_node_file(buffer_bytes(&text)))
        role = YAML_NODE_CONFIG;
    buffer_deinit(&text);
    return role;
}

static void add_path(struct scenario_files *files, const char *path) {
    char *copy = strdup(path);
    CHECK(copy != NULL);
    *LIST_ADD(&files->paths) = copy;
}

static int by_name(const FTSENT **a, const FTSENT **b) {
    return strcmp((*a)->fts_name, (*b)->fts_name);
}

static bool add_directory(struct scenario_files *files, const char *top, struct buffer *problem) {
    char *const roots[] = {(char *)top, NULL};
    FTS *walk = fts_open(roots, FTS_PHYSICAL | FTS_COMFOLLOW | FTS_NOCHDIR, by_name);
    bool is_read = true;
    CHECK(walk != NULL);
    for (FTSENT *entry = fts_read(walk); entry != NULL; entry = fts_read(walk)) {
        if (entry->fts_info == FTS_DNR || entry->fts_info == FTS_ERR || entry->fts_info == FTS_NS) {
            append_format(problem, "%sdunlin-sim: cannot read %s: %s", is_read ? "" : "\n",
                          entry->fts_path, strerror(entry->fts_errno));
            is_read = false;
        } else if (entry->fts_info == FTS_D && entry->fts_level > 0 && entry->fts_name[0] == '.') {
            (void)fts_set(walk, entry, FTS_SKIP);
        } else if (entry->fts_info == FTS_F && scenario_file_name_fits(entry->fts_name)) {
            enum yaml_role role = scenario_file_role(entry->fts_path);
            if (role == YAML_SCENARIO ||
                (role == YAML_KNOWN_FAILURES && files->takes_known_failures))
                add_path(files, entry->fts_path);
        }
    }
    (void)fts_close(walk);
    return is_read;
}

bool scenario_files_add(struct scenario_files *files, const char *path, struct buffer *problem) {
    struct stat status;
    uint32_t before = files->paths.count;
    if (stat(path, &status) != 0 || !S_ISDIR(status.st_mode)) {
        add_path(files, path);
        return true;
    }
    if (!add_directory(files, path, problem))
        return false;
    if (files->paths.count == before)
        append_format(problem, "dunlin-sim: %s has no scenarios (*.yaml; links are not followed)",
                      path);
    return files->paths.count > before;
}

void scenario_files_deinit(struct scenario_files *files) {
    for (uint32_t i = 0; i < files->paths.count; i++)
        free(files->paths.items[i]);
    LIST_DEINIT(&files->paths);
}
