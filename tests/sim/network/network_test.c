#include "tests/sim/support/stage.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

enum { MILLISECOND = 1000, SECOND = 1000000 }; /* in microseconds */

static void a_connect_takes_a_round_trip(void **state) {
    (void)state;
    struct stage stage;
    stage_open(&stage, 1, 2, NULL);
    uint64_t accepted = stage_connect(&stage, 0, 1);
    assert_int_equal(accepted % 2, 0);
    assert_int_equal(stage_last(&stage, 1, EVENT_LINK_ACCEPTED)->at_microseconds, MILLISECOND);
    assert_int_equal(stage_last(&stage, 1, EVENT_LINK_ACCEPTED)->role, LINK_PEER);
    assert_memory_equal(stage_last(&stage, 1, EVENT_LINK_ACCEPTED)->data, "n0:", 3);
    assert_int_equal(stage_last(&stage, 0, EVENT_LINK_OPENED)->at_microseconds, 2 * MILLISECOND);
    stage_close(&stage);
}

static void the_port_says_whether_a_client_or_a_peer_calls(void **state) {
    (void)state;
    struct stage stage;
    stage_open(&stage, 1, 2, NULL);
    effects_connect(stage_asks(&stage, 0), (struct link_id){1}, bytes_of_text("n1:7000"));
    stage_act(&stage, 0);
    stage_run(&stage, 2 * MILLISECOND);
    assert_int_equal(stage_last(&stage, 1, EVENT_LINK_ACCEPTED)->role, LINK_CLIENT);
    uint64_t first = stage_last(&stage, 1, EVENT_LINK_ACCEPTED)->link;
    stage_bounce(&stage, 1, CRASH_KILL);
    effects_connect(stage_asks(&stage, 0), (struct link_id){3}, bytes_of_text("n1:7000"));
    stage_act(&stage, 0);
    stage_run(&stage, 2 * MILLISECOND);
    assert_int_not_equal(stage_last(&stage, 1, EVENT_LINK_ACCEPTED)->link, first);
    stage_close(&stage);
}

static void a_connect_to_a_host_that_is_down_or_unknown_fails(void **state) {
    (void)state;
    static const char *const ADDRESSES[] = {"n1:7001", "nobody:7001", "n1", ":", ""};
    for (size_t i = 0; i < sizeof ADDRESSES / sizeof ADDRESSES[0]; i++) {
        struct stage stage;
        stage_open(&stage, 1, 2, NULL);
        world_crash_host(stage.world, 1, CRASH_KILL);
        effects_connect(stage_asks(&stage, 0), (struct link_id){1}, bytes_of_text(ADDRESSES[i]));
        effects_send(stage_asks(&stage, 0), (struct link_id){1}, bytes_of_text("too early"));
        stage_act(&stage, 0);
        stage_run(&stage, 3 * MILLISECOND);
        assert_int_equal(stage_last(&stage, 0, EVENT_LINK_CLOSED)->link, 1);
        assert_int_equal(stage_last(&stage, 0, EVENT_LINK_CLOSED)->at_microseconds,
                         i == 0 ? 2 * MILLISECOND : MILLISECOND);
        assert_int_equal(stage_count(&stage, 0, EVENT_LINK_OPENED), 0);
        stage_close(&stage);
    }
}

static void what_is_sent_before_the_link_opens_arrives_afterwards(void **state) {
    (void)state;
    struct stage stage;
    stage_open(&stage, 1, 2, NULL);
    effects_connect(stage_asks(&stage, 0), (struct link_id){1}, bytes_of_text("n1:7001"));
    effects_send(stage_asks(&stage, 0), (struct link_id){1}, bytes_of_text("early"));
    stage_act(&stage, 0);
    stage_run(&stage, 4 * MILLISECOND);
    assert_string_equal(stage_last(&stage, 1, EVENT_LINK_BYTES)->data, "early");
    assert_int_equal(stage_last(&stage, 1, EVENT_LINK_BYTES)->at_microseconds, 3 * MILLISECOND);
    stage_close(&stage);
}

