#include "harness/base/output.h"
#include "harness/commands/program_arguments.h"
#include "harness/commands/real_options.h"
#include "harness/commands/sim_command.h"
#include "harness/sweep/known_files.h"
#include "harness/sweep/shard.h"
#include "harness/sweep/sweep_index.h"
#include "harness/sweep/sweep_runs.h"

#include <errno.h>
#include <stdlib.h>
#include <unistd.h>

enum { SEEDS_MAX = 10000000, TIMEOUT_MAX = 1000000, PATH_SIZE = 4096 };

static const char HELP[] =
    "Usage: dunlin-sim run FILE|DIR... [OPTIONS] [-- PROGRAM [ARGUMENT...]]\n"
    "\n"
    "Runs each scenario on each seed, in parallel, and judges it. At the end it names each\n"
    "cause of failures once, with its shortest run and the command that replays it.\n"
    "A directory stands for the *.yaml files in it and below it, without links,\n"
    "configurations of nodes, and lists of known failures.\n"
    "A PROGRAM is one more client, called app. It finds the cluster in REDIS_URL or on port\n"
    "6379, and fails the run unless it exits with 0.\n"
    "\n" OPTIONS_HERE "\n"
    "Examples:\n"
    "  dunlin-sim run scenarios/quorums --seeds 1..200\n"
    "  dunlin-sim run scenarios/flapping_link.yaml --seeds 1..10000 --fail-fast --quiet\n"
    "  dunlin-sim run scenarios/*.yaml --seeds 1..1000 --junit results.xml --out failures\n"
    "  dunlin-sim run scenarios/flapping_link.yaml --seed 7 --jsonl > run.jsonl\n"
    "  dunlin-sim run scenarios/*.yaml --seeds 1..100000 --shard 3/8 --out sweep\n"
    "  dunlin-sim run scenarios/real/both_worlds.yaml --side-by-side --out out\n"
    "  dunlin-sim run scenarios/programs/faults.yaml --seeds 1..200 --virtual-time -- pytest -x\n"
    "\n"
    "Ctrl-C ends the runs under way and sums up those that are over.\n"
    "\n"
    "Exit: 0 all passed or are known failures,\n"
    "      1 a safety property failed, 2 usage or bad file, 3 did not converge,\n"
    "      4 the program itself failed, 5 none of these, and a run was cut short by --timeout\n"
    "        or a stalled machine,\n"
    "      6 a case is out of date: nothing failed, but it did not reach what it is about;\n"
    "        or an oracle that the file asks for cannot judge\n"
    "A scenario with something that cannot be real counts as a bad file under --real.\n";

struct run_options {
    struct sweep sweep;
    struct sweep_runs runs;
    struct results results;
    struct real_options real;
    struct program_consent consent;
    struct known_failures known;
    bool fails_fast;
    int budget; /* seconds; 0: none */
    uint64_t done;
    const char *out;
};

static struct operands read_options(struct run_options *options, int count, char **arguments) {
    struct seed_range seeds = {.first = 1, .last = 1};
    struct shard_choice shard = {1, 1};
    struct results_settings *results = &options->results.settings;
    struct console_options console = {0};
    struct scenario_overrides overrides = {0};
    int seconds = 0;
    const struct option_row rows[] = {
        option_heading("What to run"),
        SEED_OPTIONS(&seeds, "every seed from A to B (default: seed 1)"),
        command_set_option(&overrides),
        command_jobs_option(&options->runs.at_once),
        option_flag("--fail-fast", &options->fails_fast, "stop at the first new failure"),
        command_known_option(&options->known),
        option_int(
            "--timeout S", &seconds, 0, TIMEOUT_MAX,
            "cut a run short after S seconds of real time, without a verdict (default 0: never)"),
        option_int("--budget S", &options->budget, 0, TIMEOUT_MAX,
                   "leave out the seeds that remain after S seconds of real time; each scenario "
                   "runs at least once (default 0: no limit)"),
        command_shard_option(
            &shard, "only shard I of N: the shards have every run once. What --out gets lies in a "
                    "directory for each shard, and dunlin-sim merge puts them together"),
        option_heading("Output"),
        option_flag("-q, --quiet", &results->quiet,
                    "lines only for failures, and for each cause only the first"),
        CONSOLE_OPTIONS(&console),
        option_flag("--jsonl", &results->jsonl,
                    "JSON lines: one object for each run, instead of text"),
        option_flag("--json", &results->jsonl, NULL),
        option_text("--junit FILE", &results->junit, "also write the results as JUnit XML"),
        option_text("-o, --out DIR", &options->out,
                    "write index.html, summary.md and results.jsonl there, and for each cause the "
                    "folder of a failed run, which replay and shrink take"),
        option_heading("Your own programs as clients"),
        PROGRAM_OPTIONS(&options->consent),
        option_flag("--interactive", &options->runs.is_interactive,
                    "the program after -- gets the terminal, and no deadline "
                    "(default for a shell)"),
        option_heading("Real nodes in place of simulated ones"),
        REAL_OPTIONS(&options->real),
        OPTIONS_END,
    };
    count = program_arguments_split(&options->consent, count, arguments);
    struct operands files = options_read("dunlin-sim run", HELP, rows, count, arguments);
    options->sweep = (struct sweep){.first_seed = seeds.first,
                                    .last_seed = seeds.last,
                                    .overrides = overrides,
                                    .uses_failing_seeds = !seeds.are_given,
                                    .shard = shard.number,
                                    .shards = shard.of};
    results->known = options->runs.accepted = &options->known;
    results->bad_files = &options->sweep.bad_files;
    if (!results->jsonl)
        console_begin(&console);
    options->runs.seconds_max = (unsigned)seconds;
    return files;
}

