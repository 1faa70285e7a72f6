#include "harness/sweep/results.h"

#include "harness/base/console.h"
#include "harness/base/exit_code.h"
#include "harness/base/output.h"
#include "harness/judge/record/shares.h"
#include "harness/run/caveats.h"
#include "harness/sweep/short_report.h"

#include <inttypes.h>
#include <stdlib.h>

bool results_begin(struct results *results, uint64_t total) {
    const struct results_settings *settings = &results->settings;
    results->total = total;
    if (settings->junit != NULL && !junit_file_open(&results->junit, settings->junit))
        return false;
    for (uint32_t i = 0; i < settings->bad_files->count; i++) {
        const struct bad_file *file = &settings->bad_files->items[i];
        results->worst = EXIT_USAGE;
        if (settings->junit != NULL)
            junit_file_add_bad_file(&results->junit, file->path, file->problem);
    }
    if (settings->lines != NULL)
        results->lines = output_file_open(settings->lines);
    progress_begin(&results->progress, total);
    return settings->lines == NULL || results->lines != NULL;
}

static void append_known_line(const struct run_report *report, struct buffer *to) {
    console_append_coloured(to, COLOUR_DOUBT, "known");
    append_format(to, " %-*s seed %-5" PRIu64 " %s\n", console_is_pretty() ? 31 : 28,
                  report->scenario, report->seed, run_report_property(report));
}

static void print_run(struct results *results, const struct run_report *report,
                      const struct buffer *json, bool is_news) {
    struct buffer line = {0};
    bool has_line = !results->settings.jsonl && (is_news || !results->settings.quiet);
    if (has_line && report->is_known)
        append_known_line(report, &line);
    else if (has_line && console_is_pretty())
        short_report_append_line(report, &line);
    else if (has_line)
        run_report_append_line(report, &line);
    if (line.size > 0 && results->total == 1 && run_report_has_service(report))
        service_report_append_tables(&report->result.service, "      ", &line);
    const struct buffer *text = results->settings.jsonl ? json : &line;
    if (text->size > 0) {
        progress_hide(&results->progress);
        fwrite(text->data, 1, text->size, stdout);
        fflush(stdout);
    }
    buffer_deinit(&line);
}

static uint64_t count_done(const struct results *results) {
    return results->passed + results->failed + results->cut_short + results->out_of_date +
           results->refused + results->known;
}

static struct worst_objective *find_objective(struct results *results, const char *scenario,
                                              const struct objective_result *result) {
    for (uint32_t i = 0; i < results->objectives.count; i++) {
        struct worst_objective *worst = &results->objectives.items[i];
        if (strcmp(worst->scenario, scenario) == 0 &&
            strcmp(worst->result.text, result->text) == 0 &&
            worst->result.least_per_million == result->least_per_million)
            return worst;
    }
    struct worst_objective *added = LIST_ADD(&results->objectives);
    *added = (struct worst_objective){.scenario = strdup(scenario)};
    CHECK(added->scenario != NULL);
    return added;
}

static void add_measurements(struct results *results, const struct run_report *report) {
    const struct service_report *service = &report->result.service;
    if (report->result.events > 0 && !report->crashed)
        figures_join(results->figures, report->result.figures, results->measured++ == 0);
    for (uint32_t i = 0; i < service->objective_count; i++) {
        const struct objective_result *result = &service->objectives[i];
        struct worst_objective *worst = find_objective(results, report->scenario, result);
        if (worst->runs++ == 0 ||
            objective_per_million(result) < objective_per_million(&worst->result)) {
            worst->result = *result;
            worst->seed = report->seed;
        }
        worst->misses += !objective_is_met(result);
    }
}

