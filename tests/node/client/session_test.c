/* The order in which a session runs its commands, and how many at once. */
#include "engine/node/client/session/session.h"
#include "tests/node/support/fake/transcript.h"

#include "engine/base/text.h"
#include "engine/node/client/session/session_node.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

static const struct fake_options USUAL = {0};

static void set_long_value(struct transcript *client, size_t size) {
    struct buffer set = {0};
    text_append(&set, "*3\r\n$3\r\nSET\r\n$1\r\nk\r\n");
    transcript_append_bulk(&set, size, 'v');
    session_receive(client->session, buffer_bytes(&set));
    transcript_hears(client, "+OK\r\n");
    buffer_deinit(&set);
}

/* --- order ------------------------------------------------------------------------------------ */

static void replies_leave_in_the_order_of_the_commands(void **state) {
    (void)state;
    struct transcript client = transcript_open(&USUAL);
    transcript_says(&client, "SET a 1\r\nSET b 2\r\nSET c 3\r\n", "+OK\r\n+OK\r\n+OK\r\n");
    fake_core_hold(client.core, true);
    transcript_says(&client, "GET a\r\nGET b\r\nPING\r\nGET c\r\n", "");
    assert_int_equal(fake_core_waiting(client.core), 3);
    fake_core_finish(client.core, 2);
    transcript_hears(&client, "");
    fake_core_finish(client.core, 0);
    transcript_hears(&client, "$1\r\n1\r\n");
    fake_core_finish(client.core, 0);
    transcript_hears(&client, "$1\r\n2\r\n+PONG\r\n$1\r\n3\r\n");
    transcript_close(&client);
}

static void a_read_waits_for_an_earlier_write_of_its_key(void **state) {
    (void)state;
    struct transcript client = transcript_open(&USUAL);
    fake_core_hold(client.core, true);
    transcript_sends(&client, "SET k 1\r\nGET k\r\nGET other\r\n");
    assert_int_equal(fake_core_waiting(client.core), 2);
    fake_core_finish(client.core, 0);
    assert_int_equal(fake_core_waiting(client.core), 2);
    fake_core_finish(client.core, 1);
    fake_core_finish(client.core, 0);
    transcript_hears(&client, "+OK\r\n$1\r\n1\r\n$-1\r\n");
    transcript_close(&client);
}

static void a_write_waits_for_an_earlier_read_of_its_key(void **state) {
    (void)state;
    struct transcript client = transcript_open(&USUAL);
    fake_core_hold(client.core, true);
    transcript_sends(&client, "GET k\r\nGET k\r\nSET k 1\r\n");
    assert_int_equal(fake_core_waiting(client.core), 2);
    fake_core_finish(client.core, 1);
    assert_int_equal(fake_core_waiting(client.core), 1);
    fake_core_finish(client.core, 0);
    assert_int_equal(fake_core_waiting(client.core), 1);
    fake_core_finish(client.core, 0);
    transcript_hears(&client, "$-1\r\n$-1\r\n+OK\r\n");
    transcript_close(&client);
}

static void a_command_over_many_keys_waits_for_each_of_them(void **state) {
    (void)state;
    struct transcript client = transcript_open(&USUAL);
    fake_core_hold(client.core, true);
    transcript_sends(&client, "MSET a 1 b 2\r\nMGET x b\r\n");
    assert_int_equal(fake_core_waiting(client.core), 2);
    fake_core_finish(client.core, 0);
    assert_int_equal(fake_core_waiting(client.core), 1);
    fake_core_finish(client.core, 0);
    assert_int_equal(fake_core_waiting(client.core), 2);
    fake_core_finish(client.core, 0);
    fake_core_finish(client.core, 0);
    transcript_hears(&client, "+OK\r\n*2\r\n$-1\r\n$1\r\n2\r\n");
    transcript_close(&client);
}

static void very_many_keys_count_as_every_key(void **state) {
    (void)state;
    struct transcript client = transcript_open(&USUAL);
    fake_core_hold(client.core, true);
    transcript_sends(&client, "SET z 1\r\nMGET 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16 17\r\n");
    assert_int_equal(fake_core_waiting(client.core), 1);
    fake_core_finish(client.core, 0);
    assert_int_equal(fake_core_waiting(client.core), 17);
    transcript_sends(&client, "GET z\r\n");
    assert_int_equal(fake_core_waiting(client.core), 18);
    transcript_sends(&client, "SET z 1\r\n");
    assert_int_equal(fake_core_waiting(client.core), 18);
    transcript_close(&client);
}

#define MANY " 1 x 2 x 3 x 4 x 5 x 6 x 7 x 8 x 9 x 10 x 11 x 12 x 13 x 14 x 15 x a x b x\r\n"

