#include "harness/run/run_report.h"

#include "engine/base/text.h"
#include "harness/base/console.h"
#include "harness/base/exit_code.h"
#include "harness/judge/record/shares.h"
#include "harness/run/caveats.h"
#include "harness/scenario/scenario_programs.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>

static const struct {
    const char *name, *sentence;
} REPEATS[REPETITIONS] = {
    [REPEATED_RUN] = {"run", "yes: the seed gave the same run again"},
    [REPEATED_FAILURE] = {"failure",
                          "partly: the seed gave the same failure again, in another run"},
    [REPEATED_NOT] = {"no", "no: the seed did not give this failure again, but its recording does"},
};

enum repetition run_report_repetition_named(const char *name) {
    for (enum repetition each = REPEATED_RUN; each < REPETITIONS; each++) {
        if (strcmp(name, REPEATS[each].name) == 0)
            return each;
    }
    return REPEAT_UNTRIED;
}

const char *run_report_verdict(const struct run_report *report) {
    if (report->crashed)
        return "crashed";
    if (report->timed_out)
        return "cut_short";
    switch (report->result.status) {
    case RUN_PASSED:
        return "passed";
    case RUN_FAILED:
        return "failed";
    case RUN_NOT_CONVERGED:
        return "not_converged";
    case RUN_CUT_SHORT:
        return "cut_short";
    case RUN_OUT_OF_DATE:
        return "out_of_date";
    case RUN_NOT_JUDGED:
        return "not_judged";
    case RUN_REFUSED:
        return "refused";
    }
    CHECK_UNREACHABLE("a run ended in a known way");
}

static const char *crash_sentence(const struct run_report *report) {
    return report->engine_checked ? "the engine broke a check of its own"
                                  : "the program itself failed";
}

int run_report_exit_code(const struct run_report *report) {
    if (report->crashed)
        return report->engine_checked ? EXIT_PROPERTY_FAILED : EXIT_PROGRAM_FAILED;
    if (report->timed_out)
        return EXIT_CUT_SHORT;
    if (report->result.status == RUN_REFUSED)
        return EXIT_USAGE;
    if (report->result.status == RUN_FAILED)
        return EXIT_PROPERTY_FAILED;
    if (report->result.status == RUN_OUT_OF_DATE || report->result.status == RUN_NOT_JUDGED)
        return EXIT_OUT_OF_DATE;
    return report->result.status == RUN_NOT_CONVERGED ? EXIT_NOT_CONVERGED : EXIT_PASSED;
}

const char *run_report_property(const struct run_report *report) {
    if (report->crashed)
        return report->engine_checked ? "check" : "crash";
    bool has_failed =
        report->result.status == RUN_FAILED || report->result.status == RUN_NOT_CONVERGED;
    return has_failed && !report->timed_out ? oracle_name(report->result.violation.oracle) : NULL;
}

struct release_stamp run_report_stamp(const struct run_report *report) {
    return report->stamp.release[0] != 0 ? report->stamp : release_stamp_own();
}

const char *run_report_reason(const struct run_report *report) {
    return report->crashed ? crash_sentence(report) : report->result.sentence;
}

struct signature run_report_signature(const struct run_report *report) {
    struct signature signature = report->result.signature;
    if (signature.failures[0] == 0 && report->crashed)
        signature_add_crash(&signature, run_report_property(report), report->crash);
    if (signature.faults[0] == 0)
        snprintf(signature.scenario, sizeof signature.scenario, "%s", report->scenario);
    return signature;
}

/* "  [3 of 90 requests failed (3.3%)]", or nothing. */
static void append_caveats(const struct run_result *result, struct buffer *to) {
    if (result->not_judged[0] != 0)
        append_format(to, "  [not judged: %s]", result->not_judged);
    if (result->program_notes[0] != 0 && result->status == RUN_PASSED)
        append_format(to, "  [%s]", result->program_notes);
    if (result->without_effect[0] != 0)
        append_format(to, "  [no effect: %s]", result->without_effect);
    if (!caveats_exist(result->figures))
        return;
    text_append(to, "  [");
    caveats_append(result->figures, result->fault_without_effect, to);
    text_append(to, "]");
}

