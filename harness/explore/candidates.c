#include "harness/explore/candidates.h"

#include "harness/explore/corpus_files.h"
#include "harness/explore/draft.h"
#include "server/yaml/config_reader.h"

#include <libgen.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

enum {
    MUTANTS_PER_TURN = 2,
    /* A given scenario runs as it is if it costs no more than this, or than this part of the work
     * so far. */
    GIVEN_COST = 80000,
    GIVEN_PART = 100,
    REFUSAL_COST = 200, /* of a turn that made no candidate */
};

struct candidates {
    struct inputs *inputs;
    struct corpus *corpus;
    struct prng prng;
    uint64_t spent[STREAMS]; /* work, divided by the share */
    uint64_t taken[STREAMS], work, storm_work, storm_percent;
    uint32_t damaged;
    LIST_OF(uint32_t) drawn; /* These are places in inputs->scenarios. */
    /* The parent whose turn it is. Its entry may leave the corpus meanwhile. */
    struct tree *parent, *donor;
    uint32_t mutants_left, sighting_count;
    struct sighting sightings[MARK_COUNT];
};

#define SHUFFLE(prng, list)                                                                        \
    for (uint32_t left = (list)->count; left > 1; left--) {                                        \
        uint32_t drawn = prng_below(prng, left);                                                   \
        void *last = (list)->items[left - 1];                                                      \
        (list)->items[left - 1] = (list)->items[drawn];                                            \
        (list)->items[drawn] = last;                                                               \
    }

static bool is_in_drawn_folder(const char *path) {
    char copy[PATH_MAX];
    (void)snprintf(copy, sizeof copy, "%s", path);
    return strcmp(basename(dirname(copy)), "drawn") == 0;
}

struct candidates *candidates_create(struct inputs *inputs, struct corpus *corpus, uint64_t seed,
                                     uint64_t shard, uint64_t storm_percent) {
    struct candidates *candidates = calloc(1, sizeof *candidates);
    CHECK(candidates != NULL);
    candidates->inputs = inputs;
    candidates->corpus = corpus;
    candidates->storm_percent = storm_percent;
    prng_init(&candidates->prng, seed, shard);
    SHUFFLE(&candidates->prng, &inputs->scenarios)
    SHUFFLE(&candidates->prng, &inputs->entries)
    for (uint32_t i = 0; i < inputs->scenarios.count; i++) {
        if (is_in_drawn_folder(scenario_source_path(inputs->scenarios.items[i])))
            *LIST_ADD(&candidates->drawn) = i;
    }
    return candidates;
}

void candidates_destroy(struct candidates *candidates) {
    tree_free(candidates->parent);
    tree_free(candidates->donor);
    LIST_DEINIT(&candidates->drawn);
    free(candidates);
}

uint32_t candidates_damaged(const struct candidates *candidates) {
    return candidates->damaged;
}

const char *stream_name(enum stream stream) {
    static const char *const NAMES[STREAMS] = {
        [STREAM_KEPT] = "kept",   [STREAM_GIVEN] = "given",     [STREAM_CUT_DOWN] = "cut_down",
        [STREAM_DENSE] = "dense", [STREAM_MUTANTS] = "mutants", [STREAM_STORMS] = "storms",
        [STREAM_DRAWN] = "drawn"};
    return NAMES[stream];
}

/* --- the streams ------------------------------------------------------------------------------ */

static bool finish(struct draft *draft, struct candidate *candidate) {
    bool is_made = draft_finish(draft, &candidate->text);
    tree_free(draft->tree);
    return is_made;
}

/* It gets the expectations of this program. Another shard may have removed the file by now. */
static bool next_kept(struct candidates *candidates, uint64_t turn, struct candidate *candidate) {
    struct config_problem problem = {0};
    struct buffer text = {0};
    candidate->path = candidates->inputs->entries.items[turn];
    bool is_whole = config_read_text(candidate->path, 1, &text, &problem) &&
                    corpus_text_is_whole(buffer_bytes(&text));
    struct tree *tree = is_whole ? tree_read(buffer_bytes(&text)) : NULL;
    buffer_deinit(&text);
    if (tree == NULL) {
        candidates->damaged += access(candidate->path, F_OK) == 0;
        return false;
    }
    struct draft draft = draft_begin(&candidates->prng, tree);
    return finish(&draft, candidate);
}

