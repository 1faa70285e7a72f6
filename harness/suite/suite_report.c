/* What the user reads: the text, the page, the JUnit file and the entries for --known. */
#include "harness/suite/suite.h"

#include "engine/base/text.h"
#include "harness/base/console.h"
#include "harness/base/exit_code.h"
#include "harness/base/machine.h"
#include "harness/base/output.h"
#include "harness/scenario/scenario_files.h"
#include "harness/sweep/document.h"

#include <stdarg.h>
#include <stdlib.h>

static const char *const CLASSES[FINDING_CLASSES] = {
    "Lost work", "Bugs in the program or its fixtures",
    "Inherent in a client that resends plain commands"};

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

static void append_known_entry(const struct suite *suite, const struct finding_report *finding,
                               struct buffer *to) {
    text_append(to, "  - {scenario: ");
    append_yaml_text(to, suite->scenario->name);
    text_append(to, ", failure: ");
    append_json_text(to, finding->texts[TEXT_CAUSE]);
    text_append(to, "}\n");
}

static void append_tests(const struct finding_report *finding, const char *separator,
                         struct buffer *to) {
    const char *sender = finding->texts[TEXT_SENDING_TEST], *failed = finding->texts[TEXT_TEST];
    if (sender[0] != 0)
        append_format(to, "%s sends the command%s", sender, separator);
    if (failed[0] == 0)
        text_append(to, "none fails, but the keys show it");
    else
        append_format(to, "%s%s", failed, sender[0] != 0 ? " fails" : "");
    buffer_put_u8(to, 0);
}

static void append_field(struct buffer *to, const char *label, int width, const char *lines) {
    for (; *lines != 0; label = "") {
        size_t size = strcspn(lines, "\n");
        append_format(to, "      %-*s%.*s\n", width, label, (int)size, lines);
        lines += size + (lines[size] != 0);
    }
}

static void append_details(const struct finding_report *finding, bool is_brief, struct buffer *to) {
    enum { WIDTH = 10 };
    const char *const *texts = finding->texts;
    struct buffer tests = {0};
    append_tests(finding, "\n", &tests);
    append_field(to, "test", WIDTH, (const char *)tests.data);
    buffer_deinit(&tests);
    append_field(to, "", WIDTH, texts[TEXT_REASON]);
    append_field(to, "because", WIDTH,
                 is_brief ? "As above, any resend of this command applies it twice."
                          : texts[TEXT_BECAUSE]);
    append_field(to, "", 2, is_brief ? "" : texts[TEXT_STORY]);
    append_field(to, "data", WIDTH, texts[TEXT_DATA]);
    append_field(to, "resent by", WIDTH, texts[TEXT_SENDER]);
    append_field(to, "remedy", WIDTH, is_brief ? "" : texts[TEXT_REMEDY]);
    /* Indentation would change an argument of several lines. */
    append_format(to, "      %-*s%s\n", WIDTH, "rerun", texts[TEXT_RERUN]);
}

static bool begins_class(const struct suite *suite, const struct finding_report *finding) {
    return finding == suite->findings.items || finding[-1].class != finding->class;
}