/* Of all pairs of commands: the second waits when they may touch the same key, and one writes. */
static void a_command_waits_for_an_earlier_one_only_when_one_of_them_writes_its_key(void **state) {
    (void)state;
    static const struct {
        const char *request;
        char key; /* 0: so many that they count as all */
        bool writes;
        uint32_t operations;
    } COMMANDS[] = {{"GET a\r\n", 'a', false, 1},  {"SET a 1\r\n", 'a', true, 1},
                    {"GET b\r\n", 'b', false, 1},  {"MSET b 1\r\n", 'b', true, 1},
                    {"EXISTS" MANY, 0, false, 34}, {"MSET" MANY, 0, true, 17}};
    enum { COUNT = sizeof COMMANDS / sizeof *COMMANDS };
    for (int i = 0; i < COUNT * COUNT; i++) {
        int first = i / COUNT, second = i % COUNT;
        bool share = COMMANDS[first].key == 0 || COMMANDS[second].key == 0 ||
                     COMMANDS[first].key == COMMANDS[second].key;
        bool waits = share && (COMMANDS[first].writes || COMMANDS[second].writes);
        struct transcript client = transcript_open(&USUAL);
        fake_core_hold(client.core, true);
        transcript_sends(&client, COMMANDS[first].request);
        assert_int_equal(fake_core_waiting(client.core), COMMANDS[first].operations);
        transcript_sends(&client, COMMANDS[second].request);
        assert_int_equal(fake_core_waiting(client.core),
                         COMMANDS[first].operations + (waits ? 0 : COMMANDS[second].operations));
        transcript_close(&client);
    }
}

static void what_changes_the_session_waits_for_everything_before_it(void **state) {
    (void)state;
    struct transcript client = transcript_open(&USUAL);
    fake_core_hold(client.core, true);
    transcript_says(&client, "GET a\r\nHELLO 3\r\nGET b\r\n", "");
    assert_int_equal(fake_core_waiting(client.core), 1);
    fake_core_finish(client.core, 0);
    assert_int_equal(fake_core_waiting(client.core), 1);
    fake_core_finish(client.core, 0);
    transcript_says_begin(&client, "", "$-1\r\n%7\r\n$6\r\nserver");
    transcript_close(&client);
}

/* --- bounds ----------------------------------------------------------------------------------- */

static void no_more_commands_than_pipeline_max_are_under_way(void **state) {
    (void)state;
    struct transcript client = transcript_open(&(struct fake_options){.pipeline_max = 5});
    fake_core_hold(client.core, true);
    for (int i = 0; i < 4; i++)
        transcript_sends(&client, "GET a\r\nGET b\r\nGET c\r\nGET d\r\nGET e\r\n");
    assert_int_equal(fake_core_waiting(client.core), 5);
    for (int left = 20; left > 0; left--) {
        assert_int_equal(fake_core_waiting(client.core), left < 5 ? left : 5);
        fake_core_finish(client.core, 0);
    }
    struct bytes heard = fake_core_output(client.core, 1);
    assert_int_equal(heard.size, 20 * strlen("$-1\r\n"));
    transcript_close(&client);
}

static void a_client_that_does_not_take_its_replies_gets_no_more(void **state) {
    (void)state;
    struct transcript client =
        transcript_open(&(struct fake_options){.client_output_bytes_max = 200000});
    set_long_value(&client, 50000);
    for (int i = 0; i < 100; i++)
        transcript_sends(&client, "GET k\r\n");
    size_t owed = fake_core_output(client.core, 1).size;
    assert_true(owed > 200000 && owed < 300000);
    size_t heard = owed;
    for (int i = 0; i < 40 && owed > 0; i++) {
        session_drained(client.session, 0);
        owed = fake_core_output(client.core, 1).size;
        assert_true(owed < 300000);
        heard += owed;
    }
    assert_int_equal(heard, 100 * (strlen("$50000\r\n") + 50000 + 2));
    transcript_close(&client);
}

/* Its connection ends once it has taken what it had asked for before, and not earlier. */
static void a_client_that_quits_still_gets_its_replies(void **state) {
    (void)state;
    struct transcript client = transcript_open(&USUAL);
    set_long_value(&client, 500000);
    transcript_sends(&client, "GET k\r\nQUIT\r\n");
    for (uint64_t left = 400000; left > 0; left -= 100000) {
        session_drained(client.session, left);
        assert_false(fake_core_is_closed(client.core, 1));
    }
    session_drained(client.session, 0);
    assert_true(fake_core_is_closed(client.core, 1));
    transcript_close(&client);
}

/* However long it takes, as long as something is taken now and then. */
static void only_a_client_that_takes_nothing_stands_still(void **state) {
    (void)state;
    struct transcript client = transcript_open(&USUAL);
    set_long_value(&client, 500000);
    transcript_sends(&client, "GET k\r\n");
    uint64_t now = 200;
    for (uint64_t left = 500000; left >= 100000; left -= 50000, now += 20) {
        fake_core_set_time(client.core, now, 0);
        session_drained(client.session, left);
        fake_core_set_time(client.core, now + 19, 0);
        assert_int_equal(session_stands_still(client.session, false), CLOSE_NO_REASON);
    }
    fake_core_set_time(client.core, now + 60, 0);
    assert_int_equal(session_stands_still(client.session, false), CLOSE_UNREAD_REPLIES);
    transcript_close(&client);
}

