/* What disks have lost excuses exactly what the documents say: the writes that lay on them, the
 * reads that relied on them, and what contexts of that time take away. */
#include "harness/judge/truth/truth_reports.h"
#include "tests/harness/support/recorded_history.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#define IDS(...) (uint32_t[]){__VA_ARGS__}, sizeof((uint32_t[]){__VA_ARGS__}) / sizeof(uint32_t)

/* Three of five nodes own each key, and reads ask two of them. */
static const char OWNED[] =
    "name: recorded\n"
    "cluster: {nodes: 5, keyspace: {n: 3, r: 2, w: 2, sloppy: false, strict: true}}\n"
    "clients: [{name: client, count: 2, keys: 1}]\n";
static const uint16_t OWNERS[NODE_REPLICAS_MAX] = {1, 2, 4, NO_OWNER};

static struct instant milliseconds(uint64_t count) {
    return (struct instant){count * 1000000};
}

/* An acknowledged write, a loss, and a read that shows nothing. */
static void miss_after_loss(struct recorded *recorded, uint8_t copies, uint32_t host,
                            enum loss_kind kind) {
    recorded_begin(recorded, OWNED);
    recorded->history->owners = OWNERS;
    struct write_request request = {.copies = copies, .owners = 3};
    recorded_write(recorded, request, NULL, 0, 10, 20, WRITE_ACKNOWLEDGED);
    recorded_lose(recorded, 1, host, kind, 30, false);
    recorded_read(recorded, 1, 0, NULL, 0, 50, 60);
}

static void a_strict_read_may_miss_what_one_of_two_owners_has_lost(void **state) {
    (void)state;
    struct recorded recorded;
    miss_after_loss(&recorded, 2, 2, LOSS_SILENT);
    assert_oracle_silent(&recorded);
    recorded_end(&recorded);
}

static void a_strict_read_meets_a_write_of_which_copies_enough_are_left(void **state) {
    (void)state;
    struct recorded recorded;
    miss_after_loss(&recorded, 3, 2, LOSS_SILENT);
    assert_oracle_speaks(&recorded, ORACLE_REGULAR_READS);
    recorded_end(&recorded);
}

static void a_node_that_knows_its_disk_to_be_empty_excuses_no_strict_read(void **state) {
    (void)state;
    struct recorded recorded;
    miss_after_loss(&recorded, 2, 2, LOSS_REPLACED);
    assert_oracle_speaks(&recorded, ORACLE_REGULAR_READS);
    recorded_end(&recorded);
}

static struct span between(uint64_t from, uint64_t until) {
    return (struct span){milliseconds(from).nanoseconds, milliseconds(until).nanoseconds};
}

static uint32_t write_once(struct recorded *recorded, uint8_t durable_copies) {
    recorded_begin(recorded, OWNED);
    recorded->history->owners = OWNERS;
    struct write_request request = {
        .copies = 2, .durable_copies = durable_copies, .owners = 3, .blind = true};
    return recorded_write(recorded, request, NULL, 0, 10, 20, WRITE_ACKNOWLEDGED);
}

static void a_loss_excuses_reads_only_until_it_is_repaired(void **state) {
    (void)state;
    struct recorded recorded;
    uint32_t id = write_once(&recorded, 0);
    struct lost_copy *loss = recorded_lose(&recorded, id, 2, LOSS_UNSYNCED, 30, false);
    loss->lacked.until = milliseconds(70).nanoseconds;
    assert_false(truth_may_miss(recorded.history, id, 1, between(21, 29)));
    assert_true(truth_may_miss(recorded.history, id, 1, between(60, 80)));
    assert_false(truth_may_miss(recorded.history, id, 1, between(71, 80)));
    recorded_end(&recorded);
}

static void replicas_that_keep_a_write_beyond_its_quorum_count(void **state) {
    (void)state;
    struct recorded recorded;
    uint32_t id = write_once(&recorded, 0);
    ledger_note_arrival(recorded.history->ledger, id, 1, milliseconds(15).nanoseconds);
    ledger_note_arrival(recorded.history->ledger, id, 2, milliseconds(15).nanoseconds);
    recorded_lose(&recorded, id, 2, LOSS_UNSYNCED, 30, false);
    ledger_note_arrival(recorded.history->ledger, id, 4, milliseconds(50).nanoseconds);
    assert_true(truth_may_miss(recorded.history, id, 1, between(40, 60)));
    assert_false(truth_may_miss(recorded.history, id, 1, between(51, 60)));
    recorded_end(&recorded);
}

