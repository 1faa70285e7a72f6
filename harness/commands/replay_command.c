#include "harness/base/breakdown.h"
#include "harness/base/output.h"
#include "harness/commands/sim_command.h"
#include "harness/explain/explained_run.h"
#include "harness/explain/narrator.h"
#include "harness/explain/page.h"
#include "harness/explain/story.h"
#include "harness/export/history_file.h"
#include "harness/export/requests_file.h"
#include "harness/export/shiviz_file.h"
#include "harness/export/trace_file.h"
#include "harness/replay/node_replay.h"
#include "harness/run/run_report.h"
#include "harness/run/watchdog.h"
#include "harness/scenario/scenario_programs.h"
#include "harness/sweep/failure_folder.h"
#include "harness/sweep/short_report.h"

#include "engine/base/quantity.h"
#include "engine/base/text.h"
#include "server/recording/recording_reader.h"

#include <inttypes.h>
#include <stdlib.h>

static const char HELP[] =
    "Usage: dunlin-sim replay FILE --seed N [OPTIONS]\n"
    "       dunlin-sim replay DIRECTORY [OPTIONS]\n"
    "       dunlin-sim replay RECORDING [--key NAME] [--from TIME] [--until TIME] [--messages]\n"
    "                                   [--step N] [--values]\n"
    "\n"
    "Runs one scenario with one seed and tells what happened, a line each: [seconds] who >\n"
    "what. Of a run that fails it tells what concerns the violated key. Then it says what each\n"
    "node holds, and the verdict.\n"
    "\n"
    "The directory that a failed run has left repeats that run, on any machine. If the run had\n"
    "programs, their recording is used, and none is started.\n"
    "\n"
    "A recording of `dunlin serve --record` runs that node again, and stops where a step\n"
    "differs.\n"
    "\n" OPTIONS_HERE "\n"
    "Examples:\n"
    "  dunlin-sim replay scenarios/partition_heals.yaml --seed 42\n"
    "  dunlin-sim replay scenarios/crash_restart.yaml --seed 3 --key k3 --from 2s --until 4s\n"
    "  dunlin-sim replay scenarios/crash_restart.yaml --seed 3 --node n2 --messages\n"
    "  dunlin-sim replay scenarios/anything.yaml --seed 7 --print > seven.yaml\n";

enum export_kind {
    EXPORT_PAGE,
    EXPORT_HISTORY,
    EXPORT_REQUESTS,
    EXPORT_TRACE,
    EXPORT_SHIVIZ,
    EXPORTS
};

struct replay_options {
    struct seed_range chosen;
    struct scenario_overrides overrides;
    const char *override_words;
    uint64_t seed;
    struct instant from, until;
    const char *key, *node;
    const char *files[EXPORTS]; /* null: not asked for */
    struct release_stamp made_by;
    uint64_t step;
    bool has_from, messages, verbose, print, values, metrics;
};

/* The run that is under way. */
struct telling {
    struct explained_run *explained;
    struct run_report *report;
    const struct release_stamp *made_by;
};

static void print(const struct buffer *text) {
    fwrite(text->data, 1, text->size, stdout);
    fflush(stdout);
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
        fprintf(stderr, "dunlin-sim replay: the scenario has no %s '%s'\n",
                missing == options->key ? "key" : "node", missing);
    return missing == NULL;
}

static bool asks_for_part(const struct replay_options *options) {
    return options->key != NULL || options->node != NULL || options->messages ||
           options->from.nanoseconds > 0;
}

static void append_story(const struct recording *recording, const struct replay_options *options,
                         const struct story_options *story, struct buffer *to) {
    bool has_failed =
        recording->result.status == RUN_FAILED || recording->result.status == RUN_NOT_CONVERGED;
    if (has_failed && !asks_for_part(options))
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
    if (console_is_pretty())
        append_verdict(report, to);
}

/* --- files ------------------------------------------------------------------------------------ */

static bool ends_with(const char *text, const char *end) {
    size_t size = strlen(text), wanted = strlen(end);
    return size >= wanted && strcmp(text + size - wanted, end) == 0;
}

