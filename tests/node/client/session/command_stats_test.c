/* Calls, errors and latency of commands, and the slow log. The fake core's slow log takes commands
 * of a second or more, and has four places. */
#include "engine/base/text.h"
#include "engine/node/client/metrics/metrics.h"
#include "engine/node/client/session/command_stats.h"
#include "engine/node/client/session/session_node.h"
#include "tests/node/support/fake/transcript.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

static struct transcript client;

static int open_client(void **state) {
    (void)state;
    client = transcript_open(&(struct fake_options){0});
    return 0;
}

static int close_client(void **state) {
    (void)state;
    transcript_close(&client);
    return 0;
}

static void assert_has(const char *text, const char *part) {
    if (strstr(text, part) == NULL)
        fail_msg("'%s' is not in:\n%s", part, text);
}

static void pass_seconds(uint64_t seconds) {
    fake_core_set_time(client.core, node_now(client.core).nanoseconds / 1000000000 + seconds,
                       1700000000000);
}

/* The command is answered at once, in a step that takes so long. */
static void run_for_seconds(const char *command, uint64_t seconds) {
    command_stats_settle(node_command_stats(client.core), node_now(client.core));
    (void)transcript_reply(&client, command);
    pass_seconds(seconds);
    command_stats_settle(node_command_stats(client.core), node_now(client.core));
}

static void percentiles_are_at_most_a_tenth_too_high(void **state) {
    (void)state;
    for (uint64_t time = 1; time <= 100000000; time += time / 7 + 1) {
        struct latency_histogram histogram = {0};
        for (uint32_t i = 0; i < 99; i++)
            latency_histogram_add(&histogram, (struct duration){time * 1000});
        latency_histogram_add(&histogram, duration_of_seconds(4000));
        assert_in_range(latency_histogram_percentile(&histogram, 990), time, time + time / 10);
        assert_int_equal(latency_histogram_percentile(&histogram, 999), 4000000000);
        assert_int_equal(latency_histogram_up_to(&histogram, UINT32_MAX), 100);
    }
}

static void a_bound_includes_itself_and_nothing_longer(void **state) {
    (void)state;
    struct latency_histogram histogram = {0};
    latency_histogram_add(&histogram, (struct duration){2500000});
    latency_histogram_add(&histogram, (struct duration){2500001});
    assert_int_equal(latency_histogram_up_to(&histogram, 2400), 0);
    assert_int_equal(latency_histogram_up_to(&histogram, 2500), 1);
    assert_int_equal(latency_histogram_up_to(&histogram, 2600), 2);
}

static void latency_includes_the_wait_for_earlier_commands(void **state) {
    (void)state;
    fake_core_hold(client.core, true);
    transcript_sends(&client, "SET k v\r\nPING\r\nGET k\r\n");
    pass_seconds(2);
    fake_core_finish(client.core, 0);
    command_stats_settle(node_command_stats(client.core), node_now(client.core));
    pass_seconds(1);
    fake_core_finish(client.core, 0);
    const char *info = transcript_reply(&client, "INFO commandstats latencystats\r\n");
    assert_has(info, "cmdstat_set:calls=1,usec=2000000,usec_per_call=2000000.00,rejected_calls=0,");
    assert_has(info, "cmdstat_ping:calls=1,usec=2000000,");
    assert_has(info, "cmdstat_get:calls=1,usec=3000000,");
    assert_has(info, "usec_get:p50=3000000.000,p99=3000000.000,p99.9=3000000.000\r\n");
}

static void a_command_counts_when_its_client_gives_up(void **state) {
    (void)state;
    fake_core_hold(client.core, true);
    session_receive(fake_core_connect(client.core, 2), bytes_of_text("GET k\r\n"));
    pass_seconds(5);
    fake_core_disconnect(client.core, 2);
    assert_has(transcript_reply(&client, "INFO all\r\n"), "cmdstat_get:calls=1,usec=5000000,");
    assert_has(transcript_reply(&client, "SLOWLOG GET\r\n"), ":5000000\r\n*2\r\n$3\r\nGET\r\n");
}

static void a_long_pipeline_is_counted_whole(void **state) {
    (void)state;
    struct buffer pings = {0};
    for (uint32_t i = 0; i < 3000; i++)
        text_append(&pings, "PING\r\n");
    session_receive(client.session, buffer_bytes(&pings));
    buffer_deinit(&pings);
    assert_int_equal(node_command_stats(client.core)->answered.count, COMMAND_STATS_ANSWERED_MAX);
    assert_has(transcript_reply(&client, "INFO commandstats\r\n"), "cmdstat_ping:calls=3000,");
}

