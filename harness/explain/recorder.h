/* recorder: watches a run and writes down its facts (recording.h).
 *
 *     struct recorder *recorder = recorder_attach(run);      // before run_execute()
 *     run_execute(run, INSTANT_NEVER, &result);
 *     recorder_finish(recorder, &result, &recording);        // the recording borrows from the run
 *     recorder_destroy(recorder);
 *
 * The run must have been created with `tells_entries`. Nothing that the recorder does changes it:
 * its hash stays the same.
 */
#ifndef DUNLIN_HARNESS_RECORDER_H
#define DUNLIN_HARNESS_RECORDER_H

#include "harness/explain/recording.h"

struct narrator;
struct recorder;

struct recorder *recorder_attach(struct run *run);
/* Before the run, if it is to get a page: also samples the state that the views show, most finely
 * that of this key (or KEY_NONE) and around this time. */
void recorder_observe(struct recorder *recorder, uint32_t key, struct instant at);
/* Before the run: the narrator hears all that the recorder does. */
void recorder_narrate(struct recorder *recorder, struct narrator *narrator);
/* Adds what the node that is at work was about to do, when it will never end that. */
void recorder_tell_step(struct recorder *recorder);
void recorder_finish(struct recorder *recorder, const struct run_result *result,
                     struct recording *recording);
void recorder_destroy(struct recorder *recorder);

#endif
