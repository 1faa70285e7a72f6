#include "harness/base/progress.h"
#include "harness/commands/sim_command.h"
#include "harness/scenario/scenario.h"
#include "reports/freshness.h"
#include "reports/visibility.h"
#include "server/text/quoting.h"

#include <inttypes.h>
#include <stdio.h>

static const char HELP[] =
    "Usage: dunlin-sim freshness FILE... [--seed N | --seeds A..B]\n"
    "\n"
    "Measures each group of clients in a scenario as it is: how long its reads and writes take,\n"
    "and how long after a write fewer than one in 1,000 of its reads still miss it. In\n"
    "brackets: where the truth about the simulation lies in 95 of 100 cases.\n"
    "\n" OPTIONS_HERE "\n"
    "The staleness and the share answered come from probes, which write a new key beside any\n"
    "client and read it beside the group's. A figure with too few samples is unknown.\n"
    "\n"
    "Example:\n"
    "  dunlin-sim freshness scenarios/pbs/lnkd_ssd.yaml --seeds 1..20\n";

/* Fewer runs do not tell how much runs differ. */
enum { RUNS_FIRST = 10 };

/* "   10.982 ms (10.901 to 11.054)" */
static void append_time(struct buffer *to, struct interval time) {
    if (!interval_is_known(time))
        append_format(to, "%13s", "unknown");
    else
        append_format(to, "%10.3f ms (%.3f to %.3f)", time.value / 1e6, time.low / 1e6,
                      time.high / 1e6);
}

static void append_percentiles(struct buffer *to, const char *what, const struct series *times) {
    if (!percentile_is_known(times->values.count, 0.5))
        return;
    append_format(to, "  %-12s 50 %% in %10.3f ms, 99.9 %% in ", what,
                  series_percentile(times, 0.5).value / 1e6);
    append_time(to, series_percentile(times, 1 - 1.0 / FRESHNESS_RARE));
    append_format(to, "\n");
}

static void append_group(struct buffer *to, const char *name, const struct group_freshness *group) {
    append_format(to, "%s: %" PRIu32 " reads, %" PRIu32 " writes\n", name,
                  group->read_times.values.count, group->write_times.values.count);
    append_percentiles(to, "reads", &group->read_times);
    append_percentiles(to, "writes", &group->write_times);
    append_format(to, "  %-12s %29s", "fresh", "99.9 % after ");
    append_time(to, visibility_if_known(&group->reads, FRESHNESS_RARE,
                                        freshness_moment(&group->reads, FRESHNESS_RARE)));
    append_format(to, "\n");
    struct interval answered = share_if_known(group->answers.items, group->answers.count);
    if (interval_is_known(answered))
        append_format(to, "  %-12s %39.2f %%  (%.2f to %.2f)\n", "answered", 100 * answered.value,
                      100 * answered.low, 100 * answered.high);
}

static void report(const struct freshness *freshness) {
    const struct scenario *scenario = freshness->scenario;
    struct buffer text = {0};
    append_format(&text, "%s, %" PRIu64 " operations", scenario->name, freshness->operations);
    if (freshness->failed > 0)
        append_format(&text, ", and %" PRIu64 " that failed", freshness->failed);
    append_format(&text, "\n\n");
    for (uint32_t i = 0; i < scenario->group_count; i++)
        append_group(&text, scenario->groups[i].name, &freshness->groups[i]);
    append_format(&text, "\n");
    fwrite(text.data, 1, text.size, stdout);
    fflush(stdout);
    buffer_deinit(&text);
}

static void measure(struct freshness *freshness, struct seed_range seeds) {
    uint64_t next = seeds.first, last = seeds.are_given ? seeds.last : next + RUNS_FIRST - 1;
    struct progress progress;
    progress_begin(&progress, last - next + 1);
    freshness_measure(freshness, next, last, &progress);
    while (!seeds.are_given) {
        uint32_t runs = freshness->runs, wanted = freshness_runs_wanted(freshness);
        wanted = wanted < RUNS_MAX ? wanted : RUNS_MAX;
        if (wanted <= runs)
            break;
        /* The first guesses are rough, so it never goes on for longer than it has been. */
        progress.total = wanted;
        next = last + 1;
        last += wanted < 2 * runs ? wanted - runs : runs;
        freshness_measure(freshness, next, last, &progress);
    }
    progress_hide(&progress);
}

static int measure_file(const char *path, struct seed_range seeds, bool is_passive) {
    struct scenario *scenario = command_load_scenario(path, seeds.first);
    if (scenario == NULL)
        return EXIT_USAGE;
    struct freshness *freshness = freshness_create(scenario);
    freshness->is_passive = is_passive;
    measure(freshness, seeds);
    report(freshness);
    freshness_destroy(freshness);
    scenario_destroy(scenario);
    return EXIT_PASSED;
}

int sim_command_freshness(int count, char **arguments) {
    struct seed_range seeds = {.first = 1};
    bool is_passive = false;
    const struct option_row rows[] = {
        SEED_OPTIONS(&seeds,
                     "exactly these seeds (default: from 1 on, until times are known to 1.5 % and "
                     "moments to 5 %; 1,000 at most). The first draws what the file leaves open"),
        option_flag("--no-probes", &is_passive,
                    "go by the clients' own reads, which need read_after"),
        OPTIONS_END,
    };
    struct operands files = options_read("dunlin-sim freshness", HELP, rows, count, arguments);
    if (seeds.are_given && seeds.last - seeds.first >= RUNS_MAX)
        return options_refuse("that are too many seeds: 1,000 at most");
    if (files.count == 0)
        return options_refuse("which scenario file?");
    for (int i = 0; i < files.count; i++) {
        int code = measure_file(files.items[i], seeds, is_passive);
        if (code != EXIT_PASSED)
            return code;
    }
    return EXIT_PASSED;
}
