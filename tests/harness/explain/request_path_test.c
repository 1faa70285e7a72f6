/* The story of a missed bound or objective follows one request. */
#include "engine/base/text.h"
#include "harness/explain/explained_run.h"
#include "harness/explain/story.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

/* Every key has one replica, so some writes through n2 must wait for n1. */
static const char PAUSED[] = "name: paused\nduration: 3s\n"
                             "cluster: {nodes: 2, keyspace: {n: 1}}\n"
                             "faults: [{at: 2s, for: 400ms, kind: pause, nodes: n1}]\n";

/* Returns the story, with a zero behind it. */
static struct buffer story_of(const char *begin, const char *rest) {
    struct buffer text = {0}, problem = {0}, story = {0};
    struct explained_run explained;
    text_append(&text, begin);
    text_append(&text, rest);
    struct scenario *scenario = scenario_load_bytes(buffer_bytes(&text), "path.yaml", &problem);
    if (scenario == NULL)
        fail_msg("%.*s", (int)problem.size, (const char *)problem.data);
    explained_run_begin(&explained, scenario, 1);
    explained_run_execute(&explained, INSTANT_NEVER);
    assert_int_equal(explained.recording.result.status, RUN_FAILED);
    story_append_failure(&explained.recording, &story);
    buffer_put_u8(&story, 0);
    explained_run_end(&explained);
    scenario_destroy(scenario);
    buffer_deinit(&text);
    buffer_deinit(&problem);
    return story;
}

/* The story has these words in this order, in so many lines at most. Releases it. */
static void assert_tells(struct buffer story, const char *const *words, uint32_t lines_max) {
    const char *whole = (const char *)story.data, *rest = whole;
    uint32_t lines = 0;
    for (; *words != NULL; words++) {
        const char *found = strstr(rest, *words);
        if (found == NULL)
            fail_msg("no '%s' in its place in\n%s", *words, whole);
        else
            rest = found;
    }
    for (const char *at = whole; *at != 0; at++)
        lines += *at == '\n';
    if (lines > lines_max || strstr(whole, "is linked") != NULL)
        fail_msg("it tells too much:\n%s", whole);
    buffer_deinit(&story);
}

static void a_slow_write_is_followed_to_the_replica_that_holds_it_up(void **state) {
    (void)state;
    struct buffer story =
        story_of(PAUSED, "clients: [{nodes: n2, count: 4, rate: 200, in_flight: 32, keys: 4,\n"
                         "           start: 1s, mix: {get: 1, set: 1}}]\n"
                         "expect: {figures: [{figure: write_microseconds_p99, at_most: 5ms}]}\n");
    assert_tells(story,
                 (const char *[]){"pauses n1", "a write of k", "follows this request",
                                  "sends n2 \"SET\"", "sends n1 \"forwarded write\"",
                                  "the longest wait follows: 3", "resumes n1", "n1 > holds #",
                                  "forwarded write reply", "is acknowledged after 3", NULL},
                 12);
}

static void a_bound_on_the_reads_of_one_group_follows_a_read_of_that_group(void **state) {
    (void)state;
    struct buffer story = story_of(
        PAUSED, "clients: [{name: near, nodes: n1, rate: 200, start: 1s, mix: {get: 1}},\n"
                "          {name: far, nodes: n2, count: 4, rate: 50, start: 1s}]\n"
                "expect:\n"
                "  figures: [{figure: read_microseconds_p99, clients: far, at_most: 5ms}]\n");
    assert_tells(story, (const char *[]){"] far", "a read of k", "n2 > sends n1 \"read\"", NULL},
                 14);
}

static void a_missed_objective_follows_one_of_the_requests_that_it_is_about(void **state) {
    (void)state;
    struct buffer story =
        story_of(PAUSED, "clients: [{nodes: n2, count: 4, rate: 200, in_flight: 32, start: 1s,\n"
                         "           mix: {get: 1, set: 1}}]\n"
                         "expect: {objectives: [{requests: reads, within: 5ms, at_least: 99%}]}\n");
    assert_tells(story,
                 (const char *[]){"pauses n1", "a read of k", "n2 > sends n1 \"read\"",
                                  "the longest wait follows: 3", "read reply", NULL},
                 9);
}

