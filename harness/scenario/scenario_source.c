#include "harness/scenario/scenario_source.h"

#include "engine/base/hash.h"
#include "engine/base/text.h"
#include "harness/scenario/choices/scenario_choices.h"
#include "harness/scenario/scenario_doubts.h"
#include "harness/scenario/scenario_errors.h"
#include "harness/scenario/scenario_file.h"
#include "harness/scenario/scenario_memory.h"
#include "harness/scenario/scenario_programs.h"
#include "server/memory/machine_memory.h"
#include "server/text/quoting.h"
#include "server/yaml/config_reader.h"

#include <ctype.h>
#include <stdlib.h>

enum { ATTEMPTS_MAX = 1000, PROOFS_MAX = 20000 };
/* Large draws that fail are given up sooner, so that a refusal comes at once. */
enum { LARGE_DRAW_STEPS = 2000, WASTED_STEPS_MAX = 200000 };

struct scenario_source {
    char *path, *name;
    const char *node_file; /* replaces the cluster; or null */
    struct scenario_overrides overrides; /* borrowed */
    struct buffer text, override_words;
    uint64_t digest;
    struct scenario_choices *choices; /* null: a plain file */
};

static struct scenario *read_plain(const struct scenario_source *source, struct bytes plain,
                                   struct config_problem *problem) {
    if (source->overrides.count == 0)
        return scenario_read_with_app(plain, source->path, source->node_file, problem);
    struct buffer changed = {0};
    struct scenario *scenario = NULL;
    if (scenario_overrides_apply(&source->overrides, plain, &changed, problem))
        scenario = scenario_read_with_app(buffer_bytes(&changed), source->path, source->node_file,
                                          problem);
    buffer_deinit(&changed);
    return scenario;
}

/* Nobody has seen the lines of a file with overrides. */
static void append_errors(const struct scenario_source *source, struct config_problem *found,
                          struct buffer *to) {
    struct buffer clean = {0};
    bool is_misspelt = source->overrides.count > 0 && source->choices == NULL &&
                       !scenario_file_clean(buffer_bytes(&source->text), &clean);
    buffer_deinit(&clean);
    if (source->overrides.count == 0 || is_misspelt)
        scenario_errors_append(buffer_bytes(&source->text), source->path, source->node_file, found,
                               to);
    else
        append_format(to, "%s with%s: %s%s%s", source->path, scenario_source_overrides(source),
                      found->key, found->key[0] != 0 ? ": " : "", found->why);
}

/* One attempt at one seed. */
static struct scenario *try_draw(const struct scenario_source *source, struct choice_draw draw,
                                 uint32_t *wasted, struct config_problem *problem) {
    struct buffer plain = {0};
    struct scenario *scenario = NULL;
    uint32_t steps = 0;
    draw.steps = &steps;
    if (scenario_choices_draw(source->choices, &draw, &plain, problem)) {
        scenario = read_plain(source, buffer_bytes(&plain), problem);
        if (scenario == NULL)
            problem->line = scenario_choices_line_of(source->choices, &draw, problem->key);
    }
    *wasted += scenario == NULL && steps > LARGE_DRAW_STEPS ? steps : 0;
    buffer_deinit(&plain);
    return scenario;
}

/* The machine is asked only where it matters, since sweeps draw many small scenarios. */
static bool fits_machine(const struct scenario *scenario, struct config_problem *problem) {
    bool preloads =
        scenario->world.free_until.nanoseconds != 0 || scenario_has_stored_keys(scenario);
    return (scenario->cluster.node_count <= SCENARIO_NODES_FEW && !preloads) ||
           scenario_fits_memory(scenario, machine_memory(), problem);
}

struct scenario *scenario_source_draw(const struct scenario_source *source, uint64_t seed,
                                      struct buffer *problem) {
    struct config_problem found = {0};
    struct scenario *scenario = NULL;
    if (source->choices == NULL)
        scenario = read_plain(source, buffer_bytes(&source->text), &found);
    for (uint32_t i = 0, wasted = 0; source->choices != NULL && scenario == NULL &&
                                     i < ATTEMPTS_MAX && wasted < WASTED_STEPS_MAX;
         i++) {
        struct choice_draw draw = {.seed = seed, .attempt = i};
        found.found = false;
        scenario = try_draw(source, draw, &wasted, &found);
    }
    /* Only now, so that a seed draws the same on every machine. */
    if (scenario != NULL && fits_machine(scenario, &found) &&
        scenario_programs_are_allowed(scenario, &found))
        return scenario;
    scenario_destroy(scenario);
    append_errors(source, &found, problem);
    return NULL;
}

bool scenario_source_prove(const struct scenario_source *source, struct buffer *problem) {
    if (source->choices == NULL)
        return true;
    struct choice_proofs *proofs = choice_proofs_create(source->choices);
    struct config_problem found = {0};
    for (uint32_t i = 0, wasted = 0;
         i < PROOFS_MAX && wasted < WASTED_STEPS_MAX && !choice_proofs_are_whole(proofs); i++) {
        struct choice_draw draw = {.seed = i, .proofs = proofs};
        found.found = false;
        struct scenario *scenario = try_draw(source, draw, &wasted, &found);
        bool is_good = scenario != NULL && scenario_programs_are_allowed(scenario, &found);
        choice_proofs_settle(proofs, is_good, &found);
        scenario_destroy(scenario);
    }
    bool whole = choice_proofs_are_whole(proofs);
    if (!whole) {
        choice_proofs_describe(proofs, &found);
        config_problem_append(&found, source->path, problem);
    }
    choice_proofs_destroy(proofs);
    return whole;
}

