/* Users: what each may do, what logins cost, what is logged, and what a reload changes. */
#include "engine/node/client/commands/command_table.h"
#include "engine/node/client/session/users.h"
#include "tests/node/support/whole/small_cluster.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>

#include <cmocka.h>

enum { SHOP, READER, OPERATOR, ROOT, USER_COUNT };
static struct user_config users[USER_COUNT];
static struct small_cluster *cluster;
static struct buffer log_lines, heard;

#define ASK(...) small_cluster_ask(cluster, 0, __VA_ARGS__, NULL)

static struct user_config user_of(const char *name, const struct bytes *pattern, uint32_t rights) {
    struct user_config user = {
        .name = bytes_of_text(name), .patterns = pattern, .pattern_count = 1, .rights = rights};
    secrets_add(&user.passwords, bytes_of_text("sesame"));
    return user;
}

static void with_users(struct node_config *config) {
    config->peer_secret = bytes_of_text("of peers");
    config->users = users;
    config->user_count = USER_COUNT;
}

static void without_users(struct node_config *config) {
    config->user_count = 0;
}

static bool hear(void *context, struct link_id link, struct bytes bytes) {
    (void)context, (void)link;
    buffer_append(&heard, bytes);
    return true;
}

static int set_up(void **state) {
    (void)state;
    static const struct bytes CARTS = {(const uint8_t *)"cart:*", 6};
    static const struct bytes ALL = {(const uint8_t *)"*", 1};
    users[SHOP] = user_of("shop", &CARTS, RIGHT_READ | RIGHT_WRITE);
    users[READER] = user_of("reader", &ALL, RIGHT_READ);
    users[OPERATOR] = user_of("operator", &CARTS, RIGHT_ADMIN | RIGHT_READ);
    users[ROOT] = user_of("root", &ALL, RIGHT_READ | RIGHT_WRITE | RIGHT_ADMIN);
    cluster = small_cluster_create(&(struct small_cluster_options){
        .nodes = 1, .n = 1, .r = 1, .w = 1, .configure = with_users});
    small_cluster_start_all(cluster);
    small_cluster_log_to(cluster, &log_lines);
    small_cluster_listen(cluster, hear, NULL);
    return 0;
}

static int tear_down(void **state) {
    (void)state;
    small_cluster_destroy(cluster);
    buffer_deinit(&log_lines);
    buffer_deinit(&heard);
    return 0;
}

static void log_in(const char *name) {
    assert_string_equal(ASK("AUTH", name, "sesame"), "+OK");
}

static bool is_denied(const char *reply) {
    return begins_with(reply, "-NOPERM ");
}

static uint32_t count_in(const struct buffer *text, const char *wanted) {
    uint32_t count = 0;
    for (size_t at = 0; at < text->size; at++)
        count +=
            bytes_start_with(bytes_of(text->data + at, text->size - at), bytes_of_text(wanted));
    return count;
}

/* On a connection of its own. */
static struct link_id send_line(const char *line, uint64_t then_milliseconds) {
    struct link_id link = small_cluster_open(cluster, 0, LINK_CLIENT);
    buffer_clear(&heard);
    small_cluster_send_raw(cluster, 0, link, bytes_of_text(line));
    small_cluster_run(cluster, duration_of_milliseconds(then_milliseconds));
    return link;
}

static void without_password_there_is_no_default_user(void **state) {
    (void)state;
    assert_true(begins_with(ASK("GET", "cart:1"), "-NOAUTH"));
    assert_true(begins_with(ASK("ACL", "WHOAMI"), "-NOAUTH"));
    assert_true(begins_with(ASK("AUTH", "sesame"), "-WRONGPASS"));
    assert_true(begins_with(ASK("AUTH", "default", ""), "-WRONGPASS"));
    assert_true(begins_with(ASK("AUTH", "shop", ""), "-WRONGPASS"));
    assert_true(begins_with(ASK("HELLO", "2", "AUTH", "shop", "sesame"), "[server"));
    assert_true(begins_with(ASK("AUTH", "root", "wrong"), "-WRONGPASS"));
    assert_string_equal(ASK("ACL", "WHOAMI"), "shop");
    assert_non_null(strstr(ASK("CLIENT", "INFO"), " user=shop "));
    assert_string_equal(ASK("RESET"), "+RESET");
    assert_true(begins_with(ASK("PING"), "-NOAUTH"));
}

