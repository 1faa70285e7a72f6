/* Every wait for memory has a deadline, and clients that take no replies pay before the others. */
#include "engine/base/text.h"
#include "engine/node/client/session/session.h"
#include "engine/node/core/core.h"
#include "engine/node/peers/peers.h"
#include "tests/node/support/whole/little_memory.h"

#include <setjmp.h>
#include <stdarg.h>
/* cmocka wants these before it. */
#include <cmocka.h>

enum { STALL_MILLISECONDS = 500, PATIENCE_MILLISECONDS = 1500, REPLIES_MOST = MEMORY / 4 };

/* One client is listened to. All others take nothing. */
struct stage {
    struct small_cluster *cluster;
    struct node *node;
    struct link_id client;
    bool reads;
    struct buffer heard;
};

static bool hear(void *context, struct link_id link, struct bytes bytes) {
    struct stage *stage = context;
    if (link.value != stage->client.value)
        return false;
    buffer_append(&stage->heard, bytes);
    return stage->reads;
}

static void stay_within_budget(void *context, struct node *node) {
    (void)context;
    assert_in_range(budget_used(&node->budget), 0, MEMORY);
}

static struct link_id open_link(const struct stage *stage) {
    return small_cluster_open(stage->cluster, 0, LINK_CLIENT);
}

static void run(const struct stage *stage, uint64_t milliseconds) {
    small_cluster_run(stage->cluster, duration_of_milliseconds(milliseconds));
}

static int set_up(void **state) {
    static struct stage stage;
    const struct small_cluster_options options = {
        .nodes = 3, .n = 3, .r = 2, .w = 2, .configure = little_memory_configure};
    stage = (struct stage){.cluster = small_cluster_create(&options), .reads = true};
    small_cluster_start_all(stage.cluster);
    little_memory_fill(stage.cluster);
    small_cluster_listen(stage.cluster, hear, &stage);
    small_cluster_watch(stage.cluster, stay_within_budget, NULL);
    stage.node = small_cluster_node(stage.cluster, 0);
    stage.client = open_link(&stage);
    run(&stage, 1);
    *state = &stage;
    return 0;
}

static int tear_down(void **state) {
    struct stage *stage = *state;
    small_cluster_destroy(stage->cluster);
    buffer_deinit(&stage->heard);
    return 0;
}

static void say(const struct stage *stage, struct link_id link, const char *text, uint32_t times) {
    struct buffer all = {0};
    for (uint32_t i = 0; i < times; i++)
        text_append(&all, text);
    small_cluster_send_raw(stage->cluster, 0, link, buffer_bytes(&all));
    buffer_deinit(&all);
}

static uint32_t count_heard(const struct stage *stage, const char *text) {
    uint32_t count = 0;
    const uint8_t *at = stage->heard.data, *end = at + stage->heard.size;
    while (at != end && (at = memmem(at, (size_t)(end - at), text, strlen(text))) != NULL) {
        count++;
        at++;
    }
    return count;
}

static uint64_t closed(const struct stage *stage, enum close_reason reason) {
    return stage->node->peers->links.closed[reason];
}

/* --- whoever holds the memory pays ------------------------------------------------------------ */

static void stalled_readers_make_room_for_a_large_read(void **state) {
    struct stage *stage = *state;
    enum { STALLED = 24 };
    for (uint32_t i = 0; i < STALLED; i++)
        say(stage, open_link(stage), "GET big:1\r\n", 50);
    run(stage, STALL_MILLISECONDS - 1);
    assert_true(stage->node->budget.replies >= REPLIES_MOST);
    assert_int_equal(closed(stage, CLOSE_REPLY_MEMORY), 0);
    run(stage, 2);
    say(stage, stage->client, "GET big:2\r\n", 1);
    run(stage, 1);
    assert_int_equal(count_heard(stage, "$199999\r\n"), 1);
    assert_in_range(closed(stage, CLOSE_REPLY_MEMORY), 1, STALLED / 2);
}

static void a_read_that_its_socket_takes_does_not_even_wait_for_that(void **state) {
    struct stage *stage = *state;
    say(stage, stage->client, "SET medium ", 1);
    say(stage, stage->client, "m", 30000);
    say(stage, stage->client, "\r\n", 1);
    for (uint32_t i = 0; i < 40; i++)
        say(stage, open_link(stage), "GET big:1\r\n", 50);
    run(stage, 10);
    assert_true(stage->node->budget.rooms[BUDGET_LARGE].count > 0);
    say(stage, stage->client, "GET medium\r\n", 3);
    run(stage, 1);
    assert_int_equal(count_heard(stage, "$30000\r\n"), 3);
    assert_int_equal(closed(stage, CLOSE_REPLY_MEMORY), 0);
}