/* A case is made for seed 1, and its limits may hold for that seed alone. */
static bool is_case(const struct scenario *scenario) {
    return scenario->operation_count > 0 || scenario->seed_offset != 0;
}

/* A case gets seed 1 in the first round. Null when the draw fails. */
static struct scenario *draw_given(struct candidates *candidates, uint64_t turn,
                                   struct candidate *candidate, uint64_t *seed) {
    uint32_t count = candidates->inputs->scenarios.count;
    const struct scenario_source *source = candidates->inputs->scenarios.items[turn % count];
    struct buffer problem = {0};
    *seed = 2 + prng_below(&candidates->prng, 1000000);
    candidate->path = scenario_source_path(source);
    struct scenario *scenario = scenario_source_draw(source, *seed, &problem);
    if (scenario != NULL && is_case(scenario) && turn < count) {
        scenario_destroy(scenario);
        *seed = 1;
        scenario = scenario_source_draw(source, *seed, &problem);
    }
    buffer_deinit(&problem);
    return scenario;
}

/* In events, roughly. */
static uint64_t estimate_cost(const struct scenario *scenario) {
    enum { PER_OPERATION = 40, PER_NODE_SECOND = 40, BYTES_PER_EVENT = 100 };
    uint64_t milliseconds = scenario->duration.nanoseconds / MILLISECOND;
    uint64_t operations = scenario->operation_count, bytes = 0;
    for (uint32_t i = 0; scenario->operation_count == 0 && i < scenario->group_count; i++) {
        const struct client_group *group = &scenario->groups[i];
        uint64_t pause = distribution_least(&group->think_time) + MILLISECOND;
        uint64_t rate = group->rate_millis > 0 ? group->rate_millis : 1000 * SECOND / pause;
        uint64_t own = group->count * rate * milliseconds / 1000000;
        operations += own;
        bytes += own * group->value_size.high;
    }
    return operations * PER_OPERATION + bytes / BYTES_PER_EVENT +
           scenario->cluster.node_count * milliseconds / 1000 * PER_NODE_SECOND;
}

static bool take_as_given(struct candidates *candidates, uint64_t turn, uint64_t cost_max,
                          struct candidate *candidate) {
    uint64_t seed;
    struct scenario *scenario = draw_given(candidates, turn, candidate, &seed);
    bool is_run = scenario != NULL && estimate_cost(scenario) <= cost_max &&
                  (seed == 1 || !is_case(scenario));
    if (is_run) {
        struct tree *tree = tree_read_scenario(buffer_bytes(&scenario->text));
        tree_set_number(tree, "seed_offset", scenario->seed_offset + seed - 1);
        tree_write(tree, &candidate->text);
        tree_free(tree);
    }
    scenario_destroy(scenario);
    return is_run;
}

static bool next_given(struct candidates *candidates, uint64_t turn, struct candidate *candidate) {
    return take_as_given(candidates, turn, GIVEN_COST + candidates->work / GIVEN_PART, candidate);
}

static bool next_drawn(struct candidates *candidates, uint64_t turn, struct candidate *candidate) {
    uint64_t rounds = turn / candidates->drawn.count;
    uint32_t place = candidates->drawn.items[turn % candidates->drawn.count];
    return take_as_given(candidates, rounds * candidates->inputs->scenarios.count + place,
                         UINT64_MAX, candidate);
}

static bool next_cut_down(struct candidates *candidates, uint64_t turn,
                          struct candidate *candidate) {
    uint64_t seed;
    struct scenario *scenario = draw_given(candidates, turn, candidate, &seed);
    if (scenario == NULL)
        return false;
    struct draft draft = draft_of_scenario(&candidates->prng, scenario, seed);
    scenario_destroy(scenario);
    draft_add_flow(&draft);
    draft_add_ending(&draft);
    return finish(&draft, candidate);
}

