/* Pipelined commands on one key share rounds, and are answered as if each went alone. */
#include "engine/base/prng.h"
#include "tests/node/support/whole/small_lines.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>

#include <cmocka.h>

enum { NODES = 4, VALUE_BYTES_MAX = 40000, COMMANDS = 300 };

static struct small_cluster *cluster;
static struct buffer heard;

static const char *linearizable, *write_quorum;

static void configure(struct node_config *config) {
    static struct keyspace_config keyspace;
    keyspace = keyspace_config_default();
    struct keyspace_texts texts = {.linearizable = linearizable, .w = write_quorum};
    if (write_quorum != NULL)
        texts.sloppy = "false";
    assert_true(keyspace_config_read(&keyspace, &texts, &(struct setting_problem){0}));
    config->keyspaces = &keyspace;
    config->keyspace_count = 1;
    config->runs_scripts = true;
    config->value_bytes_max = VALUE_BYTES_MAX;
}

static bool hear(void *context, struct link_id link, struct bytes bytes) {
    (void)link;
    buffer_append(context, bytes);
    return true;
}

static int set_up(void **state) {
    linearizable = *state;
    cluster = small_cluster_create(&(struct small_cluster_options){
        .nodes = NODES, .n = 3, .r = 2, .w = 2, .configure = configure});
    small_cluster_start_all(cluster);
    small_cluster_listen(cluster, hear, &heard);
    return 0;
}

static int set_up_for_all_replicas(void **state) {
    write_quorum = "3";
    return set_up(state);
}

static int tear_down(void **state) {
    (void)state;
    write_quorum = NULL;
    small_cluster_destroy(cluster);
    buffer_deinit(&heard);
    return 0;
}

static void send_text(uint32_t node, struct link_id link, struct buffer *text) {
    small_cluster_send_raw(cluster, node, link, buffer_bytes(text));
    small_cluster_run(cluster, duration_of_milliseconds(5));
    buffer_deinit(text);
}

static struct link_id send_increments(uint32_t node, uint32_t count) {
    struct link_id link = small_cluster_open(cluster, node, LINK_CLIENT);
    struct buffer text = {0};
    for (uint32_t i = 0; i < count; i++)
        buffer_append(&text, bytes_of_text("INCR a\r\nINCR b\r\n"));
    send_text(node, link, &text);
    return link;
}

static void increments_of_two_keys_take_few_rounds(void **state) {
    (void)state;
    (void)send_increments(small_cluster_owner(cluster, "a", 3), 500);
    ASSERT_REPLY(cluster, 0, "MGET a b", "[500, 500]");
    uint64_t rounds = 0;
    for (uint32_t node = 0; node < NODES; node++)
        rounds += small_cluster_figures(cluster, node).consensus_rounds;
    assert_in_range(rounds, 2, 50);
}

/* The later ones have calls, long replies and refusals. `@` stands for the key. */
static const char *const LINES[] = {"INCR @",
                                    "SET @ 7",
                                    "DEL @",
                                    "GETSET @ a_value_that_is_too_long_for_a_number",
                                    "SET @ 3 NX",
                                    "SET @ 4 IFEQ a_value_that_is_too_long_for_a_number",
                                    "GETDEL @",
                                    "INCRBY @ x",
                                    "GETEX @",
                                    "MULTI\r\nINCR @\r\nGET @\r\nEXEC",
                                    "SET @ another_value_that_is_no_number EX 1000",
                                    "GET @",
                                    "STRLEN @",
                                    "EXISTS @",
                                    "EXPIRE @ 1000",
                                    "PERSIST @",
                                    "MULTI\r\nDEL @\r\nSET @ 5\r\nEXEC",
                                    "MULTI\r\nGET @\r\nTYPE @\r\nEXEC",
                                    "APPEND @ 1",
                                    "SADD @ m",
                                    "HINCRBY @ f 2",
                                    "EXPIRE @ 1000 NX",
                                    "MULTI\r\nDEL @\r\nHSET @ f 1\r\nHGETALL @\r\nEXEC",
                                    "EVAL \"return redis.call('incr',KEYS[1])\" 1 @",
                                    "HGETALL @",
                                    "SETRANGE @ 30000 x",
                                    "SETRANGE @ 50000 x",
                                    "WATCH @\r\nMULTI\r\nINCR @\r\nEXEC"};
enum { PLAIN_LINES = 18, ALL_LINES = sizeof LINES / sizeof LINES[0] };

static struct buffer replies_to(uint32_t seed, bool is_pipelined) {
    uint32_t node = seed % NODES;
    struct link_id link = small_cluster_open(cluster, node, LINK_CLIENT);
    struct buffer text = {0};
    struct prng prng;
    prng_init(&prng, seed, 0);
    for (uint32_t i = 0; i < COMMANDS; i++) {
        uint8_t key = prng_below(&prng, 4) == 0 ? 'a' : 'b';
        for (const char *at = LINES[prng_below(&prng, PLAIN_LINES + seed)]; *at != 0; at++)
            buffer_put_u8(&text, *at == '@' ? key : (uint8_t)*at);
        buffer_append(&text, bytes_of_text("\r\n"));
        if (!is_pipelined)
            send_text(node, link, &text);
    }
    buffer_append(&text, bytes_of_text("MGET a b\r\nDEL a\r\nDEL b\r\n"));
    send_text(node, link, &text);
    struct buffer replies = heard;
    heard = (struct buffer){0};
    return replies;
}

