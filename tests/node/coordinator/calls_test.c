/* Scripts, hashes and sets between a client's node and a key's owner. */
#include "engine/node/client/session/script_cache.h"
#include "tests/node/support/whole/small_lines.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>

#include <cmocka.h>

#define FORWARD "return redis.pcall(ARGV[1], KEYS[1], unpack(ARGV, 2))"
#define ASK(...) small_cluster_ask(cluster, stranger, __VA_ARGS__, NULL)

static struct keyspace_config keyspaces[3];
static struct user_config users[4];
static struct small_cluster *cluster;
static uint32_t stranger; /* no replica of the key at hand */

static void configure(struct node_config *config) {
    const struct keyspace_texts texts[] = {
        {.siblings = "error"},
        {.name = "cas", .prefix = "cas:", .linearizable = "true"},
        {.name = "strict", .prefix = "strict:", .strict = "true", .sloppy = "false"}};
    for (uint32_t i = 0; i < 3; i++) {
        keyspaces[i] = keyspace_config_default();
        assert_true(keyspace_config_read(&keyspaces[i], &texts[i], &(struct setting_problem){0}));
    }
    config->keyspaces = keyspaces;
    config->keyspace_count = 3;
    config->runs_scripts = true;
}

static void configure_without_scripts(struct node_config *config) {
    configure(config);
    config->runs_scripts = false;
}

static void configure_with_users(struct node_config *config) {
    static const struct bytes CARTS = {(const uint8_t *)"cart:*", 6};
    static const char *const NAMES[] = {"all", "reader", "writer", "plain"};
    static const uint32_t RIGHTS[] = {RIGHTS_ALL, RIGHT_READ | RIGHT_SCRIPTING,
                                      RIGHT_WRITE | RIGHT_SCRIPTING,
                                      RIGHT_READ | RIGHT_WRITE | RIGHT_ADMIN};
    configure(config);
    for (uint32_t i = 0; i < 4; i++) {
        users[i] = (struct user_config){.name = bytes_of_text(NAMES[i]),
                                        .patterns = &CARTS,
                                        .pattern_count = 1,
                                        .rights = RIGHTS[i]};
        secrets_add(&users[i].passwords, bytes_of_text("sesame"));
    }
    config->peer_secret = bytes_of_text("of peers");
    config->users = users;
    config->user_count = 4;
}

static void choose_stranger(const char *key) {
    stranger = small_cluster_owner(cluster, key, 3);
}

static void start(void (*how)(struct node_config *config), const char *key) {
    cluster = small_cluster_create(
        &(struct small_cluster_options){.nodes = 4, .n = 3, .r = 2, .w = 2, .configure = how});
    small_cluster_start_all(cluster);
    choose_stranger(key);
}

static int tear_down(void **state) {
    (void)state;
    if (cluster != NULL)
        small_cluster_destroy(cluster);
    cluster = NULL;
    return 0;
}

static void assert_has(const char *text, const char *part) {
    if (strstr(text, part) == NULL)
        fail_msg("%.300s lacks %s", text, part);
}

static void a_reply_that_needs_more_room_comes_whole_and_its_script_counts_once(void **state) {
    (void)state;
    static const char *const KEYS[] = {"k", "cas:k"};
    start(configure, "k");
    for (uint32_t i = 0; i < 8; i++) {
        stranger = i / 2;
        assert_int_equal(strlen(ASK("EVAL", "redis.call('INCR', KEYS[1]) return ('x'):rep(40000)",
                                    "1", KEYS[i % 2])),
                         40000);
    }
    assert_string_equal(ASK("MGET", "k", "cas:k"), "[4, 4]");
}

