/* What is left when the budget ends, and the file by which --from goes on. The file has the
 * progress, the findings, and a checksum over those and the test command. */
#include "harness/suite/suite.h"

#include "engine/base/hash.h"
#include "engine/base/min_max.h"
#include "engine/base/text.h"
#include "harness/base/output.h"
#include "harness/scenario/scenario_programs.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdlib.h>
#include <unistd.h>

enum { FORMAT_VERSION = 3, FILE_BYTES_MAX = 256 << 20 };

static uint64_t checksum_of(const struct suite *suite, struct bytes body) {
    const char *scope[] = {suite->options.file, suite->options.config, suite->options.only,
                           suite->options.test};
    struct buffer command = {0};
    for (size_t i = 0; i < sizeof scope / sizeof scope[0]; i++)
        append_format(&command, "%s\n", scope[i] != NULL ? scope[i] : "");
    scenario_append_program_options(&command);
    uint64_t checksum = hash_mix(hash64(buffer_bytes(&command)), hash64(body)) + FORMAT_VERSION;
    buffer_deinit(&command);
    return checksum;
}

static void encode(const struct suite *suite, struct buffer *to) {
    const struct suite_progress *progress = &suite->progress;
    uint64_t id;
    for (int set = 0; set < PROGRESS_SETS; set++) {
        buffer_put_u64(to, progress->sets[set].count);
        for (size_t at = 0; id_map_next(&progress->sets[set], &at, &id) != NULL;)
            buffer_put_u64(to, id);
    }
    buffer_put_bytes(to, buffer_bytes(&progress->seen));
    buffer_put_bytes(to, buffer_bytes(&progress->slow));
    buffer_put_u64(to, progress->slice);
    buffer_put_u8(to, progress->has_met_all_tests);
    buffer_put_u8(to, progress->needs_whole_run);
    for (uint32_t i = 0; i < suite->findings.count; i++) {
        const struct finding_report *report = &suite->findings.items[i];
        buffer_put_u64(to, report->identity);
        buffer_put_u64(to, report->subject);
        buffer_put_u8(to, (uint8_t)report->class);
        for (int text = 0; text < FINDING_TEXTS; text++)
            buffer_put_bytes(to, bytes_of_text(report->texts[text]));
    }
    buffer_put_u64(to, checksum_of(suite, buffer_bytes(to)));
}

static void decode(struct suite *suite, struct reader from) {
    struct suite_progress *progress = &suite->progress;
    for (enum progress_set set = 0; set < PROGRESS_SETS; set++) {
        for (uint64_t left = reader_u64(&from); left > 0 && !from.failed; left--)
            suite_add(suite, set, reader_u64(&from));
    }
    buffer_append(&progress->seen, reader_bytes(&from));
    buffer_append(&progress->slow, reader_bytes(&from));
    progress->slice = reader_u64(&from);
    progress->has_met_all_tests = reader_u8(&from) != 0;
    progress->needs_whole_run = reader_u8(&from) != 0;
    if (from.left > 0)
        suite_note(suite, "These findings come from the earlier search, and are not tried again:");
    while (from.left > 0 && !from.failed) {
        struct finding_report report = {.identity = reader_u64(&from)};
        report.subject = reader_u64(&from);
        report.class = reader_u8(&from) % FINDING_CLASSES;
        for (int text = 0; text < FINDING_TEXTS; text++)
            report.texts[text] = suite_keep_text(suite, reader_bytes(&from));
        suite_add_report(suite, report);
    }
}

bool suite_resume(struct suite *suite) {
    const char *path = suite->options.from;
    struct buffer saved = {0};
    int file = open(path, O_RDONLY | O_CLOEXEC);
    if (file < 0) {
        (void)fprintf(stderr, "dunlin-sim test: --from %s: %s\n", path, strerror(errno));
        return false;
    }
    output_read_back(file, FILE_BYTES_MAX, &saved);
    close(file);
    struct reader from = reader_of(buffer_bytes(&saved));
    struct bytes body = reader_take(&from, saved.size - min_u64(saved.size, sizeof(uint64_t)));
    bool is_valid = reader_u64(&from) == checksum_of(suite, body);
    if (is_valid)
        decode(suite, reader_of(body));
    else
        (void)fprintf(stderr,
                      "dunlin-sim test: --from %s: this is not the progress of the same test "
                      "command, with the same FILE, --config, --only and --test\n",
                      path);
    buffer_deinit(&saved);
    return is_valid;
}

static bool save(const struct suite *suite, char path[PATH_MAX]) {
    const char *directory = suite->options.out != NULL ? suite->options.out : getenv("TMPDIR");
    struct buffer bytes = {0};
    (void)snprintf(path, PATH_MAX, "%s/dunlin-progress-XXXXXX",
                   directory != NULL && directory[0] != 0 ? directory : "/tmp");
    int descriptor = mkstemp(path);
    FILE *file = descriptor >= 0 ? fdopen(descriptor, "w") : NULL;
    encode(suite, &bytes);
    bool is_saved = file != NULL && output_file_close(file, path, &bytes);
    buffer_deinit(&bytes);
    return is_saved;
}

/* The budget is doubled, because the step that was under way may need more than all of this one. */
static void note_command(struct suite *suite) {
    struct buffer command = {0};
    char path[PATH_MAX];
    append_shell_word(&command, program_invocation_name);
    text_append(&command, " test");
    buffer_append(&command, buffer_bytes(&suite->options.given));
    append_format(&command, " --budget %" PRIu64, 2 * suite->options.seconds);
    if (save(suite, path)) {
        text_append(&command, " --from ");
        append_shell_word(&command, path);
    }
    scenario_append_program_options(&command);
    suite_note(suite, "To go on from here:\n  %.*s", (int)command.size, (const char *)command.data);
    buffer_deinit(&command);
}

static void note_tests(struct suite *suite, const char *label, const struct timed_test *tests,
                       int count) {
    for (const struct timed_test *test = tests; test < tests + count; test++) {
        if (test->name[0] != 0)
            suite_note(suite, "  %s %6.1f s  %s", label, (double)test->took / 1e9, test->name);
    }
}

void suite_note_rest(struct suite *suite) {
    if (suite->plan.count == 0)
        suite_note(suite, "\nStopped during a run without faults.");
    if (!suite->progress.has_met_all_tests)
        suite_note(suite, "Some tests were not reached, and the totals leave them out.");
    note_tests(suite, "running", suite->watch->running, JOBS_MAX);
    note_tests(suite, "slowest", suite->watch->slowest, SLOWEST_TESTS);
    if (suite->unconfirmed > 0)
        suite_note(suite, "Suspected, but not confirmed yet:\n%.*s",
                   (int)suite->suspicions.size - 1, (const char *)suite->suspicions.data);
    note_command(suite);
}
