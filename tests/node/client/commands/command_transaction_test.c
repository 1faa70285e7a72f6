/* What a session does between MULTI and EXEC. update_replies_test.c has the replies of commands. */
#include "engine/node/client/session/session_node.h"
#include "tests/node/support/fake/transcript.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

static const struct fake_options USUAL = {0};

#define ABORTED "-EXECABORT Transaction discarded because of previous errors.\r\n"

static void nothing_is_done_before_exec_and_then_one_operation_for_each_key(void **state) {
    (void)state;
    struct transcript client = transcript_open(&USUAL);
    transcript_says(&client, "MULTI\r\nSET a 1\r\nMULTI\r\nINCR a\r\nINCR b\r\nDEL a b\r\n",
                    "+OK\r\n+QUEUED\r\n-ERR MULTI calls can not be nested\r\n+QUEUED\r\n+QUEUED\r\n"
                    "+QUEUED\r\n");
    assert_int_equal(fake_core_operation_count(client.core), 0);
    transcript_says(&client, "EXEC\r\n", "*4\r\n+OK\r\n:2\r\n:1\r\n:2\r\n");
    assert_int_equal(fake_core_operation_count(client.core), 2);
    assert_non_null(strstr(transcript_reply(&client, "INFO commandstats\r\n"), "incr:calls=2,"));
    transcript_says(&client, "MULTI\r\nSET a 1\r\nDISCARD\r\nGET a\r\n",
                    "+OK\r\n+QUEUED\r\n+OK\r\n$-1\r\n");
    transcript_close(&client);
}

static void a_command_that_is_refused_while_queueing_aborts_all(void **state) {
    (void)state;
    static const char *const COMMANDS[] = {"NOSUCH\r\n",     "GET\r\n",     "WATCH a\r\n",
                                           "DSET a x 1\r\n", "HELLO 3\r\n", "SCAN 0\r\n",
                                           "CLIENT ID\r\n",  "SAVE\r\n",    "INCR long-key\r\n"};
    struct transcript client = transcript_open(&(struct fake_options){.key_bytes_max = 6});
    for (size_t i = 0; i < sizeof COMMANDS / sizeof COMMANDS[0]; i++) {
        transcript_says(&client, "MULTI\r\nSET a 1\r\n", "+OK\r\n+QUEUED\r\n");
        transcript_says_begin(&client, COMMANDS[i], "-");
        transcript_says(&client, "SET b 1\r\nEXEC\r\n", "+QUEUED\r\n" ABORTED);
    }
    transcript_says(&client, "MULTI\r\nSET a 1\r\n", "+OK\r\n+QUEUED\r\n");
    transcript_says_begin(&client, "EXEC now\r\n",
                          "-EXECABORT Transaction discarded because of: wrong number");
    transcript_says(&client, "PING\r\n", "+PONG\r\n");
    assert_int_equal(fake_core_operation_count(client.core), 0);
    transcript_close(&client);
}

static void exec_waits_for_its_keys_and_for_no_others(void **state) {
    (void)state;
    struct transcript client = transcript_open(&USUAL);
    fake_core_hold(client.core, true);
    transcript_sends(&client, "MULTI\r\nINCR a\r\nEXEC\r\nMULTI\r\nINCR b\r\nEXEC\r\n"
                              "MULTI\r\nGET a\r\nEXEC\r\n");
    assert_int_equal(fake_core_waiting(client.core), 2);
    fake_core_finish(client.core, 1);
    fake_core_finish(client.core, 0);
    fake_core_finish(client.core, 0);
    transcript_hears(&client, "+OK\r\n+QUEUED\r\n*1\r\n:1\r\n+OK\r\n+QUEUED\r\n*1\r\n:1\r\n"
                              "+OK\r\n+QUEUED\r\n*1\r\n$1\r\n1\r\n");
    /* The session is destroyed with one under way, and one open. */
    transcript_sends(&client, "MULTI\r\nINCR a\r\nEXEC\r\nMULTI\r\nINCR a\r\n");
    transcript_close(&client);
}

static void a_key_that_fails_gives_its_error_to_each_of_its_commands(void **state) {
    (void)state;
    struct transcript client = transcript_open(&USUAL);
    fake_core_fail(client.core, 1, OPERATION_BUSY, "");
    (void)transcript_reply(&client, "MULTI\r\nINCR a\r\nINCR b\r\nGET b\r\nMSET a 1 b 2\r\n");
    transcript_says_begin(&client, "EXEC\r\n",
                          "*4\r\n:1\r\n-BUSY nothing was written, ask again later\r\n"
                          "-BUSY nothing was written, ask again later\r\n"
                          "-INDOUBT 1 of 2 keys were written, the others were not");
    transcript_close(&client);
}

/* --- memory ----------------------------------------------------------------------------------- */

static const char *set_large(struct transcript *client, size_t size) {
    struct buffer request = {0};
    buffer_append(&request, bytes_of_text("*3\r\n$3\r\nSET\r\n$1\r\na\r\n"));
    transcript_append_bulk(&request, size, 'v');
    session_receive(client->session, buffer_bytes(&request));
    buffer_deinit(&request);
    return transcript_reply(client, "");
}