/* The hash stays the last word, where programs look for it. */
static void append_pass(const struct run_report *report, struct buffer *to) {
    const struct run_result *result = &report->result;
    if (result->is_real) {
        append_format(to, "  %6" PRIu64 " operations  %7.2f s real",
                      result->figures[FIGURE_OPERATIONS], (double)result->ended.nanoseconds / 1e9);
        append_caveats(result, to);
        text_append(to, "\n");
        return;
    }
    append_format(to,
                  "  %8" PRIu64 " events  %6" PRIu64 " operations  %7.2f s virtual  %6.3f s cpu",
                  result->events, result->figures[FIGURE_OPERATIONS],
                  (double)result->ended.nanoseconds / 1e9, (double)report->cpu_nanoseconds / 1e9);
    append_caveats(result, to);
    append_format(to, "  %016" PRIx64 "\n", result->hash);
}

static void append_fail(const struct run_result *result, struct buffer *to) {
    append_format(to, "  %s at %.6f s", oracle_name(result->violation.oracle),
                  (double)result->violation.at.nanoseconds / 1e9);
    append_caveats(result, to);
    text_append(to, "\n");
}

void run_report_append_line(const struct run_report *report, struct buffer *to) {
    const struct run_result *result = &report->result;
    bool passed = run_report_exit_code(report) == EXIT_PASSED;
    bool cut = report->timed_out || (passed && result->status == RUN_CUT_SHORT);
    append_format(to, "%s  %-28s seed %-6" PRIu64,
                  cut                                 ? "cut "
                  : result->status == RUN_OUT_OF_DATE ? "OLD "
                  : result->status == RUN_NOT_JUDGED  ? "ERR "
                  : result->status == RUN_REFUSED     ? "ERR "
                  : passed                            ? "pass"
                                                      : "FAIL",
                  report->scenario, report->seed);
    if (report->timed_out && result->is_real)
        append_format(to, "  no verdict: %s\n", result->sentence);
    else if (report->timed_out)
        text_append(to, "  ran out of real time (--timeout): no verdict\n");
    else if (cut)
        append_format(to, "  stopped at %.6f s, before its end: nothing had failed so far\n",
                      (double)result->ended.nanoseconds / 1e9);
    else if (report->crashed)
        append_format(to, "  %s\n", crash_sentence(report));
    else if (result->status == RUN_OUT_OF_DATE)
        append_format(to, "  the case is out of date: %s\n", result->sentence);
    else if (result->status == RUN_NOT_JUDGED || result->status == RUN_REFUSED)
        append_format(to, "  %s\n", result->sentence);
    else if (!passed)
        append_fail(result, to);
    else
        append_pass(report, to);
}

static void append_indented(struct bytes lines, const char *before, struct buffer *to) {
    while (lines.size > 0) {
        const uint8_t *end = memchr(lines.data, '\n', lines.size);
        size_t size = end == NULL ? lines.size : (size_t)(end - lines.data) + 1;
        text_append(to, before);
        buffer_append(to, bytes_slice(lines, 0, size));
        lines = bytes_slice(lines, size, lines.size - size);
    }
}

void run_report_append_further(const struct run_report *report, struct buffer *to) {
    const char *at = report->result.signature.failures;
    struct bytes failure;
    (void)signature_next(&at, &failure);
    while (signature_next(&at, &failure))
        append_format(to, "      also      %.*s\n", (int)failure.size, (const char *)failure.data);
}

