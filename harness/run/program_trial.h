/* program_trial: starts the programs of a scenario once, and records what the programs did.
 *
 *     struct scenario *faulty = scenario_with_fault(scenario, fault, &problem);
 *     program_trial_run(&trial, faulty, seed, scratch);
 *     ... trial.result, trial.log->events ...
 *     program_trial_end(&trial);
 *
 * A failed check of the engine ends the process, so commands run a trial in a child (runner.h).
 */
#ifndef DUNLIN_HARNESS_PROGRAM_TRIAL_H
#define DUNLIN_HARNESS_PROGRAM_TRIAL_H

#include "harness/programs/programs.h"
#include "harness/run/run.h"

/* A trial must stay at one address from program_trial_run() to program_trial_end(). */
struct program_trial {
    struct run_result result;
    const struct program_log *log;      /* commands, lines of output and exits, in their order */
    struct program_recording recording; /* ready to be saved or replayed */
    struct run *run;
};

/* `scratch` is as in struct program_options. Wall time sets the scenario's clocks to today. */
void program_trial_run(struct program_trial *trial, struct scenario *scenario, uint64_t seed,
                       const char *scratch);
/* As program_trial_run(), with further options. The trial supplies the recording. */
void program_trial_probe(struct program_trial *trial, struct scenario *scenario, uint64_t seed,
                         struct program_options options);
void program_trial_end(struct program_trial *trial);
/* Runs a failed seed again, and compares the two runs. */
enum repetition program_trial_repeat(struct scenario *scenario, uint64_t seed, const char *scratch,
                                     const struct run_result *first);

#endif