/* The directory that takes what the runs leave; shards that share --out do not share it. */
static bool make_out(const struct run_options *options, char *directory, size_t size) {
    const struct sweep *sweep = &options->sweep;
    shard_name_directory(options->out, sweep->shard, sweep->shards, directory, size);
    struct shard head = {.directory = directory,
                         .number = sweep->shard,
                         .of = sweep->shards,
                         .bad_files = &sweep->bad_files,
                         .beyond_budget = options->results.beyond_budget,
                         .runs = sweep_size(sweep)};
    return output_directory_make(directory) && shard_write_head(&head, sweep_digest(sweep));
}

/* Scenarios take turns, so it is the last seeds of each that are left out. */
static bool is_budget_spent(const struct run_options *options, uint64_t done) {
    uint64_t elapsed = wall_nanoseconds() - options->results.progress.begun;
    return options->budget > 0 && done >= options->sweep.sources.count &&
           elapsed / UINT64_C(1000000000) >= (uint64_t)options->budget;
}

static bool take_report(void *context, const struct run_report *report) {
    struct run_options *options = context;
    results_add(&options->results, report);
    if (!real_options_show(&options->real, report,
                           options->results.settings.jsonl ? stderr : stdout))
        options->results.worst = EXIT_PROGRAM_FAILED;
    if (is_budget_spent(options, ++options->done)) {
        options->results.beyond_budget = options->results.total - options->done;
        return false;
    }
    return !options->fails_fast || options->results.failed == 0;
}

/* results.json is a second name for the same lines. A hard link stays whole when it is archived
 * or moved alone. */
static void link_former_name(const char *directory, const char *lines) {
    char former[PATH_SIZE + 16];
    snprintf(former, sizeof former, "%s/results.json", directory);
    if ((unlink(former) == 0 || errno == ENOENT) && link(lines, former) == 0)
        return;
    fprintf(stderr, "dunlin-sim: cannot write %s: %s\n", former, strerror(errno));
}

static void wait_for_report(void *context, uint64_t reached, uint64_t duration) {
    results_wait(&((struct run_options *)context)->results, reached, duration);
}

/* Known scenarios run first, so that every child knows their failures. */
static bool run_sweep(struct run_options *options) {
    for (uint32_t i = 0; i < options->sweep.sources.count; i++) {
        const struct scenario_source *source = options->sweep.sources.items[i];
        struct release_stamp made_by = release_stamp_find(scenario_source_text(source));
        uint64_t seed;
        if (options->sweep.uses_failing_seeds && scenario_source_failing_seed(source, &seed))
            command_note_release(&made_by);
        known_files_run(&options->known, scenario_source_name(source), NULL);
    }
    return sweep_runs_do(&options->runs);
}

/* With a bad file nothing runs, but the reports are written. */
static int run_all(struct run_options *options) {
    char directory[PATH_SIZE], lines[PATH_SIZE + 16];
    if (options->runs.is_interactive &&
        (options->consent.app == NULL || sweep_size(&options->sweep) != 1))
        return options_refuse("an interactive run has one file, one seed and a program after --");
    if (options->out != NULL) {
        if (!make_out(options, directory, sizeof directory))
            return EXIT_USAGE;
        snprintf(lines, sizeof lines, "%s/results.jsonl", directory);
        options->results.settings.lines = lines;
        options->runs.out = directory;
        options->runs.has_index = true;
    }
    options->runs.sweep = &options->sweep;
    options->runs.known = &options->results.causes;
    options->runs.is_interruptible = true;
    options->runs.context = options;
    options->runs.take = take_report;
    options->runs.wait = options->runs.is_interactive ? NULL : wait_for_report;
    bool has_programs = options->consent.in_files || options->consent.app != NULL;
    if (!real_options_begin(&options->real, &options->runs, has_programs) ||
        !results_begin(&options->results, sweep_size(&options->sweep))) {
        real_options_end(&options->real);
        return EXIT_USAGE;
    }
    if (options->out != NULL)
        link_former_name(directory, lines);
    machine_note_interrupts();
    if (options->sweep.bad_files.count == 0 && !run_sweep(options))
        options->results.worst = EXIT_PROGRAM_FAILED;
    real_options_end(&options->real);
    int code = results_end(&options->results);
    if (options->out != NULL && options->results.beyond_budget > 0 &&
        !make_out(options, directory, sizeof directory))
        code = EXIT_PROGRAM_FAILED;
    if (options->out != NULL && !sweep_index_write(&options->results, directory, (struct bytes){0}))
        code = EXIT_PROGRAM_FAILED;
    results_deinit(&options->results);
    return command_end(code, machine_interrupt());
}

int sim_command_run(int count, char **arguments) {
    struct run_options options = {.runs = {.at_once = machine_count_processors()}};
    struct operands files = read_options(&options, count, arguments);
    if (!program_arguments_allow(&options.consent, files))
        return EXIT_USAGE;
    options.runs.is_interactive |= program_arguments_are_shell(&options.consent);
    if (files.count == 0)
        return options_refuse("which scenario file?");
    if (options.sweep.last_seed - options.sweep.first_seed >= SEEDS_MAX)
        return options_refuse("that are too many seeds: 10,000,000 at most");
    bool is_good = sweep_open(&options.sweep, files.items, files.count);
    bool has_reports = options.out != NULL || options.results.settings.junit != NULL;
    int code = is_good || has_reports ? run_all(&options) : EXIT_USAGE;
    known_failures_deinit(&options.known);
    sweep_close(&options.sweep);
    return code;
}
