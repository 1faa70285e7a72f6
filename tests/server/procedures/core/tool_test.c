/* A procedure as its driver sees it: a request, an answer, the next request. */
#include "server/procedures/core/node_client.h"
#include "server/procedures/core/node_info.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

static redisReply *reply_of(const char *text) {
    redisReader *reader = redisReaderCreate();
    void *reply = NULL;
    assert_int_equal(redisReaderFeed(reader, text, strlen(text)), REDIS_OK);
    assert_int_equal(redisReaderGetReply(reader, &reply), REDIS_OK);
    redisReaderFree(reader);
    return reply;
}

static void count_hang_up(void *link) {
    ++*(int *)link;
}

/* Adds the numbers that a node gives in three conversations, a second apart. */
static long long add_three(struct tool *tool) {
    redisReply *reply;
    STEPS(int i; long long sum;) {
        for (; my->i < 3; my->i++) {
            AWAIT(reply = tool_ask_once(tool, &(struct client_options){0}, NULL, "INCR k"));
            my->sum += reply == NULL ? 0 : reply->integer;
            freeReplyObject(reply);
            AWAIT(tool_pause(tool, 1000));
        }
    }
    return my->sum;
}

static void expect_request(struct tool *tool, enum tool_request_kind kind) {
    (void)add_three(tool);
    assert_int_equal(tool->phase, TOOL_WAITS);
    assert_int_equal(tool->request.kind, kind);
}

static void converse(struct tool *tool, int *hang_ups, const char *answer) {
    expect_request(tool, TOOL_CONNECTS);
    tool->request.client->link = hang_ups;
    tool->request.client->hang_up = count_hang_up;
    tool_resume(tool, tool->now);
    expect_request(tool, TOOL_RECEIVES);
    assert_true(bytes_equal(buffer_bytes(&tool->request.commands),
                            bytes_of_text("*2\r\n$4\r\nINCR\r\n$1\r\nk\r\n")));
    tool->request.reply = reply_of(answer);
    tool_resume(tool, tool->now);
    expect_request(tool, TOOL_PAUSES);
    tool_resume(tool, tool->now + tool->request.milliseconds);
}

static void a_procedure_goes_on_where_it_has_waited(void **) {
    struct tool tool = {0};
    int hang_ups = 0;
    converse(&tool, &hang_ups, ":1\r\n");
    converse(&tool, &hang_ups, ":20\r\n");
    converse(&tool, &hang_ups, ":300\r\n");
    assert_int_equal(add_three(&tool), 321);
    assert_int_equal(hang_ups, 3);
    assert_null(tool.outermost);
}

static void a_killed_procedure_ends_without_another_request(void **) {
    struct tool tool = {0};
    int hang_ups = 0;
    converse(&tool, &hang_ups, ":1\r\n");
    tool.is_killed = true;
    assert_int_equal(add_three(&tool), 1);
    assert_int_equal(tool.phase, TOOL_RUNS);
    assert_null(tool.outermost);
}

static void info_is_read_in_any_order_and_tells_what_is_missing(void **) {
    struct node_info info = {0};
    assert_true(
        node_info_take(&info, reply_of("$77\r\n# Cluster\r\nmap_version:7\r\nof_0_11:1\r\n"
                                       "node_name:a:b\r\nloading:0\r\nstore_state:\r\n\r\n")));
    assert_int_equal(info.map_version.number, 7);
    assert_string_equal(info_word(info.node_name), "a:b");
    assert_true(info_is_zero(info.loading));
    assert_false(info_is_zero(info.write_floor_valid));
    assert_string_equal(info.store_state.text, "");
    assert_null(info.run_id.text);
    node_info_deinit(&info);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_procedure_goes_on_where_it_has_waited),
        cmocka_unit_test(a_killed_procedure_ends_without_another_request),
        cmocka_unit_test(info_is_read_in_any_order_and_tells_what_is_missing),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
