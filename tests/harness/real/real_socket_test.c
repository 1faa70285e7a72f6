#include "harness/real/real_socket.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <unistd.h>

#include <cmocka.h>

enum { DIALLERS = 4, LARGE = 8 << 20 };

struct sockets {
    uv_loop_t loop;
    struct real_port port;
    struct real_socket listener, diallers[DIALLERS], accepted[DIALLERS];
    uint32_t accepted_count;
};

static void on_dialled(void *owner) {
    struct sockets *all = owner;
    assert_true(socket_accept(&all->listener, &all->accepted[all->accepted_count++], NULL));
}

static void turn(struct sockets *all) {
    sockets_wait(&all->loop, duration_of_milliseconds(10));
}

static int set_up(void **state) {
    static struct sockets all;
    all = (struct sockets){.port = port_reserve()};
    all.listener = (struct real_socket){.loop = &all.loop, .on_news = on_dialled, .owner = &all};
    for (uint32_t i = 0; i < DIALLERS; i++)
        all.diallers[i] = all.accepted[i] = (struct real_socket){.loop = &all.loop};
    *state = &all;
    return uv_loop_init(&all.loop);
}

static int tear_down(void **state) {
    struct sockets *all = *state;
    socket_close(&all->listener);
    close(all->port.descriptor);
    for (uint32_t i = 0; i < DIALLERS; i++) {
        socket_close(&all->diallers[i]);
        socket_close(&all->accepted[i]);
    }
    (void)uv_run(&all->loop, UV_RUN_NOWAIT);
    return uv_loop_close(&all->loop);
}

/* Nodes can dial faster than the harness finds out who they are, and its time must go on. */
static void a_turn_of_the_loop_accepts_one_connection(void **state) {
    struct sockets *all = *state;
    socket_listen(&all->listener, all->port);
    for (uint32_t i = 0; i < DIALLERS; i++)
        socket_connect(&all->diallers[i], all->port, NULL);
    while (all->accepted_count < DIALLERS) {
        uint32_t before = all->accepted_count;
        turn(all);
        assert_in_range(all->accepted_count - before, 0, 1);
    }
}

static void the_end_follows_all_that_was_sent_before_the_handshake(void **state) {
    static uint8_t bytes[LARGE] = {[LARGE - 1] = 7};
    struct sockets *all = *state;
    socket_listen(&all->listener, all->port);
    socket_connect(all->diallers, all->port, NULL);
    all->diallers->ends_output = true;
    socket_send(all->diallers, bytes_of(bytes, LARGE));
    while (!all->accepted->has_ended)
        turn(all);
    assert_true(bytes_equal(buffer_bytes(&all->accepted->input), bytes_of(bytes, LARGE)));
}

static void a_refusal_ends_the_socket(void **state) {
    struct sockets *all = *state;
    socket_connect(all->diallers, all->port, NULL);
    while (!all->diallers->has_ended)
        turn(all);
    assert_false(all->diallers->is_connected);
}

/* TIER quick SYSTEM */
int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(a_turn_of_the_loop_accepts_one_connection, set_up,
                                        tear_down),
        cmocka_unit_test_setup_teardown(the_end_follows_all_that_was_sent_before_the_handshake,
                                        set_up, tear_down),
        cmocka_unit_test_setup_teardown(a_refusal_ends_the_socket, set_up, tear_down),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
