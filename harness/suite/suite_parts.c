/* A slow suite is searched a few tests at a time, so that its first faults need no whole run.
 *
 * A part has the quick tests that a run finishes within a slice of real time. The next part leaves
 * those out, and slow tests wait until the quick ones are done. A runner without a hook cannot
 * leave tests out, so its parts all begin with the first test, and grow. The whole suite comes
 * last, for tests that depend on each other. A quick suite ends within the first slice, and has no
 * parts. */
#include "harness/suite/suite.h"

#include "engine/base/hash.h"
#include "engine/base/min_max.h"
#include "harness/scenario/name_set.h"
#include "harness/suite/key_history.h"

#include <sys/mman.h>

enum { SLICES_IN_BUDGET = 20, SLICE_SECONDS_MAX = 10, SLICE_GROWTH = 4, SLOW_SHARE_DIVISOR = 3 };

void suite_part_clear(struct suite *suite) {
    buffer_deinit(&suite->part.chosen);
    buffer_deinit(&suite->part.seen);
    buffer_deinit(&suite->part.slow);
    suite->part = (struct suite_part){0};
    suite->selected = suite->options.runs_alone ? suite->options.test : NULL;
}

static void place_test(struct suite *suite, const struct test_section *test, bool uses_keys) {
    struct suite_part *part = &suite->part;
    const char *name = test->test.name;
    bool has_run = test->result == TEST_PASSED || test->result == TEST_FAILED;
    bool is_needed = test->result == TEST_FAILED || uses_keys;
    bool is_slow = test->took > suite->progress.slice / SLOW_SHARE_DIVISOR;
    if (!part->can_skip) {
        part->horizon += has_run;
    } else if (is_slow && (test->result == TEST_UNFINISHED || uses_keys)) {
        append_format(&part->slow, "%s\n", name);
        suite_add(suite, SET_TESTS, test->id);
    } else if (part->chosen.size > SUITE_NAMES_BYTES_MAX) {
        part->is_last = false;
    } else if (test->result != TEST_UNFINISHED) {
        append_format(&part->seen, "%s\n", name);
        if (is_needed)
            append_format(&part->chosen, "%s%s", part->horizon++ > 0 ? "\n" : "", name);
    }
}

static uint32_t count_lines(const struct buffer *names) {
    uint32_t count = 0;
    for (size_t i = 0; i < names->size; i++)
        count += names->data[i] == '\n';
    return count;
}

/* A hook goes by names, so it also leaves out the namesakes of the tests that have run. */
static bool omits_unseen_tests(const struct suite *suite) {
    return suite->outcome.omitted >
           count_lines(&suite->progress.seen) + count_lines(&suite->progress.slow);
}

/* Whether a test finds nothing where an earlier part has left a key. It may then do less than in
 * the whole suite, and still pass. */
static bool misses_left_key(const struct suite *suite) {
    struct id_map met = {0};
    bool misses = false;
    for (uint32_t i = 0; i < suite->baseline.count && !misses; i++) {
        const struct key_access *at = &suite->baseline.items[i];
        if (at->is_error)
            continue;
        misses = id_map_get(&met, at->key) == NULL && suite_has(suite, SET_LEFT_KEYS, at->key) &&
                 !access_has_effect(at) && !name_set_has_term("DEL UNLINK", at->name);
        id_map_put(&met, at->key, &met);
    }
    id_map_deinit(&met);
    return misses;
}

/* Tests that flush leave nothing to each other. */
static void note_left_keys(struct suite *suite) {
    for (uint32_t i = 0; i < suite->baseline.count && !suite->outcome.flushes_in_tests; i++) {
        const struct key_access *at = &suite->baseline.items[i];
        if (at->next == 0 && at->after.value != 0)
            suite_add(suite, SET_LEFT_KEYS, at->key);
    }
}