static void a_bound_on_an_application_follows_a_case_that_it_counts(void **state) {
    (void)state;
    struct buffer story =
        story_of("name: lock\nduration: 4s\ncluster: {nodes: 1, keyspace: {n: 1}}\n"
                 "faults: [{at: 3s, kind: clock_step, nodes: n1, by: 1h}]\n",
                 "clients: [{application: lock, ttl: 1min, hold: 10s, count: 2, keys: 1,\n"
                 "           start: 2s, think_time: 400ms}]\n"
                 "expect: {figures: [{figure: locks_held_twice, at_most: 0}]}\n");
    assert_tells(story,
                 (const char *[]){"by SET NX", "is acknowledged", "by 3600000 ms", "by SET NX",
                                  "is acknowledged", " in locks_held_twice", NULL},
                 30);
}

static void a_missing_item_is_told_with_the_write_that_had_not_seen_it(void **state) {
    (void)state;
    struct buffer story = story_of(
        "name: cart\nduration: 4s\ncluster: {nodes: 2, keyspace: {n: 2, r: 1, w: 1}}\n"
        "faults: [{at: 1s, for: 2s, kind: partition, groups: [n1, n2]}]\n",
        "clients: [{name: shop, application: cart, count: 2, mix: {get: 1, set: 1}}]\n"
        "operations: [{at: 500ms, client: shop1, set: k0}, {at: 1500ms, client: shop1, set: k0},\n"
        "             {at: 2500ms, client: shop2, set: k0}]\n"
        "expect: {figures: [{figure: cart_items_missing, at_most: 0}]}\n");
    assert_tells(story,
                 (const char *[]){"to #2 at n1, having last seen #1",
                                  "to #3 at n2, having last seen #1", "no node has #2 any more",
                                  "counts #2 in cart_items_missing", NULL},
                 30);
}

/* The write reaches only n1, and the reads ask only n2. */
static const char SPLIT[] =
    "name: split\nduration: 4s\ncluster: {nodes: 2, keyspace: {n: 2, r: 1, w: 1}}\n"
    "faults: [{at: 1s, for: 2s, kind: partition, groups: [n1, n2]}]\n"
    "clients: [{name: web, count: 2, keys: 2, mix: {get: 1, set: 1}}]\n"
    "operations: [{at: 500ms, client: web1, node: n1, set: k0},\n"
    "             {at: 1200ms, client: web1, node: n1, set: k0},\n"
    "             {at: 1500ms, client: web2, node: n2, get: k0},\n"
    "             {at: 2000ms, client: web1, node: n2, get: k0},\n"
    "             {at: 2500ms, client: web2, node: n2, get: k1}]\n";

static void a_bound_on_reads_is_told_by_the_read_that_breaks_it(void **state) {
    (void)state;
    static const char *const ROWS[][3] = {
        {"stale_reads", "web2 > reads k0 at n2: #1", "<== this read missed #2"},
        {"staleness_milliseconds_max", "web1 > reads k0 at n2: #1", "<== this read missed #2"},
        {"read_your_writes_broken", "web1 > reads k0 at n2: #1", "read missed its own write #2"},
        {"reads_empty", "web2 > reads k1 at n2: nothing", "<== this read found no value"}};
    for (size_t i = 0; i < sizeof ROWS / sizeof ROWS[0]; i++) {
        char bound[100];
        (void)snprintf(bound, sizeof bound, "expect: {figures: [{figure: %s, at_most: 0}]}\n",
                       ROWS[i][0]);
        const char *before = strstr(ROWS[i][2], "#2") != NULL ? "#2 is acknowledged" : "partitions";
        assert_tells(story_of(SPLIT, bound),
                     (const char *[]){before, ROWS[i][1], ROWS[i][2], "counts that read in",
                                      ROWS[i][0], NULL},
                     20);
    }
}