static void a_stalled_reader_stays_while_there_is_memory_enough(void **state) {
    struct stage *stage = *state;
    struct link_id stalled = open_link(stage);
    say(stage, stalled, "GET big:1\r\n", 50);
    run(stage, 20000);
    say(stage, stage->client, "GET big:2\r\n", 20);
    run(stage, 1);
    assert_int_equal(count_heard(stage, "$199999\r\n"), 20);
    assert_true(small_cluster_is_open(stage->cluster, 0, stalled));
    run(stage, 20000);
    assert_int_equal(closed(stage, CLOSE_UNREAD_REPLIES), 1);
}

/* They keep `each` bytes unread, and take a little every 100 ms. */
static void trickle(const struct stage *stage, const struct link_id *links, uint32_t count,
                    uint64_t each, uint64_t milliseconds) {
    for (uint64_t passed = 0; passed < milliseconds; passed += 100) {
        for (uint32_t i = 0; i < count; i++)
            small_cluster_congest(stage->cluster, 0, links[i], each);
        run(stage, 100);
    }
}

static void a_slow_reader_with_most_of_the_memory_is_closed_when_others_wait(void **state) {
    struct stage *stage = *state;
    struct link_id slow = open_link(stage);
    trickle(stage, &slow, 1, REPLIES_MOST, 5000);
    assert_int_equal(closed(stage, CLOSE_REPLY_MEMORY), 0);
    say(stage, stage->client, "GET big:2\r\n", 1);
    trickle(stage, &slow, 1, REPLIES_MOST, PATIENCE_MILLISECONDS - 100);
    assert_int_equal(closed(stage, CLOSE_REPLY_MEMORY), 1);
    assert_int_equal(count_heard(stage, "$199999\r\n"), 1);
}

/* --- deadlines -------------------------------------------------------------------------------- */

static void large_reads_are_refused_when_many_slow_readers_share_the_memory(void **state) {
    struct stage *stage = *state;
    enum { SLOW = 16, EACH = REPLIES_MOST / SLOW };
    struct link_id slow[SLOW];
    for (uint32_t i = 0; i < SLOW; i++)
        slow[i] = open_link(stage);
    trickle(stage, slow, SLOW, EACH, 100);
    say(stage, stage->client, "GET big:2\r\n", 100);
    trickle(stage, slow, SLOW, EACH, PATIENCE_MILLISECONDS - 100);
    assert_int_equal(stage->heard.size, 0);
    trickle(stage, slow, SLOW, EACH, 200);
    assert_int_equal(count_heard(stage, "-BUSY"), 100);
    assert_int_equal(closed(stage, CLOSE_REPLY_MEMORY), 0);
    trickle(stage, slow, SLOW, 0, 100);
    say(stage, stage->client, "GET big:2\r\n", 1);
    run(stage, 1);
    assert_int_equal(count_heard(stage, "$199999\r\n"), 1);
}

/* As if the node had less memory than one small item. */
static void take_room_away(const struct stage *stage, enum budget_room_kind kind) {
    stage->node->budget.rooms[kind].most = 0;
}

static void commands_without_room_are_refused_together(void **state) {
    struct stage *stage = *state;
    take_room_away(stage, BUDGET_SMALL);
    small_cluster_stall(stage->cluster, 1, 0, true);
    small_cluster_stall(stage->cluster, 2, 0, true);
    say(stage, open_link(stage), "GET holder\r\n", 1);
    say(stage, stage->client, "SET k v\r\n", 10);
    run(stage, PATIENCE_MILLISECONDS - 1);
    assert_int_equal(stage->heard.size, 0);
    run(stage, 2);
    assert_int_equal(count_heard(stage, "-BUSY nothing was written"), 10);
}

static void a_large_request_without_room_is_refused_and_its_connection_goes_on(void **state) {
    struct stage *stage = *state;
    static const char BEGINNING[] = "*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$150000\r\n";
    take_room_away(stage, BUDGET_INPUT);
    const struct link_id holder = open_link(stage), links[] = {holder, stage->client};
    for (uint32_t i = 0; i < 2; i++) {
        say(stage, links[i], BEGINNING, 1);
        say(stage, links[i], "v", 100000);
    }
    run(stage, 1);
    for (uint32_t second = 0; second < 5; second++) {
        assert_int_equal(node_wants_bytes(stage->node, stage->client), 0);
        say(stage, holder, "v", 1);
        run(stage, 1000);
    }
    assert_true(node_wants_bytes(stage->node, stage->client) > 0);
    say(stage, stage->client, "v", 50000);
    say(stage, stage->client, "\r\nGET k\r\n", 1);
    run(stage, 1);
    assert_int_equal(count_heard(stage, "-BUSY nothing was done"), 1);
    assert_int_equal(count_heard(stage, "(limits.memory)\r\n$-1\r\n"), 1);
}