static void a_transaction_is_no_larger_than_a_request(void **state) {
    (void)state;
    struct transcript client = transcript_open(&USUAL);
    transcript_says(&client, "MULTI\r\n", "+OK\r\n");
    for (uint32_t i = 0; i < 3; i++)
        assert_string_equal(set_large(&client, 1 << 20), "+QUEUED\r\n");
    assert_true(node_budget(client.core)->queued >= 3 << 20);
    assert_non_null(strstr(set_large(&client, 1 << 20), "-REFUSED nothing was done: the trans"));
    assert_int_equal(node_budget(client.core)->queued, 0);
    transcript_says(&client, "EXEC\r\n", ABORTED);
    transcript_close(&client);
}

static void all_open_transactions_share_a_bound(void **state) {
    (void)state;
    struct transcript client = transcript_open(&USUAL);
    struct budget *budget = node_budget(client.core);
    budget->queued += budget->queued_most;
    transcript_says(&client, "MULTI\r\nSET a 1\r\n", "+OK\r\n+QUEUED\r\n");
    assert_non_null(strstr(set_large(&client, 2000), "-BUSY "));
    transcript_says(&client, "EXEC\r\n", ABORTED);
    budget->queued -= budget->queued_most;
    transcript_close(&client);
}

static void the_reply_to_exec_is_bounded(void **state) {
    (void)state;
    struct transcript client = transcript_open(
        &(struct fake_options){.value_bytes_max = 8000, .client_output_bytes_max = 1000});
    assert_string_equal(set_large(&client, 8000), "+OK\r\n");
    transcript_sends(&client, "MULTI\r\n");
    for (uint32_t i = 0; i < 200; i++) {
        (void)transcript_reply(&client, "MGET a a a a a\r\nGET a\r\n");
        session_drained(client.session, 0);
    }
    transcript_sends(&client, "EXEC\r\n");
    assert_in_range(fake_core_output(client.core, 1).size, 100 << 10, 256 << 10);
    transcript_close(&client);
}

/* --- ends ------------------------------------------------------------------------------------- */

static void an_end_without_a_beginning_is_an_error(void **state) {
    (void)state;
    struct transcript client = transcript_open(&USUAL);
    transcript_says(&client, "EXEC\r\nDISCARD\r\nUNWATCH\r\n",
                    "-ERR EXEC without MULTI\r\n-ERR DISCARD without MULTI\r\n+OK\r\n");
    transcript_close(&client);
}

static void reset_and_quit_end_it_too(void **state) {
    (void)state;
    struct transcript client = transcript_open(&USUAL);
    transcript_says(&client, "MULTI\r\n", "+OK\r\n");
    transcript_says(&client, "RESET\r\nSET a 1\r\n", "+RESET\r\n+OK\r\n");
    transcript_says(&client, "MULTI\r\n", "+OK\r\n");
    transcript_says(&client, "QUIT\r\n", "+OK\r\n");
    assert_true(fake_core_is_closed(client.core, 1));
    transcript_close(&client);
}

static void what_is_not_offered_leaves_the_connection_usable(void **state) {
    (void)state;
    static const char *const COMMANDS[] = {
        "WATCH a\r\n",      "BLPOP a 0\r\n",     "BRPOP a 0\r\n",    "SUBSCRIBE a\r\n",
        "PSUBSCRIBE a\r\n", "UNSUBSCRIBE a\r\n", "XREAD BLOCK 0\r\n"};
    struct transcript client = transcript_open(&USUAL);
    for (size_t i = 0; i < sizeof COMMANDS / sizeof COMMANDS[0]; i++) {
        transcript_says_begin(&client, COMMANDS[i], "-UNSUPPORTED ");
        transcript_says(&client, "SET a 1\r\n", "+OK\r\n");
    }
    transcript_close(&client);
}

/* --- web pages -------------------------------------------------------------------------------- */

static void a_web_page_cannot_write(void **state) {
    (void)state;
    static const char *const PAGES[] = {
        "POST / HTTP/1.1\r\nHost: 127.0.0.1:7000\r\nContent-Length: 10\r\n\r\nSET a b\r\n",
        "PUT / HTTP/1.1\r\nHost: 127.0.0.1:7000\r\nContent-Length: 10\r\n\r\nSET a b\r\n",
        "GET / HTTP/1.1\r\nHost: 127.0.0.1:7000\r\n\r\nSET a b\r\n",
        "Host: 127.0.0.1:7000\r\nSET a b\r\n",
        "post\r\nSET a b\r\n",
    };
    for (size_t i = 0; i < sizeof PAGES / sizeof PAGES[0]; i++) {
        struct transcript client = transcript_open(&USUAL);
        transcript_says(&client, PAGES[i], "");
        assert_true(fake_core_is_closed(client.core, 1));
        assert_int_equal(fake_core_web_pages(client.core), 1);
        assert_int_equal(fake_core_operation_count(client.core), 0);
        transcript_close(&client);
    }
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(nothing_is_done_before_exec_and_then_one_operation_for_each_key),
        cmocka_unit_test(a_command_that_is_refused_while_queueing_aborts_all),
        cmocka_unit_test(exec_waits_for_its_keys_and_for_no_others),
        cmocka_unit_test(a_key_that_fails_gives_its_error_to_each_of_its_commands),
        cmocka_unit_test(a_transaction_is_no_larger_than_a_request),
        cmocka_unit_test(all_open_transactions_share_a_bound),
        cmocka_unit_test(the_reply_to_exec_is_bounded),
        cmocka_unit_test(an_end_without_a_beginning_is_an_error),
        cmocka_unit_test(reset_and_quit_end_it_too),
        cmocka_unit_test(what_is_not_offered_leaves_the_connection_usable),
        cmocka_unit_test(a_web_page_cannot_write),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
