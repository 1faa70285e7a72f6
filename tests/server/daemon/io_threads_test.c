/* I/O threads, as the engine's thread sees them: what it may rely on without running its loop. */
#include "server/daemon/config/io_thread_count.h"
#include "server/daemon/wire/io_threads.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>
#include <sys/socket.h>
#include <unistd.h>

#include <cmocka.h>

enum { LINKS = 4, THREADS = 2, ROUNDS = 200 };

struct rig {
    uv_loop_t loop;
    struct io_threads *threads;
    int clients[LINKS];
    uint32_t lanes[LINKS];
    struct buffer heard[LINKS]; /* what was received, and a `$` for the end of the input */
};

static void take_report(void *context, const struct wire_message *report) {
    struct buffer *heard = &((struct rig *)context)->heard[report->link.value - 1];
    if (report->report == WIRE_RECEIVED)
        buffer_append(heard, report->bytes);
    else if (report->report == WIRE_INPUT_ENDED)
        buffer_put_u8(heard, '$');
}

static void order(struct rig *rig, int link, enum wire_order kind, uint64_t number,
                  const char *text) {
    const struct wire_message message = {.order = kind,
                                         .link = {(uint64_t)link + 1},
                                         .number = number,
                                         .bytes = bytes_of_text(text)};
    io_threads_order(rig->threads, rig->lanes[link], &message);
}

/* Unlike TCP, these sockets have delivered what was written when the call returns. */
static void start(struct rig *rig) {
    struct buffer problem = {0};
    *rig = (struct rig){0};
    assert_int_equal(uv_loop_init(&rig->loop), 0);
    rig->threads = io_threads_create(&rig->loop, (struct duration){0},
                                     (struct wire_receiver){take_report, rig});
    assert_true(io_threads_start(rig->threads, THREADS, &problem));
    for (int link = 0; link < LINKS; link++) {
        int ends[2];
        assert_int_equal(socketpair(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK, 0, ends), 0);
        rig->clients[link] = ends[0];
        rig->lanes[link] = io_threads_next_lane(rig->threads);
        order(rig, link, WIRE_TAKE_CLIENT, (uint64_t)ends[1], "");
    }
}

static void stop(struct rig *rig) {
    io_threads_stop(rig->threads);
    uv_run(&rig->loop, UV_RUN_DEFAULT);
    io_threads_destroy(rig->threads);
    assert_int_equal(uv_loop_close(&rig->loop), 0);
}

static void release(struct rig *rig) {
    for (int link = 0; link < LINKS; link++) {
        close(rig->clients[link]);
        buffer_deinit(&rig->heard[link]);
    }
}

/* Once for the orders, and once for what the sockets show after them. */
static void settle(struct rig *rig) {
    io_threads_catch_up(rig->threads, (struct duration){0});
    io_threads_catch_up(rig->threads, (struct duration){0});
}

static void expect_heard(struct rig *rig, int link, const char *text) {
    assert_true(bytes_equal(buffer_bytes(&rig->heard[link]), bytes_of_text(text)));
    buffer_clear(&rig->heard[link]);
}

static void expect_output_and_end(const struct rig *rig, int link, const char *text) {
    char got[16] = "";
    assert_int_equal(read(rig->clients[link], got, sizeof got - 1), strlen(text));
    assert_string_equal(got, text);
    assert_int_equal(read(rig->clients[link], got, 1), 0);
}

static void after_a_catch_up_all_that_lay_in_the_sockets_has_been_reported(void **state) {
    (void)state;
    struct rig rig;
    start(&rig);
    for (int link = 0; link < LINKS; link++)
        order(&rig, link, WIRE_ALLOW, UINT32_MAX, "");
    settle(&rig);
    for (int round = 0; round < ROUNDS; round++) {
        for (int link = 0; link < LINKS; link++)
            assert_int_equal(write(rig.clients[link], "old", 3), 3);
        io_threads_catch_up(rig.threads, (struct duration){0});
        for (int link = 0; link < LINKS; link++)
            expect_heard(&rig, link, "old");
    }
    stop(&rig);
    release(&rig);
}

static void a_wire_reads_no_more_than_it_may_and_the_end_comes_last(void **state) {
    (void)state;
    struct rig rig;
    start(&rig);
    assert_int_equal(write(rig.clients[0], "abcdefgh", 8), 8);
    assert_int_equal(shutdown(rig.clients[0], SHUT_WR), 0);
    settle(&rig);
    expect_heard(&rig, 0, "");
    order(&rig, 0, WIRE_ALLOW, 3, "");
    settle(&rig);
    expect_heard(&rig, 0, "abc");
    order(&rig, 0, WIRE_ALLOW, 100, "");
    settle(&rig);
    settle(&rig);
    expect_heard(&rig, 0, "defgh$");
    stop(&rig);
    release(&rig);
}

static void output_leaves_before_a_finish_and_before_the_stop(void **state) {
    (void)state;
    struct rig rig;
    start(&rig);
    for (int link = 0; link < LINKS; link++) {
        order(&rig, link, WIRE_SEND, 0, "la");
        order(&rig, link, WIRE_SEND, 0, "st");
    }
    order(&rig, 0, WIRE_FINISH, 0, "");
    io_threads_catch_up(rig.threads, (struct duration){0});
    expect_output_and_end(&rig, 0, "last");
    order(&rig, 0, WIRE_SEND, 0, "for a wire that is gone");
    order(&rig, 1, WIRE_SEND, 0, "!");
    stop(&rig);
    for (int link = 1; link < LINKS; link++)
        expect_output_and_end(&rig, link, link == 1 ? "last!" : "last");
    release(&rig);
}

static void auto_follows_the_cores_unless_descriptors_are_scarce(void **state) {
    (void)state;
    static const uint32_t BY_CORES[] = {[1] = 0, 0, 1, 2, 2, 3, 3, 4, 4, 4};
    for (uint32_t cores = 1; cores < sizeof BY_CORES / sizeof BY_CORES[0]; cores++)
        assert_int_equal(io_thread_count_for(cores, 1024), BY_CORES[cores]);
    assert_int_equal(io_thread_count_for(64, 256), 0);
}

static void the_variable_counts_only_in_place_of_auto(void **state) {
    (void)state;
    struct server_config config = {.io_threads = DAEMON_AUTO};
    struct buffer problem = {0};
    uint32_t count = 0;
    setenv("DUNLIN_IO_THREADS", "7", 1);
    assert_true(io_thread_count_choose(&config, 1024, &count, &problem) && count == 7);
    config.io_threads = 5;
    assert_true(io_thread_count_choose(&config, 1024, &count, &problem) && count == 5);
    config.io_threads = DAEMON_AUTO;
    setenv("DUNLIN_IO_THREADS", "17", 1);
    assert_false(io_thread_count_choose(&config, 1024, &count, &problem));
    buffer_put_u8(&problem, 0);
    assert_string_equal((char *)problem.data, "DUNLIN_IO_THREADS: 17 is not from 0 to 16");
    buffer_deinit(&problem);
}

/* TIER quick RACES */
int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(after_a_catch_up_all_that_lay_in_the_sockets_has_been_reported),
        cmocka_unit_test(a_wire_reads_no_more_than_it_may_and_the_end_comes_last),
        cmocka_unit_test(output_leaves_before_a_finish_and_before_the_stop),
        cmocka_unit_test(auto_follows_the_cores_unless_descriptors_are_scarce),
        cmocka_unit_test(the_variable_counts_only_in_place_of_auto),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