static void write_export(enum export_kind kind, const struct recording *recording,
                         const struct story_options *story, const char *path, FILE *file) {
    struct buffer page = {0};
    struct page_wish wish = {.key = story->key,
                             .program_key = story->program_key,
                             .at = story->from > 0 ? story->from : NOT_YET};
    switch (kind) {
    case EXPORT_PAGE:
        page_append(recording, &wish, &page);
        fwrite(page.data, 1, page.size, file);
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
        write_export((enum export_kind)i, recording, story, options->files[i], files[i]);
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

static int tell(struct explained_run *explained, const struct replay_options *options) {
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

static int replay(const struct scenario *scenario, const struct replay_options *options) {
    struct explained_run explained;
    explained_run_begin(&explained, scenario, options->seed);
    int code = tell(&explained, options);
    explained_run_end(&explained);
    return code;
}

static void print_scenario(const struct scenario *scenario, const char *before) {
    const char *line = (const char *)scenario->text.data;
    const char *end = line + scenario->text.size;
    while (line < end) {
        const char *stop = memchr(line, '\n', (size_t)(end - line));
        stop = stop == NULL ? end : stop;
        printf("%s%.*s\n", before, (int)(stop - line), line);
        line = stop + 1;
    }
}

static int replay_file(const char *path, struct replay_options *options) {
    struct buffer problem = {0};
    struct scenario_source *source =
        failure_folder_open(path, &options->overrides, &options->seed, &problem);
    options->override_words = source == NULL ? NULL : scenario_source_overrides(source);
    if (options->chosen.are_given)
        options->seed = options->chosen.first;
    struct scenario *scenario =
        source == NULL ? NULL : scenario_source_draw(source, options->seed, &problem);
    int code = EXIT_USAGE;
    if (scenario == NULL) {
        fprintf(stderr, "%.*s\n", (int)problem.size, (const char *)problem.data);
    } else if (options->print) {
        print_scenario(scenario, "");
        code = EXIT_PASSED;
    } else {
        if (scenario_source_has_choices(source)) {
            printf("Seed %" PRIu64 " draws:\n\n", options->seed);
            print_scenario(scenario, "    ");
            printf("\n");
        }
        if (options->made_by.release[0] == 0)
            options->made_by = release_stamp_find(scenario_source_text(source));
        code = replay(scenario, options);
        command_note_release(&options->made_by);
    }
    buffer_deinit(&problem);
    scenario_destroy(scenario);
    scenario_source_close(source);
    return code;
}

static int play_recording(const struct scenario *scenario, struct program_recording *recording,
                          struct replay_options *options) {
    struct explained_run explained;
    struct buffer notice = {0};
    options->seed = recording->seed;
    explained_run_begin_with(&explained, scenario, recording);
    int code = tell(&explained, options);
    const struct run_result *result = &explained.recording.result;
    bool is_whole = result->events > 0 && !instant_before(options->until, INSTANT_NEVER);
    if (is_whole && result->hash == recording->hash) {
        printf("This is the recorded run, with the hash %016" PRIx64 ".\n", recording->hash);
    } else if (is_whole) {
        release_stamp_append(&recording->made_by, &notice);
        fprintf(stderr,
                "dunlin-sim replay: this is NOT the recorded run, so its verdict means nothing. "
                "Replay it with the dunlin-sim that made it: %.*s\n",
                (int)notice.size, (const char *)notice.data);
        code = EXIT_USAGE;
    }
    buffer_deinit(&notice);
    explained_run_end(&explained);
    return code;
}

static int replay_programs(const char *path, struct replay_options *options) {
    struct buffer problem = {0};
    struct program_recording recording;
    struct scenario *scenario = program_recording_load(&recording, path, &problem);
    int code = scenario == NULL ? EXIT_USAGE : EXIT_PASSED;
    if (scenario == NULL)
        fprintf(stderr, "%.*s\n", (int)problem.size, (const char *)problem.data);
    else if (options->print)
        print_scenario(scenario, "");
    else
        code = play_recording(scenario, &recording, options);
    buffer_deinit(&problem);
    scenario_destroy(scenario);
    program_recording_deinit(&recording);
    return code;
}

static int replay_recording(const char *path, const struct replay_options *options) {
    bool is_for_scenario = options->print || options->node != NULL;
    for (int i = 0; i < EXPORTS; i++)
        is_for_scenario |= options->files[i] != NULL;
    if (is_for_scenario)
        return options_refuse(
            "a recording has one node and no scenario, so it makes no page or export");
    bool has_stretch = options->has_from || instant_before(options->until, INSTANT_NEVER);
    struct node_story story = {.key = bytes_of_text(options->key == NULL ? "" : options->key),
                               .has_key = options->key != NULL,
                               .has_details = asks_for_part(options) || has_stretch ||
                                              options->verbose || options->values,
                               .shows_values = options->values,
                               .from = {options->from.nanoseconds}};
    struct replay_end end = {.step = options->step, .at = {options->until.nanoseconds}};
    int code = node_replay(path, &end, &story);
    node_story_deinit(&story);
    return code;
}

static bool take_time(const struct option_value *value) {
    struct duration time;
    if (!quantity_parse_duration(bytes_of_text(value->text), &time))
        return option_wants(value, "a time, for instance 12.5s");
    *(struct instant *)value->to = (struct instant){time.nanoseconds};
    return true;
}

static bool take_stamp(const struct option_value *value) {
    *(struct release_stamp *)value->to = release_stamp_parse(bytes_of_text(value->text));
    return true;
}

static struct operands read_options(struct replay_options *options, int count, char **arguments) {
    struct option_row abbreviated_seed = command_seed_option(&options->chosen);
    abbreviated_seed.form = "--se N";
    abbreviated_seed.help = NULL;
    const struct option_row rows[] = {
        command_seed_option(&options->chosen),
        command_set_option(&options->overrides),
        option_call("--made-by STAMP", take_stamp, &options->made_by,
                    "the release and commit that reported the seed: if this is another program, it "
                    "says so"),
        option_text("-k, --key NAME", &options->key,
                    "the story of this key: operations, replicas, hints and messages (told anyway "
                    "when there is only one)"),
        option_text("-n, --node NAME", &options->node, "only what concerns this node"),
        option_call("-f, --from TIME", take_time, &options->from,
                    "from this virtual time on, for instance 3s"),
        option_call("-u, --until TIME", take_time, &options->until,
                    "stop at this virtual time, for instance 12.5s"),
        option_flag("-m, --messages", &options->messages,
                    "also every message between nodes, by name"),
        option_flag("--metrics", &options->metrics,
                    "all metrics of the run, also on a terminal (a pipe always gets them)"),
        option_text("--html FILE", &options->files[EXPORT_PAGE],
                    "the same as a page for a browser: nodes, clients, messages and faults over "
                    "time, and who holds which write"),
        option_text("--history FILE", &options->files[EXPORT_HISTORY],
                    "every operation, for checkers of histories: as Jepsen writes them when the "
                    "name ends in .edn, else as JSON, one a line"),
        option_text("--requests FILE", &options->files[EXPORT_REQUESTS],
                    "every request that was due, and how it ended after its attempts: JSON, one a "
                    "line"),
        option_text("--trace FILE", &options->files[EXPORT_TRACE],
                    "operations, messages and faults for ui.perfetto.dev"),
        option_text("--shiviz FILE", &options->files[EXPORT_SHIVIZ],
                    "a log with vector clocks for ShiViz. It draws some thousand events at most: "
                    "choose a key and a time"),
        option_flag("-v, --verbose", &options->verbose,
                    "every event and effect of every host, or of one --node, as it happens"),
        option_flag("-p, --print", &options->print,
                    "only the scenario: what the seed draws where the file leaves something open. "
                    "Saved, it is a file of its own that runs in the same way with this seed"),
        option_number("--step N", &options->step, 1, UINT64_MAX,
                      "of a recording: the last step; a debugger can break at replay_chosen_step"),
        option_flag("--values", &options->values,
                    "of a recording: also tells values, and secrets such as passwords"),
        /* Earlier releases took these abbreviations, which later options have made ambiguous. */
        option_flag("--m", &options->messages, NULL),
        option_flag("--me", &options->messages, NULL),
        abbreviated_seed,
        option_flag("--v", &options->verbose, NULL),
        OPTIONS_END,
    };
    return options_read("dunlin-sim replay", HELP, rows, count, arguments);
}

int sim_command_replay(int count, char **arguments) {
    struct replay_options options = {.from = INSTANT_NEVER, .until = INSTANT_NEVER};
    struct operands files = read_options(&options, count, arguments);
    options.has_from = instant_before(options.from, INSTANT_NEVER);
    if (!options.has_from)
        options.from = (struct instant){0};
    if (files.count != 1)
        return options_refuse("which one scenario file?");
    if (options.overrides.count > 0 &&
        (recording_is_at(files.items[0]) || program_recording_is_at(files.items[0])))
        return options_refuse("--set cannot change a recording");
    if (recording_is_at(files.items[0]))
        return replay_recording(files.items[0], &options);
    if (options.step != 0 || options.values)
        return options_refuse("--step and --values are for a recording, and this file is none");
    if (program_recording_is_at(files.items[0]))
        return replay_programs(files.items[0], &options);
    int code = replay_file(files.items[0], &options);
    LIST_DEINIT(&options.overrides);
    return code;
}
