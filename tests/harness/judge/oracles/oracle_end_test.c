#include "harness/judge/ledger.h"
#include "tests/harness/support/recorded_history.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#define IDS(...) (uint32_t[]){__VA_ARGS__}, sizeof((uint32_t[]){__VA_ARGS__}) / sizeof(uint32_t)

static void an_acknowledged_write_that_is_gone_is_lost(void **state) {
    (void)state;
    struct recorded recorded;
    recorded_begin(&recorded, RECORDED_PLAIN);
    recorded_put(&recorded, 0, 0, NULL, 0, 10, 20);
    recorded_finish(&recorded, 0, NULL, 0);
    assert_oracle_speaks(&recorded, ORACLE_LOST_WRITES);
    recorded_end(&recorded);
}

static void a_write_that_was_superseded_through_others_is_not_lost(void **state) {
    (void)state;
    struct recorded recorded;
    recorded_begin(&recorded, RECORDED_PLAIN);
    uint32_t first = recorded_put(&recorded, 0, 0, NULL, 0, 10, 20);
    uint32_t second = recorded_put(&recorded, 1, 0, IDS(first), 30, 40);
    uint32_t third = recorded_put(&recorded, 0, 0, IDS(second), 50, 60);
    recorded_finish(&recorded, 0, IDS(third));
    assert_oracle_silent(&recorded);
    recorded_end(&recorded);
}

static void a_superseding_write_that_is_gone_itself_excuses_nothing(void **state) {
    (void)state;
    struct recorded recorded;
    recorded_begin(&recorded, RECORDED_PLAIN);
    uint32_t first = recorded_put(&recorded, 0, 0, NULL, 0, 10, 20);
    struct write_request doubtful = {.client = 1, .key = 0, .copies = 2};
    recorded_write(&recorded, doubtful, IDS(first), 30, 40, WRITE_IN_DOUBT);
    recorded_finish(&recorded, 0, NULL, 0);
    assert_oracle_speaks(&recorded, ORACLE_LOST_WRITES);
    recorded_end(&recorded);
}

static void a_write_in_doubt_may_be_gone_or_there(void **state) {
    (void)state;
    for (uint32_t there = 0; there < 2; there++) {
        struct recorded recorded;
        recorded_begin(&recorded, RECORDED_PLAIN);
        struct write_request request = {.client = 0, .key = 0, .copies = 2};
        uint32_t id = recorded_write(&recorded, request, NULL, 0, 10, 20, WRITE_IN_DOUBT);
        recorded_finish(&recorded, 0, &id, there);
        assert_oracle_silent(&recorded);
        recorded_end(&recorded);
    }
}

static void a_concurrent_write_that_vanished_beside_another_is_lost_concurrency(void **state) {
    (void)state;
    struct recorded recorded;
    recorded_begin(&recorded, RECORDED_PLAIN);
    recorded_put(&recorded, 0, 0, NULL, 0, 10, 20);
    uint32_t other = recorded_put(&recorded, 1, 0, NULL, 0, 12, 22);
    recorded_finish(&recorded, 0, IDS(other));
    assert_oracle_speaks(&recorded, ORACLE_LOST_CONCURRENCY);
    recorded_end(&recorded);
}

static void siblings_of_which_one_had_seen_the_other_are_false_concurrency(void **state) {
    (void)state;
    struct recorded recorded;
    recorded_begin(&recorded, RECORDED_PLAIN);
    uint32_t first = recorded_put(&recorded, 0, 0, NULL, 0, 10, 20);
    uint32_t second = recorded_put(&recorded, 1, 0, IDS(first), 30, 40);
    uint32_t third = recorded_put(&recorded, 1, 0, IDS(second), 50, 60);
    recorded_finish(&recorded, 0, IDS(first, third));
    assert_oracle_speaks(&recorded, ORACLE_FALSE_CONCURRENCY);
    recorded_end(&recorded);
}