static void what_is_not_offered_names_the_setting_or_the_reason(void **state) {
    (void)state;
    start(configure, "k");
    assert_has(ASK("HSET", "strict:k", "f", "v"), "`atomicity: best_effort` allows it");
    assert_has(ASK("EVAL", "return 1", "2", "cas:a", "cas:b"),
               "EVAL is not offered for several keys");
    assert_has(ASK("MSETNX", "a", "1", "b", "2"), "MSETNX is not offered for several keys");
    assert_has(ASK("APPEND", "strict:k", "v"), "`atomicity: best_effort` allows it");
    assert_has(ASK("EVAL", "return 1", "1", "strict:k"), "`atomicity: best_effort` allows it");
    assert_string_equal(ASK("EVAL_RO", FORWARD, "1", "strict:k", "EXISTS"), ":0");
    assert_string_equal(ASK("COMMAND", "GETKEYS", "EVAL_RO", "return 1", "1", "k", "v"), "[k]");
    (void)ASK("DSET", "k", "", "a");
    (void)ASK("DSET", "k", "", "b");
    assert_has(ASK("APPEND", "k", "v"), "-SIBLINGS");
    assert_has(ASK("GETRANGE", "k", "0", "0"), "-SIBLINGS");
    assert_has(ASK("EVAL", FORWARD, "1", "k", "MGET"), "-SIBLINGS");
}

static void a_node_without_the_setting_runs_no_script_for_clients_or_for_peers(void **state) {
    (void)state;
    start(configure, "cas:k");
    uint32_t owner = small_cluster_owner(cluster, "cas:k", 0);
    small_cluster_stop(cluster, owner);
    small_cluster_configure(cluster, owner, configure_without_scripts);
    small_cluster_start(cluster, owner);
    small_cluster_run(cluster, duration_of_seconds(10));
    assert_has(ASK("EVAL", "return 1", "1", "cas:k"),
               "`scripts` is off on the node that owns the key");
    stranger = owner;
    assert_has(ASK("EVAL", "return 1", "0"), "while the setting `scripts` is off");
    assert_has(ASK("SCRIPT", "LOAD", "return 1"), "while the setting `scripts` is off");
    assert_string_equal(ASK("HSET", "cas:k", "f", "v"), ":1");
}

static void a_script_has_the_rights_and_the_keys_of_its_user(void **state) {
    (void)state;
    start(configure_with_users, "cart:1");
    assert_string_equal(ASK("AUTH", "plain", "sesame"), "+OK");
    assert_has(ASK("EVAL_RO", "return 1", "0"),
               "-NOPERM this user has no permissions to run the 'eval_ro'");
    assert_has(ASK("SCRIPT", "FLUSH"), "-NOPERM");
    assert_has(ASK("ACL", "LIST"), "user plain on ~cart:* -@all +@read +@write +@admin");
    assert_string_equal(ASK("AUTH", "all", "sesame"), "+OK");
    assert_has(ASK("EVAL", FORWARD, "1", "bank:1", "GET"), "-NOPERM");
    assert_has(ASK("EVAL", "KEYS[1] = 'bank:1' " FORWARD, "1", "cart:1", "GET"),
               "only the one key");
    assert_string_equal(ASK("AUTH", "writer", "sesame"), "+OK");
    assert_string_equal(ASK("EVAL", FORWARD, "1", "cart:1", "SET", "1"), "+OK");
    assert_has(ASK("EVAL", FORWARD, "1", "cart:1", "GET"), "can't run this command");
    assert_has(ASK("EVAL", FORWARD, "1", "cart:1", "SET", "2", "GET"), "can't run this command");
    assert_string_equal(ASK("AUTH", "reader", "sesame"), "+OK");
    assert_has(ASK("EVAL", FORWARD, "1", "cart:1", "DEL"), "can't run this command");
    assert_string_equal(ASK("EVAL", FORWARD, "1", "cart:1", "GET"), "1");
}

static void a_watch_notices_only_what_changes_a_collection(void **state) {
    (void)state;
    start(configure, "cas:k");
    uint32_t other = (stranger + 1) % 4;
    ASSERT_REPLY(cluster, other, "SADD cas:k a", ":1");
    for (int changes = 0; changes < 2; changes++) {
        ASSERT_REPLY(cluster, stranger, "WATCH cas:k", "+OK");
        ASSERT_REPLY(cluster, other, changes ? "SADD cas:k c" : "SADD cas:k a",
                     changes ? ":1" : ":0");
        ASSERT_REPLY(cluster, stranger, "MULTI", "+OK");
        ASSERT_REPLY(cluster, stranger, "SADD cas:k b", "+QUEUED");
        ASSERT_REPLY(cluster, stranger, "TYPE cas:k", "+QUEUED");
        ASSERT_REPLY(cluster, stranger, "EXEC", changes ? "[]" : "[:1, +set]");
    }
    assert_has(ASK("DGET", "cas:k"), ", [set, a, b, c]]");
}