static void a_power_loss_excuses_no_read_of_a_write_with_dw(void **state) {
    (void)state;
    struct recorded recorded;
    uint32_t id = write_once(&recorded, 2);
    recorded_lose(&recorded, id, 4, LOSS_UNSYNCED, 30, false);
    assert_false(truth_may_miss(recorded.history, id, 1, WHOLE_RUN));
    recorded_end(&recorded);
}

static void greet(struct recorded *recorded, uint32_t from, uint32_t to, uint64_t at) {
    truth_note_floor(recorded->history, &(struct floor_seen){from, to, milliseconds(at).nanoseconds,
                                                             1, milliseconds(at).nanoseconds});
}

static void an_old_disk_excuses_reads_until_it_has_the_copy_again(void **state) {
    (void)state;
    struct recorded recorded;
    uint32_t id = write_once(&recorded, 0);
    truth_note_rollback(recorded.history, 2, false, milliseconds(30).nanoseconds);
    struct lost_copy *loss = recorded_lose(&recorded, id, 2, LOSS_REPLACED, 30, false);
    truth_note_start(recorded.history, 2, milliseconds(40).nanoseconds);
    loss->lacked.until = milliseconds(70).nanoseconds;
    assert_false(truth_may_miss(recorded.history, id, 1, between(31, 39)));
    assert_true(truth_may_miss(recorded.history, id, 1, between(60, 65)));
    assert_false(truth_may_miss(recorded.history, id, 1, between(71, 80)));
    recorded_end(&recorded);
}

static void a_known_loss_lifts_no_order_of_strict_writes(void **state) {
    (void)state;
    for (int is_known = 0; is_known <= 1; is_known++) {
        struct recorded recorded;
        uint32_t first = write_once(&recorded, 0);
        recorded_clock(&recorded, 0, 0, 60000);
        recorded_clock(&recorded, 4, 0, 0);
        recorded_lose(&recorded, first, 2, is_known ? LOSS_REPLACED : LOSS_SILENT, 30, false);
        struct write_request request = {.copies = 2, .owners = 3, .blind = true, .node = 4};
        uint32_t second = recorded_write(&recorded, request, NULL, 0, 50, 60, WRITE_ACKNOWLEDGED);
        assert_int_equal(history_came_before(recorded.history, first, second), is_known);
        recorded_end(&recorded);
    }
}

static void a_clock_step_counts_from_its_time_and_against_slower_nodes(void **state) {
    (void)state;
    struct recorded recorded;
    recorded_begin(&recorded, OWNED);
    const struct history *history = recorded.history;
    recorded_clock(&recorded, 0, 0, 0);
    recorded_clock(&recorded, 1, 0, 0);
    recorded_clock(&recorded, 1, 100, 5000);
    uint64_t rounding = milliseconds(2).nanoseconds, stepped = milliseconds(200).nanoseconds;
    assert_int_equal(truth_clock_skew(history, between(10, 90)), rounding);
    assert_int_equal(truth_clock_lead(history, stepped, 1, between(300, 400)), rounding);
    assert_int_equal(truth_clock_lead(history, stepped, 0, between(300, 400)),
                     milliseconds(5002).nanoseconds);
    recorded_end(&recorded);
}

/* --- what a lost write had taken the place of ------------------------------------------------- */

struct superseded {
    uint32_t lost_disks;        /* after the second write */
    uint64_t context_at;        /* of the third write: milliseconds; 0: it has none */
    bool blind;                 /* the second write is a SET */
    enum write_outcome outcome; /* of the second write */
};

/* #1 is synced long before #2 takes its place. Disks lose #2, so #1 is there again; then comes #3,
 * whose writer has seen neither, and in the end only #3 is there. */
static void supersede_and_lose(struct recorded *recorded, const struct superseded *told) {
    recorded_begin(recorded, RECORDED_PLAIN);
    uint32_t first = recorded_put(recorded, 0, 0, NULL, 0, 10, 20);
    struct write_request second = {.copies = 2, .blind = told->blind};
    recorded_write(recorded, second, &first, told->blind ? 0 : 1, 9000, 9010, told->outcome);
    for (uint32_t i = 0; i < told->lost_disks; i++)
        recorded_lose(recorded, first + 1, i, LOSS_UNSYNCED, 9100, i + 1 == told->lost_disks);
    struct write_request third = {
        .client = 1, .copies = 2, .context_at = milliseconds(told->context_at).nanoseconds};
    uint32_t last = recorded_write(recorded, third, NULL, 0, 9200, 9210, WRITE_ACKNOWLEDGED);
    recorded_finish(recorded, 0, IDS(last));
}

