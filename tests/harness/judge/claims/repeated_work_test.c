/* n1 delivers one object of k0 to n2 again and again. */
#include "harness/judge/claims/repeated_work.h"

#include "engine/node/core/core.h"
#include "harness/judge/truth/uptime.h"
#include "tests/harness/support/recorded_history.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

enum { N1, N2, N3, ACTOR = 7, MANY = 1000 };

static const struct instant NOW = {1};

struct bench {
    struct recorded recorded;
    struct repeated_work work;
    struct object object;
    struct buffer encoded, entries;
};

static struct bench bench;

static int begin(void **state) {
    (void)state;
    bench = (struct bench){0};
    recorded_begin(&bench.recorded, "name: work\nclients: [{keys: 1}]\n");
    bench.recorded.history->truth.uptime->nodes[N2].informed_since = 0;
    repeated_work_init(&bench.work, bench.recorded.history->ledger, N2);
    struct object_write write = {.counter = 1, .value = bytes_of_text("value"), .at = {10}};
    struct dot dot;
    assert_int_equal(object_write(&bench.object, ACTOR, NULL, &write, &dot), OBJECT_OK);
    object_encode(&bench.object, &bench.encoded);
    buffer_put_bytes(&bench.entries, bytes_of_text("k0"));
    buffer_put_bytes(&bench.entries, buffer_bytes(&bench.encoded));
    return 0;
}

static int end(void **state) {
    (void)state;
    buffer_deinit(&bench.encoded);
    buffer_deinit(&bench.entries);
    repeated_work_deinit(&bench.work);
    recorded_end(&bench.recorded);
    return 0;
}

static void store(uint32_t node) {
    struct stored stored = {.node = node, .target = AS_DATA, .sequence = 1};
    (void)ledger_store(bench.recorded.history->ledger, &stored, &bench.object, NOW);
}

static struct peer_message message_of(enum peer_message_kind kind) {
    return (struct peer_message){
        .kind = kind,
        .request = number_of_member(NUMBER_HANDOFF, 0, N2, 0),
        .key = bytes_of_text("k0"),
        .payload = buffer_bytes(kind == PEER_WRITE ? &bench.encoded : &bench.entries)};
}

/* Returns whether the run has failed by then. */
static bool deliver(uint32_t sender, enum peer_message_kind kind, uint32_t times) {
    struct peer_message message = message_of(kind);
    for (uint32_t i = 0; i < times; i++)
        repeated_work_hear(&bench.work, sender, &message, NOW);
    return bench.recorded.history->verdict.failed;
}

static void hints_pages_and_batches_count_together_up_to_the_bound(void **state) {
    (void)state;
    store(N2);
    repeated_work_note_link(&bench.work, N1);
    assert_false(deliver(N1, PEER_WRITE, 1));
    assert_false(deliver(N1, PEER_TREE_ENTRIES, REPEATS_PER_OBJECT));
    assert_false(deliver(N1, PEER_TREE_SYNC, REPEATS_PER_LINK));
    assert_false(deliver(N3, PEER_WRITE, 1 + REPEATS_PER_OBJECT));
    assert_true(deliver(N1, PEER_WRITE, 1));
    assert_int_equal(bench.recorded.history->verdict.violation.oracle, ORACLE_REPEATED_WORK);
    assert_int_equal(bench.recorded.history->verdict.violation.node.id, N1);
}

static void what_the_receiver_lacks_is_needed_however_often_it_comes(void **state) {
    (void)state;
    store(N1);
    assert_false(deliver(N1, PEER_WRITE, MANY));
    store(N2);
    assert_true(deliver(N1, PEER_WRITE, REPEATS_PER_OBJECT + 1));
}

static void a_sender_that_has_restarted_cannot_know_what_it_has_sent(void **state) {
    (void)state;
    store(N2);
    for (uint32_t i = 0; i < MANY; i++) {
        bench.recorded.history->truth.uptime->nodes[N1].starts++;
        assert_false(deliver(N1, PEER_WRITE, 1));
    }
}

static bool concerns(struct peer_message message) {
    struct buffer frame = {0};
    peer_message_encode(&message, &frame);
    bool does = repeated_work_concerns(buffer_bytes(&frame));
    buffer_deinit(&frame);
    return does;
}

static void the_frames_of_repair_are_told_from_the_writes_of_clients(void **state) {
    (void)state;
    struct peer_message write = message_of(PEER_WRITE);
    assert_true(concerns(write));
    assert_true(concerns(message_of(PEER_TREE_ENTRIES)));
    assert_true(concerns(message_of(PEER_TREE_SYNC)));
    write.request = number_of_member(NUMBER_REQUEST, 0, N2, 0);
    assert_false(concerns(write));
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, begin, end)

int main(void) {
    const struct CMUnitTest tests[] = {
        TEST(hints_pages_and_batches_count_together_up_to_the_bound),
        TEST(what_the_receiver_lacks_is_needed_however_often_it_comes),
        TEST(a_sender_that_has_restarted_cannot_know_what_it_has_sent),
        TEST(the_frames_of_repair_are_told_from_the_writes_of_clients),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