void run_report_append_replay(const struct run_report *report, struct buffer *to) {
    append_shell_word(to, program_invocation_name);
    struct release_stamp stamp = run_report_stamp(report);
    bool has_folder = !report->result.is_real && report->out != NULL;
    text_append(to, report->result.is_real ? " run --real" : " replay");
    if (!report->result.is_real && !has_folder) {
        text_append(to, " --made-by ");
        release_stamp_append(&stamp, to);
    }
    text_append(to, " ");
    struct buffer path = {0};
    /* What begins with a dash would be taken for an option. */
    text_append(&path, (has_folder ? report->out : report->path)[0] == '-' ? "./" : "");
    if (has_folder)
        run_report_append_place(report, &path);
    else
        text_append(&path, report->path);
    buffer_put_u8(&path, 0);
    append_shell_word(to, (const char *)path.data);
    buffer_deinit(&path);
    if (!has_folder)
        append_format(to, " --seed %" PRIu64, report->seed);
    if (!has_folder && report->overrides != NULL)
        text_append(to, report->overrides);
    if (report->result.is_real)
        scenario_append_program_options(to);
}

void run_report_append_place(const struct run_report *report, struct buffer *to) {
    append_format(to, "%s/%s-seed%" PRIu64, report->out, report->scenario, report->seed);
}

/* Requests that wait for a free connection count as slow, or as unanswered. */
static bool may_lack_connections(const struct run_report *report) {
    static const char *const METRICS[] = {"read_micro",   "write_micro", "requests_",   "answered_",
                                          "availability", "outage_",     "rate_reached"};
    const struct violation *violation = &report->result.violation;
    bool is_affected = violation->oracle == ORACLE_OBJECTIVES;
    for (size_t i = 0; i < sizeof METRICS / sizeof METRICS[0]; i++)
        is_affected |= violation->oracle == ORACLE_FIGURES && strstr(violation->rule, METRICS[i]);
    return is_affected && !report->crashed && caveats_miss_rate(report->result.figures);
}

void run_report_append_failure(const struct run_report *report, struct buffer *to) {
    if (run_report_property(report) == NULL)
        return;
    append_format(to, "      because   %s\n", run_report_reason(report));
    if (console_is_pretty() && may_lack_connections(report)) {
        text_append(to, "      advice    " CAVEATS_RATE_MISSED);
        caveats_append_rate_advice(report->result.figures, to);
    }
    append_indented(report->crash, "        ", to);
    if (report->crash.size > 0 && report->crash.data[report->crash.size - 1] != '\n')
        text_append(to, "\n");
    run_report_append_further(report, to);
    if (report->story.size > 0) {
        text_append(to, "      what concerns it:\n");
        append_indented(report->story, "        ", to);
    }
    if (report->result.repeated != REPEAT_UNTRIED)
        append_format(to, "      repeats   %s\n", REPEATS[report->result.repeated].sentence);
    if (report->result.program_notes[0] != 0)
        append_format(to, "      note      %s\n", report->result.program_notes);
    text_append(to, report->result.is_real ? "      again     " : "      replay    ");
    run_report_append_replay(report, to);
    text_append(to, "\n");
    if (report->out != NULL) {
        text_append(to, "      page      ");
        run_report_append_place(report, to);
        text_append(to, "/page.html\n");
    }
    if (report->out != NULL && report->result.is_real) {
        text_append(to, "      nodes     ");
        run_report_append_place(report, to);
        text_append(to, "/nodes: logs, directories and recordings\n");
    }
}

/* Nothing failed, and the sentence says why that is no pass. */
static bool has_no_verdict(const struct run_result *result) {
    return result->status == RUN_NOT_JUDGED || result->status == RUN_OUT_OF_DATE ||
           result->status == RUN_REFUSED;
}

static json_t *json_of_seconds(uint64_t nanoseconds) {
    return json_of_decimal((double)nanoseconds / 1e9, 6);
}

static json_t *json_of_cause(const struct run_report *report) {
    struct signature signature = run_report_signature(report);
    return JSON_OBJECT_OF({"failures", json_of_lines(bytes_of_text(signature.failures))},
                          {"claim", json_boolean(signature.is_claim)},
                          {"scenario", json_of_text(signature.scenario)},
                          {"faults", json_of_text(signature.faults)});
}