static void a_stale_read_and_a_lost_write_are_told_with_their_cause(void **state) {
    (void)state;
    static const char REQUESTS[] =
        "name: cause\nduration: 4s\nclients: [{name: web, keys: 1, mix: {get: 1, set: 1}}]\n"
        "operations: [{at: 1500ms, client: web1, node: n1, set: k0},\n"
        "             {at: 2000ms, client: web1, node: n3, set: k0},\n"
        "             {at: 2500ms, client: web1, node: n1, get: k0}]\n"
        "cluster: {nodes: 4, keyspace: {n: 4, r: 1, w: 1}}\n";
    static const char *const ROWS[][3] = {
        {"{at: 1s, for: 2s, kind: partition, groups: [n1 n2, rest]}", "stale_reads",
         "the cause: R + W is not above N"},
        {"{at: 1s, for: 2s, kind: partition, groups: [n1 n2, rest]},"
         "{at: 1200ms, kind: clock_step, nodes: n1 n2, by: 2s}",
         "stale_reads", "the cause: the nodes' clocks differ, so #1 has a later timestamp than #2"},
        {"{at: 3s, for: 500ms, kind: disk_wipe, nodes: all}", "writes_lost",
         "the cause: faults destroyed the disks"}};
    for (size_t i = 0; i < sizeof ROWS / sizeof ROWS[0]; i++) {
        char rest[300];
        (void)snprintf(rest, sizeof rest,
                       "faults: [%s]\nexpect: {figures: [{figure: %s, at_most: 0}]}\n", ROWS[i][0],
                       ROWS[i][1]);
        assert_tells(story_of(REQUESTS, rest),
                     (const char *[]){"#2 is acknowledged", ROWS[i][1], ROWS[i][2], NULL}, 30);
    }
}

static void a_read_that_misses_an_unsynced_write_is_blamed_on_the_power_loss(void **state) {
    (void)state;
    static const char BOUND[] = "figures: [{figure: stale_reads, at_most: 0}]";
    static const char LOST[] =
        "the cause: #1 was acknowledged, but the power failed before it was synced\n";
    static const char *const ROWS[][4] = {
        {"2", "all", BOUND, LOST},
        {"3", "all", BOUND, LOST},
        {"2", "all", "stale_reads: checked", LOST},
        {"3", "n1", BOUND, "it was synced, and took some of its copies\n"},
        {"2", "n1", BOUND, "it was synced, and took some of its copies; also, R + W is"}};
    for (size_t i = 0; i < sizeof ROWS / sizeof ROWS[0]; i++) {
        char rest[400];
        (void)snprintf(rest, sizeof rest,
                       "cluster: {keyspace: {r: 1, w: %s, dw: 0}}\n"
                       "faults: [{at: 2005ms, for: 1s, kind: crash, how: power, nodes: %s}]\n"
                       "expect: {%s}\n",
                       ROWS[i][0], ROWS[i][1], ROWS[i][2]);
        struct buffer story =
            story_of("name: unsynced\nduration: 5s\ndisk: {unsynced: lost}\n"
                     "clients: [{name: web, count: 2, keys: 1, mix: {get: 1, set: 1}}]\n"
                     "operations: [{at: 2s, client: web1, node: n1, set: k0},\n"
                     "             {at: 3100ms, client: web2, node: n1, get: k0}]\n",
                     rest);
        assert_tells(story, (const char *[]){"it has lost #1", ROWS[i][3], NULL}, 30);
    }
}

static void a_write_that_loses_to_a_clock_is_marked_where_it_gets_its_timestamp(void **state) {
    (void)state;
    static const char BOUND[] = "figures: [{figure: stale_reads, at_most: 0}]";
    /* The winner replaces the loser only if the partition ends before the read. */
    static const char *const ROWS[][3] = {{"set", "1200ms", BOUND},
                                          {"set", "3s", BOUND},
                                          {"del", "2200ms", BOUND},
                                          {"set", "1200ms", "stale_reads: checked"}};
    for (size_t i = 0; i < sizeof ROWS / sizeof ROWS[0]; i++) {
        char rest[500];
        (void)snprintf(rest, sizeof rest,
                       "operations: [{at: 500ms, client: web1, node: n1, set: k0},\n"
                       "             {at: 1500ms, client: web1, node: n1, set: k0},\n"
                       "             {at: 2s, client: web1, node: n4, %s: k0},\n"
                       "             {at: 3900ms, client: web1, node: n1, get: k0}]\n"
                       "faults: [{at: 1s, for: %s, kind: partition, groups: [n1 n2, rest]},\n"
                       "         {at: 1200ms, kind: clock_step, nodes: n1 n2, by: 2s}]\n"
                       "expect: {%s}\n",
                       ROWS[i][0], ROWS[i][1], ROWS[i][2]);
        struct buffer story = story_of(
            "name: clock\nduration: 5s\ncluster: {nodes: 4, keyspace: {n: 4, r: 1, w: 1}}\n"
            "clients: [{name: web, keys: 1, mix: {get: 1, set: 1, del: 1}}]\n",
            rest);
        assert_null(strstr((const char *)story.data, "<== #2"));
        assert_tells(story,
                     (const char *[]){"gives #2 of k0 timestamp 3.5", "n4 > gives ",
                                      "<== #3 loses here", "the nodes' clocks differ", NULL},
                     40);
    }
}

