/* What the user reads: the text, the page, the JUnit file and the entries for --known. */
#include "harness/suite/suite.h"

#include "engine/base/text.h"
#include "harness/base/console.h"
#include "harness/base/exit_code.h"
#include "harness/base/machine.h"
#include "harness/base/output.h"
#include "harness/scenario/scenario_files.h"
#include "harness/scenario/scenario_programs.h"
#include "harness/scenario/start_time.h"
#include "harness/suite/key_history.h"
#include "harness/sweep/document.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdlib.h>

static const char ONE_STEP[] =
    "Write the key and its lifetime in one step: SET with EX, a transaction or a script.";

/* Users' files of known failures hold the causes. */
static const struct {
    const char *title, *cause, *what, *remedy;
} TEXTS[SUITE_VERDICTS] = {
    [SUITE_HARMLESS] = {.title = "did no harm"},
    [SUITE_ESCAPED] = {.title = "failed both twins: the error only reached a test"},
    [SUITE_IGNORED] = {.title = "failed only with a lost request: the error was ignored"},
    [SUITE_NOTICED_TIME] = {.title = "failed a test that only noticed the pause"},
    [SUITE_SKIPPED_ID] = {.title = "only skipped an id or a fencing token"},
    [SUITE_CACHE_LOCK] = {.title = "only affected a lock that guards a cache"},
    [SUITE_UNPLACED] = {.title = "may have hit a test that fails anyway, and do not count"},
    [SUITE_RESENT_IN_VAIN] =
        {.title = "failed both twins although the write was resent, and do not count"},
    [SUITE_OTHER_DATABASE] = {.title = "were resent into another database, and do not count"},
    [SUITE_UNREPEATED] = {.title = "gave a result that did not repeat: the suite is flaky"},
    [SUITE_UNJUDGED] = {.title = "could not be judged"},
    [FINDING_TWICE] =
        {"an update takes effect twice", "lost_reply",
         "The write took effect, but its reply was lost. The program or its Redis client sent it "
         "again, and it changed the key a second time.",
         "Turn off retries for this command, or give each update an id that a script checks."},
    [FINDING_REPEATED] =
        {"a retry repeats an earlier write", "repeated_write",
         "This write succeeded, and a later one failed. The program started again from an earlier "
         "step, and this write changed the key a second time.",
         "Retry only the step that failed, or give each update an id that a script checks."},
    [FINDING_OWN_LOCK] =
        {"a retry is blocked by its own first attempt", "lost_reply",
         "The write took the key, but its reply was lost. The program tried again, and acted as if "
         "somebody else held the key.",
         "Store a unique token, and count it as success if a retry finds that token."},
    [FINDING_MISTAKEN] =
        {"an unanswered write is taken as not done", "lost_reply",
         "The suite passes if this request is lost, and fails if only its reply is lost. The "
         "program sees the same error both times, and assumes that nothing was written.",
         "After an error, read the key or undo the write. Do not rely on the reply to a retry."},
    [FINDING_LIFETIME_SKIPPED] =
        {"a key never expires", "no_lifetime",
         "The write created the key, but its reply was lost. The program went on, and never set "
         "the lifetime that the key gets without faults.",
         ONE_STEP},
    [FINDING_LIFETIME_KILLED] =
        {"a key never expires", "no_lifetime",
         "The write creates the key, and a second command sets its lifetime. The program was "
         "killed between the two, so the key has none.",
         ONE_STEP},
    [FINDING_LIFETIME_PAUSED] =
        {"a key comes back without its lifetime", "no_lifetime",
         "The program was paused after this command until the key had expired. Its next update "
         "created the key again, with no lifetime.",
         ONE_STEP},
    [FINDING_UNFENCED] =
        {"a write follows an expired lease", "expired_lease",
         "The program took a lock, and was paused until the lease had ended. It then overwrote "
         "another key, although somebody else could have held the lock.",
         "Make the write conditional, on a fencing token or on the value that was read."},
    [FINDING_EXPIRED_LEASE] =
        {"a lease has ended when it is granted", "expired_lease",
         "The program was paused until the lease had ended, and then neither gave the lock up nor "
         "took it again. The suite passes with a slightly shorter pause.",
         "Measure how long taking the lock took, and try again if the lease is used up."},
    [FINDING_LOST] =
        {"a job or other item is lost", "lost_reply",
         "The command took an item, and the reply that carried the item was lost. The program "
         "never got that reply, and asking again does not return the same item.",
         "Move each item to a list of the consumer's own, and read that list after every "
         "reconnection."},
    [FINDING_OTHER_DATABASE] =
        {"a resent write lands in another database", "other_database",
         "The database was chosen with a bare SELECT, which the new connection lacks. This hides "
         "whatever else a resend would do, so such writes are not judged.",
         "Name the database in the client's URL or options, also in fixtures, and run this again."},
    [FINDING_STALE] = {"a stale read fails a test", "stale_read",
                       "The read returned the key as it was before its last write. This cluster "
                       "allows that, because R + W is not above N.",
                       "Raise R or W for these keys, or make them linearizable."},
};

