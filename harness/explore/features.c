#include "harness/explore/features.h"

#include "engine/base/hash.h"
#include "engine/base/mark.h"
#include "harness/faults/schedule.h"
#include "harness/run/cluster/coverage.h"

#include <sys/mman.h>

/* False when the run has it already. */
static bool add(struct features *features, enum feature_family family, uint64_t what,
                uint64_t how) {
    uint32_t feature = family * FEATURE_SLOTS_PER_FAMILY +
                       (uint32_t)(hash_mix(what, how) % FEATURE_SLOTS_PER_FAMILY);
    uint8_t *byte = &features->trail.has_feature[feature / 8], bit = (uint8_t)(1 << feature % 8);
    if (features->count == FEATURES_MAX || (*byte & bit) != 0)
        return false;
    *byte |= bit;
    features->items[features->count++] = feature;
    return true;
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

static void note_mark(void *context, struct instant at, uint32_t host, const struct mark_hit *hit) {
    struct features *features = context;
    struct feature_trail *trail = &features->trail;
    uint16_t mark = (uint16_t)hit->mark;
    if (host != trail->last_node) {
        trail->node_before = trail->last_node;
        trail->last_node = (uint16_t)host;
    }
    features->has_mark[mark] = true;
    if (add(features, FEATURE_PAIRS, mark,
            2 * trail->fault + host_set_has(&trail->victims, host)) &&
        features->sighting_count < FEATURE_SIGHTINGS_MAX)
        features->sightings[features->sighting_count++] =
            (struct sighting){.at = at.nanoseconds,
                              .feature = features->items[features->count - 1],
                              .mark = mark,
                              .node = (uint16_t)host,
                              .partner = trail->node_before};
    if (features->has_reached[host][mark])
        return;
    features->has_reached[host][mark] = true;
    add(features, FEATURE_SEQUENCES, mark, trail->last_new_mark[host]);
    trail->last_new_mark[host] = mark + 1;
}

/* An audit only looks, and would hide the fault before it. */
static void note_action(void *context, struct instant at, const struct action *action) {
    struct features *features = context;
    (void)at;
    if (action->fault_kind == FAULT_AUDIT)
        return;
    features->trail.fault = 1 + 2 * (uint64_t)action->fault_kind + action->begins;
    features->trail.victims = action->from;
}

static void begin_run(void *context, struct run *run) {
    struct features *features = context;
    features->count = features->sighting_count = 0;
    memset(features->has_mark, 0, sizeof features->has_mark);
    memset(&features->trail, 0, sizeof features->trail);
    memset(features->has_reached, 0,
           run_scenario(run)->cluster.node_count * sizeof *features->has_reached);
    run_watch_actions(run, features, note_action);
    run_watch_marks(run, features, note_mark);
}

static void end_run(void *context, const struct run *run, const struct run_result *result) {
    struct features *features = context;
    const struct coverage *coverage = run_coverage(run);
    add_counts(features, run, result);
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