/* Five words, of which one is a key of others. */
static const char *run_with_word(const struct command *command, uint32_t foreign) {
    struct bytes words[5] = {bytes_of_text(command->name)};
    uint32_t count = command->arity > 0 ? (uint32_t)command->arity : 5;
    for (uint32_t i = 1; i < count; i++)
        words[i] = bytes_of_text(i == foreign ? "bank:1" : "cart:1");
    small_cluster_send_words(cluster, 0, words, count);
    return small_cluster_reply(cluster, 0);
}

static void every_key_of_every_command_is_checked(void **state) {
    (void)state;
    for (uint32_t i = 0; i < command_count(); i++) {
        const struct command *command = command_at(i);
        /* calls_test.c has scripts, whose words must count their keys. */
        if (command->first_key == 0 || (command->flags & COMMAND_SCRIPT) != 0)
            continue;
        log_in("shop");
        for (uint32_t word = 0; word < 5; word++)
            assert_int_equal(is_denied(run_with_word(command, word)),
                             command_word_is_key(command, word, 5));
        log_in("reader");
        assert_int_equal(is_denied(run_with_word(command, 0)),
                         (command->flags & COMMAND_WRITES) != 0);
    }
    log_in("shop");
    assert_true(is_denied(ASK("MSET", "cart:new", "1", "bank:new", "2")));
    assert_string_equal(ASK("GET", "cart:new"), "(nil)");
}

static void a_write_that_shows_the_value_needs_the_right_to_read(void **state) {
    (void)state;
    users[SHOP].rights = RIGHT_WRITE;
    small_cluster_reload(cluster, 0, with_users);
    log_in("shop");
    assert_string_equal(ASK("SET", "cart:1", "1", "NX"), "+OK");
    assert_string_equal(ASK("EXPIRE", "cart:1", "9"), ":1");
    assert_true(is_denied(ASK("SET", "cart:1", "1", "EX", "9", "get")));
    assert_true(is_denied(ASK("GETSET", "cart:1", "1")));
    assert_true(is_denied(ASK("GETEX", "cart:1")));
    assert_true(is_denied(ASK("GETDEL", "cart:1")));
    assert_true(is_denied(ASK("INCRBY", "cart:1", "0")));
}

static void a_transaction_is_checked_when_it_is_queued_and_when_it_runs(void **state) {
    (void)state;
    log_in("shop");
    assert_string_equal(ASK("MULTI"), "+OK");
    assert_true(is_denied(ASK("SET", "bank:1", "1")));
    assert_true(begins_with(ASK("EXEC"), "-EXECABORT "));
    assert_string_equal(ASK("MULTI"), "+OK");
    assert_string_equal(ASK("SET", "cart:1", "1"), "+QUEUED");
    users[SHOP].rights = RIGHT_READ;
    small_cluster_reload(cluster, 0, with_users);
    assert_non_null(strstr(ASK("EXEC"), "discarded because of: NOPERM "));
    assert_string_equal(ASK("GET", "cart:1"), "(nil)");
}

