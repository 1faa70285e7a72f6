/* Which commands of the baseline get which fault, and in what order. */
#include "harness/suite/suite.h"

#include "engine/base/hash.h"
#include "harness/suite/key_history.h"

#include <fnmatch.h>
#include <stdlib.h>

enum {
    ROUNDS_MAX = 32,
    CANDIDATES_MAX = 1000,
    VIRTUAL_PAUSE_SECONDS_MAX = 3600,
    WALL_PAUSE_SECONDS_MAX = 10
};
static const char *const KINDS[EXPERIMENT_KINDS] = {"twins", "kill", "pause", "stale"};

struct planner {
    struct suite *suite;
    struct id_map rounds, ranks, lasting; /* counters */
    struct arena counters;
};

void experiment_name(const struct experiment *experiment, char name[EXPERIMENT_NAME_MAX]) {
    (void)snprintf(name, EXPERIMENT_NAME_MAX, "%s-%08x-%u", KINDS[experiment->kind],
                   experiment->access->id.shape, experiment->access->id.occurrence);
}

bool experiment_name_is_valid(const char *name) {
    for (int kind = 0; kind < EXPERIMENT_KINDS; kind++) {
        if (bytes_start_with(bytes_of_text(name), bytes_of_text(KINDS[kind])))
            return fnmatch("?(-+([0-9a-f])-+([0-9]))", name + strlen(KINDS[kind]), FNM_EXTMATCH) ==
                   0;
    }
    return false;
}

static uint32_t *counter(struct planner *planner, struct id_map *map, uint64_t id) {
    uint32_t *count = id_map_get(map, id);
    if (count == NULL) {
        count = arena_allocate(&planner->counters, sizeof *count);
        *count = 0;
        id_map_put(map, id, count);
    }
    return count;
}

static uint64_t use_of(const struct key_access *access) {
    return hash_mix(hash64(bytes_of_text(access->name)), hash64(bytes_of_text(access->pattern)));
}

/* If a suite also creates such keys for good, or with their lifetime, then an EXPIRE behind one is
 * a step of its own, as in a test of expiry. */
static void find_lasting_keys(struct planner *planner) {
    const struct key_accesses *run = &planner->suite->baseline;
    for (uint32_t i = 0; i < run->count; i++) {
        const struct key_access *access = &run->items[i];
        if (!access_has_effect(access) || access->before.value != 0)
            continue;
        uint32_t *lasting = counter(planner, &planner->lasting, use_of(access));
        *lasting = *lasting != 0 || !key_gets_lifetime_apart(run, access);
    }
}

static bool needs_lifetime(struct planner *planner, const struct key_access *access) {
    return access_creates_for_ever(access) &&
           *counter(planner, &planner->lasting, use_of(access)) == 0;
}

/* A fault is left out where no check could tell anything: the twins of a write without effect, for
 * example, are the same run. */
static bool applies(struct planner *planner, enum experiment_kind kind,
                    const struct key_access *access) {
    const struct key_accesses *run = &planner->suite->baseline;
    uint64_t seconds =
        planner->suite->options.has_wall_time ? WALL_PAUSE_SECONDS_MAX : VIRTUAL_PAUSE_SECONDS_MAX;
    if (kind == EXPERIMENT_TWINS)
        return access_has_effect(access);
    if (kind == EXPERIMENT_STALE)
        return access->may_be_stale && access->is_known && !access->is_error;
    if (kind == EXPERIMENT_KILL)
        return needs_lifetime(planner, access) &&
               key_next_write(run, access)->sent_at >= access->answered_at;
    return access_lifetime(access) != 0 && access_lifetime(access) / SUITE_SECOND <= seconds;
}

