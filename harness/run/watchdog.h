/* watchdog: notices a step that never ends.
 *
 * run_progress.c bounds how much may happen in a run; a single step that never ends counts once,
 * and keeps the program for ever. A step takes microseconds, the longest some hundredths of a
 * second: one that has used half a minute of processor time (not of a clock, so that a busy machine
 * changes nothing) does not end. Then the program says where virtual time stands and ends as it
 * does when the engine breaks a check of its own.
 *
 *     watchdog_begin(run);
 *     run_execute(run, INSTANT_NEVER, &result);
 *     watchdog_end();
 */
#ifndef DUNLIN_HARNESS_WATCHDOG_H
#define DUNLIN_HARNESS_WATCHDOG_H

#include "harness/run/run.h"

/* For this process and its children: a command whose runs are tiny need not wait so long. */
void watchdog_set_patience(int seconds);
void watchdog_begin(const struct run *run);
void watchdog_end(void);

#endif
