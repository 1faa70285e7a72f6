/* fault_trial: runs three nodes through a fault, and shows a check what their hosts saw before,
 * during and after it.
 *
 *     fault_trial_run(&(struct fault_case){FAULT_PAUSE, faults, check_paused}, "{}");
 */
#ifndef DUNLIN_TESTS_FAULT_TRIAL_H
#define DUNLIN_TESTS_FAULT_TRIAL_H

#include "tests/harness/support/witness.h"

enum { N1, N2, N3, MILLISECOND = 1000000 };

struct story {
    struct seen before, beginning, during, end, after;
};

struct fault_case {
    enum fault_kind kind;
    const char *faults;
    void (*check)(const struct story *story);
};

void check_cut_off(const struct story *story);
void check_paused(const struct story *story);
void check_slowed(const struct story *story);
void check_slow_disk(const struct story *story);
void check_stepped(const struct story *story);
void check_drifting(const struct story *story);
void check_frozen(const struct story *story);
uint64_t fault_trial_travel_time(const struct seen *seen, uint32_t from, uint32_t to);
void check_far(const struct story *story);
void fault_trial_run(const struct fault_case *fault, const char *network);

#endif