static void a_pipeline_gets_the_replies_of_single_commands(void **state) {
    (void)state;
    for (uint32_t seed = 0; PLAIN_LINES + seed <= ALL_LINES; seed++) {
        struct buffer single = replies_to(seed, false), pipelined = replies_to(seed, true);
        assert_true(single.size > 4UL * COMMANDS);
        assert_int_equal(single.size, pipelined.size);
        assert_memory_equal(single.data, pipelined.data, single.size);
        buffer_deinit(&single);
        buffer_deinit(&pipelined);
    }
    /* On ordinary keys, plain writes and updates do not share with each other. */
    uint64_t least = strcmp(linearizable, "true") == 0 ? COMMANDS : COMMANDS / 4;
    assert_true(small_cluster_figures(cluster, 0).consensus_writes_merged > least);
}

static void without_a_majority_each_write_gets_its_error(void **state) {
    (void)state;
    for (uint32_t node = 1; node < NODES; node++)
        small_cluster_freeze(cluster, node, true);
    (void)send_increments(0, 100);
    small_cluster_run(cluster, duration_of_seconds(30));
    uint32_t errors = 0;
    for (size_t i = 0; i < heard.size; i++)
        errors += heard.data[i] == '-' && (i == 0 || heard.data[i - 1] == '\n');
    assert_int_equal(errors, 200);
}

static void what_was_held_back_for_a_client_that_leaves_is_not_written(void **state) {
    (void)state;
    ASSERT_REPLY(cluster, 0, "INCR a", ":1");
    for (uint32_t node = 0; node < NODES; node++)
        small_cluster_hold_syncs(cluster, node, true);
    small_cluster_leave(cluster, 0, send_increments(0, 10));
    small_cluster_run(cluster, duration_of_milliseconds(5));
    for (uint32_t node = 0; node < NODES; node++)
        small_cluster_hold_syncs(cluster, node, false);
    ASSERT_REPLY(cluster, 0, "INCR a", ":3");
}

static void increments_of_ordinary_keys_share_their_writes(void **state) {
    (void)state;
    (void)send_increments(0, 500);
    ASSERT_REPLY(cluster, 0, "MGET a b", "[500, 500]");
    uint64_t writes = 0;
    for (uint32_t node = 0; node < NODES; node++)
        writes += small_cluster_figures(cluster, node).writes;
    assert_in_range(writes, 2, 100);
}

static void an_increment_takes_no_ballot_for_the_write_beside_it(void **state) {
    (void)state;
    struct buffer text = {0};
    buffer_append(&text, bytes_of_text("SET a 1\r\nINCR a\r\nINCR a\r\nSETNX a 7\r\nINCR a\r\n"));
    send_text(0, small_cluster_open(cluster, 0, LINK_CLIENT), &text);
    assert_true(
        bytes_equal(buffer_bytes(&heard), bytes_of_text("+OK\r\n:2\r\n:3\r\n:0\r\n:4\r\n")));
    assert_int_equal(small_cluster_figures(cluster, 0).consensus_writes_merged, 2);
}

static uint64_t count_requests(void) {
    uint64_t requests = 0;
    for (uint32_t node = 0; node < NODES; node++) {
        struct node_figures figures = small_cluster_figures(cluster, node);
        requests += figures.writes + figures.reads;
    }
    return requests;
}

static void transactions_deadlines_and_reads_share_rounds(void **state) {
    (void)state;
    enum { TIMES = 300 };
    static const char *const PIPELINES[] = {"MULTI\r\nINCR a\r\nEXEC\r\n", "EXPIRE a 1000\r\n",
                                            "INCR a\r\nGET a\r\n", "SET a 1\r\nGET a\r\n"};
    for (size_t i = 0; i < sizeof PIPELINES / sizeof PIPELINES[0]; i++) {
        uint64_t before = count_requests();
        struct buffer text = {0};
        for (uint32_t j = 0; j < TIMES; j++)
            buffer_append(&text, bytes_of_text(PIPELINES[i]));
        send_text(0, small_cluster_open(cluster, 0, LINK_CLIENT), &text);
        assert_null(memchr(heard.data, '-', heard.size));
        assert_in_range(count_requests() - before, 1, TIMES / 5);
    }
}

static void assert_heard(const char *expected) {
    buffer_put_u8(&heard, 0);
    assert_string_equal((const char *)heard.data, expected);
    buffer_clear(&heard);
}

static void send_line(uint32_t node, struct link_id link, const char *line) {
    small_cluster_send_raw(cluster, node, link, bytes_of_text(line));
}

static void hold_syncs(bool held) {
    for (uint32_t node = 0; node < NODES; node++)
        small_cluster_hold_syncs(cluster, node, held);
}

