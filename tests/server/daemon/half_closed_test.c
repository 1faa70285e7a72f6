/* Clients that close their sending side, as `nc -N` and socat do. */
#include "tests/server/support/conversation.h"

#include "engine/base/text.h"

#include <errno.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include <cmocka.h>

enum {
    COMMANDS = 5000,
    VALUE_BYTES = 1 << 20,
    READS = 8,
    PIECE = 65536,
    WAITED_MILLISECONDS = 200
};

static const char SETTINGS[] =
    "keyspaces:\n  - {name: default, n: 2, r: 2, w: 2}\n" TEST_NOBODY_FAILS;

static void send_all(redisContext *client, struct bytes bytes) {
    for (size_t sent = 0; sent < bytes.size;) { /* a pause of the process interrupts a write */
        ssize_t size = TEMP_FAILURE_RETRY(write(client->fd, bytes.data + sent, bytes.size - sent));
        assert_true(size > 0);
        sent += (size_t)size;
    }
}

/* Everything up to the node's end of the connection, with a zero behind it. */
static struct buffer read_to_end(redisContext *client) {
    struct buffer all = {0};
    ssize_t got;
    while ((got = TEMP_FAILURE_RETRY(read(client->fd, buffer_reserve(&all, PIECE), PIECE))) > 0)
        all.size += (size_t)got;
    assert_int_equal(got, 0);
    *buffer_reserve(&all, 1) = 0;
    redisFree(client);
    return all;
}

/* The cork keeps the last bytes for the end, so no silence lies between them if this test is held
 * up. */
static size_t size_of_replies(struct test_cluster *cluster, struct buffer *commands) {
    redisContext *client = cluster_connect(cluster, 0);
    assert_int_equal(setsockopt(client->fd, IPPROTO_TCP, TCP_CORK, &(int){1}, sizeof(int)), 0);
    send_all(client, buffer_bytes(commands));
    assert_int_equal(shutdown(client->fd, SHUT_WR), 0);
    struct buffer replies = read_to_end(client);
    size_t size = replies.size;
    buffer_deinit(&replies);
    buffer_deinit(commands);
    return size;
}

static void every_whole_command_runs_and_is_answered(void **state) {
    (void)state;
    struct test_cluster cluster;
    struct buffer commands = {0};
    cluster_start(&cluster, 2, SETTINGS);
    await_calm(&cluster);
    for (unsigned i = 0; i < COMMANDS; i++) {
        text_append(&commands, "SET key");
        text_append_u64(&commands, i);
        text_append(&commands, " value\r\n");
    }
    text_append(&commands, "SET cut sho");
    assert_int_equal(size_of_replies(&cluster, &commands), COMMANDS * strlen("+OK\r\n"));
    redisContext *client = cluster_connect(&cluster, 0);
    expect(client, "5000", "DBSIZE HELD");

    /* More than a socket holds is still to be sent when the input ends. */
    static char value[VALUE_BYTES + 1];
    memset(value, 'v', VALUE_BYTES);
    expect(client, "OK", "SET large %s", value);
    for (unsigned i = 0; i < READS; i++)
        text_append(&commands, "GET large\r\n");
    assert_int_equal(size_of_replies(&cluster, &commands),
                     READS * (VALUE_BYTES + strlen("$1048576\r\n\r\n")));
    assert_int_equal(size_of_replies(&cluster, &commands), 0);
    redisFree(client);
    cluster_stop(&cluster);
}

/* Each answer takes a turn of the node's loop, so it has then read what other clients had sent. */
static void await_turns(redisContext *client) {
    for (unsigned i = 0; i < 3; i++)
        expect(client, "PONG", "PING");
}

/* The second write waits for the first, which waits for a paused node. */
static void no_write_begins_for_a_client_that_closed_after_waiting(void **state) {
    (void)state;
    struct test_cluster cluster;
    cluster_start(&cluster, 2, SETTINGS);
    await_calm(&cluster);
    redisContext *client = cluster_connect(&cluster, 0), *other = cluster_connect(&cluster, 0);
    cluster_pause_node(&cluster, 1);
    send_all(client, bytes_of_text("SET key first\r\nSET key second\r\n"));
    await_turns(other);
    poll(NULL, 0, WAITED_MILLISECONDS); /* the silence that the test is about */
    assert_int_equal(shutdown(client->fd, SHUT_WR), 0);
    await_turns(other);
    cluster_resume_node(&cluster, 1);
    struct buffer replies = read_to_end(client);
    assert_non_null(strstr((const char *)replies.data, "+OK\r\n-BUSY"));
    expect(other, "first", "GET key");
    buffer_deinit(&replies);
    redisFree(other);
    cluster_stop(&cluster);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(every_whole_command_runs_and_is_answered),
        cmocka_unit_test(no_write_begins_for_a_client_that_closed_after_waiting),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
