#include "harness/commands/output.h"
#include "harness/commands/sim_command.h"
#include "harness/sweep/pool.h"
#include "harness/sweep/results.h"
#include "harness/sweep/shard.h"

#include <errno.h>
#include <getopt.h>
#include <stdlib.h>
#include <unistd.h>

enum { SEEDS_MAX = 10000000, PATH_SIZE = 4096 };

static const char HELP[] =
    "Usage: dunlin-sim run FILE... [OPTIONS]\n\n"
    "Runs each scenario on each seed, in parallel, and judges it. At the end it names each cause "
    "of\n"
    "failures once, with its shortest run and the command that replays it.\n\n"
    "  --seed N         one seed (default 1)\n"
    "  --seeds A..B     every seed from A to B\n"
    "  --jobs J         so many runs at once (default: the processors)\n"
    "  --fail-fast      stop at the first failure\n"
    "  --quiet          lines only for failures, and for each cause only the first\n"
    "  --jsonl          JSON lines: one object for each run, instead of text\n"
    "  --junit FILE     also write the results as JUnit XML\n"
    "  --out DIR        write results.jsonl there, and for each cause the directory of a failed "
    "run:\n"
    "                   page.html shows it in a browser; scenario, story, report,\n"
    "                   history and trace\n"
    "  --timeout S      cut a run short after S seconds of real time, without a verdict (default: "
    "never)\n"
    "  --shard I/N      only shard I of N: the shards have every run once. What --out gets lies in "
    "a\n"
    "                   directory for each shard, and dunlin-sim merge puts them together\n\n"
    "Examples:\n"
    "  dunlin-sim run scenarios/*.yaml --seeds 1..200\n"
    "  dunlin-sim run scenarios/flapping_link.yaml --seeds 1..10000 --fail-fast --quiet\n"
    "  dunlin-sim run scenarios/*.yaml --seeds 1..1000 --junit results.xml --out failures\n"
    "  dunlin-sim run scenarios/flapping_link.yaml --seed 7 --jsonl | jq .figures\n"
    "  dunlin-sim run scenarios/*.yaml --seeds 1..100000 --shard 3/8 --out sweep\n\n"
    "Ctrl-C ends the runs under way and sums up those that are over.\n\n"
    "Exit: 0 all passed, 1 a safety property failed, 2 usage or bad file, 3 did not converge,\n"
    "      4 the program itself failed, 5 none of these, and a run was cut short by --timeout,\n"
    "      6 a case is out of date: nothing failed, but it did not reach what it is about;\n"
    "        or an oracle that the file asks for cannot judge\n";

struct run_options {
    struct sweep sweep;
    struct pool_settings pool;
    struct results results;
    bool fails_fast;
    const char *out;
};

static int usage(const char *why) {
    fprintf(stderr, "dunlin-sim run: %s; see dunlin-sim run --help\n", why);
    return EXIT_USAGE;
}

static const struct option OPTIONS[] = {{"seed", required_argument, NULL, 's'},
                                        {"seeds", required_argument, NULL, 's'},
                                        {"jobs", required_argument, NULL, 'j'},
                                        {"jsonl", no_argument, NULL, 'J'},
                                        {"junit", required_argument, NULL, 'x'},
                                        {"out", required_argument, NULL, 'o'},
                                        {"timeout", required_argument, NULL, 't'},
                                        {"quiet", no_argument, NULL, 'q'},
                                        {"fail-fast", no_argument, NULL, 'f'},
                                        {"shard", required_argument, NULL, 'S'},
                                        {"json", no_argument, NULL, 'J'},
                                        {"help", no_argument, NULL, 'h'},
                                        {NULL, 0, NULL, 0}};

