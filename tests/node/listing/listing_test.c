/* SCAN, KEYS, DBSIZE and FLUSHDB over the whole cluster: they meet every key, or fail. */
#include "tests/node/support/whole/small_cluster.h"

#include "engine/cluster/peer_message.h"
#include "engine/data/merkle.h"
#include "engine/node/core/core.h"
#include "engine/node/replica/key_range.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>

#include <cmocka.h>

enum { KEYS = 120, NAME_SIZE = 32, PAGES_MAX = 2000, DECIMAL = 10 };

static struct small_cluster *cluster;
static uint32_t node_count;
static struct keyspace_config keyspaces[2];
static uint32_t keyspace_count;
static bool has_users;

#define ASK(node, ...) small_cluster_ask(cluster, node, __VA_ARGS__, NULL)

static void add_users(struct node_config *config) {
    static const struct bytes CACHE = {(const uint8_t *)"key:1*", 6};
    static const struct bytes ALL = {(const uint8_t *)"*", 1};
    static struct user_config users[2];
    users[0] = (struct user_config){bytes_of_text("cache"), .patterns = &CACHE, .pattern_count = 1,
                                    .rights = RIGHT_READ | RIGHT_WRITE};
    users[1] = (struct user_config){bytes_of_text("reader"), .patterns = &ALL, .pattern_count = 1,
                                    .rights = RIGHT_READ};
    secrets_add(&users[0].passwords, bytes_of_text("sesame"));
    secrets_add(&users[1].passwords, bytes_of_text("sesame"));
    config->users = users;
    config->user_count = 2;
    config->password = bytes_of_text("sesame");
}

/* Nothing repairs a replica that is behind, except the comparison of an empty one. */
static void configure(struct node_config *config) {
    if (has_users)
        add_users(config);
    config->keyspaces = keyspaces;
    config->keyspace_count = keyspace_count;
    config->read_repair = false;
    config->databases = 2;
    config->handoff_interval = (struct duration){0};
    config->anti_entropy_interval = duration_of_seconds(3600);
}

static struct keyspace_config *add_keyspace(const char *prefix, uint8_t n, uint8_t r, uint8_t w) {
    struct keyspace_config *keyspace = &keyspaces[keyspace_count++];
    *keyspace =
        (struct keyspace_config){.name = bytes_of_text(prefix[0] == 0 ? "default" : "other"),
                                 .prefix = bytes_of_text(prefix),
                                 .n = n,
                                 .r = r,
                                 .w = w};
    return keyspace;
}

static void log_in(const char *user) {
    for (uint32_t i = 0; i < node_count; i++)
        assert_string_equal(ASK(i, "AUTH", user, "sesame"), "+OK");
}

static void start(uint32_t nodes) {
    node_count = nodes;
    cluster = small_cluster_create(&(struct small_cluster_options){
        .nodes = nodes, .n = 1, .r = 1, .w = 1, .configure = configure});
    small_cluster_start_all(cluster);
    if (has_users)
        log_in("default");
}

static int tear_down(void **state) {
    (void)state;
    small_cluster_destroy(cluster);
    keyspace_count = 0;
    has_users = false;
    return 0;
}

static void write_keys(uint32_t node, const char *command, uint32_t from, uint32_t to) {
    for (uint32_t i = from; i < to; i++) {
        char key[NAME_SIZE];
        (void)snprintf(key, sizeof key, "key:%u;", i);
        assert_int_not_equal(ASK(node, command, key, command[0] == 'S' ? "v" : NULL)[0], '-');
    }
}

static void start_with_keys(uint32_t nodes) {
    add_keyspace("", 3, 2, 2);
    start(nodes);
    write_keys(0, "SET", 0, KEYS);
}

static void lose(uint32_t node) {
    small_cluster_crash(cluster, node, KEEP_WRITTEN);
    small_cluster_run(cluster, duration_of_milliseconds(1));
}