static void sends_arrive_one_by_one_after_the_latency(void **state) {
    (void)state;
    struct stage stage;
    stage_open(&stage, 1, 2, NULL);
    uint64_t link = stage_connect(&stage, 0, 1);
    stage_send(&stage, 0, 1, "one");
    stage_send(&stage, 0, 1, "two");
    stage_send(&stage, 1, link, "back");
    stage_run(&stage, MILLISECOND - 1);
    assert_int_equal(stage_count(&stage, 1, EVENT_LINK_BYTES), 0);
    stage_run(&stage, 1);
    assert_int_equal(stage_count(&stage, 1, EVENT_LINK_BYTES), 2);
    assert_memory_equal(stage.actors[1].stream.data, "onetwo", 6);
    assert_string_equal(stage_last(&stage, 0, EVENT_LINK_BYTES)->data, "back");
    stage_close(&stage);
}

/* Sends `count` numbered sends of growing size and checks that the other side's bytes are the same
 * run. */
static size_t send_run(struct stage *stage, uint32_t count) {
    struct buffer sent = {0};
    for (uint32_t i = 0; i < count; i++) {
        size_t from = sent.size;
        for (uint32_t j = 0; j <= i; j++)
            buffer_put_u8(&sent, (uint8_t)(i * 7 + j));
        effects_send(
            stage_asks(stage, 0), (struct link_id){1},
            arena_copy(&stage_asks(stage, 0)->arena, bytes_of(sent.data + from, sent.size - from)));
        stage_act(stage, 0);
        stage_run(stage, 100);
    }
    stage_run(stage, 100 * MILLISECOND);
    assert_int_equal(stage->actors[1].stream.size, sent.size);
    assert_memory_equal(stage->actors[1].stream.data, sent.data, sent.size);
    buffer_deinit(&sent);
    return stage_count(stage, 1, EVENT_LINK_BYTES);
}

static void bytes_never_overtake_earlier_bytes(void **state) {
    (void)state;
    for (uint64_t seed = 1; seed <= 20; seed++) {
        struct world_defaults defaults;
        stage_defaults(&defaults);
        defaults.link.latency = (struct distribution){
            .kind = DISTRIBUTION_PARETO, .low = 10000, .shape_hundredths = 80, .high = 20000000};
        struct stage stage;
        stage_open(&stage, seed, 2, &defaults);
        (void)stage_connect(&stage, 0, 1);
        assert_int_equal(send_run(&stage, 40), 40);
        stage_close(&stage);
    }
}

static void segments_are_cut_and_joined_anywhere(void **state) {
    (void)state;
    size_t fewest = SIZE_MAX, most = 0;
    for (uint64_t seed = 1; seed <= 20; seed++) {
        struct world_defaults defaults;
        stage_defaults(&defaults);
        defaults.link.segment_bytes_max = 30;
        defaults.link.latency =
            (struct distribution){.kind = DISTRIBUTION_UNIFORM, .low = 100000, .high = 10000000};
        struct stage stage;
        stage_open(&stage, seed, 2, &defaults);
        (void)stage_connect(&stage, 0, 1);
        size_t events = send_run(&stage, 40);
        fewest = events < fewest ? events : fewest;
        most = events > most ? events : most;
        stage_close(&stage);
    }
    assert_in_range(fewest, 2, 39);
    assert_in_range(most, fewest + 1, 820);
}

static void bandwidth_delays_what_is_behind(void **state) {
    (void)state;
    struct stage stage;
    stage_open(&stage, 1, 2, NULL);
    (void)stage_connect(&stage, 0, 1);
    world_link(stage.world, 0, 1)->bandwidth = 1000; /* a byte takes a millisecond */
    uint64_t begin = stage_microseconds(&stage);
    stage_send(&stage, 0, 1, "0123456789");
    stage_send(&stage, 0, 1, "01234");
    stage_run(&stage, 15 * MILLISECOND);
    assert_int_equal(stage_count(&stage, 1, EVENT_LINK_BYTES), 1);
    assert_int_equal(stage_count(&stage, 0, EVENT_LINK_DRAINED), 0);
    stage_run(&stage, MILLISECOND);
    assert_int_equal(stage_last(&stage, 1, EVENT_LINK_BYTES)->at_microseconds,
                     begin + 16 * MILLISECOND);
    assert_int_equal(stage_last(&stage, 0, EVENT_LINK_DRAINED)->at_microseconds,
                     begin + 15 * MILLISECOND + 1);
    stage_close(&stage);
}