static void what_a_delete_had_seen_must_not_come_back(void **state) {
    (void)state;
    struct recorded recorded;
    recorded_begin(&recorded, RECORDED_PLAIN);
    uint32_t first = recorded_put(&recorded, 0, 0, NULL, 0, 10, 20);
    recorded_delete(&recorded, 1, 0, IDS(first), 30, 40);
    recorded_finish(&recorded, 0, IDS(first));
    assert_oracle_speaks(&recorded, ORACLE_RESURRECTED_DELETES);
    recorded_end(&recorded);
}

static void a_delete_takes_away_what_it_had_seen_and_nothing_else(void **state) {
    (void)state;
    struct recorded recorded;
    recorded_begin(&recorded, RECORDED_PLAIN);
    uint32_t first = recorded_put(&recorded, 0, 0, NULL, 0, 10, 20);
    recorded_put(&recorded, 1, 0, NULL, 0, 12, 22);
    recorded_delete(&recorded, 0, 0, IDS(first), 30, 40);
    recorded_finish(&recorded, 0, NULL, 0);
    assert_oracle_speaks(&recorded, ORACLE_LOST_WRITES);
    recorded_end(&recorded);
}

static void a_blind_write_may_supersede_what_it_met(void **state) {
    (void)state;
    struct recorded recorded;
    recorded_begin(&recorded, RECORDED_PLAIN);
    recorded_put(&recorded, 0, 0, NULL, 0, 10, 20);
    uint32_t blind = recorded_set(&recorded, 1, 0, 30, 40);
    recorded_finish(&recorded, 0, IDS(blind));
    assert_oracle_silent(&recorded);
    recorded_end(&recorded);
}

static void a_blind_write_cannot_supersede_what_came_after_it(void **state) {
    (void)state;
    struct recorded recorded;
    recorded_begin(&recorded, RECORDED_PLAIN);
    uint32_t blind = recorded_set(&recorded, 1, 0, 10, 20);
    recorded_put(&recorded, 0, 0, NULL, 0, 1000, 1010);
    recorded_finish(&recorded, 0, IDS(blind));
    assert_oracle_speaks(&recorded, ORACLE_LOST_CONCURRENCY);
    recorded_end(&recorded);
}

/* One node gives timestamps in order, whatever its clock says. */
static void
clocks_that_are_apart_widen_what_a_blind_write_of_another_node_may_supersede(void **state) {
    (void)state;
    for (uint8_t node = 0; node < 2; node++) {
        struct recorded recorded;
        recorded_begin(&recorded, RECORDED_PLAIN);
        recorded_clock(&recorded, 0, 0, 2000);
        recorded_clock(&recorded, 1, 0, 0);
        uint32_t blind = recorded_set(&recorded, 1, 0, 10, 20);
        struct write_request request = {.copies = 2, .node = node};
        recorded_write(&recorded, request, NULL, 0, 1000, 1010, WRITE_ACKNOWLEDGED);
        recorded_finish(&recorded, 0, IDS(blind));
        if (node == 0)
            assert_oracle_speaks(&recorded, ORACLE_LOST_CONCURRENCY);
        else
            assert_oracle_silent(&recorded);
        recorded_end(&recorded);
    }
}

static void what_a_reader_saw_of_a_blind_write_bounds_it_although_it_is_in_doubt(void **state) {
    (void)state;
    struct recorded recorded;
    recorded_begin(&recorded, RECORDED_PLAIN);
    struct write_request request = {.client = 0, .key = 0, .copies = 2, .blind = true};
    uint32_t blind = recorded_write(&recorded, request, NULL, 0, 10, 20, WRITE_IN_DOUBT);
    recorded_read(&recorded, 1, 0, IDS(blind), 30, 40);
    recorded_put(&recorded, 1, 0, NULL, 0, 1000, 1010);
    recorded_finish(&recorded, 0, IDS(blind));
    assert_oracle_speaks(&recorded, ORACLE_LOST_CONCURRENCY);
    recorded_end(&recorded);
}

