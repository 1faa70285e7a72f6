/* Scenarios whose figures can be worked out on paper. Each states them as its bounds. */
#include "harness/run/run.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>

#include <cmocka.h>

#define BOUND(figure, range) "  - {figure: " #figure ", " range "}\n"

static struct run_result run_text(const char *setup, const char *bounds, uint64_t seed) {
    char text[2048];
    struct buffer problem = {0};
    (void)snprintf(text, sizeof text, "name: paper\n%sexpect:\n  figures:\n%s", setup, bounds);
    struct scenario *scenario = scenario_load_bytes(bytes_of_text(text), "paper.yaml", &problem);
    if (scenario == NULL)
        fail_msg("%.*s", (int)problem.size, (const char *)problem.data);
    struct run_result result;
    struct run *run = run_create_with(scenario, seed, &(struct run_setup){.keeps_log = true});
    run_execute(run, INSTANT_NEVER, &result);
    run_destroy(run);
    scenario_destroy(scenario);
    buffer_deinit(&problem);
    return result;
}

static void assert_holds(const char *setup, const char *bounds, uint64_t seed) {
    struct run_result result = run_text(setup, bounds, seed);
    if (result.status != RUN_PASSED)
        fail_msg("seed %d: %s", (int)seed, result.sentence);
}

#define OUTAGE(more)                                                                               \
    "duration: 10s\n"                                                                              \
    "clients: [{name: app, rate: 100, gaps: even, timeout: 100ms, mix: {set: 1}" more "}]\n"       \
    "faults: [{at: 3s, for: 4s, kind: partition, groups: [all, app]}]\n"

/* 400 of 1,000 requests are due in the outage. The last 10 of them may outwait it. */
static void an_outage_costs_the_requests_that_were_due_in_it(void **state) {
    (void)state;
    static const char BOUNDS[] = BOUND(requests_due, "at_least: 998, at_most: 1000")
        BOUND(availability_permille, "at_least: 590, at_most: 615")
            BOUND(availability_in_faults_permille, "at_most: 40")
                BOUND(outage_milliseconds_max, "at_least: 3990, at_most: 4110");
    assert_holds(OUTAGE(""), BOUNDS, 1);
    assert_holds(OUTAGE(", in_flight: 1"), BOUNDS, 1);
}

#define POWER_CUT(more)                                                                            \
    "duration: 4s\ncluster: {keyspace: {dw: 0}, reconnect_after: 20ms}\n"                          \
    "clients: [{count: 2, rate: 100, gaps: even, timeout: 20ms, mix: {set: 1}" more "}]\n"         \
    "faults: [{at: 1s, for: 1s, kind: crash, how: power, nodes: all}]\n"

/* A quarter of the requests are due while all nodes are off, for longer than clients wait. The
 * short reconnect_after keeps their wait for newer members from making the outage longer. */
static void an_outage_costs_the_same_with_any_number_of_connections(void **state) {
    (void)state;
    static const char *const SETUPS[] = {POWER_CUT(""), POWER_CUT(", in_flight: 1"),
                                         POWER_CUT(", in_flight: 8"), POWER_CUT(", in_flight: 40")};
    for (size_t i = 0; i < sizeof SETUPS / sizeof SETUPS[0]; i++)
        assert_holds(SETUPS[i],
                     BOUND(availability_in_faults_permille, "at_most: 20")
                         BOUND(answered_permille, "at_least: 700, at_most: 755")
                             BOUND(write_microseconds_p50, "at_most: 2ms"),
                     1);
}

/* A read takes two round trips of 20 ms. Neither the cluster's start nor a first dial adds one. */
static void latency_leaves_out_the_start(void **state) {
    (void)state;
    assert_holds("duration: 2s\nnetwork: {link: {latency: {low: 10ms}}}\n"
                 "clients: [{rate: 50, in_flight: 32, retries: 20, mix: {get: 1}}]\n",
                 BOUND(read_microseconds_max, "at_least: 40ms, at_most: 41ms"), 1);
}

/* Each read is one step of its node, so 100 a second take a fifth of it. Gossip adds a little. */
static void utilisation_is_the_share_of_the_time_in_steps(void **state) {
    (void)state;
    assert_holds("duration: 4s\ncluster: {nodes: 1, keyspace: {n: 1}, step_cost: {low: 2ms}}\n"
                 "clients: [{rate: 100, gaps: even, mix: {get: 1}}]\n",
                 BOUND(processor_busy_permille_max, "at_least: 20%, at_most: 26%"), 1);
    assert_holds("duration: 4s\ncluster: {nodes: 1, keyspace: {n: 1}, store: {sync: always}}\n"
                 "disk: {sync_latency: {low: 10ms}}\n"
                 "clients: [{rate: 50, gaps: even, mix: {set: 1}}]\n",
                 BOUND(disk_busy_permille_max, "at_least: 48%, at_most: 54%"), 1);
}

/* The 100 requests of the pause are a quarter of all. The four slowest wait nearly 1 s. */
static void latency_runs_from_when_a_request_was_due(void **state) {
    (void)state;
    assert_holds("duration: 4s\n"
                 "clients: [{name: app, rate: 100, gaps: even, timeout: 5s, mix: {set: 1}}]\n"
                 "faults: [{at: 1s, for: 1s, kind: partition, groups: [all, app]}]\n",
                 BOUND(write_microseconds_p99, "at_least: 940ms, at_most: 1050ms")
                     BOUND(write_attempt_microseconds_p99, "at_most: 10ms")
                         BOUND(availability_permille, "at_least: 100%"),
                 1);
}