/* The default interval and its sync take two seconds. Of the first five, a pause and refusals that
 * overlap take four. */
static void only_time_in_which_a_node_cannot_sync_extends_the_sync_interval(void **state) {
    (void)state;
    for (uint64_t lost_at = 5900; lost_at <= 6100; lost_at += 200) {
        struct recorded recorded;
        recorded_begin(&recorded, OWNED);
        struct history *history = recorded.history;
        history->owners = OWNERS;
        struct write_request request = {.copies = 1, .owners = 3};
        uint32_t id = recorded_write(&recorded, request, NULL, 0, 10, 20, WRITE_ACKNOWLEDGED);
        history_note_refusals(history, 2, true, milliseconds(100));
        history_note_pause(history, 2, true, milliseconds(1000));
        history_note_refusals(history, 2, false, milliseconds(2000));
        history_note_pause(history, 2, false, milliseconds(3100));
        history_note_refusals(history, 2, true, milliseconds(4000));
        history_note_refusals(history, 2, false, milliseconds(5000));
        recorded_lose(&recorded, id, 2, LOSS_UNSYNCED, lost_at, true);
        assert_int_equal(history_is_excused(history, id), lost_at < 6020);
        recorded_end(&recorded);
    }
}

static void a_context_takes_away_again_what_a_lost_write_had_taken_the_place_of(void **state) {
    (void)state;
    static const struct superseded TOLD[] = {
        {.lost_disks = 2, .context_at = 9050, .outcome = WRITE_ACKNOWLEDGED},
        {.lost_disks = 2, .context_at = 9050, .outcome = WRITE_ACKNOWLEDGED, .blind = true},
        {.lost_disks = 1, .context_at = 9050, .outcome = WRITE_IN_DOUBT},
    };
    for (size_t i = 0; i < sizeof TOLD / sizeof TOLD[0]; i++) {
        struct recorded recorded;
        supersede_and_lose(&recorded, &TOLD[i]);
        assert_oracle_silent(&recorded);
        recorded_end(&recorded);
    }
}

static void what_came_back_is_lost_when_nobody_can_have_taken_it_away_again(void **state) {
    (void)state;
    static const struct superseded TOLD[] = {
        /* The context was given before the second write, or there is none. */
        {.lost_disks = 2, .context_at = 8000, .outcome = WRITE_ACKNOWLEDGED},
        {.lost_disks = 2, .context_at = 0, .outcome = WRITE_ACKNOWLEDGED},
        /* Nothing took its place, or what did should still be there. */
        {.lost_disks = 2, .context_at = 9050, .outcome = WRITE_NOT_WRITTEN},
        {.lost_disks = 1, .context_at = 9050, .outcome = WRITE_ACKNOWLEDGED},
        {.lost_disks = 0, .context_at = 9050, .outcome = WRITE_IN_DOUBT},
    };
    for (size_t i = 0; i < sizeof TOLD / sizeof TOLD[0]; i++) {
        struct recorded recorded;
        supersede_and_lose(&recorded, &TOLD[i]);
        assert_oracle_speaks(&recorded, ORACLE_LOST_CONCURRENCY);
        recorded_end(&recorded);
    }
}

static void a_context_excuses_no_write_that_nothing_had_taken_the_place_of(void **state) {
    (void)state;
    struct recorded recorded;
    recorded_begin(&recorded, RECORDED_PLAIN);
    uint32_t first = recorded_put(&recorded, 0, 0, NULL, 0, 10, 20);
    recorded_put(&recorded, 0, 0, NULL, 0, 30, 40);
    recorded_put(&recorded, 0, 0, IDS(first), 9000, 9010);
    for (uint32_t i = 0; i < 2; i++)
        recorded_lose(&recorded, first + 2, i, LOSS_UNSYNCED, 9100, i == 1);
    struct write_request request = {
        .client = 1, .copies = 2, .context_at = milliseconds(9050).nanoseconds};
    uint32_t last = recorded_write(&recorded, request, NULL, 0, 9200, 9210, WRITE_ACKNOWLEDGED);
    recorded_finish(&recorded, 0, IDS(last));
    assert_oracle_speaks(&recorded, ORACLE_LOST_CONCURRENCY);
    recorded_end(&recorded);
}

