#include "harness/explore/findings.h"

#include "engine/base/hash.h"
#include "harness/base/console.h"
#include "harness/base/exit_code.h"
#include "harness/base/machine.h"
#include "harness/base/output.h"
#include "harness/shrink/case_file.h"
#include "harness/sweep/known_files.h"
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

/* A failure while it is looked at. */
struct finding {
    struct findings *findings;
    const struct failure *failure;
    struct run_report report; /* of the run that the search made */
    struct shrinking best;    /* only its seed, tree and outcome */
    bool is_shrunk;
    bool is_warning; /* It is about cost, and no given scenario has asked for that oracle. */
    char name[SIGNATURE_TEXT_MAX]; /* of a given scenario; otherwise empty */
};

static void finding_init(struct finding *finding, struct findings *findings,
                         const struct failure *failure) {
    const struct outcome *outcome = failure->outcome;
    *finding = (struct finding){
        .findings = findings,
        .failure = failure,
        .report = {.scenario = finding->name,
                   .path = "",
                   .result = outcome->result,
                   .crashed = outcome->reason.is_check,
                   .engine_checked = outcome->engine_checked,
                   .crash = bytes_of_text(outcome->sentence)},
        .best = {.seed = 1, .tree = tree_read(failure->text), .outcome = *outcome}};
    if (failure->is_given)
        (void)snprintf(finding->name, sizeof finding->name, "%s",
                       tree_text(finding->best.tree, "name"));
    finding->report.result.signature = run_report_signature(&finding->report);
    finding->report.result.signature.is_claim &= failure->is_given;
    finding->is_warning = !finding->report.crashed && !finding->report.result.signature.is_claim &&
                          oracle_class(outcome->reason.oracle) == CLASS_COST;
}

/* --- a new kind ------------------------------------------------------------------------------- */

