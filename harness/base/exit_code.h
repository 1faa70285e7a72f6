/* exit_code: how a command of dunlin-sim ends, and how the process of a run does.
 *
 *     worst = command_worse_exit(worst, EXIT_NOT_CONVERGED);
 */
#ifndef DUNLIN_HARNESS_EXIT_CODE_H
#define DUNLIN_HARNESS_EXIT_CODE_H

enum {
    EXIT_PASSED = 0,
    EXIT_PROPERTY_FAILED = 1,
    EXIT_USAGE = 2,
    EXIT_NOT_CONVERGED = 3,
    EXIT_PROGRAM_FAILED = 4,
    EXIT_CUT_SHORT = 5,   /* out of real time: neither passed nor failed */
    EXIT_OUT_OF_DATE = 6, /* a case that no longer reaches the situation that it tests */
};

/* Combines two exit codes: returns the more severe one. */
int command_worse_exit(int left, int right);
/* Returns `code` if `ended_by` is 0. Otherwise ends the process by that signal. */
int command_end(int code, int ended_by);

#endif
