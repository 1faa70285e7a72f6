#include "harness/commands/sim_command.h"

#include "engine/base/text.h"
#include "harness/scenario/scenario_source.h"

#include <stdio.h>

bool command_parse_number(const char *text, uint64_t *number) {
    return text_parse_u64(bytes_of_text(text), number);
}

const char *command_parse_seeds(const char *text, uint64_t *first, uint64_t *last) {
    const char *dots = strstr(text, "..");
    size_t size = dots == NULL ? strlen(text) : (size_t)(dots - text);
    if (!text_parse_u64(bytes_of(text, size), first) ||
        !command_parse_number(dots == NULL ? text : dots + 2, last))
        return "--seed takes a number, and --seeds a range, for instance 1..200";
    return *first > *last ? "--seeds: the range ends before it begins" : NULL;
}

struct scenario *command_load_scenario(const char *path, uint64_t seed) {
    struct buffer problem = {0};
    struct scenario *scenario = scenario_load(path, seed, &problem);
    if (scenario == NULL)
        fprintf(stderr, "%.*s\n", (int)problem.size, (const char *)problem.data);
    buffer_deinit(&problem);
    return scenario;
}