static void an_old_floor_passes_to_empty_nodes_and_ends_with_an_intact_member(void **state) {
    (void)state;
    struct recorded recorded;
    recorded_begin(&recorded, OWNED);
    struct history *history = recorded.history;
    truth_note_wipe(history, 1, 1);
    truth_note_rollback(history, 2, false, 1);
    assert_false(truth_has_old_floor(history, 1));
    greet(&recorded, 2, 1, 10);
    greet(&recorded, 2, 0, 10);
    assert_true(truth_has_old_floor(history, 1));
    assert_false(truth_has_old_floor(history, 0));
    greet(&recorded, 0, 2, 20);
    assert_false(truth_has_old_floor(history, 2));
    recorded_end(&recorded);
}

static void a_write_below_the_floor_takes_along_only_what_it_had_seen(void **state) {
    (void)state;
    for (uint32_t seen = 0; seen <= 1; seen++) {
        struct recorded recorded;
        recorded_begin(&recorded, OWNED);
        uint32_t first = recorded_put(&recorded, 0, 0, NULL, 0, 10, 20);
        uint32_t second = recorded_put(&recorded, 1, 0, &first, seen, 30, 40);
        recorded.history->writes[second].is_below_floor = true;
        recorded_finish(&recorded, 0, NULL, 0);
        if (seen == 1)
            assert_oracle_silent(&recorded);
        else
            assert_oracle_speaks(&recorded, ORACLE_LOST_WRITES);
        recorded_end(&recorded);
    }
}

static void a_write_that_was_gone_for_a_while_is_excused_for_that_time(void **state) {
    (void)state;
    struct recorded recorded;
    uint32_t id = write_once(&recorded, 0);
    recorded_lose(&recorded, id, 1, LOSS_REPLACED, 30, false);
    recorded_lose(&recorded, id, 2, LOSS_REPLACED, 30, true);
    recorded.history->writes[id].gone.until = milliseconds(70).nanoseconds;
    assert_true(history_was_excused_since(recorded.history, id, milliseconds(60).nanoseconds));
    assert_false(history_was_excused_since(recorded.history, id, milliseconds(80).nanoseconds));
    recorded_end(&recorded);
}

static void a_backup_without_a_witness_is_no_blank_disk(void **state) {
    (void)state;
    struct recorded recorded;
    recorded_begin(&recorded, OWNED);
    recorded.history->nodes_opened = node_set_first(3);
    truth_note_restore(recorded.history, 1, 0, milliseconds(30).nanoseconds);
    truth_note_wipe(recorded.history, 2, milliseconds(40).nanoseconds);
    assert_true(node_set_equal(truth_blank(recorded.history), node_set_of(2)));
    recorded_end(&recorded);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_strict_read_may_miss_what_one_of_two_owners_has_lost),
        cmocka_unit_test(a_strict_read_meets_a_write_of_which_copies_enough_are_left),
        cmocka_unit_test(a_node_that_knows_its_disk_to_be_empty_excuses_no_strict_read),
        cmocka_unit_test(a_loss_excuses_reads_only_until_it_is_repaired),
        cmocka_unit_test(replicas_that_keep_a_write_beyond_its_quorum_count),
        cmocka_unit_test(a_power_loss_excuses_no_read_of_a_write_with_dw),
        cmocka_unit_test(an_old_disk_excuses_reads_until_it_has_the_copy_again),
        cmocka_unit_test(a_known_loss_lifts_no_order_of_strict_writes),
        cmocka_unit_test(a_clock_step_counts_from_its_time_and_against_slower_nodes),
        cmocka_unit_test(only_time_in_which_a_node_cannot_sync_extends_the_sync_interval),
        cmocka_unit_test(a_context_takes_away_again_what_a_lost_write_had_taken_the_place_of),
        cmocka_unit_test(what_came_back_is_lost_when_nobody_can_have_taken_it_away_again),
        cmocka_unit_test(a_context_excuses_no_write_that_nothing_had_taken_the_place_of),
        cmocka_unit_test(an_old_floor_passes_to_empty_nodes_and_ends_with_an_intact_member),
        cmocka_unit_test(a_write_below_the_floor_takes_along_only_what_it_had_seen),
        cmocka_unit_test(a_write_that_was_gone_for_a_while_is_excused_for_that_time),
        cmocka_unit_test(a_backup_without_a_witness_is_no_blank_disk),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