static bool next_dense(struct candidates *candidates, uint64_t turn, struct candidate *candidate) {
    struct draft draft = draft_begin(&candidates->prng, NULL);
    (void)turn;
    draft_dense(&draft);
    return finish(&draft, candidate);
}

static bool next_storm(struct candidates *candidates, uint64_t turn, struct candidate *candidate) {
    (void)turn;
    candidate->choices = storm_draw(&candidates->prng, &candidate->text);
    return true;
}

static void begin_turn(struct candidates *candidates) {
    const struct corpus_entry *entry = corpus_choose(candidates->corpus, &candidates->prng);
    tree_free(candidates->donor);
    candidates->donor = candidates->parent;
    candidates->parent = tree_read(buffer_bytes(&entry->text));
    candidates->sighting_count = entry->sighting_count;
    memcpy(candidates->sightings, entry->sightings,
           entry->sighting_count * sizeof *entry->sightings);
    candidates->mutants_left = MUTANTS_PER_TURN;
}

static bool next_mutant(struct candidates *candidates, uint64_t turn, struct candidate *candidate) {
    (void)turn;
    while (candidates->mutants_left == 0 || candidates->donor == NULL)
        begin_turn(candidates);
    candidates->mutants_left--;
    struct draft draft = draft_begin(&candidates->prng, tree_copy(candidates->parent));
    draft.sightings = candidates->sightings;
    draft.sighting_count = candidates->sighting_count;
    draft_mutate(&draft, candidates->donor);
    return finish(&draft, candidate);
}

/* --- shares ----------------------------------------------------------------------------------- */

/* Of the work that the storms leave. 0: the stream has nothing. */
static uint64_t share_of(const struct candidates *candidates, enum stream stream) {
    uint64_t taken = candidates->taken[stream], files = candidates->inputs->scenarios.count;
    switch (stream) {
    case STREAM_KEPT:
        return taken < candidates->inputs->entries.count ? 32 : 0;
    case STREAM_GIVEN:
        return files == 0 ? 0 : 6;
    case STREAM_DRAWN:
        return candidates->drawn.count == 0 ? 0 : 31;
    case STREAM_CUT_DOWN:
        return files == 0 ? 0 : taken < files ? 3 : 1;
    case STREAM_DENSE:
        return 6;
    case STREAM_MUTANTS:
        return corpus_size(candidates->corpus) > 0 ? 4 : 0;
    case STREAM_STORMS:
    case STREAMS:
        break;
    }
    return 0;
}

void candidates_charge(struct candidates *candidates, const struct candidate *candidate,
                       uint64_t cost) {
    uint64_t share = share_of(candidates, candidate->stream);
    candidates->work += cost;
    candidates->storm_work += candidate->stream == STREAM_STORMS ? cost : 0;
    candidates->spent[candidate->stream] += share == 0 ? 0 : 32 * cost / share;
}

static enum stream furthest_behind(const struct candidates *candidates) {
    if (candidates->storm_percent == 100 ||
        100 * candidates->storm_work < candidates->storm_percent * candidates->work)
        return STREAM_STORMS;
    enum stream behind = STREAM_DENSE;
    for (enum stream stream = STREAMS; stream-- > 0;) {
        if (share_of(candidates, stream) > 0 &&
            candidates->spent[stream] <= candidates->spent[behind])
            behind = stream;
    }
    return behind;
}

void candidates_next(struct candidates *candidates, struct candidate *candidate) {
    static bool (*const NEXT[STREAMS])(struct candidates *, uint64_t, struct candidate *) = {
        [STREAM_KEPT] = next_kept,         [STREAM_GIVEN] = next_given,
        [STREAM_CUT_DOWN] = next_cut_down, [STREAM_DENSE] = next_dense,
        [STREAM_MUTANTS] = next_mutant,    [STREAM_STORMS] = next_storm,
        [STREAM_DRAWN] = next_drawn};
    for (;;) {
        enum stream behind = furthest_behind(candidates);
        buffer_clear(&candidate->text);
        candidate->stream = behind;
        candidate->path = NULL;
        if (NEXT[behind](candidates, candidates->taken[behind]++, candidate))
            return;
        candidates_charge(candidates, candidate, REFUSAL_COST);
    }
}