static void a_read_behind_a_write_holds_up_no_other_key(void **state) {
    (void)state;
    uint32_t node = small_cluster_owner(cluster, "b", 0);
    hold_syncs(true);
    send_line(node, small_cluster_open(cluster, node, LINK_CLIENT),
              "SET a 1\r\nGET a\r\nSET b 2\r\nGET b\r\n");
    small_cluster_run(cluster, duration_of_milliseconds(5));
    ASSERT_REPLY(cluster, node, "GET b", "2");
    hold_syncs(false);
    small_cluster_run(cluster, duration_of_milliseconds(5));
    assert_heard("+OK\r\n$1\r\n1\r\n+OK\r\n$1\r\n2\r\n");
}

static void a_deadline_passes_between_two_commands_that_wait(void **state) {
    (void)state;
    struct link_id link = small_cluster_open(cluster, 0, LINK_CLIENT);
    hold_syncs(true);
    send_line(0, link, "INCR a\r\nPEXPIRE a 10\r\n");
    small_cluster_run(cluster, duration_of_milliseconds(50));
    send_line(0, link, "INCR a\r\n");
    hold_syncs(false);
    small_cluster_run(cluster, duration_of_milliseconds(5));
    assert_heard(":1\r\n:1\r\n:1\r\n");
}

/* The first letter of each reply's kind or error. */
static void assert_kinds(const char *expected) {
    struct buffer all = heard;
    heard = (struct buffer){0};
    for (size_t i = 0; i + 1 < all.size; i++) {
        if ((i == 0 || all.data[i - 1] == '\n') && strchr("-+:$", all.data[i]) != NULL)
            buffer_put_u8(&heard, all.data[i + (all.data[i] == '-')]);
    }
    buffer_deinit(&all);
    assert_heard(expected);
}

static void a_read_outlives_the_failure_of_writes_unless_it_could_see_a_later_one(void **state) {
    (void)state;
    static const char LINE[] = "GET a\r\nSET a 2\r\nGET a\r\nSET a 3\r\nGET a\r\n";
    uint32_t node = small_cluster_owner(cluster, "a", 0);
    uint32_t other = small_cluster_owner(cluster, "a", 1);
    struct link_id link = small_cluster_open(cluster, node, LINK_CLIENT);
    small_cluster_freeze(cluster, other, true);
    send_line(node, link, LINE);
    small_cluster_run(cluster, duration_of_seconds(10));
    assert_kinds("$IUI$");
    small_cluster_crash(cluster, other, LOSE_UNSYNCED);
    small_cluster_run(cluster, duration_of_seconds(10));
    send_line(node, link, LINE);
    small_cluster_run(cluster, duration_of_seconds(1));
    assert_kinds("$U$U$");
}

static void a_long_transaction_runs_once(void **state) {
    (void)state;
    enum { MEMBERS = 4000 };
    struct buffer text = {0};
    buffer_append(&text, bytes_of_text("MULTI\r\n"));
    for (uint32_t i = 0; i < MEMBERS; i++)
        buffer_append(&text, bytes_of_text("ZADD a 1 m\r\n"));
    buffer_append(&text, bytes_of_text("EXEC\r\n"));
    send_text(0, small_cluster_open(cluster, 0, LINK_CLIENT), &text);
    small_cluster_run(cluster, duration_of_milliseconds(100));
    uint64_t rounds = 0;
    for (uint32_t node = 0; node < NODES; node++)
        rounds += small_cluster_figures(cluster, node).consensus_rounds;
    assert_int_equal(rounds, 1);
    ASSERT_REPLY(cluster, 0, "ZCARD a", ":1");
}

#define TEST(name) cmocka_unit_test_prestate_setup_teardown(name, set_up, tear_down, "true")
#define ORDINARY(name) cmocka_unit_test_prestate_setup_teardown(name, set_up, tear_down, "false")

int main(void) {
    const struct CMUnitTest tests[] = {
        TEST(increments_of_two_keys_take_few_rounds),
        TEST(a_pipeline_gets_the_replies_of_single_commands),
        TEST(without_a_majority_each_write_gets_its_error),
        TEST(what_was_held_back_for_a_client_that_leaves_is_not_written),
        ORDINARY(increments_of_ordinary_keys_share_their_writes),
        TEST(transactions_deadlines_and_reads_share_rounds),
        ORDINARY(transactions_deadlines_and_reads_share_rounds),
        ORDINARY(a_read_behind_a_write_holds_up_no_other_key),
        ORDINARY(a_deadline_passes_between_two_commands_that_wait),
        cmocka_unit_test_prestate_setup_teardown(
            a_read_outlives_the_failure_of_writes_unless_it_could_see_a_later_one,
            set_up_for_all_replicas, tear_down, "false"),
        ORDINARY(a_long_transaction_runs_once),
        ORDINARY(an_increment_takes_no_ballot_for_the_write_beside_it),
        ORDINARY(a_pipeline_gets_the_replies_of_single_commands),
        ORDINARY(without_a_majority_each_write_gets_its_error),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
