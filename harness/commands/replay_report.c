#include "harness/commands/replay_report.h"

#include "engine/base/text.h"
#include "harness/base/breakdown.h"
#include "harness/base/output.h"
#include "harness/explain/narrator.h"
#include "harness/explain/page.h"
#include "harness/explain/story.h"
#include "harness/export/history_file.h"
#include "harness/export/requests_file.h"
#include "harness/export/shiviz_file.h"
#include "harness/export/trace_file.h"
#include "harness/run/key_figures.h"
#include "harness/run/run_report.h"
#include "harness/run/watchdog.h"
#include "harness/scenario/scenario_programs.h"
#include "harness/sweep/short_report.h"

#include <inttypes.h>

/* The run that is under way. */
struct telling {
    struct explained_run *explained;
    struct run_report *report;
    const struct release_stamp *made_by;
};

static void print(const struct buffer *text) {
    (void)fwrite(text->data, 1, text->size, stdout);
    (void)fflush(stdout);
}

/* Ends the story with its verdict. */
static void tell_breakdown(void *context, bool engine_checked) {
    const struct telling *telling = context;
    struct buffer text = {0};
    telling->report->crashed = true;
    telling->report->engine_checked = engine_checked;
    explained_run_stop(telling->explained);
    story_append_failure(&telling->explained->recording, &text);
    run_report_append_line(telling->report, &text);
    print(&text);
    command_note_release(telling->made_by);
}

/* False when the scenario has no such key or node; says so. */
static bool choose_story(const struct recording *recording, const struct replay_options *options,
                         struct story_options *story) {
    *story = (struct story_options){.key = KEY_NONE,
                                    .node = HOST_NONE,
                                    .from = options->from.nanoseconds,
                                    .until = options->until.nanoseconds,
                                    .messages = options->messages};
    if (options->key != NULL) {
        const char *at = strchr(options->key, '@');
        struct key_name name = {.name = bytes_of_text(options->key)};
        uint64_t database;
        if (at != NULL && text_parse_u64(bytes_of_text(at + 1), &database) &&
            database < DATABASES_MAX)
            name = (struct key_name){bytes_of(options->key, (size_t)(at - options->key)),
                                     (uint8_t)database};
        struct named key = history_find_name(recording->history, name);
        story->key = key.is_named ? key.id : KEY_NONE;
        if (!key.is_named && scenario_has_programs(recording->scenario))
            story->program_key = options->key;
    } else if (recording->history->key_count == 1) {
        story->key = 0;
    }
    const struct scenario_cluster *cluster = &recording->scenario->cluster;
    for (uint32_t i = 0; options->node != NULL && i < cluster->node_count; i++) {
        if (strcmp(cluster->nodes[i].name, options->node) == 0)
            story->node = i;
    }
    bool has_key = story->key != KEY_NONE || story->program_key != NULL;
    const char *missing = options->key != NULL && !has_key                    ? options->key
                          : options->node != NULL && story->node == HOST_NONE ? options->node
                                                                              : NULL;
    if (missing != NULL)
        (void)fprintf(stderr, "dunlin-sim replay: the scenario has no %s '%s'\n",
                      missing == options->key ? "key" : "node", missing);
    return missing == NULL;
}

bool replay_asks_for_part(const struct replay_options *options) {
    return options->key != NULL || options->node != NULL || options->messages ||
           options->from.nanoseconds > 0;
}

static void append_story(const struct recording *recording, const struct replay_options *options,
                         const struct story_options *story, struct buffer *to) {
    bool has_failed =
        recording->result.status == RUN_FAILED || recording->result.status == RUN_NOT_CONVERGED;
    if (has_failed && !replay_asks_for_part(options))
        story_append_failure(recording, to);
    else if (!options->verbose)
        story_append(recording, story, to);
}

static void append_verdict(const struct run_report *report, struct buffer *to) {
    text_append(to, "\n");
    if (console_is_pretty() && run_report_property(report) != NULL)
        short_report_append_line(report, to);
    else
        run_report_append_line(report, to);
    if (report->result.status != RUN_PASSED && report->result.status != RUN_CUT_SHORT)
        append_format(to, "      %s\n", report->result.sentence);
    run_report_append_further(report, to);
}

