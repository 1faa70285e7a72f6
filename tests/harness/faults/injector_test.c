/* Orders that reach the injector in a state that few runs bring about. */
#include "harness/faults/injector.h"

#include "harness/judge/truth/uptime.h"
#include "harness/run/run_internal.h"
#include "tests/harness/support/scenario_text.h"

#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

/* cmocka reports a crash as a failure of the test, but does not catch the abort of a CHECK. */
static void catch_abort(void) {
    struct sigaction of_crash;
    assert_int_equal(sigaction(SIGSEGV, NULL, &of_crash), 0);
    assert_int_equal(sigaction(SIGABRT, &of_crash, NULL), 0);
}

/* A lost member is let in again when the cluster refuses to give it up. */
static void a_member_that_runs_is_not_started_when_it_is_let_in_again(void **state) {
    (void)state;
    char problem[512];
    struct scenario *scenario =
        scenario_text_load("name: test\nduration: 1s\ncluster: {nodes: 3}\nclients: [{keys: 1}]\n",
                           problem, sizeof problem);
    assert_non_null(scenario);
    struct run *run = run_create(scenario, 1);
    assert_true(run_go_to(run, (struct instant){duration_of_milliseconds(200).nanoseconds}));
    catch_abort();
    injector_let_in(run->injector, 0);
    assert_true(run_go_to(run, (struct instant){duration_of_milliseconds(400).nanoseconds}));
    assert_true(world_host_is_up(run->world, 0));
    assert_int_equal(run->history->truth.uptime->nodes[0].starts, 1);
    run_destroy(run);
    scenario_destroy(scenario);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_member_that_runs_is_not_started_when_it_is_let_in_again),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
