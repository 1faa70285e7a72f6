#include "engine/base/text.h"
#include "harness/base/output.h"
#include "harness/commands/program_arguments.h"
#include "harness/commands/real_options.h"
#include "harness/commands/sim_command.h"
#include "harness/run/run_report.h"
#include "harness/scenario/scenario.h"
#include "harness/scenario/scenario_overrides.h"
#include "harness/shrink/case_file.h"
#include "harness/shrink/shrink_programs.h"
#include "harness/sweep/failure_folder.h"

#include <errno.h>
#include <inttypes.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

static const char HELP[] =
    "Usage: dunlin-sim shrink FILE --seed N -o CASE [OPTIONS] [-- PROGRAM [ARGUMENT...]]\n"
    "       dunlin-sim shrink FOLDER [OPTIONS]      the folder that a failed run has left\n"
    "\n"
    "Makes a failing run smaller, as long as it fails for the same reason, and writes it as a\n"
    "scenario in which each operation and each fault has its time. An interrupt (Ctrl-C) ends\n"
    "the search, and what it has so far is written.\n"
    "With programs as clients it cuts faults and nodes, and starts the programs for each try.\n"
    "\n" OPTIONS_HERE "\n"
    "Examples:\n"
    "  dunlin-sim shrink scenarios/failing/fresh_reads_of_one.yaml --seed 1 -o small.yaml\n"
    "  dunlin-sim shrink small.yaml --seed 1 -o case.yaml --passes-with released/bin/dunlin-sim\n"
    "\n"
    "Exit: 0 a case was written, 1 the run passes, 2 usage or bad file, 4 the program failed\n";

struct shrink_options {
    uint64_t seed, seconds;
    const char *out, *passes_with;
    bool quiet, is_repeatable;
};

static void tell_result(const struct shrinking *shrinking, const struct shrink_options *options) {
    struct run_size now = shrink_size(shrinking);
    const struct run_size *before = &shrinking->before;
    printf("%" PRIu64 " of %" PRIu64 " operations, %" PRIu64 " of %" PRIu64 " faults, %" PRIu64
           " of %" PRIu64 " nodes, %" PRIu64 " of %" PRIu64 " clients, %" PRIu64 " of %" PRIu64
           " deliveries\n",
           now.operations, before->operations, now.faults, before->faults, now.nodes, before->nodes,
           now.clients, before->clients, now.deliveries, before->deliveries);
    printf("%s: %s\n", reason_name(&shrinking->outcome.reason), shrinking->outcome.sentence);
    printf("%" PRIu64 " runs, %.1f s cpu; it also fails in %u of %u slightly different worlds\n",
           shrinking->runs, (double)shrinking->cpu_nanoseconds / 1e9, shrinking->held,
           SHRINK_WORLDS);
    struct run_report report = {.path = options->out, .seed = shrinking->seed};
    struct buffer replay = {0};
    run_report_append_replay(&report, &replay);
    printf("replay    %.*s\n", (int)replay.size, (const char *)replay.data);
    buffer_deinit(&replay);
    if (options->passes_with == NULL && shrink_is_about_a_limit(shrinking))
        printf("The limit was made for the whole run. Name a sound build with --passes-with: then "
               "the case\ncannot fail without the bug, and may get much smaller\n");
    else if (options->passes_with == NULL)
        printf("Should it fail without the bug, too, name a sound build with --passes-with\n");
}

/* Takes the text, and leaves the file alone unless there is a case. Returns the exit code. */
static int write_case(const char *path, struct buffer *text, bool fails) {
    FILE *file = fails ? output_file_open(path) : NULL;
    bool is_written = !fails || (file != NULL && output_file_close(file, path, text));
    buffer_deinit(text);
    return !is_written ? EXIT_PROGRAM_FAILED : fails ? EXIT_PASSED : EXIT_PROPERTY_FAILED;
}

static int shrink_scenario(const struct scenario *scenario, const struct shrink_options *options) {
    if (!output_file_can_be_written(options->out))
        return EXIT_USAGE;
    struct shrinking shrinking = {.seed = options->seed,
                                  .passes_with = options->passes_with,
                                  .cpu_seconds_max = options->seconds,
                                  .is_repeatable = options->is_repeatable,
                                  .tells = !options->quiet && isatty(STDERR_FILENO) != 0};
    struct buffer text = {0};
    bool fails = shrink_begin(&shrinking, scenario);
    if (fails) {
        trial_obey_interrupts();
        shrink(&shrinking);
        char origin[256];
        snprintf(origin, sizeof origin, "shrink from %.200s, seed %" PRIu64, scenario->path,
                 options->seed);
        case_file_append(&shrinking, options->out, origin, &text);
        tell_result(&shrinking, options);
    } else {
        printf("%s passes with seed %" PRIu64 ": there is no failure to make smaller\n",
               scenario->path, options->seed);
    }
    shrink_end(&shrinking);
    return write_case(options->out, &text, fails);
}

