#include "harness/sweep/sweep.h"

#include "engine/base/hash.h"
#include "harness/faults/schedule.h"
#include "harness/scenario/scenario_files.h"
#include "harness/scenario/scenario_memory.h"
#include "server/memory/machine_memory.h"
#include "server/text/quoting.h"
#include "server/yaml/config_problem.h"

#include <stdio.h>
#include <stdlib.h>

void bad_files_add(struct bad_files *files, const char *path, struct bytes problem) {
    for (uint32_t i = 0; i < files->count; i++) {
        if (strcmp(files->items[i].path, path) == 0)
            return;
    }
    struct bad_file file = {strdup(path), strndup((const char *)problem.data, problem.size)};
    CHECK(file.path != NULL && file.problem != NULL);
    fprintf(stderr, "%s\n", file.problem);
    *LIST_ADD(files) = file;
}

void bad_files_deinit(struct bad_files *files) {
    for (uint32_t i = 0; i < files->count; i++) {
        free(files->items[i].path);
        free(files->items[i].problem);
    }
    LIST_DEINIT(files);
}

static const struct scenario_source *find_name(const struct sweep *sweep, const char *name) {
    for (uint32_t i = 0; i < sweep->sources.count; i++) {
        if (strcmp(scenario_source_name(sweep->sources.items[i]), name) == 0)
            return sweep->sources.items[i];
    }
    return NULL;
}

/* Reports, and what failed runs leave, are called after the scenario. */
static bool is_alone(const struct sweep *sweep, const struct scenario_source *source,
                     struct buffer *problem) {
    const struct scenario_source *other = find_name(sweep, scenario_source_name(source));
    if (other == NULL)
        return true;
    const char *path = scenario_source_path(source), *other_path = scenario_source_path(other);
    if (strcmp(path, other_path) == 0)
        append_format(problem, "dunlin-sim: %s is given twice", path);
    else
        append_format(problem, "dunlin-sim: %s and %s are both called %s: give one another name",
                      other_path, path, scenario_source_name(source));
    return false;
}

/* Faults that silently end early would let a run pass that was never tried. One seed stands for
 * all. */
static bool has_whole_faults(const struct scenario_source *source, struct buffer *problem) {
    struct scenario *scenario = scenario_source_draw(source, 1, problem);
    struct schedule schedule = {0};
    struct config_problem found = {0};
    struct prng prng;
    CHECK(scenario != NULL); /* the source has drawn this seed before */
    prng_init(&prng, 1, 1);
    schedule_make(&schedule, scenario, &prng);
    if (schedule.cut_short != NULL) {
        char key[32] = "faults";
        if (!scenario_source_has_choices(source))
            snprintf(key, sizeof key, "faults[%td]", schedule.cut_short - scenario->faults);
        config_refuse(&found, scenario_source_text(source), key,
                      "a run has room for %d periods of a flap, %d faults of a random, and %d "
                      "beginnings and ends in all: write a longer period or every, or fewer faults",
                      SCHEDULE_FLAPS_MAX, SCHEDULE_DRAWS_MAX, SCHEDULE_ACTIONS_MAX);
        config_problem_append(&found, scenario_source_path(source), problem);
    }
    schedule_deinit(&schedule);
    scenario_destroy(scenario);
    return !found.found;
}

static void open_file(struct sweep *sweep, const char *path) {
    struct buffer problem = {0};
    struct scenario_source *source = scenario_source_open_with(path, &sweep->overrides, &problem);
    if (source != NULL && scenario_source_prove(source, &problem) &&
        has_whole_faults(source, &problem) && is_alone(sweep, source, &problem)) {
        *LIST_ADD(&sweep->sources) = source;
    } else {
        bad_files_add(&sweep->bad_files, path, buffer_bytes(&problem));
        scenario_source_close(source);
    }
    buffer_deinit(&problem);
}

bool sweep_open(struct sweep *sweep, char *const *paths, int count) {
    struct scenario_files files = {0};
    for (int i = 0; i < count && files.paths.count <= SWEEP_FILES_MAX; i++) {
        struct buffer problem = {0};
        if (scenario_files_add(&files, paths[i], &problem) && files.paths.count > SWEEP_FILES_MAX)
            append_format(&problem, "dunlin-sim: more than %d files", SWEEP_FILES_MAX);
        if (problem.size > 0)
            bad_files_add(&sweep->bad_files, paths[i], buffer_bytes(&problem));
        buffer_deinit(&problem);
    }
    for (uint32_t i = 0; i < files.paths.count && files.paths.count <= SWEEP_FILES_MAX; i++)
        open_file(sweep, files.paths.items[i]);
    scenario_files_deinit(&files);
    return sweep->bad_files.count == 0;
}

void sweep_close(struct sweep *sweep) {
    bad_files_deinit(&sweep->bad_files);
    for (uint32_t i = 0; i < sweep->sources.count; i++)
        scenario_source_close(sweep->sources.items[i]);
    LIST_DEINIT(&sweep->sources);
    LIST_DEINIT(&sweep->overrides);
}

uint64_t sweep_jobs_that_fit(const struct sweep *sweep, uint64_t wanted) {
    uint64_t memory = machine_memory();
    for (uint32_t i = 0; wanted > 1 && i < sweep->sources.count; i++) {
        struct buffer problem = {0};
        struct scenario *scenario = scenario_source_draw(sweep->sources.items[i], 1, &problem);
        CHECK(scenario != NULL); /* the source has drawn this seed before */
        wanted = scenario_jobs_that_fit(scenario, memory, wanted);
        scenario_destroy(scenario);
    }
    return wanted;
}

/* The first scenario that the shard runs on this seed. */
static uint64_t first_source(const struct sweep *sweep, uint64_t seed) {
    uint64_t shift = (seed - sweep->first_seed) % sweep->shards;
    return (sweep->shard - 1 + sweep->shards - shift) % sweep->shards;
}

bool sweep_next(const struct sweep *sweep, struct sweep_run *run) {
    uint64_t seed = run->is_one ? run->seed : sweep->first_seed;
    uint64_t source = run->is_one ? run->source + sweep->shards : first_source(sweep, seed);
    while (source >= sweep->sources.count) {
        if (seed == sweep->last_seed)
            return false;
        seed++;
        source = first_source(sweep, seed);
    }
    *run = (struct sweep_run){.is_one = true, .seed = seed, .source = (uint32_t)source};
    return true;
}

uint64_t sweep_seed(const struct sweep *sweep, const struct sweep_run *run) {
    uint64_t seed = run->seed;
    if (sweep->uses_failing_seeds)
        (void)scenario_source_failing_seed(sweep->sources.items[run->source], &seed);
    return seed;
}

uint64_t sweep_size(const struct sweep *sweep) {
    uint64_t size = 0, seeds = sweep->last_seed - sweep->first_seed + 1;
    for (uint64_t i = 0; i < seeds; i++) {
        uint64_t first = first_source(sweep, sweep->first_seed + i);
        if (first < sweep->sources.count)
            size += (sweep->sources.count - 1 - first) / sweep->shards + 1;
    }
    return size;
}

uint64_t sweep_digest(const struct sweep *sweep) {
    uint64_t digest = hash_mix(sweep->first_seed, sweep->last_seed);
    digest = hash_mix(digest, sweep->shards);
    for (uint32_t i = 0; i < sweep->sources.count; i++)
        digest = hash_mix(digest, scenario_source_digest(sweep->sources.items[i]));
    return digest;
}