static void administration_needs_its_right(void **state) {
    (void)state;
    static const char *const ADMINISTRATIVE[][3] = {{"ACL", "LIST"},
                                                    {"acl", "users"},
                                                    {"CLIENT", "LIST"},
                                                    {"CLIENT", "I"},
                                                    {"CLIENT", ""},
                                                    {"CLIENT", "KILL", "nobody:1"},
                                                    {"CLUSTER", "MEMBERS"},
                                                    {"CLUSTER", "COPIES", "0"},
                                                    {"CONFIG", "GET", "*"},
                                                    {"DADDRESS"},
                                                    {"DMAP"},
                                                    {"DSETTINGS", "DIFFERING"},
                                                    {"DPROBE", "PEERS"},
                                                    {"DCHECKPOINT", "LIST"},
                                                    {"LASTSAVE"},
                                                    {"SAVE"}};
    for (size_t i = 0; i < sizeof ADMINISTRATIVE / sizeof ADMINISTRATIVE[0]; i++) {
        const char *const *words = ADMINISTRATIVE[i];
        log_in("shop");
        assert_true(is_denied(ASK(words[0], words[1], words[2])));
        log_in("operator");
        assert_false(is_denied(ASK(words[0], words[1], words[2])));
    }
    assert_true(is_denied(ASK("DLOSS", "ACCEPT")));
    assert_string_equal(ASK("DBACKUP", "BEGIN"),
                        "-NOPERM this user has no permissions to access every key");
    assert_string_equal(ASK("ACL", "LIST"), "[user shop on ~cart:* -@all +@read +@write, "
                                            "user reader on ~* -@all +@read, "
                                            "user operator on ~cart:* -@all +@read +@admin, "
                                            "user root on ~* -@all +@read +@write +@admin]");
    log_in("shop");
    assert_string_equal(ASK("client", "setname", "till"), "+OK");
    assert_false(is_denied(ASK("CLUSTER", "SLOTS")));
    assert_false(is_denied(ASK("CLUSTER", "MYID")));
    assert_false(is_denied(ASK("INFO", "server")));
}

static void a_scan_shows_each_own_key_and_nothing_of_others(void **state) {
    (void)state;
    enum { KEYS = 1200, OWN_EVERY = 100 };
    char word[32];
    log_in("root");
    for (uint32_t i = 0; i < KEYS; i++) {
        (void)snprintf(word, sizeof word, "%s:%u", i % OWN_EVERY == 0 ? "cart" : "bank", i);
        assert_string_equal(ASK("SET", word, "v"), "+OK");
    }
    log_in("shop");
    assert_string_equal(ASK("SCAN", "17"), "-ERR invalid cursor");
    assert_string_equal(ASK("SCAN", "0", "HELD"),
                        "-NOPERM this user has no permissions to access every key");
    uint64_t cursor = 0;
    uint32_t pages = 0;
    struct buffer shown = {0};
    do {
        (void)snprintf(word, sizeof word, "%llu", (unsigned long long)cursor ^ 1);
        assert_string_equal(ASK("SCAN", word), "-ERR invalid cursor");
        (void)snprintf(word, sizeof word, "%llu", (unsigned long long)cursor);
        const char *page = ASK("SCAN", word, "COUNT", "1");
        buffer_append(&shown, bytes_of_text(page));
        cursor = strtoull(page + 1, NULL, 10);
        assert_true(cursor == 0 || cursor >> 52 == 1);
        pages++;
    } while (cursor != 0);
    assert_int_equal(count_in(&shown, "cart:"), KEYS / OWN_EVERY);
    assert_int_equal(count_in(&shown, "bank"), 0);
    assert_in_range(pages, 2, 3);
    buffer_deinit(&shown);
}

static void guessing_is_slow_on_new_connections_too_and_locks_nobody_out(void **state) {
    (void)state;
    small_cluster_come_from(cluster, "10.0.0.9:1");
    (void)send_line("AUTH shop 1\r\nAUTH shop 2\r\nAUTH shop 3\r\nAUTH shop 4\r\n", 50);
    assert_int_equal(count_in(&heard, "-WRONGPASS"), 3);
    for (uint32_t i = 0; i < 4; i++)
        (void)send_line("HELLO 3 AUTH shop guess\r\n", 1001);
    small_cluster_come_from(cluster, "10.0.0.9:2");
    small_cluster_leave(cluster, 0, send_line("AUTH shop guess\r\n", 990));
    assert_int_equal(heard.size, 0);
    (void)send_line("AUTH shop sesame\r\nPING\r\n", 990);
    assert_int_equal(heard.size, 0); /* or silence would tell that a guess is wrong */
    small_cluster_run(cluster, duration_of_milliseconds(20));
    assert_int_equal(count_in(&heard, "+OK\r\n+PONG"), 1);
    small_cluster_come_from(cluster, "10.0.0.10:2");
    (void)send_line("AUTH shop sesame\r\n", 1);
    assert_int_equal(count_in(&heard, "+OK"), 1);
    small_cluster_come_from(cluster, "10.0.0.9:3");
    small_cluster_run(cluster, duration_of_seconds(60));
    (void)send_line("AUTH shop sesame\r\n", 1);
    assert_int_equal(count_in(&heard, "+OK"), 1);
}

