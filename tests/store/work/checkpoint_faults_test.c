/* A checkpoint is whole or not there, whatever crashes or fails while it is made or removed. */
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>

#include <cmocka.h>

#include "tests/store/support/checkpoint_host.h"
#include "tests/store/support/store_host.h"

enum { OPERATIONS_MAX = 400 };

/* What a crash left: each checkpoint that is listed is whole, and of the others no file stays. */
static void expect_all_or_nothing(uint64_t asked_at) {
    uint32_t listed = store_checkpoint_count(host.store);
    store_host_settle(&host);
    assert_int_equal(store_checkpoint_count(host.store), listed);
    size_t expected = 0;
    for (uint32_t i = 0; i < listed; i++)
        expected += store_checkpoint_at(host.store, i).tables + 1;
    assert_int_equal(checkpoint_host_count_files(), expected);
    for (uint32_t i = 0; i < listed; i++)
        checkpoint_host_expect_store(store_checkpoint_at(host.store, i).number, asked_at);
}

/* True when the checkpoint was done before the crash came. */
static bool crash_after(uint32_t operations, enum crash_outcome outcome, bool removes) {
    checkpoint_host_open(operations * 4 + (uint32_t)outcome);
    checkpoint_host_write_some(0, 250);
    uint64_t asked_at = host.last;
    uint32_t number = removes ? checkpoint_host_make() : checkpoint_host_begin();
    if (removes) {
        assert_int_equal(store_checkpoint_remove(host.store, number), STORE_OK);
        store_host_pump(&host);
    }
    bool quiet = false;
    for (uint32_t i = 0; i < operations && !quiet; i++)
        quiet = !store_host_step(&host);
    bool complete = store_checkpoint_state(host.store, number) == CHECKPOINT_COMPLETE;
    uint64_t durable = store_durable(host.store);
    store_host_crash(&host, outcome);
    assert_true(store_host_start(&host));
    store_host_check_recovered(&host, outcome);
    store_host_check(&host);
    if (complete && !removes)
        assert_int_equal(store_checkpoint_count(host.store), 1);
    expect_all_or_nothing(asked_at < durable ? asked_at : durable);
    checkpoint_host_close();
    return quiet;
}

static void a_crash_leaves_a_whole_checkpoint_or_none(void **state) {
    (void)state;
    for (uint32_t outcome = CRASH_LOSES; outcome <= CRASH_KILLS; outcome++) {
        for (uint32_t operations = 0; operations < OPERATIONS_MAX; operations++) {
            if (crash_after(operations, (enum crash_outcome)outcome, false))
                break;
        }
    }
}

/* The store is at rest but for its checkpoint. False when there is no such outcome. */
static bool crash_with(uint32_t operations, uint32_t outcome, bool *quiet) {
    checkpoint_host_open(1);
    checkpoint_host_write_some(0, 60);
    store_host_settle(&host);
    uint64_t asked_at = host.last;
    (void)checkpoint_host_begin();
    *quiet = false;
    for (uint32_t i = 0; i < operations && !*quiet; i++)
        *quiet = !store_host_step(&host);
    store_host_kill(&host);
    struct crash_unsynced unsynced = manual_disk_unsynced(&disk);
    bool is_one = outcome < crash_plan_count(&unsynced);
    if (is_one) {
        manual_disk_crash_by(&disk, crash_plan_numbered(&unsynced, outcome));
        host.acknowledged_written = host.acknowledged_durable;
        assert_true(store_host_start(&host));
        store_host_check_recovered(&host, CRASH_LOSES);
        expect_all_or_nothing(asked_at);
    }
    checkpoint_host_close();
    return is_one;
}

static void whatever_lasts_of_a_checkpoint_it_is_whole_or_none(void **state) {
    (void)state;
    bool quiet = false;
    for (uint32_t operations = 1; operations < OPERATIONS_MAX && !quiet; operations++) {
        for (uint32_t outcome = 0; crash_with(operations, outcome, &quiet); outcome++) {
        }
    }
    assert_true(quiet);
}

static void a_crash_while_one_is_removed_leaves_it_whole_or_gone(void **state) {
    (void)state;
    for (uint32_t outcome = CRASH_LOSES; outcome <= CRASH_KILLS; outcome++) {
        for (uint32_t operations = 0; operations < OPERATIONS_MAX; operations++) {
            if (crash_after(operations, (enum crash_outcome)outcome, true))
                break;
        }
    }
}

/* The checkpoint is never listed meanwhile: what is being removed may not be whole. */
static void settle_unlisted(uint32_t number) {
    uint32_t steps = 0;
    do {
        assert_int_not_equal(store_checkpoint_state(host.store, number), CHECKPOINT_COMPLETE);
        assert_true(++steps < 10000);
    } while (store_host_step(&host));
}

