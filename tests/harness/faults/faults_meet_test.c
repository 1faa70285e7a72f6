/* A fault goes on while another one comes and ends. faults_happen_test.c tries each alone. */
#include "tests/harness/support/fault_trial.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

/* Each goes on while another one comes and is gone: from 4.2 to 4.5 s. */
static const struct fault_case LASTING[] = {
    {FAULT_PARTITION, "{at: 4s, for: 3s, kind: partition, groups: [n1, rest]}", check_cut_off},
    {FAULT_LINK, "{at: 4s, for: 3s, kind: link, from: n1, to: n2, link: {latency: {low: 50ms}}}",
     check_far},
    {FAULT_PAUSE, "{at: 4s, for: 3s, kind: pause, nodes: n1}", check_paused},
    {FAULT_SLOW, "{at: 4s, for: 3s, kind: slow, nodes: n1, step_cost: {low: 20ms}}", check_slowed},
    {FAULT_DISK, "{at: 4s, for: 3s, kind: disk, nodes: n1, disk: {write_latency: {low: 100ms}}}",
     check_slow_disk},
    {FAULT_CLOCK_STEP, "{at: 4s, kind: clock_step, nodes: n1, by: 1500ms}", check_stepped},
    {FAULT_CLOCK_DRIFT,
     "{at: 4s, for: 3s, kind: clock_drift, nodes: n1, drift_per_million: 100000}", check_drifting},
    {FAULT_CLOCK_FREEZE, "{at: 4s, for: 3s, kind: clock_freeze, nodes: n1}", check_frozen},
};

static const struct fault_case PASSING[] = {
    {FAULT_PARTITION, "{at: 4200ms, for: 300ms, kind: partition, groups: [n1, rest]}", NULL},
    {FAULT_FLAP, "{at: 4200ms, for: 300ms, kind: flap, from: n1, to: n2, period: 100ms}", NULL},
    {FAULT_CUT, "{at: 4200ms, kind: cut, from: n1, to: n2}", NULL},
    {FAULT_LINK,
     "{at: 4200ms, for: 300ms, kind: link, from: n1, to: n2, link: {latency: {low: 20ms}}}", NULL},
    {FAULT_PAUSE, "{at: 4200ms, for: 300ms, kind: pause, nodes: n1}", NULL},
    {FAULT_SLOW, "{at: 4200ms, for: 300ms, kind: slow, nodes: n1, step_cost: {low: 10ms}}", NULL},
    {FAULT_DISK,
     "{at: 4200ms, for: 300ms, kind: disk, nodes: n1, disk: {write_latency: {low: 20ms}}}", NULL},
    {FAULT_CLOCK_DRIFT,
     "{at: 4200ms, for: 300ms, kind: clock_drift, nodes: n1, drift_per_million: 1000}", NULL},
    {FAULT_CLOCK_FREEZE, "{at: 4200ms, for: 300ms, kind: clock_freeze, nodes: n1}", NULL},
    {FAULT_CRASH, "{at: 4200ms, for: 300ms, kind: crash, nodes: n1}", NULL},
};

/* Only a pause ends with the process. */
static void a_fault_goes_on_while_another_one_comes_and_ends(void **state) {
    (void)state;
    for (size_t i = 0; i < sizeof LASTING / sizeof LASTING[0]; i++) {
        for (size_t j = 0; j < sizeof PASSING / sizeof PASSING[0]; j++) {
            char faults[512];
            if (LASTING[i].kind == FAULT_PAUSE && PASSING[j].kind == FAULT_CRASH)
                continue;
            snprintf(faults, sizeof faults, "%s, %s", LASTING[i].faults, PASSING[j].faults);
            fault_trial_run(&(struct fault_case){LASTING[i].kind, faults, LASTING[i].check}, "{}");
        }
    }
}

/* TIER deep SANITIZED */
int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_fault_goes_on_while_another_one_comes_and_ends),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