/* Without a bound, 60,000 such commands would hold the owner for many seconds. */
static void a_transaction_that_would_take_too_long_is_refused_whole(void **state) {
    (void)state;
    static const char *const KEYS[] = {"k", "cas:k"};
    start(configure, "k");
    for (uint32_t i = 0; i < 2; i++) {
        assert_string_equal(ASK("SETRANGE", KEYS[i], "999999", "x"), ":1000000");
        assert_string_equal(ASK("MULTI"), "+OK");
        assert_string_equal(ASK("EXPIRE", KEYS[i], "1000"), "+QUEUED");
        for (int count = 0; count < 2600; count++)
            assert_string_equal(ASK("APPEND", KEYS[i], "y"), "+QUEUED");
        assert_has(ASK("EXEC"), "[-REFUSED nothing was written: the commands on one key");
        assert_string_equal(ASK("STRLEN", KEYS[i]), ":1000000");
        assert_string_equal(ASK("TTL", KEYS[i]), ":-1");
        assert_string_equal(ASK("APPEND", KEYS[i], "y"), ":1000001");
    }
}

static void the_error_codes_of_scripts_cannot_fill_the_metrics(void **state) {
    (void)state;
    start(configure, "k");
    (void)ASK("EVAL", "return {err = 'a\"b,c=d e'}", "0");
    for (int i = 0; i < 200; i++) {
        char code[] = {(char)('A' + i / 26), (char)('A' + i % 26), 0};
        (void)ASK("EVAL", "return {err = ARGV[1]}", "0", code);
    }
    assert_has(ASK("EVAL", "return {err = 'UNAVAILABLE now'}", "1", "k"), "-UNAVAILABLE now");
    (void)ASK("MULTI");
    (void)ASK("EVAL", "error({err = 'UNAVAILABLE now'})", "1", "k");
    (void)ASK("INCRBY", "k", "x");
    assert_has(ASK("EXEC"), "[-UNAVAILABLE now");
    assert_has(ASK("INFO", "errorstats"), "errorstat_SCRIPT:count=203");
    assert_has(ASK("INFO", "errorstats"), "errorstat_ERR:count=1");
}

static void the_cache_forgets_the_scripts_that_were_not_used_for_longest(void **state) {
    (void)state;
    struct script_cache cache = {0};
    struct script_digest digests[SCRIPT_CACHE_SCRIPTS_MAX + 1];
    struct script_digest loaded = script_digest_of(bytes_of_text(""));
    (void)script_cache_add(&cache, &loaded, bytes_of_text(""), false, SCRIPT_LOADED);
    for (uint32_t i = 0; i <= SCRIPT_CACHE_SCRIPTS_MAX; i++) {
        digests[i] = script_digest_of(bytes_of(&i, sizeof i));
        (void)script_cache_add(&cache, &digests[i], bytes_of(&i, sizeof i), false,
                               SCRIPT_EVALUATED);
        assert_non_null(script_cache_find(&cache, script_digest_bytes(&digests[0])));
    }
    assert_null(script_cache_find(&cache, script_digest_bytes(&digests[1])));
    assert_non_null(script_cache_find(&cache, script_digest_bytes(&digests[2])));
    assert_non_null(script_cache_find(&cache, script_digest_bytes(&loaded)));
    script_cache_deinit(&cache);
}

/* The owner's clock is exact. */
static void assert_lasts_five_seconds(void) {
    uint32_t owner = small_cluster_owner(cluster, "cas:k", 0);
    assert_string_equal(small_cluster_ask(cluster, owner, "TTL", "cas:k", NULL), ":5");
    assert_string_equal(ASK("SET", "cas:k", "other", "NX", "EX", "9"), "(nil)");
    assert_string_equal(ASK("SET", "cas:k", "1"), "+OK");
}

