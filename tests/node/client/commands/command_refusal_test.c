/* A client that carries on after a refusal must not do something else than it means. */
#include "tests/node/support/fake/transcript.h"

#include "engine/node/client/commands/command_table.h"
#include "engine/node/core/user_config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>
#include <strings.h>

#include <cmocka.h>

static const char ABORTED[] = "-EXECABORT Transaction discarded because of previous errors.\r\n";

static struct transcript open_with_key(void) {
    struct transcript client = transcript_open(&(struct fake_options){0});
    transcript_says(&client, "SET a 1\r\n", "+OK\r\n");
    return client;
}

static void close_with_key(struct transcript *client) {
    transcript_says(client, "GET a\r\n", "$1\r\n1\r\n");
    transcript_close(client);
}

static void expect_no_keys(struct transcript *client) {
    uint64_t before = fake_core_operation_count(client->core);
    for (uint32_t i = 0; i < command_count(); i++) {
        const struct command *command = command_at(i);
        if ((command->class.rights & (RIGHT_READ | RIGHT_WRITE | RIGHT_SCRIPTING)) == 0)
            continue;
        int arguments = (command->arity < 0 ? -command->arity : command->arity) - 1;
        char line[64];
        (void)snprintf(line, sizeof line, "%s%.*s\r\n", command->name, 2 * arguments, " a 1 1");
        /* This keyspace is not linearizable, so WATCH is refused in any case. */
        if (strcasecmp(command->name, "WATCH") != 0)
            transcript_says_begin(client, line, "-REFUSED nothing was done: this connection's ");
    }
    assert_int_equal(fake_core_operation_count(client->core), before);
    transcript_says(client, "PING\r\n", "+PONG\r\n");
}

static void no_key_is_touched_until_the_refusal_is_made_good(void **state) {
    (void)state;
    static const char *const CASES[][2] = {
        {"SELECT 1\r\n", "SELECT 0\r\n"},
        {"SELECT 1\r\nAUTH default x\r\nHELLO 2\r\nUNWATCH\r\n", "RESET\r\n"},
        {"SELECT -1\r\n", "SELECT 0\r\n"},
        {"SELECT cache\r\n", "SELECT 0\r\n"},
        {"SELECT 0 1\r\n", "SELECT 0\r\n"},
        {"SELECT 1\r\nMULTI\r\nSELECT 0\r\nDISCARD\r\n", "MULTI\r\nSELECT 0\r\nEXEC\r\n"},
        {"MULTI\r\nSELECT 1\r\nSET a 2\r\nSELECT 0\r\nEXEC\r\n", "SELECT 0\r\n"},
        {"AUTH cache x\r\nSELECT 0\r\n", "AUTH default x\r\n"},
        {"HELLO 2 AUTH cache x\r\n", "RESET\r\n"},
    };
    for (size_t i = 0; i < sizeof CASES / sizeof CASES[0]; i++) {
        struct transcript client = open_with_key();
        (void)transcript_reply(&client, CASES[i][0]);
        expect_no_keys(&client);
        (void)transcript_reply(&client, CASES[i][1]);
        close_with_key(&client);
    }
}

static void select_before_the_login_counts_unless_it_is_of_0(void **state) {
    (void)state;
    struct transcript client = transcript_open(&(struct fake_options){.password = "sesame"});
    transcript_says_begin(&client, "SELECT 0\r\n", "-NOAUTH");
    transcript_says(&client, "AUTH sesame\r\nSET a 1\r\nRESET\r\n", "+OK\r\n+OK\r\n+RESET\r\n");
    transcript_says_begin(&client, "SELECT 1\r\n", "-NOAUTH");
    transcript_says(&client, "AUTH sesame\r\n", "+OK\r\n");
    expect_no_keys(&client);
    transcript_close(&client);
}

static void a_transaction_may_begin_by_selecting_0(void **state) {
    (void)state;
    struct transcript client = open_with_key();
    transcript_says_begin(&client, "SELECT 1\r\n", "-UNSUPPORTED DB index is out of range: ");
    transcript_says(&client, "MULTI\r\nSELECT 0\r\nGET a\r\nEXEC\r\n",
                    "+OK\r\n+QUEUED\r\n+QUEUED\r\n*2\r\n+OK\r\n$1\r\n1\r\n");
    close_with_key(&client);
}

static void a_slow_transaction_does_not_undo_a_later_refusal(void **state) {
    (void)state;
    struct transcript client = open_with_key();
    fake_core_hold(client.core, true);
    transcript_sends(&client, "MULTI\r\nSELECT 0\r\nUNWATCH\r\nGET a\r\nEXEC\r\n"
                              "SELECT 1\r\nWATCH a\r\n");
    fake_core_hold(client.core, false);
    fake_core_finish(client.core, 0);
    (void)fake_core_output(client.core, 1);
    expect_no_keys(&client);
    transcript_says_begin(&client, "SELECT 0\r\nMULTI\r\nDEL a\r\n", "+OK\r\n+OK\r\n-REFUSED");
    transcript_says(&client, "EXEC\r\n", ABORTED);
    close_with_key(&client);
}

static void the_transaction_after_a_refused_watch_does_not_run(void **state) {
    (void)state;
    static const char *const ENDS[] = {"MULTI\r\nDEL a\r\nEXEC\r\n", "MULTI\r\nDISCARD\r\n",
                                       "UNWATCH\r\n", "RESET\r\n"};
    for (size_t i = 0; i < sizeof ENDS / sizeof ENDS[0]; i++) {
        struct transcript client = open_with_key();
        transcript_says_begin(&client, "WATCH a\r\n", "-UNSUPPORTED WATCH is not offered");
        transcript_says(&client, "GET a\r\n", "$1\r\n1\r\n");
        assert_true(strstr(transcript_reply(&client, ENDS[i]), ABORTED) != NULL || i > 0);
        transcript_says(&client, "MULTI\r\nSET b 1\r\nEXEC\r\n", "+OK\r\n+QUEUED\r\n*1\r\n+OK\r\n");
        close_with_key(&client);
    }
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(no_key_is_touched_until_the_refusal_is_made_good),
        cmocka_unit_test(select_before_the_login_counts_unless_it_is_of_0),
        cmocka_unit_test(a_transaction_may_begin_by_selecting_0),
        cmocka_unit_test(a_slow_transaction_does_not_undo_a_later_refusal),
        cmocka_unit_test(the_transaction_after_a_refused_watch_does_not_run),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
