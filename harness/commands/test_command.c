#include "harness/base/output.h"
#include "harness/commands/program_arguments.h"
#include "harness/commands/real_options.h"
#include "harness/commands/sim_command.h"
#include "harness/programs/tracer/private_files.h"
#include "harness/scenario/start_time.h"
#include "harness/suite/runner_hooks.h"
#include "harness/suite/suite.h"

#include <fnmatch.h>
#include <signal.h>
#include <stdlib.h>
#include <unistd.h>

enum { BUDGET_SECONDS_MAX = 1000000, MIN_JUDGED_PERCENT = 50 };

static const char HELP[] =
    "Usage: dunlin-sim test [FILE] [OPTIONS] -- COMMAND [ARGUMENT...]\n"
    "\n"
    "Finds retry bugs with the tests that you have. It runs COMMAND many times against a\n"
    "simulated Redis on port 6379 and in REDIS_URL, with faults in each run: a lost request,\n"
    "a lost reply, a pause or a kill. A test that only reports the error is no finding.\n"
    "With a scenario FILE or --config, it uses that cluster, and also serves reads stale\n"
    "where N, R and W allow that.\n"
    "\n" OPTIONS_HERE "\n"
    "Examples:\n"
    "  dunlin-sim test -- npm test\n"
    "  dunlin-sim test --server valkey-server -- pytest\n"
    "  dunlin-sim test --config n1.yaml --budget 600 --out out -- pytest tests/test_cart.py\n"
    "\n"
    "Exit: 0 no new findings, 1 findings, 2 usage or bad file, 4 the simulator itself failed,\n"
    "      5 the budget ended before any fault was judged, 6 too little could be judged\n";

static int check_server(struct suite_options *options) {
    char path[PATH_MAX];
    options->stays_simulated = options->server != NULL && strcmp(options->server, "none") == 0;
    if (options->stays_simulated)
        options->server = NULL;
    if (options->server == NULL)
        return 0;
    if (options->file != NULL || options->config != NULL)
        return options_refuse("--server replaces the cluster, so it takes no FILE or --config");
    if (!machine_find_program(options->server, path))
        return options_refuse("--server: there is no program '%s'. Name one to start, not an "
                              "address. To get one: `apt install redis-server`",
                              options->server);
    return 0;
}

static int check_options(struct suite_options *options) {
    if (options->only != NULL && !experiment_name_is_valid(options->only))
        return options_refuse(
            "--only takes twins, kill, pause, stale, or a fault such as twins-5f0c21aa-1");
    if (options->runs_alone && options->test == NULL)
        return options_refuse("--alone needs --test NAME");
    if (options->results != NULL && options->jobs > 1)
        return options_refuse("--results needs --jobs 1, because all runs write that one file");
    if (options->start_time != NULL && start_time_parse(options->start_time) == 0)
        return options_refuse("--start-time takes " START_TIME_FORM);
    return check_server(options);
}

/* The command that goes on after the budget gives its own values for --budget, --from and
 * --map-port. */
static void keep_given(struct buffer *given, int count, char *const *arguments) {
    for (int i = 1; i < count; i++) {
        if (fnmatch("--@(budget|from|map-port)?(=*)", arguments[i], FNM_EXTMATCH) == 0) {
            i += strchr(arguments[i], '=') == NULL;
        } else {
            buffer_put_u8(given, ' ');
            append_shell_word(given, arguments[i]);
        }
    }
}