void suite_note(struct suite *suite, const char *format, ...) {
    char *line = NULL;
    va_list arguments;
    va_start(arguments, format);
    CHECK(vasprintf(&line, format, arguments) >= 0);
    va_end(arguments);
    append_format(&suite->notes, "%s\n", line);
    (void)puts(line);
    (void)fflush(stdout);
    free(line);
}

/* Tests choose their own keys. A script is one piece of code whatever its key, and a transaction
 * most likely is if its keys have one prefix. */
void finding_name_cause(struct finding *finding) {
    const struct key_access *access = finding->culprit;
    size_t size = access_is_script(access)
                      ? 0
                      : strcspn(access->pattern, access_is_transaction(access) ? ":" : "");
    (void)snprintf(finding->cause, sizeof finding->cause, "%s: %s%s%.*s",
                   TEXTS[finding->verdict].cause, access->name, size > 0 ? " " : "", (int)size,
                   access->pattern);
    if (finding->verdict == FINDING_OTHER_DATABASE)
        (void)snprintf(finding->cause, sizeof finding->cause, "%s: SELECT",
                       TEXTS[finding->verdict].cause);
}

void finding_print_line(const struct finding *finding) {
    const struct key_access *access = finding->culprit;
    char name[EXPERIMENT_NAME_MAX];
    experiment_name(&finding->experiment, name);
    (void)printf("%s  %s on %s: %s\n", name, access->name, access->pattern,
                 TEXTS[finding->verdict].title);
    if (finding->test.name[0] != 0)
        (void)printf("      %s  %s\n", finding->test.name, finding->test.reason);
    (void)fflush(stdout);
}

static void append_option(struct buffer *to, const char *before, const char *value) {
    if (value == NULL)
        return;
    text_append(to, before);
    append_shell_word(to, value);
}

/* A fix must not pass because its test no longer runs. */
static void append_demand(const struct suite *suite, const struct finding *finding,
                          struct buffer *to) {
    const struct test_section *own = suite_test_of(suite, finding->experiment.access);
    if (own != NULL)
        append_option(to, " --test ",
                      suite_test_passes(suite, finding->test.name) ? finding->test.name
                                                                   : own->test.name);
    else if (suite->outcome.passes > 0)
        append_format(to, " --min-tests %u", suite->outcome.passes);
}

static void append_rerun(const struct suite *suite, const struct finding *finding,
                         struct buffer *to) {
    const struct suite_options *options = &suite->options;
    char start[START_TIME_SIZE];
    char name[EXPERIMENT_NAME_MAX];
    experiment_name(&finding->experiment, name);
    text_append(to, "dunlin-sim test");
    append_option(to, " ", options->file);
    append_option(to, " --config ", options->config);
    append_option(to, " --results ", options->results);
    append_option(to, " --only ", name);
    append_demand(suite, finding, to);
    append_option(to, " --server ", options->stays_simulated ? "none" : options->server);
    start_time_format(suite->scenario, start);
    append_option(to, " --start-time ", options->has_wall_time ? NULL : start);
    text_append(to, options->has_wall_time ? " --wall-time" : "");
    text_append(to, options->keeps_files ? " --keep-files" : "");
    text_append(to, options->has_no_hooks ? " --no-hooks" : "");
    if (options->seed != 1)
        append_format(to, " --seed %" PRIu64, options->seed);
    if (options->seconds > SUITE_BUDGET_SECONDS)
        append_format(to, " --budget %" PRIu64, options->seconds);
    scenario_append_program_options(to);
}