static void a_refused_write_must_never_show(void **state) {
    (void)state;
    struct recorded recorded;
    recorded_begin(&recorded, RECORDED_PLAIN);
    struct write_request request = {.client = 0, .key = 0, .copies = 2};
    uint32_t refused = recorded_write(&recorded, request, NULL, 0, 10, 20, WRITE_NOT_WRITTEN);
    recorded_finish(&recorded, 0, IDS(refused));
    assert_oracle_speaks(&recorded, ORACLE_PHANTOM_VALUES);
    recorded_end(&recorded);
}

static void a_write_under_another_key_is_a_phantom(void **state) {
    (void)state;
    struct recorded recorded;
    recorded_begin(&recorded, RECORDED_PLAIN);
    uint32_t elsewhere = recorded_put(&recorded, 0, 1, NULL, 0, 10, 20);
    recorded_finish(&recorded, 0, IDS(elsewhere));
    assert_oracle_speaks(&recorded, ORACLE_PHANTOM_VALUES);
    recorded_end(&recorded);
}

static void as_many_lost_disks_as_copies_excuse_a_write_and_fewer_do_not(void **state) {
    (void)state;
    for (uint32_t disks = 1; disks <= 2; disks++) {
        struct recorded recorded;
        recorded_begin(&recorded, RECORDED_PLAIN);
        recorded_put(&recorded, 0, 0, NULL, 0, 10, 20);
        for (uint32_t i = 0; i < disks; i++) {
            /* The same disk twice is one copy. */
            recorded_lose(&recorded, 1, i, LOSS_REPLACED, 30, false);
            recorded_lose(&recorded, 1, i, LOSS_REPLACED, 40, true);
        }
        recorded_finish(&recorded, 0, NULL, 0);
        if (disks == 1)
            assert_oracle_speaks(&recorded, ORACLE_LOST_WRITES);
        else
            assert_oracle_silent(&recorded);
        assert_int_equal(recorded.history->figures[FIGURE_WRITES_LOST_EXCUSED], disks == 2);
        recorded_end(&recorded);
    }
}

static void a_loss_of_power_long_after_the_sync_excuses_nothing(void **state) {
    (void)state;
    for (uint32_t late = 0; late < 2; late++) {
        struct recorded recorded;
        recorded_begin(&recorded, "name: recorded\n"
                                  "cluster: {store: {sync: interval, sync_interval: 1s}}\n"
                                  "clients: [{name: client, count: 2, keys: 4}]\n");
        recorded_put(&recorded, 0, 0, NULL, 0, 10, 20);
        for (uint32_t i = 0; i < 2; i++)
            recorded_lose(&recorded, 1, i, LOSS_UNSYNCED, late ? 60000 : 500, i == 1);
        recorded_finish(&recorded, 0, NULL, 0);
        if (late)
            assert_oracle_speaks(&recorded, ORACLE_LOST_WRITES);
        else
            assert_oracle_silent(&recorded);
        recorded_end(&recorded);
    }
}

static void a_durable_write_is_not_excused_by_a_loss_of_power(void **state) {
    (void)state;
    struct recorded recorded;
    recorded_begin(&recorded, RECORDED_PLAIN);
    struct write_request request = {.client = 0, .key = 0, .copies = 2, .durable_copies = 1};
    recorded_write(&recorded, request, NULL, 0, 10, 20, WRITE_ACKNOWLEDGED);
    for (uint32_t i = 0; i < 3; i++)
        recorded_lose(&recorded, 1, i, LOSS_UNSYNCED, 30, i == 2);
    recorded_finish(&recorded, 0, NULL, 0);
    assert_oracle_speaks(&recorded, ORACLE_LOST_WRITES);
    recorded_end(&recorded);
}

/* A plain write that may have been carried out late, and another of the same client after it,
 * through the nodes that are given. */