static void append_objectives(const struct results *results, struct buffer *to) {
    for (uint32_t i = 0; i < results->objectives.count; i++) {
        const struct worst_objective *worst = &results->objectives.items[i];
        console_append_coloured(to, worst->misses == 0 ? COLOUR_GOOD : COLOUR_BAD,
                                worst->misses == 0 ? "met" : "MISSED");
        append_format(to, "%s  %s: ", worst->misses == 0 ? "   " : "", worst->scenario);
        objective_append(&worst->result, to);
        if (worst->runs > 1)
            append_format(to, " (the worst is seed %" PRIu64 "; missed in %" PRIu64 " of %" PRIu64
                              " runs)",
                          worst->seed, worst->misses, worst->runs);
        append_format(to, "\n");
    }
}

static struct scenario_tally *find_tally(struct results *results, const char *name) {
    for (uint32_t i = 0; i < results->scenarios.count; i++) {
        if (strcmp(results->scenarios.items[i].name, name) == 0)
            return &results->scenarios.items[i];
    }
    struct scenario_tally *added = LIST_ADD(&results->scenarios);
    *added = (struct scenario_tally){.name = strdup(name), .first_seed = UINT64_MAX};
    CHECK(added->name != NULL);
    return added;
}

static void add_to_tally(struct results *results, const struct run_report *report) {
    struct scenario_tally *tally = find_tally(results, report->scenario);
    tally->first_seed = report->seed < tally->first_seed ? report->seed : tally->first_seed;
    tally->last_seed = report->seed > tally->last_seed ? report->seed : tally->last_seed;
    tally->runs++;
    key_figures_add(&tally->figures, &report->result);
    tally->passed += run_report_exit_code(report) == EXIT_PASSED;
    tally->failed += run_report_property(report) != NULL && !report->is_known;
    tally->known += report->is_known;
    if (run_report_exit_code(report) == EXIT_PASSED)
        tally->writes_lost += report->result.figures[FIGURE_WRITES_LOST];
    if (run_report_exit_code(report) != EXIT_PASSED && run_report_property(report) == NULL &&
        tally->without_verdict++ == 0)
        run_report_append_line(report, &results->without_verdict);
}

void results_add(struct results *results, const struct run_report *run) {
    struct run_report matched = *run, *report = &matched;
    int code = run_report_exit_code(report);
    struct buffer json = {0};
    report->is_known |= known_failures_match(results->settings.known, report);
    add_to_tally(results, report);
    if (code == EXIT_PASSED)
        figures_join(results->passed_figures, report->result.figures, results->passed++ == 0);
    results->cut_short += code == EXIT_CUT_SHORT;
    results->out_of_date += code == EXIT_OUT_OF_DATE;
    results->not_judged += report->result.status == RUN_NOT_JUDGED;
    results->has_refused_program |=
        report->result.status == RUN_REFUSED && report->result.events > 0;
    results->refused += code == EXIT_USAGE;
    bool has_failed = run_report_property(report) != NULL;
    results->failed += has_failed && !report->is_known;
    results->known += report->is_known;
    results->worst = command_worse_exit(results->worst, report->is_known ? EXIT_PASSED : code);
    held_bounds_add(&results->bounds, report);
    add_measurements(results, report);
    bool is_new = causes_add(&results->causes, report);
    if (results->settings.jsonl || results->lines != NULL)
        run_report_append_json(report, &json);
    print_run(results, report, &json, is_new || (!has_failed && code != EXIT_PASSED));
    if (results->lines != NULL) {
        fwrite(json.data, 1, json.size, results->lines);
        fflush(results->lines);
    }
    if (results->settings.junit != NULL)
        junit_file_add(&results->junit, report);
    char failed[32];
    snprintf(failed, sizeof failed, "%" PRIu64 " failed", results->failed);
    progress_show(&results->progress, count_done(results), failed);
    buffer_deinit(&json);
}

void results_wait(struct results *results, uint64_t reached, uint64_t duration) {
    char failed[32];
    snprintf(failed, sizeof failed, "%" PRIu64 " failed", results->failed);
    progress_show_run(&results->progress, count_done(results), failed, reached, duration);
}