static void a_failed_read_says_which_answers_come_from_fallbacks(void **state) {
    (void)state;
    struct buffer story = story_of(
        "name: racks\nduration: 4s\nfaults: [{at: 2s, for: 1s, kind: crash, nodes: n3 n4 n5}]\n"
        "cluster: {nodes: 6, node_settings: [{nodes: n1 n2, rack: a}, {nodes: n3 n4, rack: b},\n"
        "                                    {nodes: n5 n6, rack: c}]}\n",
        "clients: [{nodes: n1, start: 1s, rate: 20, keys: 50, mix: {get: 1}}]\n"
        "expect: {figures: [{figure: answered_permille, at_least: 100%}]}\n");
    assert_tells(story,
                 (const char *[]){"n6 > sends n1 \"read reply: a fallback without a hint, which "
                                  "does not count towards the quorum\"",
                                  "too few replicas", NULL},
                 14);
}

static void a_bound_on_outages_follows_the_request_that_waits_beyond_it(void **state) {
    (void)state;
    static const char *const ROWS[][3] = {
        /* The first request of the outage fails at once, and the second one waits. */
        {"{at: 1900ms, for: 200ms, kind: crash, nodes: n1}, {at: 2200ms, for: 2s, kind: pause, "
         "nodes: n2}",
         "from here to 4.2", "a read of k2"},
        /* The first request hangs from before the outage, and ends early in it. */
        {"{at: 1900ms, for: 4s, kind: pause, nodes: n1}, {at: 2400ms, for: 3s, kind: pause, "
         "nodes: n2}",
         "from here to 5.4", "a read of k3"},
        /* No request waits: each fails at once. */
        {"{at: 1900ms, for: 4s, kind: crash, nodes: all}", "from here to 7.0", "a read of k2"}};
    for (size_t i = 0; i < sizeof ROWS / sizeof ROWS[0]; i++) {
        char faults[200];
        (void)snprintf(faults, sizeof faults, "faults: [%s]\n", ROWS[i][0]);
        struct buffer story = story_of(
            "name: outage\nduration: 8s\ncluster: {nodes: 2, keyspace: {n: 2, r: 1, w: 1}}\n"
            "clients: [{name: web, count: 3, keys: 5, timeout: 2s, failover: false}]\n"
            "operations: [{at: 2s, client: web1, node: n1, get: k1},\n"
            "             {at: 2300ms, client: web2, node: n2, get: k2},\n"
            "             {at: 3800ms, client: web3, node: n2, get: k3},\n"
            "             {at: 7s, client: web1, node: n2, get: k4}]\n"
            "expect: {figures: [{figure: outage_milliseconds_max, at_most: 1750}]}\n",
            faults);
        assert_tells(story, (const char *[]){"web gets no answer", ROWS[i][1], ROWS[i][2], NULL},
                     20);
    }
}

