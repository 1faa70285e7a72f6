/* results: what came of many runs, for people, programs and build servers. `run` fills it from its
 * its runs, `merge` from the files of shards.
 *
 *     each run     a line, or with --jsonl an object            standard output
 *                  a case of the JUnit file, a line of results.jsonl
 *     at the end   each cause of failures once, the key figures, objectives, caveats and counts
 *
 *     struct results results = {.settings = {.known = &known, .bad_files = &sweep.bad_files}};
 *     if (!results_begin(&results, total)) ...    // a file cannot be written; it has said so
 *     results_add(&results, &report);
 *     int code = results_end(&results);
 *     results_deinit(&results);
 */
#ifndef DUNLIN_HARNESS_RESULTS_H
#define DUNLIN_HARNESS_RESULTS_H

#include "harness/base/progress.h"
#include "harness/run/key_figures.h"
#include "harness/sweep/causes.h"
#include "harness/sweep/held_bounds.h"
#include "harness/sweep/junit_file.h"
#include "harness/sweep/known_failures.h"
#include "harness/sweep/sweep.h"

struct results_settings {
    bool jsonl;        /* objects on standard output; what is for people goes to standard error */
    bool quiet;        /* no line for a run that passed, or repeats a cause */
    const char *junit; /* null: none */
    const char *lines; /* a file for all objects; null: none */
    struct known_failures *known;
    const struct bad_files *bad_files;
};

/* The runs of one scenario. */
struct scenario_tally {
    char *name;
    uint64_t first_seed, last_seed;
    uint64_t runs, passed, failed, known, without_verdict;
    uint64_t writes_lost; /* in the runs that passed */
    struct key_figures figures;
};

/* One objective of one scenario, in the run in which it fared worst. */
struct worst_objective {
    char *scenario;
    struct objective_result result;
    uint64_t seed, runs, misses;
};

struct results {
    struct results_settings settings;
    struct causes causes;
    uint64_t total, passed, failed, cut_short, out_of_date, refused;
    uint64_t beyond_budget; /* runs of the total that were left out for lack of time */
    uint64_t known; /* failures, which do not count as failed */
    LIST_OF(struct scenario_tally) scenarios;
    struct buffer without_verdict; /* the line of each scenario's first such run */
    bool has_refused_program;
    uint64_t not_judged; /* of those that count as out of date */
    uint64_t figures[FIGURE_COUNT]; /* of all runs: figures_join() */
    uint64_t measured;              /* runs that came far enough to have them */
    struct held_bounds bounds;
    uint64_t passed_figures[FIGURE_COUNT];
    LIST_OF(struct worst_objective) objectives;
    int worst;                      /* exit code */
    struct progress progress;
    struct junit_file junit;
    FILE *lines;
};

bool results_begin(struct results *results, uint64_t total);
void results_add(struct results *results, const struct run_report *report);
/* The next run has come to this virtual time, in nanoseconds. */
void results_wait(struct results *results, uint64_t reached, uint64_t duration);
/* Says what there is to say, and returns the exit code. */
int results_end(struct results *results);
void results_deinit(struct results *results);
/* "7 passed, 1 failed, 2 known" */
void results_append_counts(const struct results *results, struct buffer *to);

#endif