static void a_client_waits_for_the_start_for_a_minute(void **state) {
    struct stage *stage = *state;
    small_cluster_crash(stage->cluster, 0, KEEP_WRITTEN);
    small_cluster_hold_disk(stage->cluster, 0, true);
    small_cluster_start(stage->cluster, 0);
    stage->client = open_link(stage);
    say(stage, stage->client, "PING\r\n", 1);
    run(stage, 59000);
    assert_int_equal(stage->heard.size, 0);
    run(stage, 2000);
    assert_int_equal(count_heard(stage, "-LOADING"), 1);
}

/* --- clients that send all their commands before they read ------------------------------------ */

enum { WORD_BYTES = 1000 };

/* Returns the milliseconds for which the client was blocked. Each reply has its number. */
static uint32_t send_before_reading(struct stage *stage, uint32_t echoes) {
    struct buffer all = {0};
    for (uint32_t i = 0; i < echoes; i++) {
        text_append(&all, "ECHO ");
        for (uint32_t j = 0; j < WORD_BYTES; j++)
            text_append(&all, "w");
        text_append_u64(&all, i);
        text_append(&all, "\r\n");
    }
    uint32_t blocked = 0;
    stage->reads = false;
    for (size_t sent = 0; sent < all.size && blocked < 10000;) {
        uint64_t size = node_wants_bytes(stage->node, stage->client);
        size = size < all.size - sent ? size : all.size - sent;
        size = size < SESSION_INPUT_KEPT ? size : SESSION_INPUT_KEPT;
        if (size > 0)
            small_cluster_send_raw(stage->cluster, 0, stage->client,
                                   bytes_slice(buffer_bytes(&all), sent, size));
        sent += size;
        blocked += size == 0;
        run(stage, 1);
    }
    buffer_deinit(&all);
    return blocked;
}

static void read_on(struct stage *stage) {
    stage->reads = true;
    small_cluster_drain(stage->cluster, 0, stage->client);
    run(stage, 1000);
}

/* Returns how many echoes have come in order. They are taken out of what was heard. */
static uint32_t take_echoes(struct stage *stage) {
    struct buffer word = {0}, reply = {0};
    struct bytes left = buffer_bytes(&stage->heard);
    for (uint32_t j = 0; j < WORD_BYTES; j++)
        text_append(&word, "w");
    uint32_t count = 0;
    for (;; count++) {
        word.size = WORD_BYTES;
        text_append_u64(&word, count);
        buffer_clear(&reply);
        resp_put_bulk(&reply, buffer_bytes(&word));
        if (!bytes_start_with(left, buffer_bytes(&reply)))
            break;
        left = bytes_slice(left, reply.size, left.size - reply.size);
    }
    buffer_consume(&stage->heard, stage->heard.size - left.size);
    buffer_deinit(&word);
    buffer_deinit(&reply);
    return count;
}

static void a_pipeline_beyond_the_share_of_replies_is_answered(void **state) {
    struct stage *stage = *state;
    assert_in_range(send_before_reading(stage, 2800), 1, STALL_MILLISECONDS + 1);
    read_on(stage);
    assert_int_equal(take_echoes(stage), 2800);
    assert_int_equal(stage->heard.size, 0);
    assert_int_equal(stage->node->budget.replies, 0);
}

static void a_pipeline_beyond_the_budget_ends_with_an_error_that_names_it(void **state) {
    struct stage *stage = *state;
    assert_in_range(send_before_reading(stage, 8000), 1, STALL_MILLISECONDS + 1);
    read_on(stage);
    assert_in_range(take_echoes(stage), 1000, 4000);
    assert_true(bytes_start_with(buffer_bytes(&stage->heard), bytes_of_text("-REFUSED this")));
    assert_int_equal(count_heard(stage, "limits.memory"), 1);
    assert_int_equal(count_heard(stage, "\r\n"), 1);
    assert_int_equal(closed(stage, CLOSE_LONG_PIPELINE), 1);
}

static void a_client_that_never_comes_for_that_error_is_closed_soon(void **state) {
    struct stage *stage = *state;
    (void)send_before_reading(stage, 8000);
    run(stage, 1000 * (SESSION_DISCARD_SECONDS + 1UL));
    assert_int_equal(closed(stage, CLOSE_LONG_PIPELINE), 1);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void) {
    const struct CMUnitTest tests[] = {
        TEST(stalled_readers_make_room_for_a_large_read),
        TEST(a_read_that_its_socket_takes_does_not_even_wait_for_that),
        TEST(a_stalled_reader_stays_while_there_is_memory_enough),
        TEST(a_slow_reader_with_most_of_the_memory_is_closed_when_others_wait),
        TEST(large_reads_are_refused_when_many_slow_readers_share_the_memory),
        TEST(commands_without_room_are_refused_together),
        TEST(a_large_request_without_room_is_refused_and_its_connection_goes_on),
        TEST(a_client_waits_for_the_start_for_a_minute),
        TEST(a_pipeline_beyond_the_share_of_replies_is_answered),
        TEST(a_pipeline_beyond_the_budget_ends_with_an_error_that_names_it),
        TEST(a_client_that_never_comes_for_that_error_is_closed_soon),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
