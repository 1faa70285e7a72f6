#include "reports/likelihood.h"

#include "harness/scenario/scenario_source.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

/* Each crash hits n1 or n2, and a read at n1 fails when n1 is down. Both must: two coins, both
 * heads. */
static const char TWO_COINS[] =
    "name: two_coins\nduration: 4s\n"
    "cluster:\n"
    "  nodes: 2\n"
    "  keyspace: {n: 2, r: 1, w: 1}\n"
    "  store: {memtable: 16KiB, log_segment: 16KiB, cache: 64KiB}\n"
    "clients: [{name: a, nodes: n1, failover: false, timeout: 100ms}]\n"
    "operations: [{at: 1200ms, client: a1, get: k1}, {at: 3200ms, client: a1, get: k1}]\n"
    "faults:\n"
    "  - {at: 1s, for: 500ms, kind: crash, nodes: random}\n"
    "  - {at: 3s, for: 500ms, kind: crash, nodes: random}\n"
    "expect:\n"
    "  activity: off\n"
    "  availability: off\n"
    "  figures: [{figure: reads_failed, at_most: 1}]\n";

static void two_coins_are_25_then_50_then_100_percent(void **state) {
    (void)state;
    struct buffer problem = {0};
    struct scenario *scenario = scenario_load_bytes(bytes_of_text(TWO_COINS), "coins", &problem);
    assert_non_null(scenario);
    struct likelihood likelihood = {.seed = 1, .runs = 100};
    assert_true(likelihood_measure(&likelihood, scenario));
    for (uint32_t i = 0; i < likelihood.count; i++) {
        const struct likelihood_point *point = &likelihood.points[i];
        uint64_t milliseconds = point->at.nanoseconds / 1000000;
        uint32_t expected = milliseconds < 1000 ? 25 : milliseconds < 3000 ? 50 : 100;
        assert_in_range(point->failures, expected - 12, expected + 12);
    }
    uint32_t jump = likelihood_jump(&likelihood);
    assert_true(likelihood.points[jump].at.nanoseconds < 3000000000u);
    assert_true(likelihood.points[jump + 1].at.nanoseconds < 3500000000u);
    assert_true(likelihood.points[jump].at.nanoseconds > 2500000000u);
    scenario_destroy(scenario);
}

/* TIER deep SANITIZED */
int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(two_coins_are_25_then_50_then_100_percent),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