static void the_clock_of_a_node_that_only_forwards_changes_no_lease(void **state) {
    (void)state;
    static const char *const WAYS[][8] = {
        {"SET", "cas:k", "1", "PX", "5000"}, {"SET", "cas:k", "1", "IFEQ", "1", "EX", "5"},
        {"SETEX", "cas:k", "5", "1"},        {"PSETEX", "cas:k", "5000", "1"},
        {"GETEX", "cas:k", "EX", "5"},       {"EXPIRE", "cas:k", "5"},
        {"PEXPIRE", "cas:k", "5000", "LT"},  {"EVAL", FORWARD, "1", "cas:k", "EXPIRE", "5"}};
    start(configure, "cas:k");
    for (int64_t offset = -8000; offset <= 8000; offset += 16000) {
        small_cluster_set_clock(cluster, stranger, offset);
        small_cluster_run(cluster, duration_of_seconds(2)); /* a step ahead looks like a pause */
        for (size_t i = 0; i < 2 * (sizeof WAYS / sizeof WAYS[0]); i++) {
            const char *const *way = WAYS[i / 2];
            if (i % 2 == 1)
                (void)ASK("MULTI");
            (void)ASK(way[0], way[1], way[2], way[3], way[4], way[5], way[6]);
            if (i % 2 == 1) {
                (void)ASK("GET", "cas:k");
                (void)ASK("PTTL", "cas:k");
                assert_has(ASK("EXEC"), ", 1, :5000]");
            }
            assert_lasts_five_seconds();
        }
    }
    /* This time of day has passed by the stranger's clock. */
    const char *soon = ASK("EVAL", "return redis.call('TIME')[1] + 5", "1", "cas:k");
    assert_string_equal(ASK("EXPIREAT", "cas:k", soon + 1), ":1");
    assert_string_equal(ASK("GET", "cas:k"), "1");
}

static void the_owner_counts_rounds_lost_ballots_doubts_and_stopped_scripts(void **state) {
    (void)state;
    start(configure, "cas:k");
    uint32_t owner = small_cluster_owner(cluster, "cas:k", 0);
    assert_string_equal(ASK("INCR", "cas:k"), ":1");
    assert_string_equal(ASK("GET", "cas:k"), "1");
    assert_has(ASK("EVAL", "error('its own')", "1", "cas:k"), "its own");
    assert_has(ASK("EVAL", "while true do end", "1", "cas:k"), "stopped");
    struct node_figures figures = small_cluster_figures(cluster, owner);
    assert_int_equal(figures.consensus_rounds, 3);
    assert_int_equal(figures.consensus_ballots_lost + figures.consensus_updates_in_doubt, 0);
    assert_int_equal(figures.scripts_stopped, 1);

    for (uint32_t node = 0; node < 4; node++)
        small_cluster_hold_syncs(cluster, node, node != owner);
    assert_has(small_cluster_ask(cluster, owner, "INCR", "cas:k", NULL), "-INDOUBT");
    assert_int_equal(small_cluster_figures(cluster, owner).consensus_updates_in_doubt, 1);
    for (uint32_t node = 0; node < 4; node++)
        small_cluster_hold_syncs(cluster, node, false);

    /* After a restart, the first ballot is below the ceiling. */
    assert_string_equal(ASK("INCR", "cas:k"), ":3");
    small_cluster_crash(cluster, owner, KEEP_WRITTEN);
    small_cluster_start(cluster, owner);
    small_cluster_run(cluster, duration_of_milliseconds(500));
    assert_string_equal(small_cluster_ask(cluster, owner, "INCR", "cas:k", NULL), ":4");
    assert_int_equal(small_cluster_figures(cluster, owner).consensus_ballots_lost, 1);
}

static void any_limit_refuses_all_of_its_key_and_names_itself(void **state) {
    (void)state;
    static const char *const ROWS[][6] = {
        {"limits.value", "SETRANGE", "cas:k", "9999999", "x"},
        {"limits.value", "EVAL", "redis.pcall('SETBIT', KEYS[1], 2^30, 1)", "1", "cas:k"},
        {"limits.script_steps", "EVAL", "while true do end", "1", "cas:k"}};
    start(configure, "cas:k");
    assert_string_equal(ASK("HSET", "cas:k", "old", "1"), ":1");
    for (size_t i = 0; i < sizeof ROWS / sizeof ROWS[0]; i++) {
        (void)ASK("MULTI");
        (void)ASK("DEL", "cas:k");
        (void)ASK(ROWS[i][1], ROWS[i][2], ROWS[i][3], ROWS[i][4]);
        const char *reply = ASK("EXEC");
        assert_true(begins_with(reply, "[-"));
        assert_has(reply, ROWS[i][0]);
        assert_string_equal(ASK("HLEN", "cas:k"), ":1");
    }
}

