#include "harness/commands/sim_command.h"

#include "engine/base/text.h"
#include "harness/scenario/scenario_source.h"

#include <stdio.h>

enum { SHARDS_MAX = 100000 };

/* Two numbers with `between` between them. */
static bool parse_pair(const char *text, const char *between, uint64_t *left, uint64_t *right) {
    const char *middle = strstr(text, between);
    return middle != NULL && text_parse_u64(bytes_of(text, (size_t)(middle - text)), left) &&
           text_parse_u64(bytes_of_text(middle + strlen(between)), right);
}

static bool take_seeds(const struct option_value *value) {
    struct seed_range *seeds = value->to;
    seeds->are_given = true;
    if (text_parse_u64(bytes_of_text(value->text), &seeds->first))
        seeds->last = seeds->first;
    else if (!parse_pair(value->text, "..", &seeds->first, &seeds->last))
        text_append(value->why, "--seed takes a number, and --seeds a range, for instance 1..200");
    else if (seeds->first > seeds->last)
        text_append(value->why, "--seeds: the range ends before it begins");
    return value->why->size == 0;
}

struct option_row command_seeds_option(const char *form, struct seed_range *seeds,
                                       const char *help) {
    return option_call(form, take_seeds, seeds, help);
}

struct option_row command_jobs_option(uint64_t *jobs) {
    return option_number("-j, --jobs J", jobs, 1, JOBS_MAX,
                         "so many runs at once (default: the processors)");
}

static bool take_shard(const struct option_value *value) {
    struct shard_choice *shard = value->to;
    return (parse_pair(value->text, "/", &shard->number, &shard->of) && shard->number >= 1 &&
            shard->number <= shard->of && shard->of <= SHARDS_MAX) ||
           option_wants(value, "a shard and their number, for instance 1/8 to 8/8");
}

struct option_row command_shard_option(struct shard_choice *shard, const char *help) {
    return option_call("--shard I/N", take_shard, shard, help);
}

struct scenario *command_load_scenario(const char *path, uint64_t seed) {
    struct buffer problem = {0};
    struct scenario *scenario = scenario_load(path, seed, &problem);
    if (scenario == NULL)
        fprintf(stderr, "%.*s\n", (int)problem.size, (const char *)problem.data);
    buffer_deinit(&problem);
    return scenario;
}