static void count_keys(const char *reply, uint8_t met[KEYS]) {
    for (const char *at = reply; (at = strstr(at, "key:")) != NULL; at++) {
        unsigned long key = strtoul(at + 4, NULL, DECIMAL);
        assert_in_range(key, 0, KEYS - 1);
        met[key]++;
    }
}

/* Asks the first `nodes` in turn for the next page. Returns the error, or null. */
static const char *scan(uint32_t nodes, const char *pattern, uint8_t met[KEYS]) {
    char cursor[NAME_SIZE] = "0";
    for (uint32_t page = 0; page == 0 || strcmp(cursor, "0") != 0; page++) {
        assert_true(page < PAGES_MAX);
        const char *reply = ASK(page % nodes, "SCAN", cursor, "COUNT", "7", "MATCH", pattern);
        if (reply[0] == '-')
            return reply;
        unsigned long long next = strtoull(reply + 1, NULL, DECIMAL);
        assert_true(next < 1ull << 53); /* JavaScript's numbers are exact up to there */
        (void)snprintf(cursor, sizeof cursor, "%llu", next);
        count_keys(reply, met);
    }
    return NULL;
}

/* Both SCAN and KEYS show these keys once, and no others. */
static void expect_keys(uint32_t nodes, uint32_t from, uint32_t to) {
    uint8_t scanned[KEYS] = {0}, listed[KEYS] = {0};
    assert_null(scan(nodes, "key:*", scanned));
    const char *reply = ASK(nodes - 1, "KEYS", "key:*");
    assert_int_equal(reply[0], '[');
    count_keys(reply, listed);
    for (uint32_t i = 0; i < KEYS; i++) {
        assert_int_equal(scanned[i], i >= from && i < to);
        assert_int_equal(listed[i], i >= from && i < to);
    }
}

static void expect_failure(const char *pattern) {
    uint8_t met[KEYS] = {0};
    const char *error = scan(1, pattern, met);
    assert_non_null(error);
    assert_true(begins_with(error, "-UNAVAILABLE"));
    assert_true(begins_with(ASK(0, "KEYS", pattern), "-UNAVAILABLE"));
    assert_true(begins_with(ASK(0, "DBSIZE"), "-UNAVAILABLE"));
}

/* Through each of the first `nodes`. */
static void expect_size(uint32_t nodes, uint32_t size) {
    char expected[NAME_SIZE];
    (void)snprintf(expected, sizeof expected, ":%u", size);
    for (uint32_t i = 0; i < nodes; i++)
        assert_string_equal(ASK(i, "DBSIZE"), expected);
}

/* --- SCAN and KEYS ---------------------------------------------------------------------------- */

static void a_cursor_goes_on_through_any_node(void **state) {
    (void)state;
    start_with_keys(5);
    expect_keys(5, 0, KEYS);
    expect_size(5, KEYS);
    small_cluster_stop(cluster, 4);
    small_cluster_start(cluster, 4);
    small_cluster_run(cluster, duration_of_seconds(2));
    expect_keys(5, 0, KEYS);
}

static void options_are_those_of_redis(void **state) {
    (void)state;
    start_with_keys(3);
    assert_string_equal(ASK(0, "KEYS", "key:1?7;"), ASK(1, "KEYS", "key:1[01]7;"));
    assert_string_equal(ASK(0, "KEYS", "key:117;"), "[key:117;]");
    assert_string_equal(ASK(0, "KEYS", ""), "[]");
    assert_string_equal(ASK(0, "SCAN", "0", "COUNT", "1000", "MATCH", "*:5;", "TYPE", "string"),
                        "[0, [key:5;]]");
    assert_string_equal(ASK(0, "SCAN", "0", "TYPE", "list"), "[0, []]");
    assert_string_equal(ASK(0, "SCAN", "0", "COUNT", "1000", "TYPE", "hash"), "[0, []]");
    assert_string_equal(ASK(0, "SCAN", "17"), "-ERR invalid cursor");
    assert_string_equal(ASK(0, "SCAN", "99999999999"), "-ERR invalid cursor");
    assert_true(begins_with(ASK(0, "SCAN", "8000000"), "-REFUSED"));
    assert_string_equal(ASK(0, "FLUSHDB", "NOW"), "-ERR syntax error");
    expect_keys(3, 0, KEYS);
}

