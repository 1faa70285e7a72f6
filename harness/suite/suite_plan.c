/* Which commands of the baseline get which fault, and in what order. */
#include "harness/suite/suite.h"

#include "engine/base/hash.h"
#include "harness/scenario/name_set.h"
#include "harness/suite/key_history.h"

#include <fnmatch.h>
#include <stdlib.h>

enum { ROUNDS_MAX = 32, VIRTUAL_PAUSE_SECONDS_MAX = 3600, WALL_PAUSE_SECONDS_MAX = 10 };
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

uint64_t experiment_subject(const struct experiment *experiment) {
    return hash_mix(experiment->access->id.shape, experiment->kind);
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
    if (access_time_left(access) == 0 || access_time_left(access) / SUITE_SECOND > seconds)
        return false;
    /* A pause after the check that a key exists is a pause before the write that relies on it. */
    bool is_check =
        !access_has_effect(access) && key_next_access(run, access) == key_next_write(run, access);
    return key_is_lease(run, access) ||
           ((is_check || access_lifetime(access) != 0) && key_update_keeps_lifetime(run, access));
}

/* Where tests are known, one that only deletes the key does not depend on it. */
void experiment_find_reach(struct experiment *experiment, const struct suite *suite) {
    const struct key_accesses *run = &suite->baseline;
    const struct key_access *first = experiment->access, *last = first;
    CHECK(first != NULL);
    bool is_in_test = suite_test_of(suite, first) != NULL;
    for (const struct key_access *key = first; key != NULL; key = access_next_key(run, key)) {
        for (const struct key_access *at = key; at != NULL; at = key_next_access(run, at)) {
            if (is_in_test && at->test != key->test &&
                (at->before.value == 0 || name_set_has_term("DEL UNLINK", at->name)))
                break;
            last = at > last ? at : last;
        }
    }
    while (is_in_test && first > run->items && first[-1].test == first->test)
        first--;
    while (is_in_test && last + 1 < run->items + run->count && last[1].test == last->test)
        last++;
    experiment->first = first;
    experiment->last = last;
}

/* The steps are coarse, so that the noise of real time seldom changes the order. */
static uint32_t cost_of(const struct test_section *test) {
    uint32_t cost = 0;
    for (uint64_t seconds = test != NULL ? test->took / SUITE_SECOND : 0; seconds > 0; seconds /= 4)
        cost++;
    return cost;
}

/* Every command gets its fault, whatever its test's result, because the link may be wrong. */
static void add_experiments(struct planner *planner, enum experiment_kind kind) {
    struct suite *suite = planner->suite;
    const struct key_accesses *run = &suite->baseline;
    uint32_t last_event = UINT32_MAX;
    for (uint32_t i = 0; i < run->count; i++) {
        const struct key_access *access = &run->items[i];
        const struct test_section *test = suite_test_of(suite, access);
        bool is_per_key =
            !access->writes || (kind != EXPERIMENT_TWINS && access_is_transaction(access));
        if ((access->event == last_event && !is_per_key) || !applies(planner, kind, access))
            continue;
        last_event = access->event;
        *LIST_ADD(&suite->plan) =
            (struct experiment){kind, access, .cost = cost_of(test),
                                .cannot_pass = test != NULL && test->result != TEST_PASSED,
                                .needs_lifetime = needs_lifetime(planner, access)};
    }
}

