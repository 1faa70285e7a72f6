#include "harness/explore/inputs.h"

#include "harness/explore/corpus_files.h"
#include "harness/scenario/scenario_files.h"

#include <dirent.h>
#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>

static bool add_file(struct inputs *inputs, const char *path) {
    const char *slash = strrchr(path, '/');
    if (corpus_file_is_entry(slash == NULL ? path : slash + 1)) {
        char *copy = strdup(path);
        CHECK(copy != NULL);
        *LIST_ADD(&inputs->entries) = copy;
        return true;
    }
    struct buffer problem = {0};
    struct scenario_source *source = scenario_source_open(path, &problem);
    if (source != NULL) /* NOLINTNEXTLINE(bugprone-sizeof-expression): the items are pointers. */
        *LIST_ADD(&inputs->scenarios) = source;
    else
        (void)fprintf(stderr, "%.*s\n", (int)problem.size, (const char *)problem.data);
    buffer_deinit(&problem);
    return source != NULL;
}

struct directory {
    char path[PATH_MAX];
    bool has_scenarios;
};

/* In the order of the names, so that a search does not depend on the file system. */
static bool add_directory(struct inputs *inputs, const char *top, bool takes_scenarios) {
    LIST_OF(struct directory) waiting = {0};
    bool is_good = true;
    *LIST_ADD(&waiting) = (struct directory){.has_scenarios = takes_scenarios};
    (void)snprintf(waiting.items[0].path, PATH_MAX, "%s", top);
    for (uint32_t next = 0; next < waiting.count; next++) {
        struct dirent **names = NULL;
        int count = scandir(waiting.items[next].path, &names, NULL, versionsort);
        for (int i = 0; i < count; i++) {
            const char *name = names[i]->d_name;
            struct directory below = {0};
            bool fits =
                snprintf(below.path, PATH_MAX, "%s/%s", waiting.items[next].path, name) < PATH_MAX;
            if (fits && (strcmp(name, "corpus") == 0 || strncmp(name, "shard-", 6) == 0))
                *LIST_ADD(&waiting) = below;
            else if (corpus_file_is_entry(name) ||
                     (waiting.items[next].has_scenarios && scenario_file_name_fits(name) &&
                      scenario_file_role(below.path) == YAML_SCENARIO))
                is_good &= add_file(inputs, below.path);
            free(names[i]);
        }
        free(names);
    }
    LIST_DEINIT(&waiting);
    return is_good;
}

static bool add_subdirectories(struct inputs *inputs, const char *top) {
    struct dirent **names = NULL;
    bool is_good = true;
    int count = scandir(top, &names, NULL, versionsort);
    for (int i = 0; i < count; i++) {
        char path[PATH_MAX];
        if (names[i]->d_name[0] != '.' &&
            snprintf(path, PATH_MAX, "%s/%s", top, names[i]->d_name) < PATH_MAX)
            is_good &= add_directory(inputs, path, true);
        free(names[i]);
    }
    free(names);
    return is_good;
}

static uint32_t count_of(const struct inputs *inputs) {
    return inputs->scenarios.count + inputs->entries.count;
}

bool inputs_add(struct inputs *inputs, const char *path) {
    DIR *directory = opendir(path);
    if (directory == NULL && errno == ENOTDIR)
        return add_file(inputs, path);
    if (directory == NULL) {
        (void)fprintf(stderr, "dunlin-sim: cannot read %s: %s\n", path, strerror(errno));
        return false;
    }
    closedir(directory);
    uint32_t before = count_of(inputs);
    if (!add_directory(inputs, path, true))
        return false;
    if (count_of(inputs) == before && !add_subdirectories(inputs, path))
        return false;
    if (count_of(inputs) > before)
        return true;
    (void)fprintf(stderr, "dunlin-sim: %s has neither scenarios (*.yaml) nor a corpus\n", path);
    return false;
}

void inputs_add_kept(struct inputs *inputs, const char *out) {
    (void)add_directory(inputs, out, false);
}

void inputs_deinit(struct inputs *inputs) {
    for (uint32_t i = 0; i < inputs->scenarios.count; i++)
        scenario_source_close(inputs->scenarios.items[i]);
    for (uint32_t i = 0; i < inputs->entries.count; i++)
        free(inputs->entries.items[i]);
    LIST_DEINIT(&inputs->scenarios);
    LIST_DEINIT(&inputs->entries);
}
