/* sweep_runs: the runs of a sweep as jobs of the runner (runner.h); their reports in order.
 *
 *     a run --> passed                                                     the next run
 *           \-> failed, and shows its cause best --> the run again, with a recorder
 *                                                --> story, directory;       the child ends
 *
 * When a check of the engine ends the run, the child first does the same with what is left of it.
 *
 *     struct sweep_runs runs = {.sweep = &sweep, .at_once = 2, .known = &causes, .take = tell};
 *     if (!sweep_runs_do(&runs)) return EXIT_PROGRAM_FAILED;
 */
#ifndef DUNLIN_HARNESS_SWEEP_RUNS_H
#define DUNLIN_HARNESS_SWEEP_RUNS_H

#include "harness/real/real_run.h"
#include "harness/sweep/causes.h"
#include "harness/sweep/known_failures.h"
#include "harness/sweep/sweep.h"

struct sweep_runs {
    const struct sweep *sweep;
    uint64_t at_once;
    const char *out; /* directory for what a failed run leaves; null: none */
    bool has_index;  /* Whether that directory gets an index.html. */
    /* Failures so far: a run is explained when it shows its cause better than these. Null: none
     * is explained. */
    const struct causes *known;
    struct known_failures *accepted; /* these are causes of their own; may be null */
    /* The signature of the run from which a search has made this case, or null. */
    const struct signature *signature;
    /* Real seconds after which a run is cut short, without a verdict; 0: no limit. */
    unsigned seconds_max;
    /* Null: the runs are simulated. A real run cannot be repeated, so each one that fails is
     * explained in `out`, and gets its nodes' files there from `scratch`. */
    const struct real_settings *real;
    const char *scratch; /* runs with programs need this too */
    /* Keep recordings of passed runs too; a failure always leaves one in `out`. */
    bool records_passes;
    bool is_interactive;   /* as in program_recording.h */
    bool compares;         /* each run is simulated first, and leaves compare.csv and compare.txt */
    bool is_interruptible; /* as in runner.h */
    void *context;
    /* The report's texts are valid during the call. False: no more runs are wanted. */
    bool (*take)(void *context, const struct run_report *report);
    /* While the next report is awaited: how far its run is, in virtual nanoseconds. May be null. */
    void (*wait)(void *context, uint64_t reached, uint64_t duration);
    uint64_t cpu_nanoseconds; /* that the runs and their stories have taken */
};

/* False when a process could not be started; stderr then says why. */
bool sweep_runs_do(struct sweep_runs *runs);

#endif