static void write_twice(struct recorded *recorded, uint8_t first_node, uint8_t second_node,
                        bool deletes, uint32_t *first) {
    struct write_request request = {
        .client = 0, .key = 0, .copies = 2, .owners = 3, .blind = true, .node = first_node};
    *first = recorded_write(recorded, request, NULL, 0, 10, 20, WRITE_IN_DOUBT);
    request.node = second_node;
    request.deletes = deletes;
    recorded_write(recorded, request, NULL, 0, 30, 40, WRITE_ACKNOWLEDGED);
}

static void a_doubtful_plain_write_must_not_take_the_place_of_the_next_one(void **state) {
    (void)state;
    for (uint8_t other_node = 0; other_node < 2; other_node++) {
        for (uint32_t deletes = 0; deletes < 2; deletes++) {
            struct recorded recorded;
            uint32_t first;
            recorded_begin(&recorded, RECORDED_PLAIN);
            write_twice(&recorded, 0, other_node, deletes == 1, &first);
            recorded_finish(&recorded, 0, IDS(first));
            assert_oracle_speaks(&recorded, ORACLE_WRITE_ORDER);
            recorded_end(&recorded);
        }
    }
}

/* No owner that heard of the first write took part in the second one. */
static void clocks_that_are_apart_excuse_the_order_of_doubtful_writes_of_two_nodes(void **state) {
    (void)state;
    for (uint8_t other_node = 0; other_node < 2; other_node++) {
        struct recorded recorded;
        uint32_t first;
        recorded_begin(&recorded, RECORDED_PLAIN);
        recorded_clock(&recorded, 0, 0, 1000);
        recorded_clock(&recorded, 1, 0, 0);
        write_twice(&recorded, 0, other_node, false, &first);
        recorded_finish(&recorded, 0, IDS(first));
        if (other_node == 0)
            assert_oracle_speaks(&recorded, ORACLE_WRITE_ORDER);
        else
            assert_oracle_silent(&recorded);
        recorded_end(&recorded);
    }
}

static void a_causal_write_over_the_later_one_keeps_the_earlier_one_away(void **state) {
    (void)state;
    struct recorded recorded;
    recorded_begin(&recorded, RECORDED_PLAIN);
    uint32_t late = recorded_set(&recorded, 0, 0, 10, 20);
    uint32_t second = recorded_set(&recorded, 0, 0, 30, 40);
    uint32_t causal = recorded_put(&recorded, 1, 0, IDS(second), 50, 60);
    recorded_finish(&recorded, 0, IDS(late, causal));
    assert_oracle_speaks(&recorded, ORACLE_WRITE_ORDER);
    recorded_end(&recorded);
}

/* A value is still there after a DDEL whose client had read it. */
static void delete_what_was_read(const char *scenario, bool is_blind, bool is_repeated,
                                 bool is_excused) {
    struct recorded recorded;
    recorded_begin(&recorded, scenario);
    struct write_request request = {.copies = 2, .blind = is_blind};
    uint32_t value = recorded_write(&recorded, request, NULL, 0, 10, 60, WRITE_ACKNOWLEDGED);
    if (is_repeated)
        ledger_note_repeat(recorded.history, value);
    request = (struct write_request){.client = 1, .copies = 2, .deletes = true};
    recorded_write(&recorded, request, IDS(value), 30, 40, WRITE_ACKNOWLEDGED);
    recorded_finish(&recorded, 0, IDS(value));
    if (is_excused)
        assert_oracle_silent(&recorded);
    else
        assert_oracle_speaks(&recorded, ORACLE_RESURRECTED_DELETES);
    recorded_end(&recorded);
}

static void only_a_repeat_may_bring_back_what_a_reader_has_superseded(void **state) {
    (void)state;
    delete_what_was_read(RECORDED_PLAIN, true, true, true);
    delete_what_was_read(RECORDED_PLAIN, true, false, false);
}

static void no_repeat_is_excused_in_a_strict_keyspace_or_without_blind_writes(void **state) {
    (void)state;
    delete_what_was_read(RECORDED_STRICT, true, true, false);
    delete_what_was_read(RECORDED_PLAIN, false, true, false);
}

