#include "harness/base/exit_code.h"

#include <signal.h>
#include <stdio.h>

int command_worse_exit(int left, int right) {
    /* A program that fails says nothing about the rest; a violated property weighs more than
     * slowness. */
    static const int WEIGHTS[] = {
        [EXIT_PASSED] = 0,        [EXIT_CUT_SHORT] = 1,       [EXIT_OUT_OF_DATE] = 2,
        [EXIT_NOT_CONVERGED] = 3, [EXIT_PROPERTY_FAILED] = 4, [EXIT_PROGRAM_FAILED] = 5,
        [EXIT_USAGE] = 6};
    return WEIGHTS[left] >= WEIGHTS[right] ? left : right;
}

int command_end(int code, int ended_by) {
    if (ended_by == 0)
        return code;
    /* The caller sees how it ended: a shell stops its loop, too. The first process of a container
     * survives its own signal. */
    (void)fflush(stdout);
    (void)signal(ended_by, SIG_DFL);
    (void)raise(ended_by);
    return 128 + ended_by;
}