static void add_experiments(struct planner *planner, enum experiment_kind kind) {
    struct suite *suite = planner->suite;
    const struct key_accesses *run = &suite->baseline;
    uint32_t last_event = UINT32_MAX;
    for (uint32_t i = 0; i < run->count; i++) {
        const struct key_access *access = &run->items[i];
        uint32_t *round = counter(planner, &planner->rounds, hash_mix(access->id.shape, kind));
        if (*round == CANDIDATES_MAX || !applies(planner, kind, access) ||
            (kind == EXPERIMENT_PAUSE && !key_is_lease(run, access) &&
             !key_update_keeps_lifetime(run, access)) ||
            (access->event == last_event && access->writes && !access_is_transaction(access)))
            continue;
        uint32_t *rank =
            counter(planner, &planner->ranks, hash_mix(hash64(bytes_of_text(access->name)), kind));
        *LIST_ADD(&suite->plan) =
            (struct experiment){kind, access, *round, *rank, needs_lifetime(planner, access)};
        *rank += ++*round == 1;
        last_event = access->event;
    }
}

/* Neighbouring commands come from the same test. So those of a shape are tried in the order of
 * their positions 0, 1/2, 1/4, 3/4 ... Returns ROUNDS_MAX for one that gets no turn. */
static uint32_t round_of(uint32_t index, uint32_t count) {
    for (uint32_t round = 0; round < ROUNDS_MAX; round++) {
        uint32_t reversed = 0;
        for (uint32_t bit = 1; bit < ROUNDS_MAX; bit *= 2)
            reversed = reversed * 2 + ((round & bit) != 0);
        if (reversed * count / ROUNDS_MAX == index)
            return round;
    }
    return ROUNDS_MAX;
}

static void spread(struct planner *planner) {
    struct suite *suite = planner->suite;
    uint32_t kept = 0;
    for (uint32_t i = 0; i < suite->plan.count; i++) {
        struct experiment one = suite->plan.items[i];
        one.round = round_of(one.round, *counter(planner, &planner->rounds,
                                                 hash_mix(one.access->id.shape, one.kind)));
        if (one.round < ROUNDS_MAX)
            suite->plan.items[kept++] = one;
    }
    suite->plan.count = kept;
}

static int compare(const void *left, const void *right) {
    const struct experiment *a = left, *b = right;
    if (a->round != b->round)
        return a->round < b->round ? -1 : 1;
    if (a->rank != b->rank)
        return a->rank < b->rank ? -1 : 1;
    if (a->kind != b->kind)
        return a->kind < b->kind ? -1 : 1;
    return (a->access > b->access) - (a->access < b->access);
}

/* A fix often replaces the command, and then its successor must be tried. */
static bool keep_only(struct suite *suite) {
    char name[EXPERIMENT_NAME_MAX];
    for (uint32_t i = 0; i < suite->plan.count; i++) {
        experiment_name(&suite->plan.items[i], name);
        if (strcmp(name, suite->options.only) == 0) {
            suite->plan.items[0] = suite->plan.items[i];
            suite->plan.count = 1;
            return true;
        }
    }
    suite_note(suite, "The suite no longer sends the command of %s, so all commands are tried.",
               suite->options.only);
    return false;
}

void suite_plan(struct suite *suite) {
    struct planner planner = {.suite = suite};
    const char *only = suite->options.only;
    bool names_kind = only != NULL && strchr(only, '-') == NULL;
    find_lasting_keys(&planner);
    for (enum experiment_kind kind = 0; kind < EXPERIMENT_KINDS; kind++) {
        if (!names_kind || strcmp(only, KINDS[kind]) == 0)
            add_experiments(&planner, kind);
    }
    if (only == NULL || names_kind || !keep_only(suite))
        spread(&planner);
    if (suite->plan.count == 0)
        suite_note(suite, "None of its commands %s.",
                   names_kind ? "can get this kind of fault" : "changed a key");
    else
        qsort(suite->plan.items, suite->plan.count, sizeof *suite->plan.items, compare);
    id_map_deinit(&planner.rounds);
    id_map_deinit(&planner.ranks);
    id_map_deinit(&planner.lasting);
    arena_deinit(&planner.counters);
}