static void append_known_entry(const struct suite *suite, const struct finding *finding,
                               struct buffer *to) {
    text_append(to, "  - {scenario: ");
    append_yaml_text(to, suite->scenario->name);
    text_append(to, ", failure: ");
    append_json_text(to, finding->cause);
    text_append(to, "}\n");
}

static const char *test_of(const struct finding *finding) {
    return finding->test.name[0] != 0 ? finding->test.name : "none fails, but the keys show it";
}

static void append_details(const struct suite *suite, const struct finding *finding,
                           struct buffer *to) {
    append_format(to, "      test      %s\n", test_of(finding));
    if (finding->test.reason[0] != 0)
        append_format(to, "                %s\n", finding->test.reason);
    append_format(to, "      because   %s\n", TEXTS[finding->verdict].what);
    for (const char *line = finding->story; *line != 0; line += strcspn(line, "\n") + 1)
        append_format(to, "        %.*s\n", (int)strcspn(line, "\n"), line);
    append_format(to, "      remedy    %s\n      rerun     ", TEXTS[finding->verdict].remedy);
    append_rerun(suite, finding, to);
    text_append(to, "\n");
}

static void add_to_page(const struct suite *suite, const struct finding *finding,
                        struct document *page) {
    const struct key_access *access = finding->culprit;
    struct buffer rerun = {0};
    append_rerun(suite, finding, &rerun);
    document_add(page, BLOCK_HEADING, finding->is_known ? TONE_DOUBT : TONE_BAD, "%s on %s: %s%s",
                 access->name, access->pattern, TEXTS[finding->verdict].title,
                 finding->is_known ? " (known)" : "");
    document_add(page, BLOCK_PARAGRAPH, TONE_PLAIN, "Test: %s. %s", test_of(finding),
                 finding->test.reason);
    document_add(page, BLOCK_PARAGRAPH, TONE_PLAIN, "%s", TEXTS[finding->verdict].what);
    document_add_code(page, bytes_of_text(finding->story));
    document_add(page, BLOCK_PARAGRAPH, TONE_PLAIN,
                 "%s To test a fix:", TEXTS[finding->verdict].remedy);
    document_add_code(page, buffer_bytes(&rerun));
    buffer_deinit(&rerun);
}

static bool write_folder(const struct suite *suite, const char *headline, int code) {
    const char *out = suite->options.out;
    struct document page = {0};
    struct buffer known = {0};
    document_begin(&page, bytes_of_text(headline), code == EXIT_PASSED ? TONE_GOOD : TONE_BAD);
    append_format(&known, KNOWN_FAILURES_KEY ":%s\n", suite->findings.count == 0 ? " []" : "");
    for (uint32_t i = 0; i < suite->findings.count; i++) {
        add_to_page(suite, &suite->findings.items[i], &page);
        append_known_entry(suite, &suite->findings.items[i], &known);
    }
    document_add(&page, BLOCK_SECTION, TONE_PLAIN, "What was tried");
    document_add_code(&page, buffer_bytes(&suite->notes));
    bool is_written = output_file_write(out, "index.html", &page.html) &&
                      output_file_write(out, "summary.md", &page.markdown) &&
                      output_file_write(out, "known.yaml", &known);
    document_deinit(&page);
    buffer_deinit(&known);
    return is_written;
}

