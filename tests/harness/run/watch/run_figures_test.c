/* What a run reports is counted while it goes on, by many hands. Here it is counted once more, from
 * the log of all operations and the times of the faults, and both must come to the same. */
#include "harness/run/run.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>

#include <cmocka.h>

enum { SECOND = 1000000000, GROUPS = 3 };

/* From 2 to 4 s one node is cut off, and writes there are refused or in doubt. The cut at 5 s, and
 * the clock step at 6 s, are over at once. Some keys answer with an error when they have
 * siblings. */
static const char TROUBLED[] =
    "name: troubled\n"
    "duration: 8s\n"
    "cluster:\n"
    "  nodes: 3\n"
    "  keyspace: {n: 3, r: 1, w: 2, sloppy: false}\n"
    "  keyspaces: [{name: told, prefix: told, n: 3, r: 2, w: 2, siblings: error}]\n"
    "  request_timeout: 300ms\n"
    "network: {connection_timeout: 1s}\n"
    "clients:\n"
    "  - {name: plain, count: 3, rate: 90, start: 1s, keys: 20, mix: {get: 2, set: 3, remove: 1}}\n"
    "  - {name: causal, count: 2, rate: 60, start: 1s, keys: 5, node: any, mix: {read: 1, put: "
    "2}}\n"
    "  - {name: told, count: 3, rate: 60, start: 1s, keys: 2, key_prefix: told, context: none,\n"
    "     mix: {get: 1, put: 1}}\n"
    "faults:\n"
    "  - {at: 2s, for: 2s, kind: partition, groups: [n3, rest]}\n"
    "  - {at: 5s, kind: cut, from: n1, to: n2}\n"
    "  - {at: 6s, kind: clock_step, nodes: n2, by: 100ms}\n";

struct counted {
    uint64_t figures[FIGURE_COUNT];
    uint64_t attempts_in_faults;
    uint64_t *times[2]; /* of answered reads and writes: nanoseconds */
    uint32_t time_count[2];
};

static bool is_answered(const struct logged_operation *operation) {
    return operation->end == OPERATION_DONE ||
           (operation->why != NULL && strncmp(operation->why, "-SIBLINGS", 9) == 0);
}

static void count_one(struct counted *counted, const struct logged_operation *operation) {
    uint64_t *figures = counted->figures;
    bool writes = operation->write != 0, answered = is_answered(operation);
    bool in_fault = operation->ended >= 2ull * SECOND && operation->ended < 4ull * SECOND;
    if (operation->end == OPERATION_UNDER_WAY)
        return;
    figures[FIGURE_OPERATIONS]++;
    figures[writes ? FIGURE_WRITES : FIGURE_READS] += answered;
    figures[FIGURE_READS_FAILED] += !writes && !answered;
    figures[FIGURE_WRITES_REFUSED] += writes && operation->end == OPERATION_FAILED;
    figures[FIGURE_WRITES_IN_DOUBT] += operation->end == OPERATION_IN_DOUBT;
    figures[FIGURE_STALE_READS] += operation->is_stale;
    counted->attempts_in_faults += in_fault;
    if (operation->end == OPERATION_DONE)
        counted->times[writes][counted->time_count[writes]++] = operation->ended - operation->begun;
}

/* The log of one group, or of all: group GROUPS. */
static struct counted count(const struct history *history, uint32_t group) {
    const struct operation_log *log = history->log;
    struct counted counted = {0};
    for (uint32_t i = 0; i < 2; i++) {
        counted.times[i] = calloc(log->count + 1, sizeof(uint64_t));
        assert_non_null(counted.times[i]);
    }
    for (uint32_t i = 0; i < log->count; i++) {
        const struct logged_operation *operation = &log->operations[i];
        if (group == GROUPS || history->client_group[operation->client] == group)
            count_one(&counted, operation);
    }
    return counted;
}

