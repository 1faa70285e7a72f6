#include "harness/commands/replay_report.h"
#include "harness/replay/node_replay.h"
#include "harness/sweep/failure_folder.h"

#include "engine/base/quantity.h"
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

static int replay(const struct scenario *scenario, const struct replay_options *options) {
    struct explained_run explained;
    explained_run_begin(&explained, scenario, options->seed);
    int code = replay_report(&explained, options);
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
    int code = replay_report(&explained, options);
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
                               .has_details = replay_asks_for_part(options) || has_stretch ||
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

#define VIEW_NAMES "ring, versions, gossip, repair or storage"

static bool take_view(const struct option_value *value) {
    static const char *const VIEWS[] = {"ring", "versions", "gossip", "repair", "storage"};
    *(const char **)value->to = value->text;
    for (size_t i = 0; i < sizeof VIEWS / sizeof VIEWS[0]; i++) {
        if (strcmp(VIEWS[i], value->text) == 0)
            return true;
    }
    return option_wants(value, VIEW_NAMES);
}

static struct operands read_options(struct replay_options *options, int count, char **arguments) {
    const struct option_row rows[] = {
        option_heading("Which run"),
        command_seed_option(&options->chosen),
        command_set_option(&options->overrides),
        option_call("--made-by STAMP", take_stamp, &options->made_by,
                    "the release and commit that reported the seed: if this is another program, it "
                    "says so"),
        option_heading("What to print"),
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
        option_flag("-v, --verbose", &options->verbose,
                    "every event and effect of every host, or of one --node, as it happens"),
        option_flag("-p, --print", &options->print,
                    "only the scenario: what the seed draws where the file leaves something open. "
                    "Saved, it is a file of its own that runs in the same way with this seed"),
        option_heading("Files to write"),
        option_text("--html FILE", &options->files[EXPORT_PAGE],
                    "the same as a page for a browser: nodes, clients, messages and faults over "
                    "time, and who holds which write"),
        option_call("--view NAME", take_view, &options->view,
                    "on which that page opens: " VIEW_NAMES),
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
        option_heading("For a recording"),
        option_number("--step N", &options->step, 1, UINT64_MAX,
                      "the last step; a debugger can break at replay_chosen_step"),
        option_flag("--values", &options->values,
                    "also tells values, and secrets such as passwords"),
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
    if (options.view != NULL && options.files[EXPORT_PAGE] == NULL)
        return options_refuse("--view needs --html");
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