static void add_failure(const struct run_report *report, json_t *line) {
    const struct violation *violation = &report->result.violation;
    struct buffer replay = {0}, place = {0};
    run_report_append_replay(report, &replay);
    if (report->out != NULL)
        run_report_append_place(report, &place);
    json_extend(line, JSON_FIELDS({"failed_at_seconds", json_of_seconds(violation->at.nanoseconds)},
                                  {"property", json_of_text(run_report_property(report))},
                                  {"rule", json_of_text(violation->rule)},
                                  {"cause", json_of_cause(report)},
                                  {"known", json_boolean(report->is_known)},
                                  {"because", json_of_text(run_report_reason(report))},
                                  {"crash", json_of_bytes(report->crash)},
                                  {"story", json_of_bytes(report->story)},
                                  {"replay", json_of_bytes(buffer_bytes(&replay))},
                                  {"directory", json_of_bytes(buffer_bytes(&place))}));
    buffer_deinit(&replay);
    buffer_deinit(&place);
}

static void add_caveats(const struct run_result *result, json_t *line) {
    struct buffer caveats = {0};
    caveats_append(result->figures, result->fault_without_effect, &caveats);
    json_set(line, "caveats", json_of_bytes(buffer_bytes(&caveats)));
    buffer_deinit(&caveats);
    json_set(line, "requests_failed", json_of_count(caveats_failed_requests(result->figures)));
    if (result->not_judged[0] != 0)
        json_set(line, "not_judged", json_of_text(result->not_judged));
    if (result->program_notes[0] != 0)
        json_set(line, "program_notes", json_of_text(result->program_notes));
    if (result->repeated != REPEAT_UNTRIED)
        json_set(line, "repeated", json_string(REPEATS[result->repeated].name));
    if (result->without_effect[0] != 0)
        json_set(line, "without_effect", json_of_text(result->without_effect));
    if (result->is_recorded)
        json_set(line, "recorded", json_true());
    if (result->is_real)
        json_set(line, "real", json_true());
    if (has_no_verdict(result) || (result->is_real && result->status == RUN_CUT_SHORT))
        json_set(line, "because", json_of_text(result->sentence));
    if (result->fault_without_effect[0] != 0)
        json_set(line, "fault_without_effect", json_of_text(result->fault_without_effect));
}

static void add_excuses(const struct run_result *result, json_t *line) {
#define AS_NAME(enumerator, name, ...) #name,
    static const char *const NAMES[] = {EXCUSES(AS_NAME)};
#undef AS_NAME
    json_t *used = json_object();
    for (enum excuse excuse = 0; excuse < EXCUSE_COUNT; excuse++) {
        if (result->excuses[excuse] > 0)
            json_set(used, NAMES[excuse], json_of_count(result->excuses[excuse]));
    }
    json_set(line, "excuses", used);
}

void run_report_append_json(const struct run_report *report, struct buffer *to) {
    const struct run_result *result = &report->result;
    struct release_stamp stamp = run_report_stamp(report);
    json_t *figures = json_object();
    json_t *line = JSON_OBJECT_OF(
        {"scenario", json_of_text(report->scenario)}, {"file", json_of_text(report->path)},
        {"release", json_of_text(stamp.release)}, {"commit", json_of_text(stamp.commit)},
        {"seed", json_of_count(report->seed)}, {"result", json_string(run_report_verdict(report))},
        {"hash", json_sprintf("%016" PRIx64, result->hash)},
        {"events", json_of_count(result->events)},
        {"operations", json_of_count(result->figures[FIGURE_OPERATIONS])},
        {"virtual_seconds", json_of_seconds(result->ended.nanoseconds)},
        {"cpu_seconds", json_of_seconds(report->cpu_nanoseconds)},
        {"wall_seconds", json_of_seconds(report->wall_nanoseconds)});
    if (run_report_property(report) != NULL)
        add_failure(report, line);
    if (report->overrides != NULL)
        json_set(line, "overrides", json_of_text(report->overrides));
    add_caveats(result, line);
    for (enum figure figure = 0; figure < FIGURE_COUNT; figure++)
        json_set(figures, figure_name(figure), json_of_count(result->figures[figure]));
    json_set(line, "judged", shares_json(result->figures));
    add_excuses(result, line);
    service_report_add_json(&result->service, line);
    json_set(line, "figures", figures);
    json_append_line(to, line);
}

