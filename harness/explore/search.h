/* search: looks for failures by running scenarios that it draws, mutates or is given.
 *
 *     candidates --text--> laboratories (a child process each) --fails--> findings
 *         ^                      |
 *         +------ corpus <--features
 *
 * Only the end of a budget in seconds depends on a clock. So with one job, the same seed, inputs
 * and number of runs give the same search.
 *
 *     struct search_settings settings = {.seed = 1, .jobs = 1, .runs = 1000, .directory = "out",
 *                                        .known = &known};
 *     int code = search_run(&settings, &inputs);
 */
#ifndef DUNLIN_HARNESS_SEARCH_H
#define DUNLIN_HARNESS_SEARCH_H

#include "harness/explore/inputs.h"
#include "harness/sweep/known_failures.h"

struct search_settings {
    uint64_t seed, jobs, shard, shards;
    /* The search ends at the first of these limits; 0: no limit. */
    uint64_t seconds, cpu_seconds, runs;
    uint64_t shrink_seconds;
    uint64_t storm_percent; /* of the work */
    const char *having;     /* unless null, only scenarios that contain this text are run */
    struct known_failures *known;
    bool fails_fast;
    char *directory; /* must exist */
    bool keeps_corpus;
};

/* Returns the exit code. SIGINT and SIGTERM end the search early (machine_interrupt()). */
int search_run(const struct search_settings *settings, struct inputs *inputs);

#endif