bool suite_part_choose(struct suite *suite) {
    struct suite_part *part = &suite->part;
    bool skips = suite->progress.seen.size + suite->progress.slow.size > 0;
    part->is_partial = suite->outcome.is_cut || skips;
    part->is_last = !suite->outcome.is_cut;
    part->can_skip = suite->tests.has_hook;
    if (!part->is_partial)
        return true;
    suite->progress.needs_whole_run |=
        part->can_skip && (omits_unseen_tests(suite) || misses_left_key(suite));
    for (uint32_t i = 0, access = 0; i < suite->tests.count; i++) {
        uint32_t first = access;
        while (access < suite->baseline.count && suite->baseline.items[access].test == i)
            access++;
        if (suite->tests.items[i].test.name[0] != 0)
            place_test(suite, &suite->tests.items[i], access > first);
    }
    buffer_put_u8(&part->chosen, 0);
    suite->selected = part->can_skip ? (const char *)part->chosen.data : NULL;
    return part->horizon > 0 && suite->baseline.count > 0;
}

/* A hook cannot skip a test whose name was shortened, so the same tests may come again. */
static bool has_advanced(struct suite *suite) {
    uint64_t names = hash64(buffer_bytes(&suite->part.seen));
    bool is_new = suite->part.seen.size > 0 && !suite_has(suite, SET_SEEN_NAMES, names);
    suite_add(suite, SET_SEEN_NAMES, names);
    return is_new;
}

static void leave_part(struct suite *suite) {
    struct suite_progress *progress = &suite->progress;
    const struct suite_part *part = &suite->part;
    buffer_append(&progress->seen, buffer_bytes(&part->seen));
    buffer_append(&progress->slow, buffer_bytes(&part->slow));
    if (part->horizon > 0) /* Otherwise the keys are those of a slow test, which comes again. */
        note_left_keys(suite);
    /* Each part pays for the runner's start again. */
    progress->slice = max_u64(progress->slice, 2 * suite->outcome.startup);
    if (part->is_last || !part->can_skip)
        progress->slice *= SLICE_GROWTH;
    else if (!has_advanced(suite))
        progress->slice *= 2;
    if (part->is_last && progress->slow.size == 0) {
        suite_note(suite, "Each test has had its turn. Running the whole suite, for more faults.");
        buffer_clear(&progress->seen);
        progress->slice = 0;
    }
    if (part->is_last)
        buffer_clear(&progress->slow);
}

/* False if no further part follows. */
static bool search_part(struct suite *suite) {
    struct id_map *sets = suite->progress.sets;
    bool is_usable = suite_run_baseline(suite);
    suite->is_cut_short = machine_interrupt() != 0;
    if (suite->is_cut_short)
        return false;
    suite->progress.has_met_all_tests |= suite->part.is_last;
    if (!suite->part.is_partial) {
        suite->progress.slice = 0;
        suite->progress.needs_whole_run = false;
        id_map_deinit(&sets[SET_SHAPES]);
        id_map_deinit(&sets[SET_TESTS]);
        id_map_deinit(&sets[SET_FAILING_TESTS]);
    }
    if (is_usable)
        suite_search(suite);
    suite_tally_tests(suite);
    if (!suite->is_cut_short && suite->part.is_partial)
        leave_part(suite);
    return suite->part.is_partial && !suite->is_cut_short && suite->problem == 0;
}

/* The number of a fault, and a demand for tests, refer to the whole suite. */
void suite_search_parts(struct suite *suite) {
    const struct suite_options *options = &suite->options;
    suite->watch =
        mmap(NULL, sizeof *suite->watch, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    CHECK(suite->watch != MAP_FAILED);
    if (options->from == NULL && options->test == NULL && options->min_tests == 0 &&
        !suite_tests_fix(options))
        suite->progress.slice =
            max_u64(2, min_u64(options->seconds / SLICES_IN_BUDGET, SLICE_SECONDS_MAX)) *
            SUITE_SECOND;
    while (search_part(suite))
        continue;
    if (suite->is_cut_short)
        suite_note_rest(suite);
    suite_part_clear(suite);
    munmap(suite->watch, sizeof *suite->watch);
}