static void add_to_page(const struct suite *suite, const struct finding_report *finding,
                        struct document *page) {
    const char *const *texts = finding->texts;
    bool is_inherent = finding->class == CLASS_INHERENT;
    if (begins_class(suite, finding))
        document_add(page, BLOCK_SECTION, TONE_PLAIN, "%s", CLASSES[finding->class]);
    if (begins_class(suite, finding) && is_inherent)
        document_add(page, BLOCK_PARAGRAPH, TONE_PLAIN, "%s %s", texts[TEXT_BECAUSE],
                     texts[TEXT_REMEDY]);
    document_add(page, BLOCK_HEADING, finding->is_known ? TONE_DOUBT : TONE_BAD, "%s: %s%s",
                 texts[TEXT_SUBJECT], texts[TEXT_HARM], finding->is_known ? " (known)" : "");
    struct buffer tests = {0};
    append_tests(finding, "; ", &tests);
    document_add(page, BLOCK_PARAGRAPH, TONE_PLAIN, "Test: %s. %s", (const char *)tests.data,
                 texts[TEXT_REASON]);
    buffer_deinit(&tests);
    if (!is_inherent)
        document_add(page, BLOCK_PARAGRAPH, TONE_PLAIN, "%s", texts[TEXT_BECAUSE]);
    document_add_code(page, bytes_of_text(texts[TEXT_STORY]));
    if (texts[TEXT_DATA][0] != 0)
        document_add_code(page, bytes_of_text(texts[TEXT_DATA]));
    if (texts[TEXT_SENDER][0] != 0)
        document_add(page, BLOCK_PARAGRAPH, TONE_PLAIN, "Resent by %s.", texts[TEXT_SENDER]);
    document_add(page, BLOCK_PARAGRAPH, TONE_PLAIN,
                 "%s To test a fix:", is_inherent ? "" : texts[TEXT_REMEDY]);
    document_add_code(page, bytes_of_text(texts[TEXT_RERUN]));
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

static void print_finding(const struct suite *suite, const struct finding_report *finding) {
    struct buffer text = {0};
    bool is_brief = false;
    for (const struct finding_report *at = suite->findings.items; at < finding; at++)
        is_brief |= at->class == CLASS_INHERENT && !at->is_known;
    console_append_coloured(&text, finding->is_known ? COLOUR_DOUBT : COLOUR_BAD,
                            finding->is_known ? "KNOWN" : "FOUND");
    append_format(&text, " %s: %s\n", finding->texts[TEXT_SUBJECT], finding->texts[TEXT_HARM]);
    if (!finding->is_known) {
        append_details(finding, is_brief, &text);
        text_append(&text, "      known   ");
        append_known_entry(suite, finding, &text);
    }
    (void)printf("\n%.*s", (int)text.size, (const char *)text.data);
    (void)fflush(stdout);
    buffer_deinit(&text);
}

struct finding_report *suite_find_report(const struct suite *suite, uint64_t identity) {
    for (uint32_t i = 0; i < suite->findings.count; i++) {
        if (suite->findings.items[i].identity == identity)
            return &suite->findings.items[i];
    }
    return NULL;
}

/* The cause lost_reply in a stored entry does not say which of two causes was accepted. One such
 * entry was written for each finding, so each covers only one. */
static bool take_ambiguous_entry(struct suite *suite, const char *cause) {
    const char *subject = cause + strcspn(cause, ":");
    struct bytes kind = bytes_of(cause, (size_t)(subject - cause));
    char line[SUITE_TEXT_MAX];
    (void)snprintf(line, sizeof line, "lost_reply%s", subject);
    return (bytes_equal(kind, bytes_of_text("lost_item")) ||
            bytes_equal(kind, bytes_of_text("unanswered_write"))) &&
           known_failures_take_line(&suite->known, suite->scenario->name, line);
}

void suite_add_report(struct suite *suite, struct finding_report report) {
    if (suite_find_report(suite, report.identity) != NULL)
        return;
    report.is_known =
        known_failures_match_line(&suite->known, suite->scenario->name, report.texts[TEXT_CAUSE]) ||
        take_ambiguous_entry(suite, report.texts[TEXT_CAUSE]);
    struct finding_report *place = LIST_ADD(&suite->findings);
    for (; place > suite->findings.items && place[-1].class > report.class; place--)
        *place = place[-1];
    *place = report;
    print_finding(suite, place);
}

/* Findings were printed as they came, so several are listed again, with the worst first. */
static void list_finding(struct suite *suite, const struct finding_report *finding) {
    const char *const *texts = finding->texts;
    struct buffer details = {0};
    if (suite->findings.count > 1 && begins_class(suite, finding))
        (void)printf("\n%s:\n", CLASSES[finding->class]);
    if (suite->findings.count > 1)
        (void)printf("  %s: %s%s\n", texts[TEXT_SUBJECT], texts[TEXT_HARM],
                     finding->is_known ? " (known)" : "");
    append_format(&details, "%s\n", texts[TEXT_SUBJECT]);
    append_details(finding, false, &details);
    if (suite->options.junit != NULL)
        junit_file_add_case(&suite->junit, texts[TEXT_CAUSE],
                            finding->is_known ? JUNIT_SKIPPED : JUNIT_FAILURE, texts[TEXT_HARM],
                            buffer_bytes(&details));
    buffer_deinit(&details);
}

static void note_counts(struct suite *suite, const struct suite_coverage *coverage) {
    struct buffer unmatched = {0};
    uint32_t found = 0;
    if (coverage->shapes == 0)
        return;
    suite_note(suite, "\nTried %u of %u command shapes. Of the faults%s:", coverage->judged_shapes,
               coverage->shapes, suite->options.from != NULL ? " since --from" : "");
    for (int verdict = 0; verdict < SUITE_VERDICTS; verdict++) {
        found += verdict >= FINDING_TWICE ? suite->counts[verdict] : 0;
        if (verdict <= SUITE_SKIPPED && suite->counts[verdict] > 0)
            suite_note(suite, "%5u %s", suite->counts[verdict],
                       suite_verdict_title((enum suite_verdict)verdict));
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
    if (suite->progress.sets[SET_JUDGED_SHAPES].count == 0 && machine_interrupt() != 0)
        return EXIT_CUT_SHORT;
    return is_covered ? EXIT_PASSED : EXIT_OUT_OF_DATE;
}

int suite_report(struct suite *suite) {
    char headline[SUITE_TEXT_MAX] = "dunlin-sim test: the suite could not be judged";
    struct suite_coverage coverage = suite_count_coverage(suite);
    uint32_t fresh = 0;
    for (uint32_t i = 0; i < suite->findings.count; i++) {
        list_finding(suite, &suite->findings.items[i]);
        fresh += !suite->findings.items[i].is_known;
    }
    note_counts(suite, &coverage);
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