static void errors_count_by_command_and_kind_and_make_no_new_names(void **state) {
    (void)state;
    fake_core_fail(client.core, 0, OPERATION_UNAVAILABLE, "");
    (void)transcript_reply(&client, "GET\r\nGET a\r\nMGET a b\r\nwibble\r\nLPUSH a\r\n");
    const char *info = transcript_reply(&client, "INFO everything\r\n");
    assert_has(info, "get:calls=1,usec=0,usec_per_call=0.00,rejected_calls=1,failed_calls=1\r\n");
    assert_has(info, "errorstat_ERR:count=1\r\n");
    assert_has(info, "errorstat_UNAVAILABLE:count=2\r\n");
    assert_has(info, "errorstat_UNSUPPORTED:count=2\r\n");
    assert_has(info, "total_error_replies:5\r\n");
    assert_null(strstr(transcript_reply(&client, "INFO\r\n"), "cmdstat"));
    struct buffer page = {0};
    metrics_for_prometheus(client.core, &(struct host_report){0}, &page);
    buffer_put_u8(&page, 0);
    const char *text = (const char *)page.data;
    assert_has(text, "\ndunlin_command_errors_total{command=\"mget\",error=\"UNAVAILABLE\"} 1\n");
    assert_has(text, "_errors_total{command=\"other\",error=\"UNSUPPORTED\"} 2\n");
    assert_has(text, "\ndunlin_command_duration_seconds_bucket{command=\"get\",le=\"+Inf\"} 1\n");
    assert_null(strstr(text, "wibble"));
    buffer_deinit(&page);
}

static void the_slow_log_keeps_the_newest_slow_commands(void **state) {
    (void)state;
    run_for_seconds("CLIENT SETNAME me\r\nGET quick\r\n", 0);
    transcript_says(&client, "SLOWLOG LEN\r\n", ":0\r\n");
    run_for_seconds("GET a\r\nGET b\r\nGET c\r\nGET d\r\nGET e\r\nSET f \"\"\r\n", 1);
    transcript_says(&client, "SLOWLOG LEN\r\n", ":4\r\n");
    transcript_says(&client, "SLOWLOG GET 1\r\n",
                    "*1\r\n*6\r\n:5\r\n:1700000000\r\n:1000000\r\n*3\r\n$3\r\nSET\r\n$1\r\nf\r\n"
                    "$0\r\n\r\n$13\r\n10.9.9.9:1234\r\n$2\r\nme\r\n");
    const char *all = transcript_reply(&client, "SLOWLOG GET -1\r\n");
    assert_true(strstr(all, "\ne\r") < strstr(all, "\nc\r") && strstr(all, "\nb\r") == NULL);
    transcript_says(&client, "SLOWLOG GET 0\r\nSLOWLOG RESET\r\nSLOWLOG GET\r\n",
                    "*0\r\n+OK\r\n*0\r\n");
    transcript_says_begin(&client, "SLOWLOG GET -2\r\n", "-ERR count should be");
    transcript_says_begin(&client, "SLOWLOG LEN 1\r\n", "-ERR unknown subcommand");
    run_for_seconds("GET g\r\n", 1);
    transcript_says_begin(&client, "SLOWLOG GET\r\n", "*1\r\n*6\r\n:6\r\n");
}

static void the_slow_log_cuts_long_commands(void **state) {
    (void)state;
    struct buffer command = {0};
    text_append(&command, "*40\r\n$4\r\nMGET\r\n");
    for (uint32_t i = 1; i < 40; i++)
        transcript_append_bulk(&command, 200, 'k');
    buffer_put_u8(&command, 0);
    run_for_seconds((const char *)command.data, 1);
    buffer_deinit(&command);
    const char *entry = transcript_reply(&client, "SLOWLOG GET\r\n");
    assert_has(entry, "*32\r\n$4\r\nMGET\r\n$147\r\n");
    assert_has(entry, "k... (72 more bytes)\r\n$22\r\n... (9 more arguments)\r\n");
}

static void the_slow_log_holds_no_password(void **state) {
    (void)state;
    run_for_seconds("AUTH hunter2\r\nHELLO 2 AUTH default hunter2\r\nAUHT hunter2\r\n"
                    "CONFIG SET requirepass hunter2\r\nACL SETUSER bob >hunter2\r\n",
                    1);
    const char *entries = transcript_reply(&client, "SLOWLOG GET\r\n");
    assert_has(entries, "*2\r\n$4\r\nAUTH\r\n$10\r\n(redacted)\r\n");
    assert_has(entries, "HELLO");
    assert_has(entries, "SETUSER");
    assert_null(strstr(entries, "hunter2"));
}

#define CLIENT_TEST(name) cmocka_unit_test_setup_teardown(name, open_client, close_client)

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(percentiles_are_at_most_a_tenth_too_high),
        cmocka_unit_test(a_bound_includes_itself_and_nothing_longer),
        CLIENT_TEST(latency_includes_the_wait_for_earlier_commands),
        CLIENT_TEST(a_command_counts_when_its_client_gives_up),
        CLIENT_TEST(a_long_pipeline_is_counted_whole),
        CLIENT_TEST(errors_count_by_command_and_kind_and_make_no_new_names),
        CLIENT_TEST(the_slow_log_keeps_the_newest_slow_commands),
        CLIENT_TEST(the_slow_log_cuts_long_commands),
        CLIENT_TEST(the_slow_log_holds_no_password),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