static void a_replica_lists_only_the_names_with_the_prefix(void **state) {
    (void)state;
    start_with_keys(3);
    assert_string_equal(ASK(0, "SELECT", "1"), "+OK");
    write_keys(0, "SET", 11, 13);
    assert_string_equal(ASK(0, "KEYS", "key:11*"), "[key:11;]");
    struct node *node = small_cluster_node(cluster, 1);
    struct key_range range = {.to = node->config.partition_count * MERKLE_LEAVES,
                              .wanted = KEYS,
                              .prefix = bytes_of_text("key:11")};
    struct key_range_walk walk;
    key_range_begin(node, &walk, &range);
    assert_int_equal(key_range_continue(node, &walk, 1), STORE_OK);
    assert_int_equal(walk.found, 12); /* 11 in both databases, and 110 to 119 */
    key_range_deinit(&walk);
}

static void held_stays_with_the_node(void **state) {
    (void)state;
    start_with_keys(5);
    uint8_t met[KEYS] = {0};
    for (uint32_t i = 0; i < node_count; i++)
        count_keys(ASK(i, "SCAN", "0", "COUNT", "1000", "HELD"), met);
    for (uint32_t i = 0; i < KEYS; i++)
        assert_int_equal(met[i], 3);
}

static void a_replica_that_is_behind_hides_no_key_and_shows_no_deleted_one(void **state) {
    (void)state;
    add_keyspace("", 3, 1, 2);
    start(3);
    write_keys(0, "SET", 0, KEYS / 2);
    small_cluster_cut(cluster, 0, 1);
    small_cluster_cut(cluster, 0, 2);
    write_keys(1, "DEL", 0, KEYS / 4);
    write_keys(1, "SET", KEYS / 2, KEYS);
    lose(2);
    small_cluster_join(cluster, 0, 1);
    while (!small_cluster_believes_in(cluster, 0, 1))
        small_cluster_run(cluster, duration_of_milliseconds(1));
    assert_string_equal(ASK(0, "GET", "key:0;"), "v");
    expect_keys(1, KEYS / 4, KEYS);
    expect_size(1, KEYS - KEYS / 4);
}

static void too_few_replicas_fail_the_walk(void **state) {
    (void)state;
    start_with_keys(3);
    lose(2);
    expect_keys(2, 0, KEYS);
    lose(1);
    expect_failure("*");
    assert_non_null(strstr(ASK(0, "KEYS", "*"), "2 replicas of partition 0 must answer"));
    assert_true(begins_with(ASK(0, "FLUSHDB"), "-UNAVAILABLE nothing was written"));
}

static void an_empty_replica_does_not_count(void **state) {
    (void)state;
    start_with_keys(3);
    lose(2);
    small_cluster_crash(cluster, 1, LOSE_DISK);
    small_cluster_start(cluster, 1);
    small_cluster_run(cluster, duration_of_seconds(2));
    assert_true(small_cluster_believes_in(cluster, 0, 1));
    expect_failure("*");
    small_cluster_start(cluster, 2);
    small_cluster_run(cluster, duration_of_seconds(2));
    expect_keys(3, 0, KEYS);
}

static void a_silent_replica_is_left_out_in_time(void **state) {
    (void)state;
    start_with_keys(3);
    small_cluster_freeze(cluster, 2, true);
    expect_keys(2, 0, KEYS);
}

/* With w = 1 a key may be on the missing replica alone, although reads go on. */
static void only_keyspaces_that_the_pattern_reaches_must_answer(void **state) {
    (void)state;
    add_keyspace("", 3, 2, 2);
    add_keyspace("tmp:", 3, 1, 1);
    start(3);
    write_keys(0, "SET", 0, KEYS);
    lose(2);
    expect_keys(2, 0, KEYS);
    expect_failure("t*");
    expect_failure("tmp:a*");
}