static void announce(const struct finding *finding, char path[PATH_MAX]) {
    struct findings *findings = finding->findings;
    const struct failure *failure = finding->failure;
    const struct run_report *report = &finding->report;
    struct buffer kind = {0}, line = {0};
    const char *property = run_report_property(report);
    double seconds = (double)failure->cpu_nanoseconds / 1e9;
    cause_shape(report, &kind);
    (void)snprintf(path, PATH_MAX, "%s/%s_%08" PRIx32 ".yaml", findings->directory, property,
                   checksum32(buffer_bytes(&kind)));
    console_append_coloured(&line, report->is_known ? COLOUR_DOUBT : COLOUR_BAD,
                            finding->is_warning ? "warning"
                            : report->is_known  ? "known"
                                                : "FAIL");
    append_format(&line, "  run %" PRIu64 "  %.2f s cpu  %s: %s\n", failure->run, seconds, property,
                  failure->outcome->sentence);
    write_line(stdout, &line);
    const char *from = failure->path == NULL ? "" : failure->path;
    json_append_line(
        &line,
        JSON_OBJECT_OF(
            {"run", json_of_count(failure->run)}, {"cpu_seconds", json_of_decimal(seconds, 3)},
            {"property", json_of_text(property)}, {"kind", json_of_bytes(buffer_bytes(&kind))},
            {"from", json_of_text(from)}, {"case", json_of_text(path)},
            {"source", json_of_text(failure->source)}, {"known", json_boolean(report->is_known)}));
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

static void shrink_case(struct finding *finding) {
    struct findings *findings = finding->findings;
    struct buffer problem = {0};
    struct scenario *scenario = scenario_load_bytes(finding->failure->text, "case", &problem);
    /* Whether a failure is known must not depend on the machine's speed. A run that a check ends
     * has no count of events from which its time could be estimated. */
    struct shrinking shrinking = {.seed = 1,
                                  .cpu_seconds_max = findings->shrink_seconds,
                                  .is_repeatable = !finding->report.crashed};
    uint64_t own = cpu_nanoseconds();
    CHECK(scenario != NULL); /* it has run */
    if (shrink_begin(&shrinking, scenario)) {
        shrink(&shrinking);
        tree_free(finding->best.tree);
        finding->best = (struct shrinking){.seed = shrinking.seed,
                                           .tree = tree_copy(shrinking.tree),
                                           .outcome = shrinking.outcome};
    }
    own = cpu_nanoseconds() - own;
    findings->cpu_nanoseconds +=
        shrinking.cpu_nanoseconds > own ? shrinking.cpu_nanoseconds - own : 0;
    shrink_end(&shrinking);
    scenario_destroy(scenario);
    buffer_deinit(&problem);
}

/* The faults that are left then are those that the failure needs. */
static void shrink_once(struct finding *finding) {
    if (!finding->is_shrunk && finding->findings->shrink_seconds > 0)
        shrink_case(finding);
    finding->is_shrunk = true;
    known_failures_name_faults(finding->best.tree, &finding->report.result.signature);
}

static bool take_story(void *context, const struct run_report *run) {
    const struct finding *finding = context;
    struct findings *findings = finding->findings;
    struct run_report report = *run;
    struct buffer line = {0};
    report.is_known = finding->report.is_known && run_report_property(run) != NULL;
    (void)causes_add(&findings->cases, &report);
    run_report_append_json(&report, &line);
    write_record(findings, findings->results, &line);
    findings->told++;
    return true;
}

static void tell_story(struct finding *finding, char *path) {
    struct findings *findings = finding->findings;
    struct sweep sweep = {.first_seed = 1, .last_seed = 1, .shard = 1, .shards = 1};
    struct causes none = {0};
    struct sweep_runs runs = {.sweep = &sweep,
                              .at_once = 1,
                              .out = findings->directory,
                              .known = &none,
                              .signature = &finding->report.result.signature,
                              .context = finding,
                              .take = take_story};
    if (sweep_open(&sweep, &path, 1))
        (void)sweep_runs_do(&runs);
    findings->cpu_nanoseconds += runs.cpu_nanoseconds;
    sweep_close(&sweep);
}

/* The case is written before it is shrunk too, so that nothing can lose it. */
static void keep(struct finding *finding) {
    char path[PATH_MAX];
    announce(finding, path);
    write_case(finding->findings, &finding->best, path);
    shrink_once(finding);
    write_case(finding->findings, &finding->best, path);
    tell_story(finding, path);
    (void)printf("      case  %s\n", path);
    (void)fflush(stdout);
}

/* A storm has most kinds of faults, so only its shrunk case can be compared. That work is saved
 * once the same failure has been found to be new. */
static bool is_known(struct finding *finding) {
    struct known_failures *known = finding->findings->known;
    const struct run_report *report = &finding->report;
    known_files_run(known, finding->name, NULL);
    if (known_failures_match(known, report))
        return true;
    if (report->result.signature.is_claim || causes_find(&finding->findings->kinds, report) != NULL)
        return false;
    known_files_run(known, finding->name, run_report_property(report));
    if (!known_failures_need_faults(known, report))
        return false;
    shrink_once(finding);
    return known_failures_match(known, report);
}

void findings_add(struct findings *findings, const struct failure *failure) {
    struct finding finding;
    struct run_report *report = &finding.report;
    finding_init(&finding, findings, failure);
    report->is_known = is_known(&finding) || finding.is_warning;
    if (finding.is_warning) {
        findings->warnings++;
    } else if (report->is_known) {
        findings->known_count++;
    } else {
        findings->failures++;
        findings->worst = command_worse_exit(findings->worst, run_report_exit_code(report));
    }
    if (causes_add(&findings->kinds, report)) {
        findings->new_kinds += !report->is_known;
        keep(&finding);
    }
    tree_free(finding.best.tree);
}

int findings_end(struct findings *findings) {
    struct buffer text = {0};
    causes_append(&findings->cases, &text);
    known_failures_append_unmatched(findings->known, &text);
    if (findings->known_count > 0)
        append_format(&text, "runs with a known failure: %" PRIu64 "\n", findings->known_count);
    if (findings->warnings > 0)
        append_format(&text, "runs with a warning about cost: %" PRIu64 "\n", findings->warnings);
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