static void tell_program_case(const struct program_shrinking *shrinking) {
    const struct program_case_size *now = &shrinking->after, *before = &shrinking->before;
    struct buffer again = {0};
    append_shell_word(&again, program_invocation_name);
    text_append(&again, shrinking->out[0] == '-' ? " run --programs ./" : " run --programs ");
    append_shell_word(&again, shrinking->out);
    scenario_append_port_options(&again);
    printf("%" PRIu64 " of %" PRIu64 " faults, %" PRIu64 " of %" PRIu64 " nodes, %" PRIu64
           " of %" PRIu64 " clients\n%s\n",
           now->faults, before->faults, now->nodes, before->nodes, now->clients, before->clients,
           shrinking->result.sentence);
    printf("%u runs; the case failed again in %u of %d tries\n", shrinking->runs,
           shrinking->repeated, SHRINK_REPETITIONS);
    printf("again     %.*s\n", (int)again.size, (const char *)again.data);
    buffer_deinit(&again);
}

static int shrink_with_programs(const struct scenario *scenario,
                                const struct shrink_options *options) {
    struct real_options directories = {0};
    struct program_shrinking shrinking = {.seed = options->seed,
                                          .seconds = options->seconds,
                                          .scratch = directories.scratch,
                                          .out = options->out};
    struct buffer text = {0};
    if (options->passes_with != NULL || options->is_repeatable)
        return options_refuse("--passes-with and --repeatable do not go with programs");
    if (!output_file_can_be_written(options->out) ||
        !real_options_make_directories(&directories, NULL, "dunlin-sim"))
        return EXIT_USAGE;
    machine_note_interrupt(SIGINT);
    bool fails = shrink_programs(&shrinking, scenario, &text);
    real_options_end(&directories);
    if (fails)
        tell_program_case(&shrinking);
    else
        printf("%s does not fail with seed %" PRIu64 " this time: %s\n", scenario->path,
               options->seed,
               shrinking.result.status == RUN_PASSED ? "it passes" : shrinking.result.sentence);
    return write_case(options->out, &text, fails);
}

int sim_command_shrink(int count, char **arguments) {
    struct shrink_options options = {.seconds = SHRINK_SECONDS_USUAL};
    struct program_consent consent = {0};
    struct seed_range seed = {0};
    struct scenario_overrides overrides = {0};
    const struct option_row rows[] = {
        command_seed_option(&seed),
        command_set_option(&overrides),
        option_text("-o, --out CASE", &options.out,
                    "the file to write (default: FOLDER/shrunk.yaml)"),
        option_text("--passes-with SIM", &options.passes_with,
                    "another build of dunlin-sim, which must pass whatever is kept: so nothing is "
                    "left that fails for want of load or time"),
        option_number(
            "--seconds S", &options.seconds, 0, UINT64_MAX,
            "processor time to spend at most (default 300); with more it also searches longer"),
        option_flag(
            "--repeatable", &options.is_repeatable,
            "estimate processor time from events, so that every machine finds the same case"),
        option_flag("-q, --quiet", &options.quiet, "no progress"),
        PROGRAM_OPTIONS(&consent),
        OPTIONS_END,
    };
    count = program_arguments_split(&consent, count, arguments);
    struct operands files = options_read("dunlin-sim shrink", HELP, rows, count, arguments);
    if (!program_arguments_allow(&consent, files))
        return EXIT_USAGE;
    if (files.count != 1)
        return options_refuse("it needs one scenario file, or a failure's folder");
    char inside[PATH_MAX];
    snprintf(inside, sizeof inside, "%s/shrunk.yaml", files.items[0]);
    if (options.out == NULL && failure_folder_has(files.items[0], "."))
        options.out = inside;
    if (options.out == NULL)
        return options_refuse("where to? give -o CASE");
    struct scenario *scenario = command_load_failure(files.items[0], &overrides, &seed);
    LIST_DEINIT(&overrides);
    options.seed = seed.first;
    int code = scenario == NULL                  ? EXIT_USAGE
               : scenario_has_programs(scenario) ? shrink_with_programs(scenario, &options)
                                                 : shrink_scenario(scenario, &options);
    scenario_destroy(scenario);
    return code;
}