static void an_expired_key_is_not_shown(void **state) {
    (void)state;
    add_keyspace("", 3, 2, 2);
    start(3);
    assert_string_equal(ASK(0, "SET", "key:1;", "v", "EX", "8"), "+OK");
    expect_keys(3, 1, 2);
    small_cluster_set_clock(cluster, 0, 9000);
    assert_string_equal(ASK(0, "KEYS", "*"), "[]");
    expect_size(1, 0);
    assert_string_equal(ASK(1, "KEYS", "*"), "[key:1;]");
}

/* A hash tag puts keys into one partition. These also share a leaf, and fill several lists. */
static void a_leaf_may_be_larger_than_a_page(void **state) {
    (void)state;
    enum { LONG_KEY = 4000 };
    static char key[LONG_KEY + NAME_SIZE];
    add_keyspace("", 3, 2, 2);
    start(3);
    memset(key, 'x', LONG_KEY);
    for (uint32_t i = 0, salt = 0; i < KEYS / 2; salt++) {
        (void)snprintf(key + LONG_KEY, NAME_SIZE, "{tag}key:%u;%u", i, salt);
        if (merkle_leaf_of_key(bytes_of_text(key)) != 0)
            continue;
        assert_string_equal(ASK(0, "SET", key, "v"), "+OK");
        i++;
    }
    uint8_t met[KEYS] = {0};
    for (uint32_t digit = 0; digit < DECIMAL; digit++) { /* the driver cuts long replies */
        char pattern[NAME_SIZE];
        (void)snprintf(pattern, sizeof pattern, "*%u;*", digit);
        assert_null(scan(3, pattern, met));
    }
    for (uint32_t i = 0; i < KEYS; i++)
        assert_int_equal(met[i], i < KEYS / 2);
    assert_string_equal(ASK(1, "FLUSHDB"), "+OK");
    assert_string_equal(ASK(2, "KEYS", "*"), "[]");
}

/* --- FLUSHDB ---------------------------------------------------------------------------------- */

static void a_flush_reaches_the_replica_that_missed_it(void **state) {
    (void)state;
    start_with_keys(5);
    lose(4);
    assert_string_equal(ASK(0, "FLUSHALL", "ASYNC"), "+OK");
    small_cluster_start(cluster, 4);
    small_cluster_run(cluster, duration_of_seconds(2));
    expect_keys(5, 0, 0);
    assert_string_equal(ASK(4, "GET", "key:7;"), "(nil)");
}

static void a_flush_that_stops_halfway_says_so(void **state) {
    (void)state;
    start_with_keys(5);
    /* The empty key is in the first partition, whose replicas stay. */
    lose(small_cluster_owner(cluster, "", 3));
    lose(small_cluster_owner(cluster, "", 4));
    const char *reply = ASK(small_cluster_owner(cluster, "", 0), "FLUSHDB");
    assert_true(begins_with(reply, "-INDOUBT the flush stopped after "));
    assert_non_null(strstr(reply, " keys and others may remain"));
}

static void a_flush_outlasts_its_client_and_deletes_that_fail(void **state) {
    (void)state;
    start_with_keys(3);
    small_cluster_short_of_memory(cluster, 1, true);
    small_cluster_short_of_memory(cluster, 2, true);
    struct link_id link = small_cluster_open(cluster, 0, LINK_CLIENT);
    small_cluster_send_raw(cluster, 0, link, bytes_of_text("FLUSHDB\r\n"));
    small_cluster_run(cluster, duration_of_milliseconds(20));
    small_cluster_leave(cluster, 0, link);
    assert_string_equal(ASK(1, "DBSIZE", "HELD"), ":120");
    small_cluster_short_of_memory(cluster, 1, false);
    small_cluster_short_of_memory(cluster, 2, false);
    small_cluster_run(cluster, duration_of_seconds(5));
    assert_string_equal(ASK(1, "DBSIZE", "HELD"), ":0");
}