bool run_report_has_service(const struct run_report *report) {
    const struct service_report *service = &report->result.service;
    const uint64_t *figures = report->result.figures;
    return service->objective_count > 0 ||
           figures[FIGURE_CART_ITEMS_ADDED] + figures[FIGURE_RATE_LIMIT_ADMITTED] +
                   figures[FIGURE_LOCKS_GRANTED] + figures[FIGURE_SESSION_CHECKS] >
               0;
}

/* Build servers show a case's output also when it has passed. */
static void append_junit_end(const struct run_report *report, struct buffer *to) {
    const struct run_result *result = &report->result;
    if (has_no_verdict(result)) {
        append_format(to, "    <error type=\"%s\" message=\"", run_report_verdict(report));
        append_xml_text(to, bytes_of_text(result->sentence));
        text_append(to, "\"/>\n");
    }
    if (caveats_exist(result->figures) || result->not_judged[0] != 0 ||
        run_report_has_service(report)) {
        struct buffer caveats = {0};
        caveats_append(result->figures, result->fault_without_effect, &caveats);
        if (result->not_judged[0] != 0)
            append_format(&caveats, "; not judged: %s", result->not_judged);
        if (run_report_has_service(report)) {
            text_append(&caveats, "\n");
            service_report_append_objectives(&result->service, "", &caveats);
            service_report_append_tables(&result->service, "", &caveats);
        }
        text_append(to, "    <system-out>");
        append_xml_text(to, buffer_bytes(&caveats));
        text_append(to, "</system-out>\n");
        buffer_deinit(&caveats);
    }
    text_append(to, "  </testcase>\n");
}

void run_report_append_junit_case(const struct run_report *report, struct buffer *to) {
    append_format(to, "  <testcase classname=\"%s\" name=\"seed %" PRIu64 "\" file=\"",
                  report->scenario, report->seed);
    append_xml_text(to, bytes_of_text(report->path));
    append_format(to, "\" time=\"%.6f\"", (double)report->wall_nanoseconds / 1e9);
    const char *property = run_report_property(report);
    if (report->timed_out) {
        text_append(to, "><skipped message=\"");
        append_xml_text(to, bytes_of_text(report->result.is_real ? report->result.sentence
                                                                 : "ran out of real time"));
        text_append(to, "\"/></testcase>\n");
        return;
    }
    if (run_report_exit_code(report) == EXIT_PASSED && !caveats_exist(report->result.figures) &&
        report->result.not_judged[0] == 0 && !run_report_has_service(report)) {
        text_append(to, "/>\n");
        return;
    }
    if (property == NULL) {
        text_append(to, ">\n");
        append_junit_end(report, to);
        return;
    }
    const char *element = report->is_known ? "skipped" : report->crashed ? "error" : "failure";
    struct buffer details = {0};
    run_report_append_failure(report, &details);
    append_format(to, ">\n    <%s type=\"%s\" message=\"", element, property);
    text_append(to, report->is_known ? "known failure: " : "");
    append_xml_text(to, bytes_of_text(run_report_reason(report)));
    text_append(to, "\">");
    append_xml_text(to, buffer_bytes(&details));
    append_format(to, "</%s>\n", element);
    append_junit_end(report, to);
    buffer_deinit(&details);
}
