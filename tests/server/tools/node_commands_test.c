/* `dunlin get`, `put`, `del` and `checkpoint` on real processes: what they print, when they fail,
 * and which quorum holds for what. */
#include "tests/server/support/conversation.h"

#include <setjmp.h>
#include <signal.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

enum { OUTPUT_SIZE = 4096, WORDS_MAX = 10, CONTEXT_SIZE = 256 };

static char output[OUTPUT_SIZE];

/* Runs `dunlin` with these words, on the first node. The last word is null. */
static int run(const struct test_cluster *cluster, char *const words[]) {
    char *arguments[WORDS_MAX + 4] = {"dunlin"};
    int count = 1;
    for (int i = 0; words[i] != NULL; i++)
        arguments[count++] = words[i];
    arguments[count++] = "--address";
    arguments[count++] = cluster_address(cluster, 0);
    return run_program(arguments, output, sizeof output);
}
#define RUN(cluster, ...) run(cluster, (char *[]){__VA_ARGS__, NULL})

static void expect_words(const char *words) {
    if (strstr(output, words) == NULL)
        fail_msg("'%s' is not in:\n%s", words, output);
}

/* The one that the last command has printed. */
static void take_context(char context[CONTEXT_SIZE]) {
    const char *found = strstr(output, "context ");
    assert_non_null(found);
    assert_int_equal(sscanf(found, "context %255s", context), 1);
}

static void a_context_replaces_what_it_has_seen_and_no_more(void **state) {
    (void)state;
    char old[CONTEXT_SIZE];
    struct test_cluster cluster;
    cluster_start(&cluster, 1, "keyspaces:\n  - {name: default, n: 1, r: 1, w: 1}\n");
    redisFree(cluster_connect(&cluster, 0));
    assert_int_equal(RUN(&cluster, "get", "cart"), 1);
    expect_words("no value under 'cart'");
    assert_int_equal(RUN(&cluster, "put", "cart", "milk"), 0);
    take_context(old);
    assert_int_equal(RUN(&cluster, "put", "cart", "eggs"), 0);
    assert_int_equal(RUN(&cluster, "get", "cart"), 0);
    expect_words("eggs\n");
    assert_int_equal(RUN(&cluster, "put", "cart", "bread", "--context", old), 0);
    assert_int_equal(RUN(&cluster, "get", "cart", "--json"), 0);
    expect_words("\"eggs\"");
    expect_words("\"bread\"");
    assert_int_equal(RUN(&cluster, "del", "cart", "--context", old), 0);
    assert_int_equal(RUN(&cluster, "get", "cart"), 0);
    assert_int_equal(RUN(&cluster, "del", "cart"), 0);
    assert_int_equal(RUN(&cluster, "get", "cart"), 1);
    cluster_stop(&cluster);
}

/* What a write has to replace is looked for at the keyspace's quorum, whatever it is to wait for
 * itself. */
static void a_quorum_holds_for_the_command_that_it_is_given_to(void **state) {
    (void)state;
    struct test_cluster cluster;
    cluster_start(&cluster, 3, "keyspaces:\n  - {name: default, n: 3, r: 2, w: 2}\n");
    await_calm(&cluster);
    assert_int_equal(RUN(&cluster, "put", "key", "first", "--w", "3"), 0);
    cluster_end_node(&cluster, 1, SIGKILL);
    cluster_end_node(&cluster, 2, SIGKILL);
    assert_int_equal(RUN(&cluster, "get", "key"), 1);
    expect_words("UNAVAILABLE");
    assert_int_equal(RUN(&cluster, "get", "key", "--r", "1"), 0);
    expect_words("first");
    char context[CONTEXT_SIZE];
    take_context(context);
    assert_int_equal(RUN(&cluster, "put", "key", "second", "--w", "1"), 1);
    expect_words("UNAVAILABLE");
    assert_int_equal(RUN(&cluster, "put", "key", "third", "--w", "1", "--context", context), 0);
    assert_int_equal(RUN(&cluster, "get", "key", "--r", "1"), 0);
    expect_words("third\n");
    cluster_stop(&cluster);
}

static long long ask_number(redisContext *client, const char *command) {
    redisReply *reply = redisCommand(client, command);
    assert_non_null(reply);
    long long number = reply->integer;
    freeReplyObject(reply);
    return number;
}

