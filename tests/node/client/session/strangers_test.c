/* Clients without the password take nothing away from clients that have it. */
#include "tests/node/support/whole/small_cluster.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include <cmocka.h>

enum { CLIENTS = 8, SHARE = 2 };

static void with_password(struct node_config *config) {
    config->password = bytes_of_text("secret");
    config->clients_max = CLIENTS;
}

static struct small_cluster *create(void) {
    struct small_cluster_options options = {
        .nodes = 1, .n = 1, .r = 1, .w = 1, .configure = with_password};
    struct small_cluster *cluster = small_cluster_create(&options);
    small_cluster_start_all(cluster);
    return cluster;
}

static void say(struct small_cluster *cluster, struct link_id link, const char *text) {
    small_cluster_send_raw(cluster, 0, link, bytes_of_text(text));
    small_cluster_run(cluster, duration_of_milliseconds(1));
}

static struct link_id open_known(struct small_cluster *cluster) {
    struct link_id link = small_cluster_open(cluster, 0, LINK_CLIENT);
    say(cluster, link, "AUTH secret\r\n");
    return link;
}

static void a_stranger_has_some_seconds(void **state) {
    (void)state;
    struct small_cluster *cluster = create();
    struct link_id known = open_known(cluster);
    struct link_id stranger = small_cluster_open(cluster, 0, LINK_CLIENT);
    say(cluster, stranger, "PING\r\nAUTH wrong\r\n");
    small_cluster_run(cluster, duration_of_seconds(9));
    assert_true(small_cluster_is_open(cluster, 0, stranger));
    small_cluster_run(cluster, duration_of_seconds(2));
    assert_false(small_cluster_is_open(cluster, 0, stranger));
    assert_true(small_cluster_is_open(cluster, 0, known));
    /* A client that resets its connection is a stranger again. */
    say(cluster, known, "RESET\r\n");
    small_cluster_run(cluster, duration_of_seconds(11));
    assert_false(small_cluster_is_open(cluster, 0, known));
    small_cluster_destroy(cluster);
}

/* Also when one that came before has given the password meanwhile. */
static void each_stranger_has_its_own_seconds(void **state) {
    (void)state;
    for (uint32_t known = 0; known < SHARE; known++) {
        struct small_cluster *cluster = create();
        struct link_id links[SHARE];
        for (uint32_t i = 0; i < SHARE; i++) {
            links[i] = small_cluster_open(cluster, 0, LINK_CLIENT);
            small_cluster_run(cluster, duration_of_seconds(3));
        }
        say(cluster, links[known], "AUTH secret\r\n");
        small_cluster_run(cluster, duration_of_seconds(11));
        for (uint32_t i = 0; i < SHARE; i++)
            assert_int_equal(small_cluster_is_open(cluster, 0, links[i]), i == known);
        small_cluster_destroy(cluster);
    }
}

static void strangers_push_out_strangers_only(void **state) {
    (void)state;
    struct small_cluster *cluster = create();
    struct link_id known[CLIENTS];
    for (uint32_t i = 0; i < CLIENTS; i++) {
        struct link_id strangers[4 * CLIENTS];
        for (uint32_t j = 0; j < 4 * CLIENTS; j++)
            strangers[j] = small_cluster_open(cluster, 0, LINK_CLIENT);
        small_cluster_run(cluster, duration_of_milliseconds(1));
        assert_true(small_cluster_figures(cluster, 0).clients <= i + SHARE);
        assert_false(small_cluster_is_open(cluster, 0, strangers[0]));
        assert_true(small_cluster_is_open(cluster, 0, strangers[4 * CLIENTS - 1]));
        known[i] = open_known(cluster);
    }
    /* All places belong to known clients now. */
    struct link_id late = open_known(cluster);
    say(cluster, late, "PING\r\n");
    assert_false(small_cluster_is_open(cluster, 0, late));
    for (uint32_t i = 0; i < CLIENTS; i++)
        assert_true(small_cluster_is_open(cluster, 0, known[i]));
    small_cluster_destroy(cluster);
}

static void a_known_client_takes_the_last_place_from_a_stranger(void **state) {
    (void)state;
    struct small_cluster *cluster = create();
    for (uint32_t i = 1; i < CLIENTS; i++)
        (void)open_known(cluster);
    struct link_id stranger = small_cluster_open(cluster, 0, LINK_CLIENT);
    struct link_id late = open_known(cluster);
    say(cluster, late, "PING\r\n");
    assert_true(small_cluster_is_open(cluster, 0, late));
    assert_false(small_cluster_is_open(cluster, 0, stranger));
    small_cluster_destroy(cluster);
}

/* A stranger that sends much, in any form, or wants many answers. */
static void a_greedy_stranger_is_ended(void **state) {
    (void)state;
    static const char *const PIECES[] = {"PING\r\n", "*2\r\n$4\r\nAUTH\r\n$9\r\nno secret\r\n"};
    struct small_cluster *cluster = create();
    for (size_t i = 0; i < sizeof PIECES / sizeof PIECES[0]; i++) {
        struct buffer much = {0};
        while (much.size < 1 << 17)
            buffer_append(&much, bytes_of_text(PIECES[i]));
        struct link_id stranger = small_cluster_open(cluster, 0, LINK_CLIENT);
        small_cluster_send_raw(cluster, 0, stranger, buffer_bytes(&much));
        small_cluster_run(cluster, duration_of_milliseconds(1));
        assert_false(small_cluster_is_open(cluster, 0, stranger));
        buffer_deinit(&much);
    }
    small_cluster_destroy(cluster);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_stranger_has_some_seconds),
        cmocka_unit_test(each_stranger_has_its_own_seconds),
        cmocka_unit_test(strangers_push_out_strangers_only),
        cmocka_unit_test(a_known_client_takes_the_last_place_from_a_stranger),
        cmocka_unit_test(a_greedy_stranger_is_ended),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