static void a_large_send_is_reported_as_drained(void **state) {
    (void)state;
    struct stage stage;
    stage_open(&stage, 1, 2, NULL);
    (void)stage_connect(&stage, 0, 1);
    static uint8_t large[1 << 16];
    effects_send(stage_asks(&stage, 0), (struct link_id){1}, bytes_of(large, sizeof large));
    stage_act(&stage, 0);
    stage_run(&stage, 10);
    assert_int_equal(stage_count(&stage, 0, EVENT_LINK_DRAINED), 1);
    stage_close(&stage);
}

static void a_close_delivers_what_was_sent_before(void **state) {
    (void)state;
    struct stage stage;
    stage_open(&stage, 1, 2, NULL);
    uint64_t link = stage_connect(&stage, 0, 1);
    effects_send(stage_asks(&stage, 0), (struct link_id){1}, bytes_of_text("last words"));
    effects_close(stage_asks(&stage, 0), (struct link_id){1});
    stage_act(&stage, 0);
    stage_send(&stage, 1, link, "into the void");
    stage_run(&stage, 10 * MILLISECOND);
    const struct actor *other = &stage.actors[1];
    assert_string_equal(other->heard[other->heard_count - 2].data, "last words");
    assert_int_equal(other->heard[other->heard_count - 1].kind, EVENT_LINK_CLOSED);
    assert_int_equal(stage_count(&stage, 0, EVENT_LINK_BYTES), 0);
    assert_int_equal(stage_count(&stage, 0, EVENT_LINK_CLOSED), 0);
    stage_close(&stage);
}

static void a_host_can_talk_to_itself(void **state) {
    (void)state;
    struct stage stage;
    stage_open(&stage, 1, 1, NULL);
    uint64_t link = stage_connect(&stage, 0, 0);
    stage_send(&stage, 0, 1, "hello, me");
    stage_send(&stage, 0, link, "hello, you");
    stage_run(&stage, 2 * MILLISECOND);
    assert_int_equal(stage_count(&stage, 0, EVENT_LINK_BYTES), 2);
    stage_bounce(&stage, 0, CRASH_KILL);
    stage_run(&stage, SECOND);
    assert_int_equal(stage_count(&stage, 0, EVENT_LINK_CLOSED), 0);
    stage_close(&stage);
}

enum { LARGE = 4000 };

/* "s2ab" is a message of kind 's' with two bytes; one that begins with 'L' is large, and one that
 * begins with '|' is a barrier. */
static uint32_t next_message(struct bytes sent, size_t *size) {
    if (sent.size >= LARGE && sent.data[0] == 'L') {
        *size = LARGE;
        return 'L';
    }
    if (sent.size < 2 || sent.data[1] < '0' || sent.data[1] > '9')
        return 0;
    *size = 2 + (size_t)(sent.data[1] - '0');
    return sent.data[0] == '|' ? MESSAGE_BARRIER : sent.data[0];
}

/* The slowest take 80 ms, slow ones 50 ms, quick ones 0.2 ms, all others 1 ms. */
static const struct message_latency MESSAGES[] = {
    {.kind = 'S', .latency = {.kind = DISTRIBUTION_CONSTANT, .low = 80000000}},
    {.kind = 's', .latency = {.kind = DISTRIBUTION_CONSTANT, .low = 50000000}},
    {.kind = 'q', .latency = {.kind = DISTRIBUTION_CONSTANT, .low = 200000}}};

static uint64_t open_with_messages(struct stage *stage) {
    struct world_defaults defaults;
    stage_defaults(&defaults);
    defaults.next_message = next_message;
    defaults.link.messages = MESSAGES;
    defaults.link.message_count = 3;
    defaults.link.segment_bytes_max = 1;
    stage_open(stage, 1, 2, &defaults);
    uint64_t link = stage_connect(stage, 0, 1);
    stage_forget(stage, 1);
    return link;
}

static void a_slow_message_holds_up_none_and_a_quick_one_overtakes(void **state) {
    (void)state;
    struct stage stage;
    (void)open_with_messages(&stage);
    stage_send(&stage, 0, 1, "s2abo1co1dq2ef");
    stage_run(&stage, 100 * MILLISECOND);
    assert_memory_equal(stage.actors[1].stream.data, "q2efo1co1ds2ab", 14);
    assert_int_equal(stage_last(&stage, 1, EVENT_LINK_BYTES)->size, 4);
    stage_close(&stage);
}