/* The node reads nothing of a client that waits for room, so the client can send nothing. */
static void a_client_that_waited_for_room_has_time_to_send(void **state) {
    (void)state;
    struct transcript client = transcript_open(&USUAL);
    struct budget *budget = node_budget(client.core);
    uint64_t most = budget->rooms[BUDGET_INPUT].most;
    assert_true(budget_take(budget, BUDGET_INPUT, most, false));
    fake_core_set_time(client.core, 200, 0);
    struct buffer part = {0};
    text_append(&part, "*3\r\n$3\r\nSET\r\n$1\r\nk\r\n");
    transcript_append_bulk(&part, 500000, 'v');
    session_receive(client.session, bytes_slice(buffer_bytes(&part), 0, 100000));
    assert_int_equal(session_wants_bytes(client.session), 0);
    fake_core_set_time(client.core, 220, 0);
    budget_give(budget, BUDGET_INPUT, most);
    struct link_id link;
    assert_true(budget_next(budget, BUDGET_INPUT, &link));
    session_serve(client.session, BUDGET_INPUT);
    assert_true(session_wants_bytes(client.session) > 0);
    assert_int_equal(session_stands_still(client.session, true), CLOSE_NO_REASON);
    fake_core_set_time(client.core, 223, 0);
    assert_int_equal(session_stands_still(client.session, true), CLOSE_SLOW_REQUEST);
    buffer_deinit(&part);
    transcript_close(&client);
}

static void large_writes_do_not_wait_for_clients_that_take_nothing(void **state) {
    (void)state;
    struct transcript client = transcript_open(&USUAL);
    struct budget *budget = node_budget(client.core);
    uint64_t owed_by_others = budget->replies_most;
    budget->replies += owed_by_others;
    set_long_value(&client, 500000);
    budget->replies -= owed_by_others;
    transcript_close(&client);
}

static void input_that_may_not_run_yet_is_bounded(void **state) {
    (void)state;
    struct transcript client =
        transcript_open(&(struct fake_options){.pipeline_max = 1, .value_bytes_max = 1 << 16});
    fake_core_hold(client.core, true);
    transcript_sends(&client, "GET a\r\n");
    static uint8_t piece[1 << 20];
    memset(piece, '\n', sizeof piece);
    assert_true(session_wants_bytes(client.session));
    session_receive(client.session, bytes_of(piece, sizeof piece));
    assert_false(session_wants_bytes(client.session));
    int pieces = 1;
    for (; pieces < 100 && !fake_core_is_closed(client.core, 1); pieces++)
        session_receive(client.session, bytes_of(piece, sizeof piece));
    assert_true(pieces > 10 && pieces < 20);
    fake_core_finish(client.core, 0);
    transcript_close(&client);
}

static void waiting_input_wants_bytes_again_once_it_has_run(void **state) {
    (void)state;
    struct transcript client =
        transcript_open(&(struct fake_options){.pipeline_max = 1, .value_bytes_max = 1 << 16});
    fake_core_hold(client.core, true);
    transcript_sends(&client, "GET a\r\n");
    static uint8_t piece[1 << 20];
    memset(piece, '\n', sizeof piece);
    session_receive(client.session, bytes_of(piece, sizeof piece));
    transcript_sends(&client, "PING\r\n");
    fake_core_finish(client.core, 0);
    transcript_hears(&client, "$-1\r\n+PONG\r\n");
    assert_true(session_wants_bytes(client.session));
    transcript_close(&client);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(replies_leave_in_the_order_of_the_commands),
        cmocka_unit_test(a_read_waits_for_an_earlier_write_of_its_key),
        cmocka_unit_test(a_write_waits_for_an_earlier_read_of_its_key),
        cmocka_unit_test(a_command_over_many_keys_waits_for_each_of_them),
        cmocka_unit_test(very_many_keys_count_as_every_key),
        cmocka_unit_test(a_command_waits_for_an_earlier_one_only_when_one_of_them_writes_its_key),
        cmocka_unit_test(what_changes_the_session_waits_for_everything_before_it),
        cmocka_unit_test(no_more_commands_than_pipeline_max_are_under_way),
        cmocka_unit_test(a_client_that_does_not_take_its_replies_gets_no_more),
        cmocka_unit_test(a_client_that_quits_still_gets_its_replies),
        cmocka_unit_test(only_a_client_that_takes_nothing_stands_still),
        cmocka_unit_test(a_client_that_waited_for_room_has_time_to_send),
        cmocka_unit_test(large_writes_do_not_wait_for_clients_that_take_nothing),
        cmocka_unit_test(input_that_may_not_run_yet_is_bounded),
        cmocka_unit_test(waiting_input_wants_bytes_again_once_it_has_run),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