/* Null, or what is wrong with it. */
static const char *take_option(struct run_options *options, int option) {
    uint64_t number;
    switch (option) {
    case 's':
        return command_parse_seeds(optarg, &options->sweep.first_seed, &options->sweep.last_seed);
    case 'j':
        return command_parse_jobs(optarg, &options->pool.jobs);
    case 't':
        if (!command_parse_number(optarg, &number) || number > 1000000)
            return "--timeout takes seconds, or 0 for never";
        options->pool.common.seconds_max = (unsigned)number;
        return NULL;
    case 'S':
        return command_parse_shard(optarg, &options->sweep.shard, &options->sweep.shards);
    case 'J':
        options->results.settings.jsonl = true;
        return NULL;
    case 'x':
        options->results.settings.junit = optarg;
        return NULL;
    case 'o':
        options->out = optarg;
        return NULL;
    case 'q':
        options->results.settings.quiet = true;
        return NULL;
    case 'f':
        options->fails_fast = true;
        return NULL;
    default:
        return "that option is not known or lacks its value";
    }
}

/* -1: go on; otherwise the exit code. */
static int take_options(struct run_options *options, int count, char **arguments) {
    int option;
    while ((option = getopt_long(count, arguments, "s:j:o:qh", OPTIONS, NULL)) != -1) {
        if (option == 'h') {
            fputs(HELP, stdout);
            return EXIT_PASSED;
        }
        const char *problem = take_option(options, option);
        if (problem != NULL)
            return usage(problem);
    }
    if (optind == count)
        return usage("which scenario file?");
    if (options->sweep.last_seed - options->sweep.first_seed >= SEEDS_MAX)
        return usage("that are too many seeds: 10,000,000 at most");
    return -1;
}

/* The directory that takes what the runs leave; shards that share --out do not share it. */
static bool make_out(const struct run_options *options, char *directory, size_t size) {
    const struct sweep *sweep = &options->sweep;
    shard_name_directory(options->out, sweep->shard, sweep->shards, directory, size);
    struct shard head = {.directory = directory,
                         .number = sweep->shard,
                         .of = sweep->shards,
                         .runs = sweep_size(sweep)};
    return output_directory_make(directory) && shard_write_head(&head, sweep_digest(sweep));
}

static void run_pool(struct run_options *options, int *signal) {
    struct run_report report;
    struct pool *pool = pool_create(&options->sweep, &options->pool);
    while (pool_next(pool, &report)) {
        results_add(&options->results, &report);
        if (options->fails_fast && run_report_property(&report) != NULL)
            break;
    }
    if (pool_is_broken(pool))
        options->results.worst = EXIT_PROGRAM_FAILED;
    *signal = pool_signal(pool);
    pool_destroy(pool);
}

/* Release 0.1 wrote the same lines as results.json. A hard link keeps both names whole at every
 * moment; where the file system has none, a symbolic link does. */
static void link_former_name(const char *directory, const char *lines) {
    char former[PATH_SIZE + 16];
    snprintf(former, sizeof former, "%s/results.json", directory);
    if ((unlink(former) == 0 || errno == ENOENT) &&
        (link(lines, former) == 0 || symlink("results.jsonl", former) == 0))
        return;
    fprintf(stderr, "dunlin-sim: cannot write %s: %s\n", former, strerror(errno));
}

static int run_all(struct run_options *options) {
    char directory[PATH_SIZE], lines[PATH_SIZE + 16];
    int ended_by = 0;
    if (options->out != NULL) {
        if (!make_out(options, directory, sizeof directory))
            return EXIT_USAGE;
        snprintf(lines, sizeof lines, "%s/results.jsonl", directory);
        options->results.settings.lines = lines;
        options->pool.common.out = directory;
    }
    options->pool.common.known = &options->results.causes;
    if (!results_begin(&options->results, sweep_size(&options->sweep)))
        return EXIT_USAGE;
    if (options->out != NULL)
        link_former_name(directory, lines);
    run_pool(options, &ended_by);
    return command_end(results_end(&options->results), ended_by);
}

int sim_command_run(int count, char **arguments) {
    struct run_options options = {
        .sweep = {.first_seed = 1, .last_seed = 1, .shard = 1, .shards = 1},
        .pool = {.jobs = command_count_processors()}};
    int code = take_options(&options, count, arguments);
    if (code == -1)
        code = sweep_open(&options.sweep, arguments + optind, count - optind) ? run_all(&options)
                                                                              : EXIT_USAGE;
    sweep_close(&options.sweep);
    return code;
}