static void keys_of_other_databases_do_not_fill_a_page(void **state) {
    (void)state;
    start_with_keys(3);
    assert_string_equal(ASK(0, "SELECT", "1"), "+OK");
    assert_string_equal(ASK(0, "SET", "only", "1"), "+OK");
    assert_non_null(strstr(ASK(0, "SCAN", "0", "COUNT", "2"), "only"));
    assert_non_null(strstr(ASK(0, "SCAN", "0", "COUNT", "2", "HELD"), "only"));
}

static void a_user_lists_and_flushes_only_its_own_keys(void **state) {
    (void)state;
    has_users = true;
    start_with_keys(3);
    log_in("cache");
    uint8_t own[KEYS] = {0}, left[KEYS] = {0};
    assert_null(scan(3, "*", own));
    assert_string_equal(ASK(0, "FLUSHDB"), "+OK");
    assert_string_equal(ASK(0, "AUTH", "reader", "sesame"), "+OK");
    assert_true(begins_with(ASK(0, "FLUSHDB"), "-NOPERM"));
    count_keys(ASK(0, "KEYS", "*"), left);
    for (uint32_t i = 0; i < KEYS; i++) {
        assert_int_equal(own[i], i == 1 || i / 10 == 1 || i >= 100);
        assert_int_equal(left[i], !own[i]);
    }
}

static void a_sealed_cursor_is_good_on_every_node(void **state) {
    (void)state;
    has_users = true;
    enum { MANY = 2500 };
    add_keyspace("", 3, 2, 2);
    start(3);
    write_keys(0, "SET", 2 * MANY, 3 * MANY);
    write_keys(0, "SET", 100, KEYS);
    log_in("cache");
    assert_true(strtoull(ASK(0, "SCAN", "0") + 1, NULL, DECIMAL) >= 1ull << 52);
    expect_keys(3, 100, KEYS);
    assert_string_equal(ASK(0, "SCAN", "4194305"), "-ERR invalid cursor");
}

static void a_strict_keyspace_refuses_a_flush_that_could_reach_it(void **state) {
    (void)state;
    has_users = true;
    add_keyspace("", 3, 2, 2);
    add_keyspace("order:", 3, 2, 2)->strict = true;
    start(3);
    write_keys(0, "SET", 0, 2);
    assert_true(begins_with(ASK(0, "FLUSHDB"), "-REFUSED nothing was written"));
    expect_keys(3, 0, 2);
    assert_string_equal(ASK(0, "AUTH", "cache", "sesame"), "+OK");
    assert_string_equal(ASK(0, "FLUSHDB"), "+OK");
    assert_string_equal(ASK(1, "KEYS", "*"), "[key:0;]");
}

#define TEST(name) cmocka_unit_test_teardown(name, tear_down)

int main(void) {
    const struct CMUnitTest tests[] = {
        TEST(a_cursor_goes_on_through_any_node),
        TEST(keys_of_other_databases_do_not_fill_a_page),
        TEST(a_flush_outlasts_its_client_and_deletes_that_fail),
        TEST(options_are_those_of_redis),
        TEST(a_replica_lists_only_the_names_with_the_prefix),
        TEST(held_stays_with_the_node),
        TEST(a_replica_that_is_behind_hides_no_key_and_shows_no_deleted_one),
        TEST(too_few_replicas_fail_the_walk),
        TEST(an_empty_replica_does_not_count),
        TEST(a_silent_replica_is_left_out_in_time),
        TEST(only_keyspaces_that_the_pattern_reaches_must_answer),
        TEST(an_expired_key_is_not_shown),
        TEST(a_leaf_may_be_larger_than_a_page),
        TEST(a_flush_reaches_the_replica_that_missed_it),
        TEST(a_flush_that_stops_halfway_says_so),
        TEST(a_user_lists_and_flushes_only_its_own_keys),
        TEST(a_sealed_cursor_is_good_on_every_node),
        TEST(a_strict_keyspace_refuses_a_flush_that_could_reach_it),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
