#include "harness/commands/output.h"
#include "harness/commands/sim_command.h"
#include "harness/explore/search.h"
#include "harness/shrink/trial.h"
#include "harness/sweep/shard.h"

#include <getopt.h>
#include <limits.h>
#include <stdlib.h>

enum { SHRINK_SECONDS = 5, BUDGET_MAX = 1000000000, ROOM_FOR_NAMES = 256 };

static const char HELP[] =
    "Usage: dunlin-sim explore [FILE|DIR...] --seconds N [OPTIONS]\n\n"
    "Searches for failures. It keeps a corpus of small scenarios, begun from the given ones and "
    "from dense\n"
    "ones that it draws, mutates them, and keeps what reaches something new. Each new kind of "
    "failure is\n"
    "shrunk, and left as a case with its story. A DIR stands for the scenarios directly in it, and "
    "for the\n"
    "corpus that an earlier search left there.\n\n"
    "  --seconds N          end after so much real time\n"
    "  --cpu-seconds N      ... after so much processor time, of all jobs together\n"
    "  --runs N             ... after so many runs; with --jobs 1 a seed always gives the same "
    "search\n"
    "  --seed S             (default 1)\n"
    "  --jobs J             so many runs at once (default: the processors)\n"
    "  --out DIR            for the corpus, the cases and the plot; a corpus that is there is "
    "continued\n"
    "                       (default: a new temporary directory, and no corpus is kept)\n"
    "  --fail-fast          stop at the first failure\n"
    "  --shrink-seconds S   processor time for shrinking each failure (default 5; 0: do not "
    "shrink)\n"
    "  --shard I/N          one of N searches that share --out. Each begins from the corpora of "
    "all, and\n"
    "                       dunlin-sim merge puts their failures together\n\n"
    "Examples:\n"
    "  dunlin-sim explore --seconds 60\n"
    "  dunlin-sim explore scenarios scenarios/cases --seconds 3600 --out search\n"
    "  dunlin-sim explore --runs 2000 --seed 7 --jobs 1 --fail-fast\n\n"
    "Ctrl-C ends the search and sums it up; the corpus and the cases are on disk by then.\n\n"
    "Exit: 0 nothing failed, 1 a safety property failed, 2 usage or bad file, 3 did not converge,\n"
    "      4 the program itself failed\n";

static const struct option OPTIONS[] = {{"seconds", required_argument, NULL, 't'},
                                        {"cpu-seconds", required_argument, NULL, 'c'},
                                        {"runs", required_argument, NULL, 'r'},
                                        {"seed", required_argument, NULL, 's'},
                                        {"jobs", required_argument, NULL, 'j'},
                                        {"out", required_argument, NULL, 'o'},
                                        {"fail-fast", no_argument, NULL, 'f'},
                                        {"shrink-seconds", required_argument, NULL, 'k'},
                                        {"shard", required_argument, NULL, 'S'},
                                        {"help", no_argument, NULL, 'h'},
                                        {NULL, 0, NULL, 0}};

static int usage(const char *why) {
    (void)fprintf(stderr, "dunlin-sim explore: %s; see dunlin-sim explore --help\n", why);
    return EXIT_USAGE;
}

static bool parse_budget(uint64_t least, uint64_t *budget) {
    return command_parse_number(optarg, budget) && *budget >= least && *budget <= BUDGET_MAX;
}

/* Null, or what is wrong with it. */
static const char *take_option(struct search_settings *settings, const char **out, int option) {
    switch (option) {
    case 't':
        return parse_budget(1, &settings->seconds) ? NULL : "--seconds takes a whole number from 1";
    case 'c':
        return parse_budget(1, &settings->cpu_seconds)
                   ? NULL
                   : "--cpu-seconds takes a whole number from 1";
    case 'r':
        return parse_budget(1, &settings->runs) ? NULL : "--runs takes a whole number from 1";
    case 'k':
        return parse_budget(0, &settings->shrink_seconds) ? NULL
                                                          : "--shrink-seconds takes a whole number";
    case 's':
        return command_parse_number(optarg, &settings->seed) ? NULL : "--seed takes a number";
    case 'j':
        return command_parse_jobs(optarg, &settings->jobs);
    case 'S':
        return command_parse_shard(optarg, &settings->shard, &settings->shards);
    case 'o':
        *out = optarg;
        return optarg[0] != 0 && strlen(optarg) < PATH_MAX - ROOM_FOR_NAMES
                   ? NULL
                   : "--out takes a directory";
    case 'f':
        settings->fails_fast = true;
        return NULL;
    default:
        return "that option is not known or lacks its value";
    }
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
    struct search_settings settings = {.seed = 1,
                                       .jobs = command_count_processors(),
                                       .shard = 1,
                                       .shards = 1,
                                       .shrink_seconds = SHRINK_SECONDS,
                                       .directory = directory};
    const char *out = NULL;
    int option;
    while ((option = getopt_long(count, arguments, "s:j:o:h", OPTIONS, NULL)) != -1) {
        if (option == 'h') {
            (void)fputs(HELP, stdout);
            return EXIT_PASSED;
        }
        const char *problem = take_option(&settings, &out, option);
        if (problem != NULL)
            return usage(problem);
    }
    if (settings.seconds == 0 && settings.cpu_seconds == 0 && settings.runs == 0)
        return usage("for how long? give --seconds N, --cpu-seconds N or --runs N");
    struct inputs inputs = {0};
    bool is_good = true;
    for (int i = optind; i < count; i++)
        is_good &= inputs_add(&inputs, arguments[i]);
    settings.keeps_corpus = out != NULL;
    if (out != NULL)
        inputs_add_kept(&inputs, out);
    int code =
        is_good && make_directory(&settings, out) ? search_run(&settings, &inputs) : EXIT_USAGE;
    inputs_deinit(&inputs);
    return command_end(code, trial_interrupt());
}