static void what_a_script_lacks_has_its_code_and_is_logged_also_when_caught(void **state) {
    (void)state;
    struct buffer log = {0};
    start(configure, "k");
    small_cluster_log_to(cluster, &log);
    assert_has(ASK("EVAL", FORWARD, "1", "k", "LPUSH", "v"), "-UNSUPPORTED ");
    assert_has(ASK("EVAL", FORWARD, "1", "k", "NONSENSE"), "-UNSUPPORTED ");
    assert_string_equal(ASK("EVAL", "redis.pcall('XADD', KEYS[1]) return 1", "1", "k"), ":1");
    small_cluster_log_to(cluster, NULL);
    buffer_put_u8(&log, 0);
    assert_has((const char *)log.data, "LPUSH");
    assert_has((const char *)log.data, "XADD");
    buffer_deinit(&log);
}

static void all_that_a_transaction_runs_shares_its_steps(void **state) {
    (void)state;
    start(configure, "k");
    (void)ASK("MULTI");
    for (int i = 0; i < 10000; i++)
        (void)ASK("EVAL", "table.insert({}, -2400, 1)", "0");
    assert_has(ASK("EXEC"), "(nil), -REFUSED");
    /* Each key's commands would be within the limit alone. */
    (void)ASK("MULTI");
    (void)ASK("SETRANGE", "0", "999999", "x");
    for (int i = 0; i < 400; i++)
        (void)ASK("GETBIT", ((char[]){(char)('0' + (i < 10 ? i : 0)), 0}), "0");
    assert_has(ASK("EXEC"), "[-REFUSED");
}

static void a_loaded_script_is_known_to_every_node_when_the_load_is_answered(void **state) {
    (void)state;
    char digest[SCRIPT_DIGEST_DIGITS + 1];
    start(configure, "k");
    small_cluster_freeze(cluster, (stranger + 3) % 4, true);
    (void)snprintf(digest, sizeof digest, "%s", ASK("SCRIPT", "LOAD", "return 7"));
    for (uint32_t i = 0; i < 3; i++)
        assert_string_equal(
            small_cluster_ask(cluster, (stranger + i) % 4, "EVALSHA", digest, "0", NULL), ":7");
    small_cluster_freeze(cluster, (stranger + 3) % 4, false);
    small_cluster_run(cluster, duration_of_seconds(5));
    assert_string_equal(ASK("SCRIPT", "FLUSH"), "+OK");
    (void)ASK("MULTI");
    (void)ASK("SCRIPT", "LOAD", "return 7");
    (void)ASK("EVALSHA", digest, "1", "k");
    assert_has(ASK("EXEC"), ", :7]");
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_teardown(the_clock_of_a_node_that_only_forwards_changes_no_lease,
                                  tear_down),
        cmocka_unit_test_teardown(the_owner_counts_rounds_lost_ballots_doubts_and_stopped_scripts,
                                  tear_down),
        cmocka_unit_test_teardown(
            a_reply_that_needs_more_room_comes_whole_and_its_script_counts_once, tear_down),
        cmocka_unit_test_teardown(what_is_not_offered_names_the_setting_or_the_reason, tear_down),
        cmocka_unit_test_teardown(
            a_node_without_the_setting_runs_no_script_for_clients_or_for_peers, tear_down),
        cmocka_unit_test_teardown(a_script_has_the_rights_and_the_keys_of_its_user, tear_down),
        cmocka_unit_test_teardown(a_watch_notices_only_what_changes_a_collection, tear_down),
        cmocka_unit_test_teardown(a_transaction_that_would_take_too_long_is_refused_whole,
                                  tear_down),
        cmocka_unit_test_teardown(the_error_codes_of_scripts_cannot_fill_the_metrics, tear_down),
        cmocka_unit_test_teardown(the_cache_forgets_the_scripts_that_were_not_used_for_longest,
                                  tear_down),
        cmocka_unit_test_teardown(any_limit_refuses_all_of_its_key_and_names_itself, tear_down),
        cmocka_unit_test_teardown(what_a_script_lacks_has_its_code_and_is_logged_also_when_caught,
                                  tear_down),
        cmocka_unit_test_teardown(all_that_a_transaction_runs_shares_its_steps, tear_down),
        cmocka_unit_test_teardown(a_loaded_script_is_known_to_every_node_when_the_load_is_answered,
                                  tear_down),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