static void report_finding(struct suite *suite, struct finding *finding) {
    const struct key_access *access = finding->culprit;
    const char *title = TEXTS[finding->verdict].title;
    struct buffer text = {0}, details = {0};
    finding->is_known =
        known_failures_match_line(&suite->known, suite->scenario->name, finding->cause);
    console_append_coloured(&text, finding->is_known ? COLOUR_DOUBT : COLOUR_BAD,
                            finding->is_known ? "KNOWN" : "FOUND");
    append_format(&text, " %s on %s: %s\n", access->name, access->pattern, title);
    append_details(suite, finding, &details);
    if (!finding->is_known) {
        buffer_append(&text, buffer_bytes(&details));
        text_append(&text, "      known   ");
        append_known_entry(suite, finding, &text);
    }
    (void)printf("\n%.*s", (int)text.size, (const char *)text.data);
    if (suite->options.junit != NULL)
        junit_file_add_case(&suite->junit, finding->cause,
                            finding->is_known ? JUNIT_SKIPPED : JUNIT_FAILURE, title,
                            buffer_bytes(&details));
    buffer_deinit(&text);
    buffer_deinit(&details);
}

static void note_counts(struct suite *suite) {
    struct buffer unmatched = {0};
    uint32_t found = 0;
    if (suite->plan.count == 0)
        return;
    suite_note(suite,
               "\nTried %zu of %zu command shapes. Of the faults:", suite->judged_shapes.count,
               suite->shapes.count);
    for (int verdict = 0; verdict < SUITE_VERDICTS; verdict++) {
        found += verdict >= FINDING_TWICE ? suite->counts[verdict] : 0;
        if (verdict < SUITE_SKIPPED && suite->counts[verdict] > 0)
            suite_note(suite, "%5u %s", suite->counts[verdict], TEXTS[verdict].title);
    }
    suite_note(suite, "%5u led to a finding", found);
    known_failures_append_unmatched(&suite->known, &unmatched);
    if (unmatched.size > 0)
        suite_note(suite, "%.*s", (int)unmatched.size - 1, (const char *)unmatched.data);
    buffer_deinit(&unmatched);
}

static int exit_code_of(const struct suite *suite, uint32_t fresh, bool is_covered) {
    if (suite->problem != 0)
        return suite->problem;
    if (fresh > 0)
        return EXIT_PROPERTY_FAILED;
    if (suite->judged_shapes.count == 0 && machine_interrupt() != 0)
        return EXIT_CUT_SHORT;
    return is_covered ? EXIT_PASSED : EXIT_OUT_OF_DATE;
}

int suite_report(struct suite *suite) {
    char headline[SUITE_TEXT_MAX] = "dunlin-sim test: the suite could not be judged";
    struct suite_coverage coverage = suite_count_coverage(suite);
    uint32_t fresh = 0;
    for (uint32_t i = 0; i < suite->findings.count; i++) {
        report_finding(suite, &suite->findings.items[i]);
        fresh += !suite->findings.items[i].is_known;
    }
    note_counts(suite);
    int code = exit_code_of(suite, fresh, suite_check_coverage(suite, &coverage));
    bool is_judged = code == EXIT_PASSED || code == EXIT_PROPERTY_FAILED;
    if (is_judged)
        (void)snprintf(headline, sizeof headline, "dunlin-sim test: %u new finding%s, %u known",
                       fresh, fresh == 1 ? "" : "s", suite->findings.count - fresh);
    (void)snprintf(headline + strlen(headline), sizeof headline - strlen(headline),
                   "; judged %u of %u tests and %u of %u command shapes", coverage.judged_tests,
                   coverage.tests, coverage.judged_shapes, coverage.shapes);
    (void)puts(headline);
    bool is_written = suite->options.out == NULL || write_folder(suite, headline, code);
    if (suite->options.junit != NULL) {
        junit_file_add_case(&suite->junit, "search", is_judged ? JUNIT_PASSED : JUNIT_ERROR,
                            headline, buffer_bytes(&suite->notes));
        is_written &= junit_file_close(&suite->junit);
    }
    return is_written ? code : EXIT_PROGRAM_FAILED;
}