void results_append_counts(const struct results *results, struct buffer *to) {
    uint64_t done = count_done(results);
    uint32_t bad = results->settings.bad_files->count;
    append_format(to, "%" PRIu64 " passed, %" PRIu64 " failed", results->passed, results->failed);
    if (results->known > 0)
        append_format(to, ", %" PRIu64 " known", results->known);
    if (bad > 0)
        append_format(to, ", %u bad file%s", bad, bad == 1 ? "" : "s");
    if (results->cut_short > 0)
        append_format(to, ", %" PRIu64 " cut short without a verdict", results->cut_short);
    if (results->out_of_date > results->not_judged)
        append_format(to, ", %" PRIu64 " out of date", results->out_of_date - results->not_judged);
    if (results->not_judged > 0)
        append_format(to, ", %" PRIu64 " not judged", results->not_judged);
    if (results->refused > 0)
        append_format(to, ", %" PRIu64 " %s", results->refused,
                      results->has_refused_program ? "refused" : "cannot be real");
    if (done < results->total)
        append_format(to, ", %" PRIu64 " not run", results->total - done);
}

/* Many scenarios must not bury their failures. People get a line for each that has nothing more
 * to say, and a quiet sweep gets no figures. */
static void append_all_figures(const struct results *results, struct buffer *to) {
    enum { TOLD_IN_FULL = 3 };
    struct buffer table = {0};
    if (results->settings.quiet && results->scenarios.count > 1)
        return;
    for (uint32_t i = 0; i < results->scenarios.count; i++) {
        const struct scenario_tally *tally = &results->scenarios.items[i];
        const struct key_figures *figures = &tally->figures;
        if (results->scenarios.count <= TOLD_IN_FULL || console_wants_details() ||
            figures->ramp_met.runs > 0 || caveats_name_overload(figures->totals) ||
            figures->totals[FIGURE_PROGRAM_COMMANDS] > 0)
            key_figures_append(figures, tally->name, to);
        else if (figures->runs > 0)
            key_figures_append_line(figures, tally->name, &table);
    }
    if (table.size > 0)
        key_figures_append_heading(to);
    buffer_append(to, buffer_bytes(&table));
    buffer_deinit(&table);
}

static void print_summary(const struct results *results) {
    FILE *stream = results->settings.jsonl ? stderr : stdout;
    struct buffer text = {0};
    causes_append(&results->causes, &text);
    append_all_figures(results, &text);
    append_objectives(results, &text);
    held_bounds_append(&results->bounds, &text);
    if (console_wants_details() && results->settings.bad_files->count == 0) {
        shares_append(results->figures, &text);
        append_format(&text, "in all: ");
        caveats_append(results->figures, "", &text);
        append_format(&text, "\n");
    }
    if (console_is_pretty())
        short_report_append_caveats(results->passed_figures, &text);
    known_failures_append_unmatched(results->settings.known, &text);
    results_append_counts(results, &text);
    fprintf(stream, "%.*s\n", (int)text.size, (const char *)text.data);
    fflush(stream);
    buffer_deinit(&text);
}

int results_end(struct results *results) {
    const struct results_settings *settings = &results->settings;
    progress_hide(&results->progress);
    print_summary(results);
    bool is_written = settings->junit == NULL || junit_file_close(&results->junit);
    is_written &= settings->lines == NULL || output_file_end(results->lines, settings->lines);
    return is_written ? results->worst : EXIT_PROGRAM_FAILED;
}

void results_deinit(struct results *results) {
    for (uint32_t i = 0; i < results->scenarios.count; i++)
        free(results->scenarios.items[i].name);
    LIST_DEINIT(&results->scenarios);
    buffer_deinit(&results->without_verdict);
    held_bounds_deinit(&results->bounds);
    causes_deinit(&results->causes);
    for (uint32_t i = 0; i < results->objectives.count; i++)
        free(results->objectives.items[i].scenario);
    LIST_DEINIT(&results->objectives);
}
