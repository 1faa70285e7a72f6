/* Runs only the tests that a job's faults can disturb, where the runner allows that. If the link to
 * its test leads a fault astray, it is tried again without links. */
#include "harness/suite/suite.h"

#include "harness/suite/key_history.h"

/* A selection needs a baseline of its own, so three runs in place of two. That pays only if enough
 * is left out. */
enum { SPARED_TESTS_MIN = 10, SELECTED_SHARE_DIVISOR = 3 };

/* Puts each name on a line. False if the whole suite should run. */
static bool select_tests(const struct suite *suite, const struct finding *findings, uint32_t count,
                         struct buffer *names) {
    uint32_t tests = 0;
    ptrdiff_t accesses = 0;
    uint64_t selected_time = suite->outcome.startup + SUITE_SECOND / 2,
             whole_time = suite->outcome.startup;
    for (uint32_t i = 0; i < count; i++) {
        const struct experiment *experiment = &findings[i].experiment;
        const struct test_section *own = suite_test_of(suite, experiment->access);
        if (own == NULL || !own->is_announced || experiment->needs_whole_suite ||
            experiment->cannot_pass)
            return false;
        accesses += experiment->last - experiment->first + 1;
        for (const struct test_section *test = own;
             test <= &suite->tests.items[experiment->last->test]; test++, tests++) {
            selected_time += test->took;
            if (test->result == TEST_PASSED)
                append_format(names, "%s%s", names->size > 0 ? "\n" : "", test->test.name);
        }
    }
    buffer_put_u8(names, 0);
    bool stops_early = count == 1 && suite_can_stop_runs(suite);
    uint32_t spared = stops_early ? findings->experiment.access->test : suite->tests.count - tests;
    for (uint32_t i = 0; i < (stops_early ? spared + tests : suite->tests.count); i++)
        whole_time += suite->tests.items[i].took;
    bool spares_tests = spared >= SPARED_TESTS_MIN &&
                        (count == 1 || accesses * SELECTED_SHARE_DIVISOR <= suite->baseline.count);
    return !suite->options.has_no_hooks && names->size <= SUITE_NAMES_BYTES_MAX &&
           (spares_tests || 3 * selected_time < 2 * whole_time);
}

static bool is_alike(const struct key_access *one, const struct key_access *other) {
    return !one->is_error && strcmp(one->name, other->name) == 0 &&
           strcmp(one->pattern, other->pattern) == 0;
}

/* Places would not do here, because a test that runs alone must load its scripts, and gets errors
 * first. Returns null if the other baseline has no such access. */
static const struct key_access *
counterpart(const struct suite *from, const struct key_access *access, const struct suite *to) {
    uint32_t before = 0;
    for (const struct key_access *at = from->baseline.items; at < access; at++)
        before += at->test == access->test && is_alike(at, access);
    for (uint32_t i = 0; i < to->baseline.count; i++) {
        const struct key_access *at = &to->baseline.items[i];
        if (from->drops_links || to->drops_links
                ? access_is_same(at, access)
                : to->tests.items[at->test].id == from->tests.items[access->test].id &&
                      is_alike(at, access) && before-- == 0)
            return access_has_effect(at) == access_has_effect(access) ? at : NULL;
    }
    return NULL;
}

static void judge(const struct suite *suite, struct finding *findings, uint32_t count) {
    if (count == 1)
        suite_judge(suite, findings);
    else
        suite_judge_batch(suite, findings, count);
}

/* If a test alone shows what a batch has shown, even at times, it needs no baseline of its own. */
static bool confirm_at_once(const struct suite *selection, struct finding *finding) {
    struct finding seen = *finding;
    if (finding->experiment.suspected < FINDING_TWICE)
        return false;
    suite_judge(selection, &seen);
    if (seen.verdict != finding->experiment.suspected &&
        seen.unrepeated != finding->experiment.suspected)
        return false;
    *finding = seen;
    return true;
}

static bool move_into(const struct suite *suite, struct finding *finding,
                      const struct suite *selection) {
    finding->culprit = counterpart(suite, finding->experiment.access, selection);
    if (finding->culprit == NULL)
        return false;
    const struct test_section *test = suite_test_of(selection, finding->culprit);
    if (!selection->drops_links && (test == NULL || test->result != TEST_PASSED))
        return false;
    finding->experiment.access = finding->culprit;
    experiment_find_reach(&finding->experiment, selection);
    return true;
}

/* False if the selected tests need others, or run in another order. */
static bool judge_selection(const struct suite *suite, struct suite *selection,
                            struct finding *findings, uint32_t count) {
    struct suite_run baseline = {0};
    struct finding *moved = memory_allocate_zeroed(count, sizeof *moved);
    suite_run_with_fault(&baseline, selection, PROBE_NONE, 0);
    selection->baseline = baseline.probe.accesses;
    selection->tests = baseline.probe.tests;
    selection->outcome = baseline.outcome;
    bool works =
        selection->drops_links
            ? baseline.outcome.kind >= OUTCOME_PASSED && !suite_run_is_worse(&baseline, suite, NULL)
            : baseline.outcome.kind == OUTCOME_PASSED && baseline.tests.count == 0;
    for (uint32_t i = 0; i < count && works; i++) {
        moved[i] = findings[i];
        works = move_into(suite, &moved[i], selection) &&
                (i == 0 || moved[i - 1].experiment.last < moved[i].experiment.first);
    }
    if (works)
        judge(selection, moved, count);
    for (uint32_t i = 0; i < count && works; i++) {
        struct experiment experiment = findings[i].experiment;
        const struct key_access *culprit = counterpart(selection, moved[i].culprit, suite);
        experiment.needs_whole_suite = moved[i].experiment.needs_whole_suite;
        findings[i] = moved[i];
        findings[i].experiment = experiment;
        findings[i].culprit = culprit != NULL ? culprit : experiment.access;
    }
    memory_release(moved);
    suite_run_end(&baseline);
    return works;
}

/* A fault is aimed at a command by its test. Output that comes late in some runs moves the command
 * to another test, so the whole suite is then judged as one. */
static void judge_without_links(const struct suite *suite, struct finding *finding) {
    struct suite unlinked = *suite;
    struct finding again = {.experiment = finding->experiment};
    unlinked.drops_links = true;
    if (!judge_selection(suite, &unlinked, &again, 1)) {
        again.verdict = SUITE_UNJUDGED;
        again.culprit = again.experiment.access;
        (void)snprintf(again.story, sizeof again.story, "runs without faults differ");
    } else if (again.verdict < SUITE_UNPLACED && (suite->has_failed || suite->excluded.count > 0)) {
        again.verdict = SUITE_UNPLACED;
    }
    if (finding->verdict != SUITE_UNREPEATED || again.verdict >= FINDING_TWICE)
        *finding = again;
}

void suite_select_and_judge(const struct suite *suite, struct finding *findings, uint32_t count) {
    struct suite selection = *suite;
    struct buffer names = {0};
    bool is_selected = select_tests(suite, findings, count, &names);
    selection.selected = (const char *)names.data;
    if (suite->part.is_partial && suite->part.can_skip) {
        selection.part.horizon = 1;
        for (size_t i = 0; i < names.size; i++)
            selection.part.horizon += names.data[i] == '\n';
    }
    if (!is_selected || !(confirm_at_once(&selection, findings) ||
                          judge_selection(suite, &selection, findings, count)))
        judge(suite, findings, count);
    if (count == 1 && findings->is_misaimed && findings->verdict < FINDING_TWICE &&
        suite_links_by_output(suite))
        judge_without_links(suite, findings);
    buffer_deinit(&names);
}