#define LOAD(more)                                                                                 \
    "duration: 3s\nnetwork: {link: {latency: {low: 1ms}}}\n"                                       \
    "clients: [{start: 1s, rate: 500, timeout: 50ms, mix: {get: 1}" more "}]\n"

/* A read takes two round trips of 2 ms, so one connection carries just under 250 a second. */
static void requests_in_flight_reach_a_rate_that_one_cannot(void **state) {
    (void)state;
    assert_holds(LOAD(", in_flight: 1"),
                 BOUND(rate_reached_permille, "at_least: 440, at_most: 500"), 1);
    assert_holds(LOAD(", in_flight: 8"),
                 BOUND(requests_unsent, "at_most: 0") BOUND(reads, "at_least: 940, at_most: 1060"),
                 1);
}

/* The one request that meets the dead node succeeds at the next. */
static void a_retry_answers_what_an_attempt_did_not(void **state) {
    (void)state;
    assert_holds("duration: 4s\nclients: [{rate: 10, gaps: even, retries: 1, mix: {get: 1}}]\n"
                 "faults: [{at: 2050ms, kind: crash, nodes: n1}]\n",
                 BOUND(reads_failed, "at_least: 1, at_most: 1")
                     BOUND(availability_permille, "at_least: 974, at_most: 974")
                         BOUND(answered_permille, "at_least: 100%"),
                 1);
}

static void a_cluster_without_faults_is_always_available(void **state) {
    (void)state;
    for (uint64_t seed = 1; seed <= 20; seed++)
        assert_holds("duration: 200ms\nclients: [{count: 4, rate: 1000, mix: {get: 1, set: 1}}]\n",
                     BOUND(availability_permille, "at_least: 100%"), seed);
}

static void a_bound_without_samples_fails(void **state) {
    (void)state;
    static const char *const BOUNDS[] = {BOUND(read_microseconds_p99, "at_most: 5ms"),
                                         BOUND(availability_in_faults_permille, "at_least: 99%"),
                                         BOUND(stop_milliseconds_max, "at_most: 1s"),
                                         BOUND(move_milliseconds_max, "at_most: 1s")};
    for (size_t i = 0; i < sizeof BOUNDS / sizeof BOUNDS[0]; i++) {
        struct run_result result =
            run_text("duration: 200ms\nclients: [{mix: {set: 1}}]\n", BOUNDS[i], 1);
        assert_int_equal(result.status, RUN_FAILED);
        assert_non_null(strstr(result.sentence, "no samples"));
    }
}

#define REPAIR(duration)                                                                           \
    "duration: " duration "\ncluster: {read_repair: false, limits: {hints: 0}}\n"                  \
    "clients: [{nodes: n1, start: 1s, stop: 2s, rate: 100, mix: {set: 1}}]\n"                      \
    "faults: [{at: 1s, for: 2s, kind: crash, nodes: n3}]\n"

/* A run looks every 250 ms. */
static void convergence_counts_from_the_last_fault(void **state) {
    (void)state;
    static const char SLOW[] = BOUND(converged_after_milliseconds, "at_least: 1s");
    uint64_t brief = run_text(REPAIR("3s"), SLOW, 1).figures[FIGURE_CONVERGED_AFTER_MILLISECONDS];
    uint64_t idle = run_text(REPAIR("60s"), SLOW, 1).figures[FIGURE_CONVERGED_AFTER_MILLISECONDS];
    assert_true(brief > 1000);
    assert_in_range(idle, brief - 250, brief + 250);
}

#define REGIONS(faults)                                                                            \
    "duration: 4s\n"                                                                               \
    "cluster: {keyspace: {r: 1}, node_settings: [{nodes: n1 n2, datacentre: west},\n"              \
    "                                            {nodes: n3, datacentre: east}]}\n"                \
    "network: {datacentres: [{from: east, to: west, link: {latency: {low: 40ms}}}]}\n"             \
    "clients: [{datacentre: east, start: 2s, rate: 5, gaps: even, mix: {get: 1}}]\n" faults

static void failing_over_to_another_region_costs_its_round_trip(void **state) {
    (void)state;
    assert_holds(REGIONS(""), BOUND(read_microseconds_p50, "at_most: 3ms"), 1);
    assert_holds(REGIONS("faults: [{at: 1s, kind: crash, nodes: n3, how: kill}]\n"),
                 BOUND(read_microseconds_p50, "at_least: 80ms, at_most: 84ms"), 1);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(an_outage_costs_the_requests_that_were_due_in_it),
        cmocka_unit_test(an_outage_costs_the_same_with_any_number_of_connections),
        cmocka_unit_test(latency_leaves_out_the_start),
        cmocka_unit_test(utilisation_is_the_share_of_the_time_in_steps),
        cmocka_unit_test(latency_runs_from_when_a_request_was_due),
        cmocka_unit_test(requests_in_flight_reach_a_rate_that_one_cannot),
        cmocka_unit_test(a_retry_answers_what_an_attempt_did_not),
        cmocka_unit_test(a_cluster_without_faults_is_always_available),
        cmocka_unit_test(a_bound_without_samples_fails),
        cmocka_unit_test(convergence_counts_from_the_last_fault),
        cmocka_unit_test(failing_over_to_another_region_costs_its_round_trip),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