/* Such writes get no fault, but must not be missing from the totals. */
static void count_writes_out_of_sight(struct suite *suite) {
    bool has_any = false;
    for (uint32_t i = 0; i < suite->baseline.count; i++) {
        const struct key_access *access = &suite->baseline.items[i];
        if (access->is_out_of_sight && !access->is_error) {
            suite_add(suite, SET_SHAPES, access->id.shape);
            has_any = true;
        }
    }
    if (has_any)
        suite_note(suite, "Note: a transaction writes in another database than it ends in. To "
                          "judge it, add --server redis-server.");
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

/* Faults that cannot lead to a pass take no turns from those that can. */
static uint32_t *turns_of(struct planner *planner, const struct experiment *one) {
    return counter(planner, &planner->rounds,
                   hash_mix(hash_mix(experiment_subject(one), one->cost), one->cannot_pass));
}

static void spread(struct planner *planner) {
    struct suite *suite = planner->suite;
    uint32_t kept = 0;
    for (uint32_t i = 0; i < suite->plan.count; i++) {
        struct experiment *one = &suite->plan.items[i];
        uint32_t *rank = counter(planner, &planner->ranks,
                                 hash_mix(hash64(bytes_of_text(one->access->name)), one->kind));
        one->round = (*turns_of(planner, one))++;
        one->rank = *rank;
        *rank += one->round == 0;
    }
    for (uint32_t i = 0; i < suite->plan.count; i++) {
        struct experiment one = suite->plan.items[i];
        one.round = round_of(one.round, *turns_of(planner, &one));
        if (one.round < ROUNDS_MAX)
            suite->plan.items[kept++] = one;
    }
    suite->plan.count = kept;
}

/* Sending a plain SET or DEL twice seldom does harm. */
static bool is_idempotent(const struct key_access *access) {
    return !access_accumulates(access) && !access_is_script(access) &&
           strstr(access->name, "NX") == NULL;
}

static int compare(const void *left, const void *right) {
    const struct experiment *a = left, *b = right;
    if (a->cost != b->cost)
        return a->cost < b->cost ? -1 : 1;
    if (a->round != b->round)
        return a->round < b->round ? -1 : 1;
    if (a->cannot_pass != b->cannot_pass)
        return a->cannot_pass ? 1 : -1;
    if (is_idempotent(a->access) != is_idempotent(b->access))
        return is_idempotent(a->access) ? 1 : -1;
    if (a->rank != b->rank)
        return a->rank < b->rank ? -1 : 1;
    if (a->kind != b->kind)
        return a->kind < b->kind ? -1 : 1;
    return (a->access > b->access) - (a->access < b->access);
}

static bool reaches_wanted_test(const struct suite *suite, struct experiment *experiment) {
    if (suite->options.test == NULL)
        return true;
    experiment_find_reach(experiment, suite);
    for (uint32_t i = experiment->first->test; i <= experiment->last->test; i++) {
        if (strcmp(suite->tests.items[i].test.name, suite->options.test) == 0)
            return true;
    }
    return false;
}

/* A test that runs alone numbers its commands anew, so a name may mean another command. */
static bool is_named(const struct suite *suite, struct experiment *experiment) {
    char name[EXPERIMENT_NAME_MAX];
    experiment_name(experiment, name);
    return !suite->options.runs_alone && strcmp(name, suite->options.only) == 0;
}

/* A fix often replaces the command or changes its number, and then its successor must be tried. */
static void keep_wanted(struct suite *suite, bool names_fault) {
    uint32_t kept = 0;
    bool is_found = false;
    for (uint32_t i = 0; i < suite->plan.count; i++) {
        struct experiment one = suite->plan.items[i];
        bool is_wanted = reaches_wanted_test(suite, &one);
        bool has_name = names_fault && is_named(suite, &one);
        /* With --min-tests, a fix also demands other tests, which may notice the bug. */
        one.needs_whole_suite = has_name || (names_fault && suite->options.test != NULL &&
                                             suite->options.min_tests > 0);
        is_found |= has_name;
        if (is_wanted && has_name) {
            suite->plan.items[0] = one;
            suite->plan.count = 1;
            id_map_deinit(&suite->progress.sets[SET_SHAPES]);
            return;
        }
        if (is_wanted || has_name)
            suite->plan.items[kept++] = one;
    }
    suite->plan.count = kept;
    if (names_fault && !is_found && !suite->options.runs_alone)
        suite_note(suite,
                   "The suite no longer sends the command of %s, so all commands%s are tried.",
                   suite->options.only, suite->options.test != NULL ? " of the test" : "");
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
    if (only == NULL && suite->options.test == NULL)
        count_writes_out_of_sight(suite);
    keep_wanted(suite, suite_tests_fix(&suite->options));
    spread(&planner);
    for (uint32_t i = 0; i < suite->plan.count; i++) {
        experiment_find_reach(&suite->plan.items[i], suite);
        suite_add(suite, SET_SHAPES, suite->plan.items[i].access->id.shape);
    }
    if (suite->progress.sets[SET_SHAPES].count == 0 && !suite->part.is_partial)
        suite_note(suite, "None of its commands %s.",
                   names_kind ? "can get this kind of fault" : "changed a key");
    if (suite->plan.count > 0)
        qsort(suite->plan.items, suite->plan.count, sizeof *suite->plan.items, compare);
    id_map_deinit(&planner.rounds);
    id_map_deinit(&planner.ranks);
    id_map_deinit(&planner.lasting);
    arena_deinit(&planner.counters);
}
