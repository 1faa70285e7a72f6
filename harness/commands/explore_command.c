#include "harness/base/output.h"
#include "harness/commands/sim_command.h"
#include "harness/explore/search.h"
#include "harness/shrink/trial.h"
#include "harness/sweep/shard.h"

#include <limits.h>
#include <stdlib.h>

enum { SHRINK_SECONDS = 5, STORM_PERCENT = 60, BUDGET_MAX = 1000000000, ROOM_FOR_NAMES = 256 };

static const char HELP[] =
    "Usage: dunlin-sim explore [FILE|DIR...] --seconds N [OPTIONS]\n"
    "\n"
    "Searches for failures. It runs storms of short faults under a steady load, the given\n"
    "scenarios on fresh seeds, and small scenarios that it draws and mutates. Each new kind of\n"
    "failure is shrunk, and left as a case with its story. A DIR stands for the\n"
    "scenarios directly in it, and for the corpus that an earlier search left there. If it has\n"
    "neither, it stands for the directories directly in it.\n"
    "\n" OPTIONS_HERE "\n"
    "Examples:\n"
    "  dunlin-sim explore --seconds 60\n"
    "  dunlin-sim explore scenarios scenarios/cases --seconds 3600 --out search\n"
    "  dunlin-sim explore --runs 2000 --seed 7 --jobs 1 --fail-fast\n"
    "\n"
    "Ctrl-C ends the search and sums it up; the corpus and the cases are on disk by then.\n"
    "\n"
    "Exit: 0 nothing new failed, 1 a safety property failed, 2 usage or bad file,\n"
    "      3 did not converge, 4 the program itself failed\n";

static struct operands read_options(struct search_settings *settings, const char **out, int count,
                                    char **arguments) {
    struct shard_choice shard = {1, 1};
    struct console_options console = {0};
    const struct option_row rows[] = {
        option_heading("How long to search"),
        option_number("--seconds N", &settings->seconds, 1, BUDGET_MAX,
                      "end after so much real time"),
        option_number("--cpu-seconds N", &settings->cpu_seconds, 1, BUDGET_MAX,
                      "... after so much processor time, of all jobs together"),
        option_number("--runs N", &settings->runs, 1, BUDGET_MAX,
                      "... after so many runs; with --jobs 1 a seed always gives the same search"),
        option_heading("The search"),
        option_number("-s, --seed S", &settings->seed, 0, UINT64_MAX, "(default 1)"),
        command_jobs_option(&settings->jobs),
        option_text("-o, --out DIR", out,
                    "for the corpus, the cases and the plot; a corpus that is there is continued "
                    "(default: a new temporary directory, and no corpus is kept)"),
        option_flag("--fail-fast", &settings->fails_fast, "stop at the first new failure"),
        command_known_option(settings->known),
        option_number("--shrink-seconds S", &settings->shrink_seconds, 0, BUDGET_MAX,
                      "processor time for shrinking each failure (default 5; 0: do not shrink)"),
        option_number("--storms PERCENT", &settings->storm_percent, 0, 100,
                      "the share of the work that goes to storms (default 60)"),
        option_text("--having TEXT", &settings->having,
                    "run only scenarios with this text, such as 'linearizable: true'"),
        command_shard_option(&shard,
                             "one of N searches that share --out. Each begins from the corpora of "
                             "all, and dunlin-sim merge puts their failures together"),
        option_heading("Output"),
        CONSOLE_OPTIONS(&console),
        OPTIONS_END,
    };
    struct operands files = options_read("dunlin-sim explore", HELP, rows, count, arguments);
    settings->shard = shard.number;
    settings->shards = shard.of;
    console_begin(&console);
    return files;
}

static bool make_directory(const struct search_settings *settings, const char *out) {
    if (out != NULL) {
        shard_name_directory(out, settings->shard, settings->shards, settings->directory, PATH_MAX);
        return output_directory_make(settings->directory);
    }
    const char *temporary = getenv("TMPDIR");
    (void)snprintf(settings->directory, PATH_MAX, "%s/dunlin-explore-XXXXXX",
                   temporary != NULL && temporary[0] != 0 ? temporary : "/tmp");
    bool is_made = mkdtemp(settings->directory) != NULL;
    if (!is_made)
        perror("dunlin-sim explore: cannot make a temporary directory; name one with --out");
    return is_made;
}

int sim_command_explore(int count, char **arguments) {
    char directory[PATH_MAX];
    struct known_failures known = {0};
    struct search_settings settings = {.seed = 1,
                                       .known = &known,
                                       .jobs = machine_count_processors(),
                                       .shrink_seconds = SHRINK_SECONDS,
                                       .storm_percent = STORM_PERCENT,
                                       .directory = directory};
    const char *out = NULL;
    struct operands files = read_options(&settings, &out, count, arguments);
    if (out != NULL && (out[0] == 0 || strlen(out) >= PATH_MAX - ROOM_FOR_NAMES))
        return options_refuse("--out takes a directory");
    if (settings.seconds == 0 && settings.cpu_seconds == 0 && settings.runs == 0)
        return options_refuse("for how long? give --seconds N, --cpu-seconds N or --runs N");
    struct inputs inputs = {0};
    bool is_good = true;
    for (int i = 0; i < files.count; i++)
        is_good &= inputs_add(&inputs, files.items[i]);
    settings.keeps_corpus = out != NULL;
    if (out != NULL)
        inputs_add_kept(&inputs, out);
    int code =
        is_good && make_directory(&settings, out) ? search_run(&settings, &inputs) : EXIT_USAGE;
    known_failures_deinit(&known);
    inputs_deinit(&inputs);
    return command_end(code, machine_interrupt());
}