static int compare_times(const void *left, const void *right) {
    uint64_t a = *(const uint64_t *)left, b = *(const uint64_t *)right;
    return (a > b) - (a < b);
}

/* The histogram knows a time to one part in 64. */
static void assert_percentile(struct counted *counted, uint32_t writes, uint32_t permille,
                              uint64_t microseconds) {
    uint32_t count = counted->time_count[writes];
    uint64_t *times = counted->times[writes];
    if (count == 0) {
        assert_int_equal(microseconds, 0);
        return;
    }
    qsort(times, count, sizeof *times, compare_times);
    uint64_t exact = times[((uint64_t)count * permille + 999) / 1000 - 1];
    assert_in_range(microseconds, exact / 1000, (exact + exact / 64) / 1000 + 1);
}

static uint64_t answered_permille(uint64_t attempts, uint64_t failures) {
    return attempts == 0 ? 1000 : (attempts - failures) * 1000 / attempts;
}

static void assert_figures(struct counted *counted, const uint64_t *figures) {
    static const enum figure COUNTED[] = {
        FIGURE_OPERATIONS,     FIGURE_READS,           FIGURE_WRITES,     FIGURE_READS_FAILED,
        FIGURE_WRITES_REFUSED, FIGURE_WRITES_IN_DOUBT, FIGURE_STALE_READS};
    for (size_t i = 0; i < sizeof COUNTED / sizeof COUNTED[0]; i++) {
        if (figures[COUNTED[i]] != counted->figures[COUNTED[i]])
            fail_msg("%s is %llu, and not %llu", figure_name(COUNTED[i]),
                     (unsigned long long)figures[COUNTED[i]],
                     (unsigned long long)counted->figures[COUNTED[i]]);
    }
    uint64_t answered = counted->figures[FIGURE_READS] + counted->figures[FIGURE_WRITES],
             all = counted->figures[FIGURE_OPERATIONS];
    assert_int_equal(figures[FIGURE_ATTEMPTS_SUCCEEDED_PERMILLE],
                     answered_permille(all, all - answered));
    assert_percentile(counted, 0, 990, figures[FIGURE_READ_ATTEMPT_MICROSECONDS_P99]);
    assert_percentile(counted, 1, 990, figures[FIGURE_WRITE_ATTEMPT_MICROSECONDS_P99]);
}

static void figures_are_what_the_clients_lived_through(void **state) {
    (void)state;
    struct buffer problem = {0};
    struct scenario *scenario =
        scenario_load_bytes(bytes_of_text(TROUBLED), "troubled.yaml", &problem);
    if (scenario == NULL)
        fail_msg("%.*s", (int)problem.size, (const char *)problem.data);
    struct run_result result;
    struct run *run = run_create_with(scenario, 1, &(struct run_setup){.keeps_log = true});
    run_execute(run, INSTANT_NEVER, &result);
    assert_true(result.status == RUN_PASSED);
    const struct history *history = run_history(run);
    for (uint32_t group = 0; group <= GROUPS; group++) {
        struct counted counted = count(history, group);
        bool is_whole = group == GROUPS;
        assert_figures(&counted, is_whole ? result.figures : history->group_figures[group]);
        if (is_whole) {
            assert_int_equal(result.figures[FIGURE_OPERATIONS_IN_FAULTS],
                             counted.attempts_in_faults);
            assert_int_equal(result.figures[FIGURE_FAULTS], 3);
            /* Otherwise the scenario no longer tries all of them. */
            assert_true(counted.figures[FIGURE_WRITES_REFUSED] > 0 &&
                        counted.figures[FIGURE_WRITES_IN_DOUBT] > 0 &&
                        counted.figures[FIGURE_STALE_READS] > 0);
        }
        free(counted.times[0]);
        free(counted.times[1]);
    }
    run_destroy(run);
    scenario_destroy(scenario);
    buffer_deinit(&problem);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(figures_are_what_the_clients_lived_through),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
