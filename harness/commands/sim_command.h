/* sim_command: the commands of dunlin-sim, a row each, and what they share.
 *
 *     X(replay, "tell the story of one run")      ->      sim_command_replay() in replay_command.c
 *
 * It reads its options with options_read(), and returns the exit code.
 */
#ifndef DUNLIN_HARNESS_SIM_COMMAND_H
#define DUNLIN_HARNESS_SIM_COMMAND_H

#include "harness/base/console.h"
#include "harness/base/exit_code.h"
#include "harness/base/machine.h"
#include "server/options/options.h"

#define SIM_COMMANDS(HEADING, X)                                                                   \
    HEADING("Get started")                                                                         \
    X(play, "break a cluster in your browser, and keep what you did as a scenario")                \
    X(tour, "write a page that explains the ring, clocks, gossip, repair and storage")             \
    X(init, "write a first scenario, and a workflow that runs it in CI")                           \
    HEADING("Find failures")                                                                       \
    X(run, "run scenarios on seeds and judge them")                                                \
    X(test, "find retry bugs with the test suite that you have")                                   \
    X(explore, "search for failures that no scenario describes")                                   \
    X(merge, "put the results of a sweep's shards together")                                       \
    HEADING("Understand a failure")                                                                \
    X(replay, "tell the story of one run")                                                         \
    X(shrink, "make a failing run smaller, and keep it as a case")                                 \
    X(likelihood, "tell when a failure became likely")                                             \
    X(verify, "check that a run is the same twice")                                                \
    HEADING("Measure")                                                                             \
    X(tradeoff, "find the N, R and W that meet your need, and what others cost")                   \
    X(compare, "run variants of a scenario on the same seeds, and compare their figures")          \
    X(freshness, "measure latency, and how soon a write shows, in a scenario as it is")            \
    HEADING("Write scenarios")                                                                     \
    X(schema, "print what a scenario file may hold, for editors")                                  \
    X(marks, "list the named places in the engine, and tell which of them runs reach")

#define SIM_COMMAND_NOTHING(title)
#define SIM_COMMAND_FUNCTION(name, summary) int sim_command_##name(int count, char **arguments);
SIM_COMMANDS(SIM_COMMAND_NOTHING, SIM_COMMAND_FUNCTION)

struct seed_range {
    uint64_t first, last;
    bool are_given;
};

struct shard_choice {
    uint64_t number, of;
};

/* Both names take "7" and "1..200". */
#define SEED_OPTIONS(seeds, help)                                                                  \
    command_seeds_option("-s, --seed N", seeds, "one seed"),                                       \
        command_seeds_option("--seeds A..B", seeds, help)
struct option_row command_seeds_option(const char *form, struct seed_range *seeds,
                                       const char *help);
/* For a command that takes only one seed: `seed->first`. */
struct option_row command_seed_option(struct seed_range *seed);
struct known_failures;
struct option_row command_known_option(struct known_failures *known);
struct scenario_overrides;
struct option_row command_set_option(struct scenario_overrides *overrides);
struct option_row command_jobs_option(uint64_t *jobs);
struct option_row command_shard_option(struct shard_choice *shard, const char *help);

struct scenario;
/* Null when the file is no scenario; stderr then says why. */
struct scenario *command_load_scenario(const char *path, uint64_t seed);
/* Also takes a failure's folder. A seed that is not given becomes the failing one. */
struct scenario *command_load_failure(const char *path, const struct scenario_overrides *overrides,
                                      struct seed_range *seed);
struct release_stamp;
/* Says on standard error if that is not this program. */
void command_note_release(const struct release_stamp *made_by);

#endif
