/* A plan says what it makes worse, and `dunlin cluster` with --now begins what it was asked for,
 * and nothing that somebody else has planned. */
#include "engine/base/prng.h"
#include "server/plan/amounts.h"
#include "server/plan/change_sizes.h"
#include "server/procedures/view/node_answer.h"
#include "tests/server/support/conversation.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

enum { OUTPUT_SIZE = 1 << 14, WORDS_MAX = 14, CHANGES = 5 };

/* Each is about something else. */
static const struct {
    char *words[WORDS_MAX];
    const char *plan; /* how the plan tells of it */
} EACH[CHANGES] = {
    {{"weight", "n1", "2"}, "weight of n1: 2"},
    {{"place", "n2", "--rack", "a"}, "place of n2"},
    {{"remove", "n3"}, "remove n3"},
    {{"keyspace", "r=1"}, "keyspace default"},
    {{"keyspace", "carts", "prefix=cart:", "n=1"}, "keyspace carts"},
};

static char output[OUTPUT_SIZE];

static int run(const struct test_cluster *cluster, char *const words[WORDS_MAX], char *now) {
    char *arguments[WORDS_MAX + 6] = {"dunlin", "cluster"};
    int count = 2;
    for (int i = 0; i < WORDS_MAX && words[i] != NULL; i++)
        arguments[count++] = words[i];
    arguments[count++] = "--address";
    arguments[count++] = cluster_address(cluster, 0);
    arguments[count] = now;
    return run_program(arguments, output, sizeof output);
}

static void expect_words(const char *words) {
    if (strstr(output, words) == NULL)
        fail_msg("'%s' is not in:\n%s", words, output);
}

static void now_begins_nothing_that_was_planned_beside_it(void **state) {
    (void)state;
    struct test_cluster cluster;
    cluster_start(&cluster, 3,
                  "partitions: 16\n" TEST_NOBODY_FAILS
                  "keyspaces:\n  - {name: default, n: 3, r: 2, w: 2}\n");
    await_calm(&cluster);
    for (int planned = 0; planned < CHANGES; planned++) {
        assert_int_equal(run(&cluster, EACH[planned].words, NULL), 0);
        for (int asked = 0; asked < CHANGES; asked++) {
            if (asked == planned)
                continue;
            assert_int_equal(run(&cluster, EACH[asked].words, "--now"), 1);
            expect_words("nothing has changed");
        }
        assert_int_equal(run(&cluster, (char *[WORDS_MAX]){"plan"}, NULL), 0);
        expect_words(EACH[planned].plan);
        assert_int_equal(run(&cluster, (char *[WORDS_MAX]){"cancel"}, NULL), 0);
    }
    cluster_stop(&cluster);
}

/* What a plan warns of; null: nothing. */
static void a_plan_warns_of_what_it_makes_worse(void **state) {
    (void)state;
    static const struct {
        char *words[WORDS_MAX];
        const char *warning;
    } PLANS[] = {
        {{"weight", "n1", "2"}, NULL},
        {{"keyspace", "r=3"}, NULL},
        {{"remove", "n3"}, "keeps 3 copies of each key, but there will be only 2 hosts"},
        {{"keyspace", "r=1"}, "a read may miss the last write"},
        {{"keyspace", "w=3", "sloppy=false"}, "one node that is down will stop reads or writes"},
        {{"keyspace", "n=1"}, "keeps one copy of each key"},
        {{"keyspace", "strict=true"}, NULL},
        {{"keyspace", "dw=0"}, "a power loss can take acknowledged writes"},
        {{"keyspace", "strict=true", "sloppy=false", "dw=2"}, NULL},
    };
    struct test_cluster cluster;
    cluster_start(&cluster, 3,
                  "partitions: 16\n" TEST_NOBODY_FAILS
                  "keyspaces:\n  - {name: default, n: 3, r: 2, w: 2}\n");
    await_calm(&cluster);
    for (size_t i = 0; i < sizeof PLANS / sizeof *PLANS; i++) {
        assert_int_equal(run(&cluster, PLANS[i].words, NULL), 0);
        assert_int_equal(run(&cluster, (char *[WORDS_MAX]){"plan"}, "--json"), 0);
        if (PLANS[i].warning == NULL)
            expect_words("\"warnings\":[]");
        else
            expect_words(PLANS[i].warning);
        assert_int_equal(run(&cluster, (char *[WORDS_MAX]){"cancel"}, NULL), 0);
    }
    cluster_stop(&cluster);
}

