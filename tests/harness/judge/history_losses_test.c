/* What disks have lost excuses exactly what the documents say: the writes that lay on them, the
 * reads that relied on them, and what contexts of that time take away. */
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
static const uint8_t OWNERS[NODE_REPLICAS_MAX] = {1, 2, 4, 0xff, 0xff, 0xff, 0xff, 0xff};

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
    history_note_loss(recorded->history, host, kind, milliseconds(30));
    recorded_read(recorded, 1, 0, NULL, 0, 50, 60);
}

static void a_strict_read_may_miss_what_one_of_two_owners_has_lost(void **state) {
    (void)state;
    struct recorded recorded;
    miss_after_loss(&recorded, 2, 2, LOSS_TOTAL);
    assert_oracle_silent(&recorded);
    recorded_end(&recorded);
}

static void the_disk_of_a_node_that_does_not_own_the_key_excuses_no_strict_read(void **state) {
    (void)state;
    struct recorded recorded;
    miss_after_loss(&recorded, 2, 3, LOSS_TOTAL);
    assert_oracle_speaks(&recorded, ORACLE_REGULAR_READS);
    recorded_end(&recorded);
}

static void a_strict_read_meets_a_write_of_which_copies_enough_are_left(void **state) {
    (void)state;
    struct recorded recorded;
    miss_after_loss(&recorded, 3, 2, LOSS_TOTAL);
    assert_oracle_speaks(&recorded, ORACLE_REGULAR_READS);
    recorded_end(&recorded);
}

static void a_node_that_knows_its_disk_to_be_empty_excuses_no_strict_read(void **state) {
    (void)state;
    struct recorded recorded;
    miss_after_loss(&recorded, 2, 2, LOSS_KNOWN);
    assert_oracle_speaks(&recorded, ORACLE_REGULAR_READS);
    recorded_end(&recorded);
}

static void a_disk_that_deceives_excuses_reads_of_its_own_keys_only(void **state) {
    (void)state;
    for (uint32_t host = 0; host < 5; host++) {
        bool owns = host == 1 || host == 2 || host == 4;
        struct recorded recorded;
        recorded_begin(&recorded, OWNED);
        recorded.history->owners = OWNERS;
        recorded.history->deceiving_disks = (uint64_t)1 << host;
        struct write_request request = {.copies = 2, .owners = 3};
        recorded_write(&recorded, request, NULL, 0, 10, 20, WRITE_ACKNOWLEDGED);
        recorded_read(&recorded, 1, 0, NULL, 0, 50, 60);
        if (owns)
            assert_oracle_silent(&recorded);
        else
            assert_oracle_speaks(&recorded, ORACLE_REGULAR_READS);
        recorded_end(&recorded);
    }
}

/* Whatever disks had lost before cannot have had it. */
static void only_what_is_lost_after_a_write_began_excuses_it(void **state) {
    (void)state;
    static const enum loss_kind KINDS[] = {LOSS_UNSYNCED, LOSS_KNOWN, LOSS_TOTAL};
    for (uint64_t at = 5; at <= 45; at += 10) {
        for (size_t i = 0; i < sizeof KINDS / sizeof *KINDS; i++) {
            struct recorded recorded;
            recorded_begin(&recorded, RECORDED_PLAIN);
            for (uint32_t host = 0; host < 3; host++)
                history_note_loss(recorded.history, host, KINDS[i], milliseconds(at));
            struct write_request request = {.copies = 2};
            recorded_write(&recorded, request, NULL, 0, 20, 40, WRITE_ACKNOWLEDGED);
            recorded_finish(&recorded, 0, NULL, 0);
            if (at < 20)
                assert_oracle_speaks(&recorded, ORACLE_LOST_WRITES);
            else
                assert_oracle_silent(&recorded);
            recorded_end(&recorded);
        }
    }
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
        history_note_loss(recorded->history, i, LOSS_UNSYNCED, milliseconds(9100));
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
        history_note_loss(history, 2, LOSS_UNSYNCED, milliseconds(lost_at));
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
        history_note_loss(recorded.history, i, LOSS_UNSYNCED, milliseconds(9100));
    struct write_request request = {
        .client = 1, .copies = 2, .context_at = milliseconds(9050).nanoseconds};
    uint32_t last = recorded_write(&recorded, request, NULL, 0, 9200, 9210, WRITE_ACKNOWLEDGED);
    recorded_finish(&recorded, 0, IDS(last));
    assert_oracle_speaks(&recorded, ORACLE_LOST_CONCURRENCY);
    recorded_end(&recorded);
}

static void only_an_unnoticed_loss_leaves_nodes_that_lost_data_with_an_old_floor(void **state) {
    (void)state;
    struct recorded recorded;
    recorded_begin(&recorded, OWNED);
    struct history *history = recorded.history;
    history_note_loss(history, 0, LOSS_UNSYNCED, milliseconds(10));
    history_note_loss(history, 1, LOSS_KNOWN, milliseconds(10));
    history_note_loss(history, 2, LOSS_KNOWN, milliseconds(10));
    assert_false(history_may_lack_floor(history, 2));
    history_note_unaware(history, 2);
    assert_true(history_may_lack_floor(history, 2));
    assert_true(history_may_lack_floor(history, 1));
    assert_false(history_may_lack_floor(history, 0));
    recorded_end(&recorded);
}

static void a_write_below_the_floor_takes_along_only_what_it_had_seen(void **state) {
    (void)state;
    for (uint32_t seen = 0; seen <= 1; seen++) {
        struct recorded recorded;
        recorded_begin(&recorded, OWNED);
        uint32_t first = recorded_put(&recorded, 0, 0, NULL, 0, 10, 20);
        uint32_t second = recorded_put(&recorded, 1, 0, &first, seen, 30, 40);
        history_note_below_floor(recorded.history, second);
        recorded_finish(&recorded, 0, NULL, 0);
        if (seen == 1)
            assert_oracle_silent(&recorded);
        else
            assert_oracle_speaks(&recorded, ORACLE_LOST_WRITES);
        recorded_end(&recorded);
    }
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_strict_read_may_miss_what_one_of_two_owners_has_lost),
        cmocka_unit_test(the_disk_of_a_node_that_does_not_own_the_key_excuses_no_strict_read),
        cmocka_unit_test(a_strict_read_meets_a_write_of_which_copies_enough_are_left),
        cmocka_unit_test(a_node_that_knows_its_disk_to_be_empty_excuses_no_strict_read),
        cmocka_unit_test(a_disk_that_deceives_excuses_reads_of_its_own_keys_only),
        cmocka_unit_test(only_what_is_lost_after_a_write_began_excuses_it),
        cmocka_unit_test(only_time_in_which_a_node_cannot_sync_extends_the_sync_interval),
        cmocka_unit_test(a_context_takes_away_again_what_a_lost_write_had_taken_the_place_of),
        cmocka_unit_test(what_came_back_is_lost_when_nobody_can_have_taken_it_away_again),
        cmocka_unit_test(a_context_excuses_no_write_that_nothing_had_taken_the_place_of),
        cmocka_unit_test(only_an_unnoticed_loss_leaves_nodes_that_lost_data_with_an_old_floor),
        cmocka_unit_test(a_write_below_the_floor_takes_along_only_what_it_had_seen),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