/* The first of two writes was given up, and its node, n1, hears of it after so many milliseconds:
 * by the link that closes, or because its process ends. */
static void write_after_leaving(struct recorded *recorded, uint64_t heard, bool process_ends) {
    struct link_id link = {6}, other = {8};
    struct instant now = {heard * 1000000};
    uint32_t first;
    recorded_begin(recorded, RECORDED_PLAIN);
    write_twice(recorded, 0, 0, true, &first);
    history_note_departure(recorded->history, first, 0, link);
    history_note_link_closed(recorded->history, 0, other, (struct instant){0});
    history_note_link_closed(recorded->history, 1, link, (struct instant){0});
    history_note_node_ended(recorded->history, 1, (struct instant){0});
    if (process_ends)
        history_note_node_ended(recorded->history, 0, now);
    else if (heard != 0)
        history_note_link_closed(recorded->history, 0, link, now);
    recorded_finish(recorded, 0, IDS(first));
}

static void
a_write_may_come_at_any_time_until_its_node_hears_that_its_client_has_left(void **state) {
    (void)state;
    struct recorded recorded;
    static const uint64_t LATE[] = {0, 100000};
    for (uint32_t i = 0; i < 2; i++) {
        write_after_leaving(&recorded, LATE[i], false);
        assert_oracle_silent(&recorded);
        recorded_end(&recorded);
    }
    for (uint32_t process_ends = 0; process_ends < 2; process_ends++) {
        write_after_leaving(&recorded, 1, process_ends == 1);
        assert_oracle_speaks(&recorded, ORACLE_WRITE_ORDER);
        recorded_end(&recorded);
    }
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_doubtful_plain_write_must_not_take_the_place_of_the_next_one),
        cmocka_unit_test(clocks_that_are_apart_excuse_the_order_of_doubtful_writes_of_two_nodes),
        cmocka_unit_test(a_causal_write_over_the_later_one_keeps_the_earlier_one_away),
        cmocka_unit_test(only_a_repeat_may_bring_back_what_a_reader_has_superseded),
        cmocka_unit_test(no_repeat_is_excused_in_a_strict_keyspace_or_without_blind_writes),
        cmocka_unit_test(
            a_write_may_come_at_any_time_until_its_node_hears_that_its_client_has_left),
        cmocka_unit_test(an_acknowledged_write_that_is_gone_is_lost),
        cmocka_unit_test(a_write_that_was_superseded_through_others_is_not_lost),
        cmocka_unit_test(a_superseding_write_that_is_gone_itself_excuses_nothing),
        cmocka_unit_test(a_write_in_doubt_may_be_gone_or_there),
        cmocka_unit_test(a_concurrent_write_that_vanished_beside_another_is_lost_concurrency),
        cmocka_unit_test(siblings_of_which_one_had_seen_the_other_are_false_concurrency),
        cmocka_unit_test(what_a_delete_had_seen_must_not_come_back),
        cmocka_unit_test(a_delete_takes_away_what_it_had_seen_and_nothing_else),
        cmocka_unit_test(a_blind_write_may_supersede_what_it_met),
        cmocka_unit_test(a_blind_write_cannot_supersede_what_came_after_it),
        cmocka_unit_test(
            clocks_that_are_apart_widen_what_a_blind_write_of_another_node_may_supersede),
        cmocka_unit_test(what_a_reader_saw_of_a_blind_write_bounds_it_although_it_is_in_doubt),
        cmocka_unit_test(a_refused_write_must_never_show),
        cmocka_unit_test(a_write_under_another_key_is_a_phantom),
        cmocka_unit_test(as_many_lost_disks_as_copies_excuse_a_write_and_fewer_do_not),
        cmocka_unit_test(a_loss_of_power_long_after_the_sync_excuses_nothing),
        cmocka_unit_test(a_durable_write_is_not_excused_by_a_loss_of_power),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
