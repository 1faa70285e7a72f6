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
    EXIT_OUT_OF_DATE = 6, /* a case that no longer reaches what it is about */
};

/* Of two exit codes, the one that stands for both. */
int command_worse_exit(int left, int right);
/* Returns the code, or ends the process by the signal that asked for it; 0: none did. */
int command_end(int code, int ended_by);

#endif