/* A refused write and a short outage come first, so the first failure would be the wrong one. */
static void a_bound_on_requests_follows_one_that_its_metric_counts(void **state) {
    (void)state;
    static const char TROUBLES[] =
        "name: troubles\nduration: 6s\ncluster: {nodes: 1, keyspace: {n: 1}}\n"
        "faults: [{at: 1s, for: 500ms, kind: crash, nodes: n1},\n"
        "         {at: 3s, for: 2s, kind: pause, nodes: n1}]\n"
        "clients: [{name: web, keys: 5, timeout: 300ms, mix: {get: 1, set: 1}}]\n"
        "operations: [{at: 800ms, client: web1, set: k0}, {at: 1200ms, client: web1, set: k1},\n"
        "             {at: 2500ms, client: web1, get: k2}, {at: 3100ms, client: web1, set: k3},\n"
        "             {at: 5500ms, client: web1, get: k4}]\n";
    static const char *const ROWS[][2] = {{"writes_in_doubt, at_most: 0", "a write of k3"},
                                          {"outage_milliseconds_max, at_most: 1", "a write of k3"},
                                          {"reads, at_most: 0", "a read of k2"},
                                          {"writes, at_most: 0", "a write of k0"},
                                          {"availability_permille, at_most: 1", "a write of k0"}};
    for (size_t i = 0; i < sizeof ROWS / sizeof ROWS[0]; i++) {
        char bound[100];
        (void)snprintf(bound, sizeof bound, "expect: {figures: [{figure: %s}]}\n", ROWS[i][0]);
        assert_tells(story_of(TROUBLES, bound), (const char *[]){ROWS[i][1], NULL}, 20);
    }
}

static void a_failed_request_is_followed_through_its_retries(void **state) {
    (void)state;
    struct buffer story =
        story_of("name: cut\nduration: 5s\n"
                 "faults: [{at: 2s, for: 2s, kind: partition, groups: [all, client]}]\n",
                 "clients: [{rate: 20, start: 1s, timeout: 300ms, retries: 1, mix: {set: 1}}]\n"
                 "expect: {figures: [{figure: answered_permille, at_least: 99%}]}\n");
    assert_tells(story,
                 (const char *[]){"partitions the network: n1 n2 n3 cannot reach client1, and vice",
                                  "requests fail from here to", "It fails after",
                                  "sends n1 \"SET\"", "is in doubt after 300",
                                  "no connection was made", NULL},
                 10);
}

static void an_outage_is_one_line_even_if_its_requests_are_far_apart(void **state) {
    (void)state;
    struct buffer story =
        story_of("name: quiet\nduration: 30s\n"
                 "faults: [{at: 5s, for: 20s, kind: crash, nodes: all}]\n",
                 "clients: [{rate: 0.5, gaps: even, start: 2s, mix: {set: 1}}]\n"
                 "expect: {figures: [{figure: answered_permille, at_least: 90%}]}\n");
    assert_tells(story, (const char *[]){"clients > 10 requests fail from here to 24", NULL}, 9);
}

static void a_bound_that_is_about_no_request_leaves_out_the_start_of_the_cluster(void **state) {
    (void)state;
    struct buffer story = story_of(PAUSED, "clients: [{rate: 10}]\n"
                                           "expect: {figures: [{figure: faults, at_most: 0}]}\n");
    assert_tells(story, (const char *[]){"pauses n1", "resumes n1", NULL}, 6);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_slow_write_is_followed_to_the_replica_that_holds_it_up),
        cmocka_unit_test(a_bound_on_the_reads_of_one_group_follows_a_read_of_that_group),
        cmocka_unit_test(a_missed_objective_follows_one_of_the_requests_that_it_is_about),
        cmocka_unit_test(a_bound_on_an_application_follows_a_case_that_it_counts),
        cmocka_unit_test(a_missing_item_is_told_with_the_write_that_had_not_seen_it),
        cmocka_unit_test(a_bound_on_reads_is_told_by_the_read_that_breaks_it),
        cmocka_unit_test(a_stale_read_and_a_lost_write_are_told_with_their_cause),
        cmocka_unit_test(a_read_that_misses_an_unsynced_write_is_blamed_on_the_power_loss),
        cmocka_unit_test(a_write_that_loses_to_a_clock_is_marked_where_it_gets_its_timestamp),
        cmocka_unit_test(a_failed_read_says_which_answers_come_from_fallbacks),
        cmocka_unit_test(a_bound_on_outages_follows_the_request_that_waits_beyond_it),
        cmocka_unit_test(a_bound_on_requests_follows_one_that_its_metric_counts),
        cmocka_unit_test(a_failed_request_is_followed_through_its_retries),
        cmocka_unit_test(an_outage_is_one_line_even_if_its_requests_are_far_apart),
        cmocka_unit_test(a_bound_that_is_about_no_request_leaves_out_the_start_of_the_cluster),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
