#include "harness/commands/sim_command.h"
#include "harness/run/cluster/coverage.h"
#include "harness/run/run.h"

#include <stdio.h>

static const char HELP[] =
    "Usage: dunlin-sim marks [FILE...] [--seed N | --seeds A..B]\n"
    "\n"
    "Lists the marks: named places in the engine where a protocol takes a rare turn, or where a\n"
    "fault hurts. A fault or an operation can wait for one (`when`), and a scenario can demand\n"
    "one (`expect.marks`). With files, runs them and tells which marks they reach.\n"
    "\n" OPTIONS_HERE "\n"
    "Example:\n"
    "  dunlin-sim marks scenarios/anything.yaml --seeds 1..100\n";

struct tally {
    uint64_t runs, failures;
    uint64_t runs_with[MARK_COUNT], hits[MARK_COUNT];
};

static bool count_run(const char *path, uint64_t seed, struct tally *tally) {
    struct scenario *scenario = command_load_scenario(path, seed);
    if (scenario == NULL)
        return false;
    struct run_result result;
    struct run *run = run_create(scenario, seed);
    run_execute(run, INSTANT_NEVER, &result);
    tally->runs++;
    tally->failures += result.status != RUN_PASSED;
    for (uint32_t i = 0; i < MARK_COUNT; i++) {
        tally->runs_with[i] += run_coverage(run)->counts[i] > 0;
        tally->hits[i] += run_coverage(run)->counts[i];
    }
    run_destroy(run);
    scenario_destroy(scenario);
    return true;
}

static void print_tally(const struct tally *tally) {
    uint32_t reached = 0;
    printf("%6s %9s  %-32s %s\n", "runs", "hits", "mark", "meaning");
    for (enum mark mark = 0; mark < MARK_COUNT; mark++) {
        reached += tally->hits[mark] > 0;
        printf("%6llu %9llu  %-32s %s\n", (unsigned long long)tally->runs_with[mark],
               (unsigned long long)tally->hits[mark], mark_name(mark), mark_meaning(mark));
    }
    printf("%u of %u marks reached in %llu run%s\n", reached, (unsigned)MARK_COUNT,
           (unsigned long long)tally->runs, tally->runs == 1 ? "" : "s");
    if (tally->failures > 0)
        printf("%llu did not pass: `dunlin-sim run` says why\n",
               (unsigned long long)tally->failures);
}

static int count_files(char **paths, int count, uint64_t first, uint64_t last) {
    struct tally tally = {0};
    for (int i = 0; i < count; i++) {
        uint64_t seed = first;
        do {
            if (!count_run(paths[i], seed, &tally))
                return EXIT_USAGE;
        } while (seed++ < last);
    }
    print_tally(&tally);
    return EXIT_PASSED;
}

int sim_command_marks(int count, char **arguments) {
    struct seed_range seeds = {.first = 1, .last = 1};
    const struct option_row rows[] = {
        SEED_OPTIONS(&seeds, "the seeds of each file (default: seed 1)"),
        OPTIONS_END,
    };
    struct operands files = options_read("dunlin-sim marks", HELP, rows, count, arguments);
    if (files.count > 0)
        return count_files(files.items, files.count, seeds.first, seeds.last);
    for (enum mark mark = 0; mark < MARK_COUNT; mark++)
        printf("%-32s %s\n", mark_name(mark), mark_meaning(mark));
    return EXIT_PASSED;
}