struct scenario_source *scenario_source_of_bytes(struct bytes text, const char *path,
                                                 struct buffer *problem) {
    return scenario_source_on(text, path, NULL, NULL, problem);
}

/* The variants of one file mostly have the same doubts, which are told once. */
static bool is_repetition(const struct scenario_source *source, struct bytes doubts) {
    static uint64_t last;
    uint64_t before = last;
    last = hash_mix(hash64(bytes_of_text(source->path)), hash64(doubts));
    return source->overrides.count > 0 && last == before;
}

/* What only some seeds draw is no mistake of the file. */
static void print_doubts(const struct scenario_source *source, const struct scenario *first) {
    enum { SEEDS = 16 };
    struct buffer doubts = {0}, problem = {0};
    scenario_append_doubts(first, &doubts);
    for (uint64_t seed = 2; source->choices != NULL && doubts.size > 0 && seed <= SEEDS; seed++) {
        struct scenario *other = scenario_source_draw(source, seed, &problem);
        if (other != NULL)
            scenario_keep_common_doubts(other, &doubts);
        scenario_destroy(other);
    }
    if (doubts.size > 0 && !is_repetition(source, buffer_bytes(&doubts)))
        config_print_warnings("dunlin-sim", source->path, buffer_bytes(&doubts));
    buffer_deinit(&doubts);
    buffer_deinit(&problem);
}

struct scenario_source *scenario_source_on(struct bytes text, const char *path,
                                           const char *node_file,
                                           const struct scenario_overrides *overrides,
                                           struct buffer *problem) {
    struct scenario_source *source = calloc(1, sizeof *source);
    struct config_problem found = {0};
    CHECK(source != NULL);
    source->node_file = node_file;
    if (overrides != NULL && overrides->count > 0) {
        source->overrides = *overrides;
        scenario_overrides_append(overrides, &source->override_words);
        buffer_put_u8(&source->override_words, 0);
    }
    source->path = strdup(path);
    CHECK(source->path != NULL);
    buffer_append(&source->text, text);
    source->choices = scenario_choices_read(text, &found);
    struct scenario *first = NULL;
    if (found.found)
        config_problem_append(&found, path, problem);
    else
        first = scenario_source_draw(source, 1, problem);
    if (first != NULL) {
        config_print_warnings("dunlin-sim", path, buffer_bytes(&first->warnings));
        print_doubts(source, first);
        source->digest = hash_mix(hash64(text), hash64(buffer_bytes(&first->text)));
        source->name = strdup(first->name);
        CHECK(source->name != NULL);
        scenario_destroy(first);
        return source;
    }
    scenario_source_close(source);
    return NULL;
}

struct scenario_source *scenario_source_open(const char *path, struct buffer *problem) {
    return scenario_source_open_with(path, NULL, problem);
}

struct scenario_source *scenario_source_open_with(const char *path,
                                                  const struct scenario_overrides *overrides,
                                                  struct buffer *problem) {
    struct buffer text = {0};
    struct config_problem found = {0};
    struct scenario_source *source = NULL;
    if (config_read_text(path, SCENARIO_MEBIBYTES_MAX, &text, &found))
        source = scenario_source_on(buffer_bytes(&text), path, NULL, overrides, problem);
    else
        config_problem_append(&found, path, problem);
    buffer_deinit(&text);
    return source;
}

void scenario_source_close(struct scenario_source *source) {
    if (source == NULL)
        return;
    scenario_choices_destroy(source->choices);
    buffer_deinit(&source->text);
    buffer_deinit(&source->override_words);
    free(source->path);
    free(source->name);
    free(source);
}

const char *scenario_source_path(const struct scenario_source *source) {
    return source->path;
}

const char *scenario_source_overrides(const struct scenario_source *source) {
    return (const char *)source->override_words.data;
}

const char *scenario_source_name(const struct scenario_source *source) {
    return source->name;
}

struct bytes scenario_source_text(const struct scenario_source *source) {
    return buffer_bytes(&source->text);
}

struct bytes scenario_source_comment(const struct scenario_source *source, const char *label) {
    struct bytes found = bytes_of_text("");
    for (struct reader left = reader_of(buffer_bytes(&source->text)); left.left > 0;) {
        const uint8_t *end = memchr(left.data, '\n', left.left);
        struct bytes line = reader_take(&left, end ? (size_t)(end - left.data) + 1 : left.left);
        if (bytes_start_with(line, bytes_of_text(label)))
            found = bytes_slice(line, strlen(label), line.size - strlen(label));
    }
    while (found.size > 0 && isspace(found.data[found.size - 1]))
        found.size--;
    return found;
}

bool scenario_source_failing_seed(const struct scenario_source *source, uint64_t *seed) {
    uint64_t named;
    if (!text_parse_u64(scenario_source_comment(source, SCENARIO_SEED_COMMENT), &named))
        return false;
    *seed = named;
    return true;
}

uint64_t scenario_source_digest(const struct scenario_source *source) {
    return source->digest;
}

bool scenario_source_has_choices(const struct scenario_source *source) {
    return source->choices != NULL;
}

struct scenario *scenario_load(const char *path, uint64_t seed, struct buffer *problem) {
    struct scenario_source *source = scenario_source_open(path, problem);
    struct scenario *scenario = NULL;
    if (source != NULL)
        scenario = scenario_source_draw(source, seed, problem);
    scenario_source_close(source);
    return scenario;
}