/* People read the last lines first. Programs find the metrics below the verdict. */
static void append_end(const struct explained_run *explained, const struct run_report *report,
                       bool wants_metrics, struct buffer *to) {
    text_append(to, "\nAt the end:\n");
    run_append_nodes(explained->run, to);
    if (console_is_pretty())
        text_append(to, "\n");
    else
        append_verdict(report, to);
    service_report_append_objectives(&report->result.service, "      ", to);
    service_report_append_tables(&report->result.service, "      ", to);
    for (uint32_t i = 0; i < FIGURE_COUNT && (wants_metrics || !console_is_pretty()); i++)
        append_format(to, "      %-34s %" PRIu64 "\n", figure_name((enum figure)i),
                      report->result.figures[i]);
    struct key_figures figures = {0};
    key_figures_add(&figures, &report->result);
    key_figures_append(&figures, report->scenario, to);
    if (console_is_pretty())
        append_verdict(report, to);
}

/* --- files ------------------------------------------------------------------------------------ */

static bool ends_with(const char *text, const char *end) {
    size_t size = strlen(text), wanted = strlen(end);
    return size >= wanted && strcmp(text + size - wanted, end) == 0;
}

static void write_export(enum export_kind kind, const struct recording *recording,
                         const struct story_options *story, const struct replay_options *options,
                         FILE *file) {
    const char *path = options->files[kind];
    struct buffer page = {0};
    struct page_wish wish = {.key = story->key,
                             .program_key = story->program_key,
                             .view = options->view,
                             .at = story->from > 0 ? story->from : NOT_YET};
    switch (kind) {
    case EXPORT_PAGE:
        page_append(recording, &wish, &page);
        (void)fwrite(page.data, 1, page.size, file);
        buffer_deinit(&page);
        return;
    case EXPORT_HISTORY:
        history_file_write(recording->history, story,
                           ends_with(path, ".edn") ? HISTORY_EDN : HISTORY_JSON, file);
        return;
    case EXPORT_REQUESTS:
        requests_file_write(recording->history, file);
        return;
    case EXPORT_TRACE:
        trace_file_write(recording, story, file);
        return;
    case EXPORT_SHIVIZ:
        shiviz_file_write(recording, story, file);
        return;
    case EXPORTS:
        break;
    }
    CHECK_UNREACHABLE("an export is of a known kind");
}

/* All of them before the run, so that a wrong name costs no time. */
static bool open_files(const struct replay_options *options, FILE *files[EXPORTS]) {
    for (int i = 0; i < EXPORTS; i++) {
        files[i] = options->files[i] == NULL ? NULL : output_file_open(options->files[i]);
        if (options->files[i] != NULL && files[i] == NULL)
            return false;
    }
    return true;
}

static bool write_files(const struct recording *recording, const struct replay_options *options,
                        const struct story_options *story, FILE *files[EXPORTS]) {
    bool is_written = true;
    for (int i = 0; i < EXPORTS; i++) {
        if (files[i] == NULL)
            continue;
        write_export((enum export_kind)i, recording, story, options, files[i]);
        is_written = output_file_end(files[i], options->files[i]) && is_written;
    }
    return is_written;
}

/* --- the run ---------------------------------------------------------------------------------- */

static void execute(struct explained_run *explained, const struct replay_options *options,
                    struct run_report *report) {
    struct narrator narrator = {.stream = stdout, .from = options->from, .only_who = options->node};
    if (options->verbose)
        recorder_narrate(explained->recorder, &narrator);
    struct telling telling = {explained, report, &options->made_by};
    breakdown_listen(tell_breakdown, &telling);
    watchdog_begin(explained->run);
    explained_run_execute(explained, options->until);
    watchdog_end();
    breakdown_listen(NULL, NULL);
    report->result = explained->recording.result;
}

int replay_report(struct explained_run *explained, const struct replay_options *options) {
    struct run_report report = {.scenario = explained->recording.scenario->name,
                                .path = explained->recording.scenario->path,
                                .overrides = options->override_words,
                                .seed = options->seed};
    struct story_options story;
    if (!choose_story(&explained->recording, options, &story))
        return EXIT_USAGE;
    FILE *files[EXPORTS];
    if (!open_files(options, files))
        return EXIT_USAGE;
    if (files[EXPORT_PAGE] != NULL)
        recorder_observe(explained->recorder, story.key, options->from);
    console_begin(&(struct console_options){0});
    execute(explained, options, &report);
    struct buffer text = {0};
    append_story(&explained->recording, options, &story, &text);
    append_end(explained, &report, options->metrics, &text);
    print(&text);
    buffer_deinit(&text);
    return write_files(&explained->recording, options, &story, files)
               ? run_report_exit_code(&report)
               : EXIT_PROGRAM_FAILED;
}