/* The store's own files are all flushed and quiet: only the checkpoint meets the error. */
static bool fail_at(uint32_t operation, bool removes) {
    checkpoint_host_open(operation);
    checkpoint_host_write_some(0, 250);
    store_host_settle(&host);
    uint32_t number = 0;
    if (removes)
        number = checkpoint_host_make();
    else
        (void)checkpoint_host_make();
    disk.fail_writes = true;
    disk.fail_status = operation % 2 == 0 ? DISK_ERROR : DISK_FULL;
    disk.eligible = 0;
    disk.fail_at = operation;
    if (removes)
        assert_int_equal(store_checkpoint_remove(host.store, number), STORE_OK);
    else
        assert_int_equal(store_checkpoint(host.store, &number), STORE_OK);
    store_host_pump(&host);
    settle_unlisted(removes ? number : 0);
    bool failed = disk.eligible >= operation;
    disk.fail_at = 0;
    assert_int_equal(store_phase(host.store), STORE_PHASE_SERVING);
    struct store_figures figures;
    store_figures(host.store, &figures);
    assert_int_equal(figures.checkpoint_failures, failed ? 1 : 0);
    assert_int_equal(store_checkpoint_state(host.store, number),
                     removes || failed ? CHECKPOINT_ABSENT : CHECKPOINT_COMPLETE);
    expect_all_or_nothing(host.last);
    store_host_check(&host);
    checkpoint_host_close();
    return failed;
}

static void a_disk_error_ends_the_checkpoint_and_not_the_store(void **state) {
    (void)state;
    uint32_t operation = 1;
    while (fail_at(operation, false))
        operation++;
    assert_true(operation > 5);
}

static void a_removal_outlives_a_disk_error(void **state) {
    (void)state;
    uint32_t operation = 1;
    while (fail_at(operation, true))
        operation++;
    assert_true(operation > 2);
}

/* Every rename fails, or every sync of the directory does: what is listed afterwards, and after a
 * crash, is whole. */
static void a_removal_that_never_succeeds_is_left_to_the_next_start(void **state) {
    (void)state;
    for (uint32_t operation = 1; operation <= 2; operation++) {
        for (uint32_t outcome = CRASH_LOSES; outcome <= CRASH_KILLS; outcome++) {
            checkpoint_host_open(operation);
            checkpoint_host_write_some(0, 250);
            store_host_settle(&host);
            uint32_t number = checkpoint_host_make();
            store_host_await_surveys(&host);
            disk.fail_writes = true;
            disk.fail_status = DISK_ERROR;
            disk.eligible = 0;
            disk.fail_at = operation;
            disk.fail_more = 1 << 20;
            assert_int_equal(store_checkpoint_remove(host.store, number), STORE_OK);
            store_host_pump(&host);
            settle_unlisted(number);
            disk.fail_at = 0;
            assert_int_equal(store_condition(host.store), STORE_CONDITION_SOUND);
            uint32_t second = checkpoint_host_make();
            assert_true(second > number);
            store_host_crash(&host, (enum crash_outcome)outcome);
            assert_true(store_host_start(&host));
            store_host_check_recovered(&host, (enum crash_outcome)outcome);
            expect_all_or_nothing(host.last);
            checkpoint_host_close();
        }
    }
}

/* The process ends right after the renaming, and the power goes soon after the next start: what the
 * disk had of the names then may be any of them. */
static void what_a_kill_left_of_a_removal_goes_only_when_it_is_certain(void **state) {
    (void)state;
    for (uint32_t seed = 0; seed < 200; seed++) {
        checkpoint_host_open(seed);
        checkpoint_host_write_some(0, 250);
        store_host_settle(&host);
        uint32_t number = checkpoint_host_make();
        assert_int_equal(store_checkpoint_remove(host.store, number), STORE_OK);
        store_host_pump(&host);
        struct file_id unnamed = {.kind = FILE_MANIFEST, .checkpoint = number};
        while (!manual_disk_has(&disk, unnamed))
            assert_true(store_host_step(&host));
        store_host_crash(&host, CRASH_KILLS);
        assert_true(store_host_start(&host));
        assert_int_equal(store_checkpoint_count(host.store), 0);
        for (uint32_t step = 0; step < seed % 20; step++)
            store_host_step(&host);
        store_host_crash(&host, CRASH_TEARS);
        assert_true(store_host_start(&host));
        store_host_check_recovered(&host, CRASH_TEARS);
        expect_all_or_nothing(host.last);
        checkpoint_host_close();
    }
}

/* TIER push */
int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_crash_leaves_a_whole_checkpoint_or_none),
        cmocka_unit_test(whatever_lasts_of_a_checkpoint_it_is_whole_or_none),
        cmocka_unit_test(a_crash_while_one_is_removed_leaves_it_whole_or_gone),
        cmocka_unit_test(a_disk_error_ends_the_checkpoint_and_not_the_store),
        cmocka_unit_test(a_removal_outlives_a_disk_error),
        cmocka_unit_test(a_removal_that_never_succeeds_is_left_to_the_next_start),
        cmocka_unit_test(what_a_kill_left_of_a_removal_goes_only_when_it_is_certain),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