static int read_options(struct suite *suite, struct program_consent *consent, int count,
                        char **arguments) {
    struct suite_options *options = &suite->options;
    struct console_options console = {0};
    const struct option_row rows[] = {
        option_number("--budget S", &options->seconds, 1, BUDGET_SECONDS_MAX,
                      "stop after S seconds of real time (default 120)"),
        option_text(
            "--server PROGRAM", &options->server,
            "start a private valkey-server or redis-server for each run; none: never do that"),
        option_number(
            "--min-judged PERCENT", &options->min_judged, 0, SUITE_PERCENT,
            "exit with 6 if fewer of the tests or command shapes are judged (default 50)"),
        option_number("--min-tests N", &options->min_tests, 0, UINT32_MAX,
                      "exit with 6 if fewer tests pass without faults"),
        command_jobs_option(&options->jobs),
        option_text(
            "--only FAULT", &options->only,
            "try only this fault, as a finding names it, or one kind: twins, kill, pause or stale"),
        option_text("--test NAME", &options->test,
                    "try only the commands of this test, which must run and pass"),
        option_flag("--alone", &options->runs_alone,
                    "with --test: run no other test, where the runner allows that"),
        option_text("--from FILE", &options->from,
                    "go on where an earlier search has stopped, which names this file"),
        option_text("--config FILE", &options->config,
                    "use the cluster of a node's configuration file"),
        option_text("--results FILE", &options->results,
                    "take the names of failed tests from this JUnit file, which COMMAND writes"),
        option_flag("--wall-time", &options->has_wall_time, "do not try virtual time"),
        option_text("--start-time DATE", &options->start_time,
                    "where virtual time begins (default: the next midnight UTC)"),
        option_flag("--keep-files", &options->keeps_files,
                    "let runs change the real files, and not private copies"),
        option_flag("--no-hooks", &options->has_no_hooks, "load nothing into the test runner"),
        PROGRAM_PORT_OPTION(consent),
        option_number("-s, --seed N", &options->seed, 0, INT64_MAX,
                      "for random numbers and the order of threads (default 1)"),
        command_known_option(&suite->known),
        option_text("--junit FILE", &options->junit, "also write the findings as JUnit XML"),
        option_text("-o, --out DIR", &options->out,
                    "write index.html, summary.md and known.yaml there"),
        CONSOLE_OPTIONS(&console),
        OPTIONS_END,
    };
    count = program_arguments_split(consent, count, arguments);
    keep_given(&options->given, count, arguments);
    struct operands files = options_read("dunlin-sim test", HELP, rows, count, arguments);
    options->file = files.count > 0 ? files.items[0] : NULL;
    options->is_verbose = console.verbose;
    console_begin(&console);
    if (consent->app == NULL)
        return options_refuse("which tests? Their command goes after --, as in: -- npm test");
    if (files.count > 1)
        return options_refuse("give one scenario file at most");
    int code = check_options(options);
    return code != 0 ? code : program_arguments_check(consent->app);
}

/* The file may name other programs, because they are dropped and never started. */
static bool load_scenario(struct suite *suite, struct program_consent consent) {
    consent.in_files = true;
    scenario_allow_programs(&consent);
    suite->scenario = suite_scenario_load(&suite->options);
    consent.in_files = false;
    scenario_allow_programs(&consent);
    return suite->scenario != NULL;
}

/* The end of the budget stops the runs under way, as Ctrl-C does. */
static int test_suite(struct suite *suite, struct real_options *directories) {
    const struct suite_options *options = &suite->options;
    if ((options->from != NULL && !suite_resume(suite)) ||
        (options->out != NULL && !output_directory_make(options->out)) ||
        !real_options_make_directories(directories, NULL, "dunlin-sim") ||
        !runner_hooks_prepare(suite->scratch) ||
        (options->junit != NULL && !junit_file_open(&suite->junit, options->junit)))
        return EXIT_USAGE;
    /* An overlay's lower layers must not lie inside each other, and /tmp is one of them. */
    static char layers[] = "/var/tmp/dunlin-sim-XXXXXX";
    suite->layers = mkdtemp(layers);
    if (suite->layers != NULL && !options->keeps_files && !options->has_wall_time)
        private_files_prepare(layers);
    machine_note_interrupt(SIGINT);
    machine_note_interrupt(SIGTERM);
    machine_note_interrupt(SIGALRM);
    suite->ends_at = wall_nanoseconds() + options->seconds * SUITE_SECOND;
    (void)alarm((unsigned)options->seconds);
    (void)puts("Running the suite twice without faults.");
    (void)fflush(stdout);
    suite_search_parts(suite);
    (void)alarm(0);
    if (suite->layers != NULL)
        output_directory_remove(layers);
    return suite_report(suite);
}

int sim_command_test(int count, char **arguments) {
    struct real_options directories = {0};
    struct program_consent consent = {0};
    struct suite suite = {
        .options = {.seed = 1, .seconds = SUITE_BUDGET_SECONDS, .min_judged = MIN_JUDGED_PERCENT},
        .scratch = directories.scratch};
    int code = read_options(&suite, &consent, count, arguments);
    if (code == 0)
        code = load_scenario(&suite, consent) ? test_suite(&suite, &directories) : EXIT_USAGE;
    real_options_end(&directories);
    scenario_destroy(suite.scenario);
    known_failures_deinit(&suite.known);
    LIST_DEINIT(&suite.baseline);
    LIST_DEINIT(&suite.excluded);
    LIST_DEINIT(&suite.tests);
    for (int set = 0; set < PROGRESS_SETS; set++)
        id_map_deinit(&suite.progress.sets[set]);
    buffer_deinit(&suite.progress.seen);
    buffer_deinit(&suite.progress.slow);
    buffer_deinit(&suite.options.given);
    buffer_deinit(&suite.suspicions);
    arena_deinit(&suite.texts);
    LIST_DEINIT(&suite.plan);
    LIST_DEINIT(&suite.findings);
    buffer_deinit(&suite.notes);
    return command_end(code, machine_interrupt() == SIGALRM ? 0 : machine_interrupt());
}
