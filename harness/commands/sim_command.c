#include "harness/commands/sim_command.h"

#include "engine/base/text.h"
#include "harness/scenario/scenario_source.h"

#include <sched.h>
#include <signal.h>
#include <stdio.h>

enum { SHARDS_MAX = 100000 };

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

const char *command_parse_jobs(const char *text, uint64_t *jobs) {
    bool is_good = command_parse_number(text, jobs) && *jobs > 0 && *jobs <= COMMAND_JOBS_MAX;
    return is_good ? NULL : "--jobs takes a number from 1 to 256";
}

const char *command_parse_shard(const char *text, uint64_t *shard, uint64_t *shards) {
    const char *slash = strchr(text, '/');
    bool is_good = slash != NULL && text_parse_u64(bytes_of(text, (size_t)(slash - text)), shard) &&
                   command_parse_number(slash + 1, shards) && *shard >= 1 && *shard <= *shards &&
                   *shards <= SHARDS_MAX;
    return is_good ? NULL : "--shard takes a shard and their number, for instance 1/8 to 8/8";
}

uint64_t command_count_processors(void) {
    cpu_set_t set;
    int count = sched_getaffinity(0, sizeof set, &set) == 0 ? CPU_COUNT(&set) : 1;
    return count < COMMAND_JOBS_MAX ? (uint64_t)count : COMMAND_JOBS_MAX;
}

int command_worse_exit(int left, int right) {
    /* A program that fails says nothing about the rest; a violated property weighs more than
     * slowness. */
    static const int WEIGHTS[] = {
        [EXIT_PASSED] = 0,        [EXIT_CUT_SHORT] = 1,       [EXIT_OUT_OF_DATE] = 2,
        [EXIT_NOT_CONVERGED] = 3, [EXIT_PROPERTY_FAILED] = 4, [EXIT_PROGRAM_FAILED] = 5,
        [EXIT_USAGE] = 6};
    return WEIGHTS[left] >= WEIGHTS[right] ? left : right;
}

int command_end(int code, int ended_by) {
    if (ended_by == 0)
        return code;
    /* The caller sees how it ended: a shell stops its loop, too. The first process of a container
     * survives its own signal. */
    signal(ended_by, SIG_DFL);
    raise(ended_by);
    return 128 + ended_by;
}

struct scenario *command_load_scenario(const char *path, uint64_t seed) {
    struct buffer problem = {0};
    struct scenario *scenario = scenario_load(path, seed, &problem);
    if (scenario == NULL)
        fprintf(stderr, "%.*s\n", (int)problem.size, (const char *)problem.data);
    buffer_deinit(&problem);
    return scenario;
}
