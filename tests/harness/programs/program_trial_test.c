#include "harness/run/program_trial.h"

#include "harness/base/output.h"
#include "harness/scenario/scenario_programs.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>
#include <sys/wait.h>

#include <cmocka.h>

static const char SCENARIO[] =
    "name: trial\nduration: 1m\ncluster: {nodes: 3}\n"
    "clients: [{program: [sh, -c, 'redis-cli -p $REDIS_PORT -r 2 INCR n || exit 7']}]\n";

static bool has_event(const struct program_log *log, enum program_event_kind kind,
                      const char *text) {
    bool has = false;
    for (uint32_t i = 0; i < log->events.count; i++)
        has |= log->events.items[i].kind == kind && strstr(log->events.items[i].text, text) != NULL;
    return has;
}

static void a_trial_with_one_fault_gives_commands_output_and_exit_code(void **state) {
    struct bytes fault = bytes_of_text("{kind: lose_reply, when: {command: INCR, occurrence: 2}}");
    struct config_problem problem = {0};
    struct program_trial trial;
    char scratch[] = "/tmp/dunlin-trial-XXXXXX";
    (void)state;
    assert_non_null(mkdtemp(scratch));
    struct scenario *calm = scenario_read(bytes_of_text(SCENARIO), "trial.yaml", &problem);
    struct scenario *faulty = scenario_with_fault(calm, fault, &problem);

    program_trial_run(&trial, calm, 1, scratch);
    assert_int_equal(trial.log->exit_status, 0);
    assert_true(has_event(trial.log, PROGRAM_OUTPUT, "2"));
    program_trial_end(&trial);

    program_trial_run(&trial, faulty, 1, scratch);
    assert_int_equal(WEXITSTATUS(trial.log->exit_status), 7);
    assert_true(has_event(trial.log, PROGRAM_WRITE, "its reply is lost, which was 2"));
    program_trial_end(&trial);

    output_directory_remove(scratch);
    scenario_destroy(faulty);
    scenario_destroy(calm);
}

/* TIER quick SYSTEM */
int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_trial_with_one_fault_gives_commands_output_and_exit_code)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
