/* Which reads and walks are judged. k0 is in the first keyspace, and k1 in the second. */
#include "harness/judge/record/key_promises.h"

#include "harness/judge/oracles/oracle_walks.h"
#include "harness/judge/record/shares.h"
#include "tests/harness/support/recorded_history.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

static const char MIXED[] =
    "name: mixed\n"
    "cluster: {keyspace: {n: 3, r: 2, w: 2}, keyspaces: [{name: weak, prefix: k1, n: 3, r: 1, "
    "w: 2, sloppy: false}]}\n"
    "clients: [{name: usual, count: 1, keys: 2}, {name: many, count: 1, keys: 2, request: {r: "
    "3}},\n"
    "          {name: one, count: 1, keys: 2, request: {r: 1}}]\n";
enum { USUAL, ASKS_ALL, ASKS_ONE };

static struct instant at(uint64_t milliseconds) {
    return (struct instant){milliseconds * 1000000};
}

static bool stale_read_is_blamed(uint32_t client, uint32_t key, uint64_t hinted_at) {
    struct recorded recorded;
    recorded_begin(&recorded, MIXED);
    recorded.history->keys[key].hinted_at = at(hinted_at).nanoseconds;
    recorded_set(&recorded, USUAL, key, 10, 20);
    recorded_read(&recorded, client, key, NULL, 0, 30, 40);
    bool is = recorded.history->verdict.failed;
    assert_int_equal(recorded.history->figures[FIGURE_READS_JUDGED], is);
    recorded_end(&recorded);
    return is;
}

static void a_weak_keyspace_or_client_excuses_only_its_own_reads(void **state) {
    (void)state;
    assert_true(stale_read_is_blamed(USUAL, 0, 0));
    assert_false(stale_read_is_blamed(ASKS_ONE, 0, 0));
    assert_false(stale_read_is_blamed(USUAL, 1, 0));
    assert_true(stale_read_is_blamed(ASKS_ALL, 1, 0));
}

static void a_hint_excuses_only_the_write_in_which_it_took_part(void **state) {
    (void)state;
    assert_true(stale_read_is_blamed(USUAL, 0, 5));
    assert_false(stale_read_is_blamed(USUAL, 0, 15));
}

static void a_walk_must_show_a_key_that_a_read_may_miss(void **state) {
    (void)state;
    struct recorded recorded;
    struct walk_record walk = {.command = "KEYS"};
    struct buffer line = {0};
    recorded_begin(&recorded, MIXED);
    recorded_set(&recorded, USUAL, 1, 10, 20);
    walk_begin(recorded.history, &walk, at(30));
    walk_end(recorded.history, &walk, at(40));
    assert_oracle_speaks(&recorded, ORACLE_REGULAR_READS);
    shares_append(recorded.history->figures, &line);
    assert_true(bytes_equal(buffer_bytes(&line),
                            bytes_of_text("judged: 1 of 1 keys were checked for scans\n")));
    buffer_deinit(&line);
    walk_deinit(&walk);
    recorded_end(&recorded);
}

/* One key exists, and the write of the other is in doubt. */
static void dbsize_lies_between_the_keys_that_must_and_that_may_exist(void **state) {
    (void)state;
    for (int64_t count = 0; count <= 3; count++) {
        struct recorded recorded;
        struct walk_record walk = {.command = "KEYS"};
        recorded_begin(&recorded, MIXED);
        recorded_set(&recorded, USUAL, 1, 10, 20);
        recorded_write(&recorded, (struct write_request){.copies = 2, .blind = true}, NULL, 0, 10,
                       20, WRITE_IN_DOUBT);
        walk_begin(recorded.history, &walk, at(30));
        walk_count(recorded.history, &walk, 0, count, at(40));
        assert_int_equal(recorded.history->verdict.failed, count == 0 || count == 3);
        walk_deinit(&walk);
        recorded_end(&recorded);
    }
}

static void a_walk_may_fail_only_while_a_member_is_disturbed(void **state) {
    (void)state;
    struct recorded recorded;
    struct walk_record walk = {.command = "KEYS", .begun = at(20000).nanoseconds};
    recorded_begin(&recorded, MIXED);
    recorded_serve(&recorded);
    walk_fail(recorded.history, &walk, 0, bytes_of_text("-UNAVAILABLE"), at(20001));
    assert_oracle_speaks(&recorded, ORACLE_AVAILABILITY);
    recorded.history->verdict.failed = false;
    history_note_node_ended(recorded.history, 2, at(20002));
    walk_fail(recorded.history, &walk, 0, bytes_of_text("-UNAVAILABLE"), at(20003));
    assert_oracle_silent(&recorded);
    recorded_end(&recorded);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_weak_keyspace_or_client_excuses_only_its_own_reads),
        cmocka_unit_test(a_hint_excuses_only_the_write_in_which_it_took_part),
        cmocka_unit_test(a_walk_must_show_a_key_that_a_read_may_miss),
        cmocka_unit_test(dbsize_lies_between_the_keys_that_must_and_that_may_exist),
        cmocka_unit_test(a_walk_may_fail_only_while_a_member_is_disturbed),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