static void the_log_has_failures_and_administration_and_no_secret(void **state) {
    (void)state;
    (void)send_line("AUTH shop hunter2\r\nAUTH shop hunter2\r\nAUTH shop hunter2\r\n", 1100);
    assert_int_equal(count_in(&log_lines, "login: wrong password for user shop from driver:1"), 1);
    (void)send_line("AUTH hunter2 shop\r\n", 1100);
    assert_int_equal(count_in(&log_lines, "login: unknown user from driver:1 (and 2 more"), 1);
    log_in("root");
    for (uint32_t i = 0; i < 2; i++) {
        (void)ASK("CONFIG", "SET", "requirepass", "hunter2");
        (void)ASK("ACL", "SETUSER", "bob", ">hunter2");
        (void)ASK("CLIENT", "KILL", "a\"\nb");
        (void)ASK("CLUSTER", "MEMBERS");
        (void)ASK("CLUSTER", "SLOTS");
    }
    assert_int_equal(count_in(&log_lines, "user root from driver:1: CONFIG \"SET\" ...\n"), 2);
    assert_int_equal(count_in(&log_lines, ": CLIENT \"KILL\" \"a\\\"\\x0ab\"\n"), 2);
    assert_int_equal(count_in(&log_lines, "CLUSTER"), 1);
    assert_int_equal(count_in(&log_lines, "hunter2") + count_in(&log_lines, "sesame"), 0);
}

static void open_connections_follow_a_reload(void **state) {
    (void)state;
    struct link_id reader = send_line("AUTH reader sesame\r\n", 1);
    log_in("shop");
    users[SHOP].rights = RIGHT_READ;
    secrets_add(&users[SHOP].passwords, bytes_of_text("second"));
    users[READER].name = bytes_of_text("another");
    small_cluster_reload(cluster, 0, with_users);
    assert_false(small_cluster_is_open(cluster, 0, reader));
    assert_true(is_denied(ASK("SET", "cart:1", "v")));
    assert_string_equal(ASK("GET", "cart:1"), "(nil)");
    assert_string_equal(ASK("AUTH", "shop", "second"), "+OK");
    log_in("shop");
}

static void a_connection_that_needed_no_login_ends_when_users_come(void **state) {
    (void)state;
    struct link_id link = send_line("PING\r\n", 1);
    small_cluster_reload(cluster, 0, without_users);
    small_cluster_run(cluster, duration_of_seconds(15));
    small_cluster_send_raw(cluster, 0, link, bytes_of_text("ACL WHOAMI\r\n"));
    small_cluster_run(cluster, duration_of_milliseconds(1));
    assert_int_equal(count_in(&heard, "default"), 1);
    users[ROOT].name = bytes_of_text("default");
    small_cluster_reload(cluster, 0, with_users);
    assert_false(small_cluster_is_open(cluster, 0, link));
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void) {
    const struct CMUnitTest tests[] = {
        TEST(without_password_there_is_no_default_user),
        TEST(every_key_of_every_command_is_checked),
        TEST(a_write_that_shows_the_value_needs_the_right_to_read),
        TEST(a_transaction_is_checked_when_it_is_queued_and_when_it_runs),
        TEST(administration_needs_its_right),
        TEST(a_scan_shows_each_own_key_and_nothing_of_others),
        TEST(guessing_is_slow_on_new_connections_too_and_locks_nobody_out),
        TEST(the_log_has_failures_and_administration_and_no_secret),
        TEST(open_connections_follow_a_reload),
        TEST(a_connection_that_needed_no_login_ends_when_users_come),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