/* Each is asked for after those before it. */
static void what_cannot_be_planned_is_refused_with_the_reason(void **state) {
    (void)state;
    static const struct {
        char *words[WORDS_MAX];
        int code;
        const char *says;
    } REQUESTS[] = {
        {{"keyspace", "strict=true", "sloppy=true"}, 1, "sloppy: a strict keyspace has no"},
        {{"keyspace", "strict=true", "dw=0"}, 1, "dw: a strict keyspace syncs"},
        {{"add", "n9"}, 1, "give its addresses with --peers and --clients"},
        {{"add", "n9", "--peers", "127.0.0.1:1", "--clients", "127.0.0.1:2", "--weight", "3",
          "--host", "h", "--rack", "r", "--datacentre", "d"},
         0,
         "add n9: peers at 127.0.0.1:1, clients at 127.0.0.1:2, weight 3, host h, rack r, data "
         "centre d\n"},
        {{"add", "n9", "--weight", "2"}, 1, "planned already, but with other addresses, weight"},
        {{"add", "n9", "--clients", "127.0.0.1:3"}, 1, "planned already, but with other"},
        {{"add", "n9", "--weight", "3"}, 0, "weight 3"},
        {{"add", "n1"}, 1, "n1 is a member already"},
        {{"replace", "n9", "n8"}, 1, "n8 is not known yet"},
        {{"remove", "n9"}, 1, "n9 is only planned"},
        {{"give-up", "n1"}, 1, "n1 answers, so it is not lost: `dunlin cluster remove n1`"},
        {{"remove", "n7"}, 1, "it is no member"},
        {{"place", "n7", "--rack", "r"}, 1, "n7 is no member"},
        {{"place", "n1"}, 2, "needs --host, --rack or --datacentre"},
        {{"place", "n1", "--host", "h", "--rack", "r", "--datacentre", "d"}, 0, "place of n1"},
        {{"weight", "n1", "65"}, 2, "'65' is no weight"},
        {{"keyspace", "carts", "prefix=c:", "n=1", "r=2"}, 1, "r: 2 is not from 1 to 1"},
        {{"keyspace", "carts", "prefix=c:", "copies=2"}, 1, "a keyspace has no such setting"},
        {{"keyspace", "n={d: 1}", "r=each"}, 0, "keyspace default: n {d: 1}, r each"},
        {{"plan", "--wait"}, 2, "--wait is only for `add`"},
    };
    struct test_cluster cluster;
    cluster_start(&cluster, 1, "keyspaces:\n  - {name: default, n: 1, r: 1, w: 1}\n");
    redisFree(cluster_connect(&cluster, 0));
    for (size_t i = 0; i < sizeof REQUESTS / sizeof *REQUESTS; i++) {
        assert_int_equal(run(&cluster, REQUESTS[i].words, NULL), REQUESTS[i].code);
        expect_words(REQUESTS[i].says);
    }
    cluster_stop(&cluster);
}

static void write_random_values(const struct test_cluster *cluster) {
    redisContext *client = cluster_connect(cluster, 0);
    struct prng prng;
    prng_init(&prng, 1, 1);
    for (int key = 0; key < 2000; key++) {
        char value[4000] = "";
        for (size_t i = 0; i + 1 < sizeof value; i++)
            value[i] = (char)('A' + prng_below(&prng, 58));
        expect(client, "OK", "SET k%d %s", key, value);
    }
    redisFree(client);
}

/* Of the first node in the plan. */
static uint64_t planned(const char *field) {
    expect_words(field);
    return strtoull(strstr(output, field) + strlen(field), NULL, 10);
}

static void a_plan_tells_the_bytes_that_then_move(void **state) {
    (void)state;
    struct test_cluster cluster;
    cluster_start(&cluster, 3,
                  "partitions: 64\nstore: {memtable: 256KiB}\n" TEST_NOBODY_FAILS
                  "keyspaces:\n  - {name: default, n: 2, r: 1, w: 2}\n");
    await_calm(&cluster);
    write_random_values(&cluster);
    assert_int_equal(run(&cluster, (char *[WORDS_MAX]){"remove", "n3"}, "--json"), 0);
    uint64_t bytes = planned("\"bytes_to_get\":");
    assert_true(planned("\"free_bytes\":") > bytes);
    expect_words("\"from\":[\"n2\",\"n3\"]},{\"name\":\"n2\"");
    assert_int_equal(run(&cluster, (char *[WORDS_MAX]){"commit"}, "--wait"), 0);
    expect_words(" MiB from n1, n3; it has ");
    redisContext *client = cluster_connect(&cluster, 0);
    redisReply *info = redisCommand(client, "INFO");
    assert_in_range(info_number(info, "tree_data_bytes"), bytes * 4 / 5, bytes * 6 / 5);
    freeReplyObject(info);
    redisFree(client);
    cluster_stop(&cluster);
}

static void a_node_needs_half_as_much_again_as_is_still_to_come(void **state) {
    (void)state;
    static const struct {
        uint64_t free_bytes, percent_got;
        bool warns;
    } NODES[] = {{0, 0, false},    {1, 0, true},      {14999, 0, true}, {15000, 0, false},
                 {7499, 50, true}, {7500, 50, false}, {1, 100, false}};
    struct map_member member = {.name = bytes_of_text("n4")};
    for (size_t i = 0; i < sizeof NODES / sizeof *NODES; i++) {
        struct plan_member row = {.member = &member,
                                  .to_get = 10,
                                  .free_bytes = NODES[i].free_bytes,
                                  .percent_got = NODES[i].percent_got};
        struct buffer warning = {0};
        change_sizes_warn(&(struct change_plan){.copy_bytes = 1000}, &row, &warning);
        assert_int_equal(warning.size > 0, NODES[i].warns);
        buffer_deinit(&warning);
    }
}

static void the_time_left_is_told_in_a_unit_that_fits(void **state) {
    (void)state;
    assert_string_equal(amount_of_progress(0, 0).text, "");
    assert_string_equal(amount_of_progress(100, 0).text, " (100 %)");
    assert_string_equal(amount_of_progress(7, 119).text, " (7 %, about 119 s left)");
    assert_string_equal(amount_of_progress(7, 170).text, " (7 %, about 3 min left)");
    assert_string_equal(amount_of_progress(0, 720000).text, " (0 %, about 8 days left)");
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_plan_tells_the_bytes_that_then_move),
        cmocka_unit_test(a_node_needs_half_as_much_again_as_is_still_to_come),
        cmocka_unit_test(the_time_left_is_told_in_a_unit_that_fits),
        cmocka_unit_test(now_begins_nothing_that_was_planned_beside_it),
        cmocka_unit_test(a_plan_warns_of_what_it_makes_worse),
        cmocka_unit_test(what_cannot_be_planned_is_refused_with_the_reason),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
