#include "harness/sweep/moved_scenario.h"

#include "harness/scenario/scenario_programs.h"

#include <limits.h>
#include <stdlib.h>

/* A path below the file's directory stays relative. */
static void set_directory(const struct scenario *scenario, const struct scenario_program *program,
                          const char *out, struct tree *group) {
    char from[PATH_MAX], to[PATH_MAX];
    struct buffer path = {0};
    scenario_program_directory(scenario, program, &path);
    if (realpath((const char *)path.data, to) != NULL && realpath(out, from) != NULL) {
        size_t size = (size_t)(strrchr(from, '/') - from);
        bool is_below = strncmp(from, to, size) == 0 && (to[size] == '/' || to[size] == 0);
        tree_set(group, "directory", !is_below ? to : to[size] == 0 ? NULL : to + size + 1);
    }
    buffer_deinit(&path);
}

struct tree *moved_scenario_make(const struct scenario *scenario, const char *out) {
    struct tree *tree = tree_read_scenario(buffer_bytes(&scenario->text));
    for (uint32_t i = 0; i < scenario->group_count; i++) {
        const struct scenario_program *program = &scenario->groups[i].program;
        if (program->words != NULL)
            set_directory(scenario, program, out,
                          program->runs_last ? tree_find(tree, "expect")
                                             : tree_find(tree, "clients")->children[i]);
    }
    return tree;
}
