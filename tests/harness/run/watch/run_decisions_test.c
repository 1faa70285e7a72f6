/* What the oracles of decisions are told of a step. */
#include "harness/judge/claims/decisions.h"
#include "harness/run/run_internal.h"
#include "harness/run/watch/watchers.h"
#include "tests/harness/support/scenario_text.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

/* Otherwise the write that follows would seem to have asked for no timestamp. */
static void a_query_is_noted_also_in_a_step_that_takes_up_a_map(void **state) {
    (void)state;
    char problem[512];
    struct scenario *scenario = scenario_text_load(
        "name: test\nduration: 1s\ncluster: {nodes: 3}\nclients: [{keys: 1, mix: {get: 1}}]\n",
        problem, sizeof problem);
    assert_non_null(scenario);
    struct run *run = run_create(scenario, 1);
    assert_true(run_go_to(run, (struct instant){duration_of_milliseconds(200).nanoseconds}));
    assert_int_equal(run->history->keys[0].queried_at, 0);
    mark_log_clear(&run->mark_log);
    mark_log_add(&run->mark_log,
                 &(struct mark_hit){.mark = MARK_QUERY_ANSWERED, .key = bytes_of_text("k0")});
    run->decisions->nodes[0].map = 0;
    run_check_decisions(run, &(struct watched_step){.effects = &(struct effects){0}});
    assert_int_equal(run->history->keys[0].queried_at, world_now(run->world).nanoseconds);
    run_destroy(run);
    scenario_destroy(scenario);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_query_is_noted_also_in_a_step_that_takes_up_a_map),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
