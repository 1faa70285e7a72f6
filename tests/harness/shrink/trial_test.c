#include "harness/shrink/trial.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

static struct outcome try_text(struct laboratory *laboratory, struct trial trial,
                               const char *text) {
    struct outcome outcome;
    trial.seed = 1;
    trial_run(laboratory, &trial, bytes_of_text(text), &outcome);
    if (!outcome.is_scenario)
        fail_msg("%s", outcome.sentence);
    return outcome;
}

#define FAILS "expect: {figures: [{figure: operations, at_most: 0}]}\n"

static void a_trial_that_takes_too_long_is_given_up_and_the_next_one_runs(void **state) {
    (void)state;
    struct laboratory *laboratory = laboratory_open();
    struct outcome outcome = try_text(laboratory, (struct trial){.cpu_nanoseconds_max = 1},
                                      "name: long\nduration: 1h\nclients: [{rate: 200}]\n" FAILS);
    assert_false(outcome.fails);
    outcome = try_text(laboratory, (struct trial){0},
                       "name: short\nduration: 1s\nclients: [{rate: 200}]\n" FAILS);
    assert_true(outcome.fails);
    laboratory_close(laboratory);
}

/* n2 misses a write, and only what the settings leave on can bring it. */
#define MISSED(key, settings)                                                                      \
    "name: missed\nduration: 1s\nconverge_within: 60s\nclients: [{name: a}]\n"                     \
    "cluster: {nodes: 4, keyspace: {n: 4}, read_repair: false, " settings "}\n"                    \
    "operations: [{at: 500ms, client: a1, node: n1, set: " key "}]\n"                              \
    "faults: [{at: 100ms, kind: crash, nodes: n2}]\n"

static void replicas_that_converge_late_fail_only_an_impatient_trial(void **state) {
    (void)state;
    static const char LATE[] = MISSED("k0", "handoff_interval: 0, anti_entropy_interval: 20s");
    struct laboratory *laboratory = laboratory_open();
    assert_false(try_text(laboratory, (struct trial){0}, LATE).fails);
    assert_true(try_text(laboratory, (struct trial){.patience = {1000}}, LATE).fails);
    laboratory_close(laboratory);
}

#define NEVER "handoff_interval: 0, anti_entropy_interval: 0"

static void what_keeps_replicas_apart_is_the_reason_whatever_keys_it_names(void **state) {
    (void)state;
    struct laboratory *laboratory = laboratory_open();
    struct outcome one = try_text(laboratory, (struct trial){0}, MISSED("k0", NEVER));
    struct outcome other = try_text(laboratory, (struct trial){0}, MISSED("k1", NEVER));
    struct outcome slow = try_text(laboratory, (struct trial){0},
                                   MISSED("k0", NEVER) "disk: {read_latency: {low: 100s}}\n");
    assert_int_equal(one.result.status, RUN_NOT_CONVERGED);
    assert_int_equal(slow.result.status, RUN_NOT_CONVERGED);
    assert_string_not_equal(one.sentence, other.sentence);
    assert_true(reason_equals(&one.reason, &other.reason));
    assert_false(reason_equals(&one.reason, &slow.reason));
    laboratory_close(laboratory);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_trial_that_takes_too_long_is_given_up_and_the_next_one_runs),
        cmocka_unit_test(replicas_that_converge_late_fail_only_an_impatient_trial),
        cmocka_unit_test(what_keeps_replicas_apart_is_the_reason_whatever_keys_it_names),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
