#include "harness/explore/findings.h"

#include "engine/base/hash.h"
#include "harness/base/console.h"
#include "harness/base/exit_code.h"
#include "harness/base/machine.h"
#include "harness/base/output.h"
#include "harness/shrink/case_file.h"
#include "harness/sweep/sweep_runs.h"
#include "server/text/json_values.h"

#include <errno.h>
#include <inttypes.h>
#include <limits.h>

static FILE *open_file(const struct findings *findings, const char *name) {
    char path[PATH_MAX];
    (void)snprintf(path, sizeof path, "%s/%s", findings->directory, name);
    return output_file_open(path);
}

bool findings_begin(struct findings *findings) {
    findings->seen = open_file(findings, "findings.jsonl");
    findings->results = findings->seen == NULL ? NULL : open_file(findings, "results.jsonl");
    return findings->results != NULL;
}

static void write_line(FILE *file, struct buffer *line) {
    (void)fwrite(line->data, 1, line->size, file); /* findings_end() sees an error */
    (void)fflush(file);
    buffer_deinit(line);
}

/* The error is told at the end, when errno has long been overwritten. */
static void write_record(struct findings *findings, FILE *file, struct buffer *line) {
    bool was_good = ferror(file) == 0;
    write_line(file, line);
    if (was_good && ferror(file) != 0)
        findings->write_error = errno;
}

static struct run_report report_of(const struct outcome *outcome) {
    return (struct run_report){.scenario = "explore",
                               .path = "",
                               .result = outcome->result,
                               .crashed = outcome->reason.is_check,
                               .engine_checked = outcome->engine_checked,
                               .crash = bytes_of_text(outcome->sentence)};
}

bool findings_add(struct findings *findings, const struct failure *failure) {
    struct run_report report = report_of(failure->outcome);
    findings->failures++;
    findings->worst = command_worse_exit(findings->worst, run_report_exit_code(&report));
    return causes_add(&findings->kinds, &report);
}

/* --- a new kind ------------------------------------------------------------------------------- */

static void announce(struct findings *findings, const struct failure *failure,
                     char path[PATH_MAX]) {
    struct run_report report = report_of(failure->outcome);
    struct buffer kind = {0}, line = {0};
    const char *property = run_report_property(&report);
    double seconds = (double)failure->cpu_nanoseconds / 1e9;
    cause_shape(&report, &kind);
    (void)snprintf(path, PATH_MAX, "%s/%s_%08" PRIx32 ".yaml", findings->directory, property,
                   checksum32(buffer_bytes(&kind)));
    console_append_coloured(&line, COLOUR_BAD, "FAIL");
    append_format(&line, "  run %" PRIu64 "  %.2f s cpu  %s: %s\n", failure->run, seconds, property,
                  failure->outcome->sentence);
    write_line(stdout, &line);
    const char *from = failure->path == NULL ? "" : failure->path;
    json_append_line(&line,
                     JSON_OBJECT_OF({"run", json_of_count(failure->run)},
                                    {"cpu_seconds", json_of_decimal(seconds, 3)},
                                    {"property", json_of_text(property)},
                                    {"kind", json_of_bytes(buffer_bytes(&kind))},
                                    {"from", json_of_text(from)}, {"case", json_of_text(path)},
                                    {"source", json_of_text(failure->source)}));
    write_record(findings, findings->seen, &line);
    buffer_deinit(&kind);
}

static void write_case(struct findings *findings, struct shrinking *shrinking, const char *path) {
    struct buffer text = {0};
    case_file_append(shrinking, path, "explore", &text);
    FILE *file = output_file_open(path);
    if (file == NULL || !output_file_close(file, path, &text))
        findings->worst = EXIT_PROGRAM_FAILED;
    buffer_deinit(&text);
}

static void shrink_case(struct findings *findings, struct bytes text, const char *path) {
    struct buffer problem = {0};
    struct scenario *scenario = scenario_load_bytes(text, path, &problem);
    struct shrinking shrinking = {.seed = 1, .cpu_seconds_max = findings->shrink_seconds};
    uint64_t own = cpu_nanoseconds();
    CHECK(scenario != NULL); /* it has run */
    if (shrink_begin(&shrinking, scenario)) {
        shrink(&shrinking);
        write_case(findings, &shrinking, path);
    }
    own = cpu_nanoseconds() - own;
    findings->cpu_nanoseconds +=
        shrinking.cpu_nanoseconds > own ? shrinking.cpu_nanoseconds - own : 0;
    shrink_end(&shrinking);
    scenario_destroy(scenario);
    buffer_deinit(&problem);
}

static bool take_story(void *context, const struct run_report *report) {
    struct findings *findings = context;
    struct buffer line = {0};
    (void)causes_add(&findings->cases, report);
    run_report_append_json(report, &line);
    write_record(findings, findings->results, &line);
    findings->told++;
    return true;
}

static void tell_story(struct findings *findings, char *path) {
    struct sweep sweep = {.first_seed = 1, .last_seed = 1, .shard = 1, .shards = 1};
    struct causes none = {0};
    struct sweep_runs runs = {.sweep = &sweep,
                              .at_once = 1,
                              .out = findings->directory,
                              .known = &none,
                              .context = findings,
                              .take = take_story};
    if (sweep_open(&sweep, &path, 1))
        (void)sweep_runs_do(&runs);
    findings->cpu_nanoseconds += runs.cpu_nanoseconds;
    sweep_close(&sweep);
}

/* The case is written before it is shrunk too, so that nothing can lose it. */
void findings_keep(struct findings *findings, const struct failure *failure) {
    char path[PATH_MAX];
    struct shrinking whole = {
        .seed = 1, .tree = tree_read(failure->text), .outcome = *failure->outcome};
    announce(findings, failure, path);
    write_case(findings, &whole, path);
    tree_free(whole.tree);
    if (findings->shrink_seconds > 0)
        shrink_case(findings, failure->text, path);
    tell_story(findings, path);
    (void)printf("      case  %s\n", path);
    (void)fflush(stdout);
}

int findings_end(struct findings *findings) {
    struct buffer text = {0};
    causes_append(&findings->cases, &text);
    if (text.size > 0)
        write_line(stdout, &text);
    buffer_deinit(&text);
    errno = findings->write_error;
    bool is_written = findings->seen == NULL || output_file_end(findings->seen, "findings.jsonl");
    is_written &= findings->results == NULL || output_file_end(findings->results, "results.jsonl");
    causes_deinit(&findings->kinds);
    causes_deinit(&findings->cases);
    return is_written ? findings->worst : EXIT_PROGRAM_FAILED;
}