static void put_gives_an_expiry_only_when_it_is_asked_to(void **state) {
    (void)state;
    struct test_cluster cluster;
    cluster_start(&cluster, 1, "keyspaces:\n  - {name: default, n: 1, r: 1, w: 1}\n");
    redisContext *client = cluster_connect(&cluster, 0);
    assert_int_equal(RUN(&cluster, "put", "key", "brief", "--ttl", "2h", "--w", "1"), 0);
    char *wrong[] = {"60", "0", "10us", "-1s", "soon", ""};
    for (size_t i = 0; i < sizeof wrong / sizeof wrong[0]; i++) {
        assert_int_equal(RUN(&cluster, "put", "key", "wrong", "--ttl", wrong[i]), 2);
        expect_words("--ttl takes a duration");
    }
    assert_int_equal(RUN(&cluster, "del", "key", "--ttl", "2h"), 2);
    expect(client, "brief", "GET key");
    assert_in_range(ask_number(client, "TTL key"), 3600, 7200);
    assert_int_equal(RUN(&cluster, "put", "key", "lasting"), 0);
    assert_int_equal(ask_number(client, "TTL key"), -1);
    redisFree(client);
    cluster_stop(&cluster);
}

/* In seconds since 1970. */
static long long last_save(redisContext *client) {
    return ask_number(client, "LASTSAVE");
}

static void checkpoints_are_listed_until_they_are_removed_by_number_or_name(void **state) {
    (void)state;
    struct test_cluster cluster;
    cluster_start(&cluster, 1, "keyspaces:\n  - {name: default, n: 1, r: 1, w: 1}\n");
    redisContext *client = cluster_connect(&cluster, 0);
    for (int i = 0; i < 3; i++)
        assert_int_equal(RUN(&cluster, "checkpoint", "create"), 0);
    expect(client, "rdb_bgsave_in_progress:0\r", "INFO persistence");
    expect(client, "rdb_last_bgsave_status:ok\r\ncheckpoints:3\r\ncheckpoints_made:3\r", "INFO");
    long long first = last_save(client);
    for (uint64_t until = 0; keeps_waiting(&until) && last_save(client) == first;)
        expect(client, "OK", "SAVE");
    assert_true(last_save(client) > first);
    redisFree(client);
    expect_words("checkpoint-000003\n");
    assert_int_equal(RUN(&cluster, "checkpoint", "remove", "checkpoint-000002"), 0);
    assert_int_equal(RUN(&cluster, "checkpoint", "remove", "checkpoint-000002"), 1);
    assert_int_equal(RUN(&cluster, "checkpoint", "remove", "two"), 2);
    assert_int_equal(RUN(&cluster, "checkpoint", "list", "--json"), 0);
    expect_words("[{\"number\":1,\"directory\":\"checkpoint-000001\"");
    expect_words(",{\"number\":3,\"directory\":\"checkpoint-000003\"");
    assert_null(strstr(output, "\"number\":2"));
    for (uint64_t until = 0; keeps_waiting(&until) && RUN(&cluster, "checkpoint", "remove", "1");)
        expect_words("BUSY"); /* the other one is still being removed */
    assert_int_equal(RUN(&cluster, "checkpoint", "list"), 0);
    assert_null(strstr(output, "checkpoint-000001"));
    expect_words("checkpoint-000003");
    cluster_stop(&cluster);
}

/* A file lies where the checkpoint is to be. */
static void a_checkpoint_that_fails_is_told_until_one_is_made(void **state) {
    (void)state;
    char path[TEST_PATH_SIZE + 32];
    struct test_cluster cluster;
    cluster_start(&cluster, 1, "keyspaces:\n  - {name: default, n: 1, r: 1, w: 1}\n");
    redisContext *client = cluster_connect(&cluster, 0);
    await_answer(client, "OK", "SET fruit apple");
    snprintf(path, sizeof path, "%s/n1/checkpoint-000001", cluster.directory);
    FILE *file = fopen(path, "w");
    assert_non_null(file);
    fclose(file);
    assert_int_equal(RUN(&cluster, "checkpoint", "create"), 1);
    expect_words("the checkpoint could not be made");
    /* Who waits for LASTSAVE to change waits on. */
    expect(client, "rdb_last_save_time:0\r\nrdb_last_bgsave_status:err\r\ncheckpoints:0\r",
           "INFO persistence");
    assert_int_equal(RUN(&cluster, "checkpoint", "create"), 0);
    expect_words("checkpoint-000002");
    expect(client, "rdb_last_bgsave_status:ok\r\ncheckpoints:1\r", "INFO persistence");
    redisFree(client);
    cluster_stop(&cluster);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_context_replaces_what_it_has_seen_and_no_more),
        cmocka_unit_test(a_quorum_holds_for_the_command_that_it_is_given_to),
        cmocka_unit_test(put_gives_an_expiry_only_when_it_is_asked_to),
        cmocka_unit_test(checkpoints_are_listed_until_they_are_removed_by_number_or_name),
        cmocka_unit_test(a_checkpoint_that_fails_is_told_until_one_is_made),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
