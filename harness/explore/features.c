#include "harness/explore/features.h"

#include "engine/base/hash.h"
#include "harness/faults/schedule.h"
#include "harness/run/coverage.h"
#include "harness/shrink/timeline.h"

#include <sys/mman.h>

/* A fault so soon after a mark may meet the work that the mark began. */
#define SOON_AFTER (5 * MILLISECOND)

static void add(struct features *features, enum feature_family family, uint64_t what,
                uint64_t how) {
    if (features->count < FEATURES_MAX)
        features->items[features->count++] =
            family * FEATURE_SLOTS_PER_FAMILY +
            (uint32_t)(hash_mix(what, how) % FEATURE_SLOTS_PER_FAMILY);
}

static uint32_t bucket_of(uint64_t count) {
    return count < 2 ? 0 : count < 4 ? 1 : count < 16 ? 2 : 3;
}

/* What decides which oracles judge a run, and which copies count. */
static uint64_t kind_of_quorum(const struct scenario *scenario) {
    const struct keyspace_config *keyspace = &scenario->cluster.keyspaces[0];
    if (keyspace->centres.count > 0)
        return 16 + 4 * (uint64_t)keyspace->r_place + (uint64_t)keyspace->w_place;
    if (!keyspace->sloppy && keyspace->r + keyspace->w > keyspace->n)
        return 8 + 2 * (uint64_t)keyspace->strict + (keyspace->w == 1);
    return 4 * (uint64_t)keyspace->sloppy + (keyspace->n == 1 ? 2 : keyspace->w == 1);
}

static void add_counts(struct features *features, const struct run *run,
                       const struct run_result *result) {
    const struct coverage *coverage = run_coverage(run);
    for (uint32_t mark = 0; mark < MARK_COUNT; mark++) {
        if (coverage->counts[mark] == 0)
            continue;
        add(features, FEATURE_COUNTS, mark, bucket_of(coverage->counts[mark]));
        add(features, FEATURE_SETTINGS, mark, kind_of_quorum(run_scenario(run)));
    }
    for (uint32_t figure = 0; figure < FIGURE_COUNT; figure++) {
        if (result->figures[figure] > 0)
            add(features, FEATURE_COUNTS, MARK_COUNT + figure, bucket_of(result->figures[figure]));
    }
}

static uint64_t relation(const struct performed_action *action, const struct sighting *sighting) {
    return 2 * (uint64_t)action->kind + (action->nodes >> sighting->node & 1);
}

static void add_pairs(struct features *features) {
    uint32_t next = 0;
    for (uint32_t i = 0; i < features->sighting_count; i++) {
        const struct sighting *sighting = &features->sightings[i];
        while (next < features->action_count && features->actions[next].at < sighting->at)
            next++;
        if (next > 0)
            add(features, FEATURE_PAIRS, sighting->mark,
                relation(&features->actions[next - 1], sighting));
        if (next < features->action_count && features->actions[next].at - sighting->at < SOON_AFTER)
            add(features, FEATURE_PAIRS, MARK_COUNT + sighting->mark,
                relation(&features->actions[next], sighting));
    }
}

static void note_action(void *context, struct instant at, const struct action *action) {
    struct features *features = context;
    if (features->action_count < FEATURE_ACTIONS_MAX)
        features->actions[features->action_count++] = (struct performed_action){
            .at = at.nanoseconds, .nodes = action->from.words[0], .kind = action->kind};
}

static void begin_run(void *context, struct run *run) {
    struct features *features = context;
    features->count = features->sighting_count = features->action_count = 0;
    run_watch_actions(run, features, note_action);
}

static void end_run(void *context, const struct run *run, const struct run_result *result) {
    struct features *features = context;
    const struct coverage *coverage = run_coverage(run);
    for (uint32_t i = 0; i < coverage->hit_count && i < FEATURE_SIGHTINGS_MAX; i++) {
        const struct coverage_hit *hit = &coverage->hits[i];
        features->sightings[features->sighting_count++] =
            (struct sighting){.at = hit->at, .mark = hit->mark, .node = hit->node};
    }
    add_counts(features, run, result);
    add_pairs(features);
    for (uint32_t i = 0; i < coverage->state_count; i++)
        add(features, FEATURE_STATES, coverage->states[i], 0);
}

struct features *features_create(void) {
    struct features *features =
        mmap(NULL, sizeof *features, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    CHECK(features != MAP_FAILED);
    features->observer = (struct trial_observer){
        .context = features, .setup = {.tracks_states = true}, .begin = begin_run, .end = end_run};
    return features;
}

void features_destroy(struct features *features) {
    munmap(features, sizeof *features);
}