static void no_message_overtakes_a_barrier(void **state) {
    (void)state;
    struct stage stage;
    (void)open_with_messages(&stage);
    stage_send(&stage, 0, 1, "s1a|1bq1c");
    stage_run(&stage, 100 * MILLISECOND);
    assert_memory_equal(stage.actors[1].stream.data, "|1bq1cs1a", 9);
    stage_close(&stage);
}

static void a_connection_closes_after_its_slowest_message(void **state) {
    (void)state;
    struct stage stage;
    (void)open_with_messages(&stage);
    stage_send(&stage, 0, 1, "s2ab");
    stage_run(&stage, MILLISECOND);
    world_crash_host(stage.world, 0, CRASH_KILL);
    stage_run(&stage, 48 * MILLISECOND);
    assert_int_equal(stage_count(&stage, 1, EVENT_LINK_CLOSED), 0);
    stage_run(&stage, 2 * MILLISECOND);
    assert_int_equal(stage_count(&stage, 1, EVENT_LINK_BYTES), 1);
    assert_int_equal(stage_count(&stage, 1, EVENT_LINK_CLOSED), 1);
    stage_close(&stage);
}

static void a_message_that_waited_keeps_its_latency(void **state) {
    (void)state;
    struct stage stage;
    (void)open_with_messages(&stage);
    stage_block(&stage, 0, 1, true);
    stage_send(&stage, 0, 1, "s0o0q0");
    stage_run(&stage, 10 * MILLISECOND);
    assert_int_equal(stage_count(&stage, 1, EVENT_LINK_BYTES), 0);
    stage_block(&stage, 0, 1, false);
    stage_run(&stage, 49 * MILLISECOND);
    assert_int_equal(stage_count(&stage, 1, EVENT_LINK_BYTES), 2);
    stage_run(&stage, 2 * MILLISECOND);
    assert_memory_equal(stage.actors[1].stream.data, "q0o0s0", 6);
    stage_close(&stage);
}

/* The link carries the large message in 140 ms, and its end arrives 1 ms later. One that left
 * before it would arrive after 80 ms, and a quick one that leaves after it before its end. */
static void nothing_comes_between_the_pieces_of_a_message(void **state) {
    (void)state;
    struct stage stage;
    char sent[4 + LARGE + 2 + 1] = "S2ab";
    memset(sent + 4, 'L', LARGE);
    strcat(sent, "q0");
    (void)open_with_messages(&stage);
    world_link(stage.world, 0, 1)->bandwidth = LARGE * 1000 / 140;
    stage_send(&stage, 0, 1, sent);
    stage_run(&stage, 100 * MILLISECOND);
    assert_int_equal(stage_count(&stage, 1, EVENT_LINK_BYTES), 1);
    assert_int_equal(stage.actors[1].stream.data[0], 'L');
    stage_run(&stage, 100 * MILLISECOND);
    assert_int_equal(stage.actors[1].stream.size, LARGE + 6);
    assert_memory_equal(stage.actors[1].stream.data + LARGE, "S2abq0", 6);
    stage_close(&stage);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_connect_takes_a_round_trip),
        cmocka_unit_test(the_port_says_whether_a_client_or_a_peer_calls),
        cmocka_unit_test(a_connect_to_a_host_that_is_down_or_unknown_fails),
        cmocka_unit_test(what_is_sent_before_the_link_opens_arrives_afterwards),
        cmocka_unit_test(sends_arrive_one_by_one_after_the_latency),
        cmocka_unit_test(bytes_never_overtake_earlier_bytes),
        cmocka_unit_test(segments_are_cut_and_joined_anywhere),
        cmocka_unit_test(bandwidth_delays_what_is_behind),
        cmocka_unit_test(a_large_send_is_reported_as_drained),
        cmocka_unit_test(a_close_delivers_what_was_sent_before),
        cmocka_unit_test(a_host_can_talk_to_itself),
        cmocka_unit_test(a_slow_message_holds_up_none_and_a_quick_one_overtakes),
        cmocka_unit_test(no_message_overtakes_a_barrier),
        cmocka_unit_test(a_connection_closes_after_its_slowest_message),
        cmocka_unit_test(a_message_that_waited_keeps_its_latency),
        cmocka_unit_test(nothing_comes_between_the_pieces_of_a_message),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
