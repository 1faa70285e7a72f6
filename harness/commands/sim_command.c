#include "harness/commands/sim_command.h"

#include "engine/base/text.h"
#include "harness/sweep/failure_folder.h"
#include "harness/sweep/known_files.h"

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
    if (strcmp(value->name, "seeds") == 0 && seeds->last > 1 && strchr(value->text, '.') == NULL)
        fprintf(stderr,
                "dunlin-sim: --seeds %s runs only that seed. For %s seeds, write "
                "--seeds 1..%s\n",
                value->text, value->text, value->text);
    return value->why->size == 0;
}

struct option_row command_seeds_option(const char *form, struct seed_range *seeds,
                                       const char *help) {
    return option_call(form, take_seeds, seeds, help);
}

static bool take_seed(const struct option_value *value) {
    struct seed_range *seed = value->to;
    seed->are_given = true;
    return text_parse_u64(bytes_of_text(value->text), &seed->first) ||
           option_wants(value, "a number");
}

struct option_row command_seed_option(struct seed_range *seed) {
    return option_call("-s, --seed N", take_seed, seed,
                       "the seed (default: that of a failure's folder, or else 1)");
}

static bool take_known(const struct option_value *value) {
    return known_files_add(value->to, value->text, value->why);
}

struct option_row command_known_option(struct known_failures *known) {
    return option_repeatable(option_call(
        "--known PATH", take_known, known,
        "report these failures, but fail only for others: a list of known failures, "
        "a failing scenario, a failure's folder, or a folder of such. May be repeated"));
}

static bool take_override(const struct option_value *value) {
    struct scenario_overrides *overrides = value->to;
    const char *sign = strchr(value->text, '=');
    if (sign == NULL || sign == value->text || sign[1] == 0)
        return option_wants(value, "a key and a value, for instance cluster.nodes=6");
    *LIST_ADD(overrides) = value->text;
    return true;
}

struct option_row command_set_option(struct scenario_overrides *overrides) {
    return option_repeatable(option_call(
        "--set KEY=VALUE", take_override, overrides,
        "in place of the file's value, for instance clients.web.rate=500. May be repeated"));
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

struct scenario *command_load_failure(const char *path, const struct scenario_overrides *overrides,
                                      struct seed_range *seed) {
    struct buffer problem = {0};
    struct scenario *scenario = NULL;
    uint64_t failing;
    struct scenario_source *source = failure_folder_open(path, overrides, &failing, &problem);
    if (source != NULL) {
        struct release_stamp made_by = release_stamp_find(scenario_source_text(source));
        command_note_release(&made_by);
        seed->first = seed->are_given ? seed->first : failing;
        scenario = scenario_source_draw(source, seed->first, &problem);
    }
    if (scenario == NULL)
        fprintf(stderr, "%.*s\n", (int)problem.size, (const char *)problem.data);
    scenario_source_close(source);
    buffer_deinit(&problem);
    return scenario;
}

void command_note_release(const struct release_stamp *made_by) {
    struct buffer notice = {0};
    release_stamp_append_notice(made_by, &notice);
    if (notice.size > 0)
        fwrite(notice.data, 1, notice.size, stderr);
    buffer_deinit(&notice);
}
