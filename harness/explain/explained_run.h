/* explained_run: a run with a recorder beside it, to be told or drawn afterwards.
 *
 *     struct explained_run explained;
 *     explained_run_begin(&explained, scenario, seed);
 *     explained_run_execute(&explained, INSTANT_NEVER);
 *     story_append_failure(&explained.recording, &text);
 *     explained_run_end(&explained);
 */
#ifndef DUNLIN_HARNESS_EXPLAINED_RUN_H
#define DUNLIN_HARNESS_EXPLAINED_RUN_H

#include "harness/explain/recorder.h"
#include "harness/programs/program_recording.h"

struct explained_run {
    struct run *run;
    struct recorder *recorder;
    /* Scenario and keys; and the facts when the run has ended, or explained_run_stop(). */
    struct recording recording;
};

void explained_run_begin(struct explained_run *explained, const struct scenario *scenario,
                         uint64_t seed);
/* With the recording's seed. It plays the programs, and starts none. */
void explained_run_begin_with(struct explained_run *explained, const struct scenario *scenario,
                              struct program_recording *recording);
void explained_run_execute(struct explained_run *explained, struct instant until);
/* The run will not go on, for instance because a check of the engine failed: what has been recorded
 * so far is all there is. */
void explained_run_stop(struct explained_run *explained);
void explained_run_end(struct explained_run *explained);

#endif
