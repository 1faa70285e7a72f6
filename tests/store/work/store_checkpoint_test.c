/* Checkpoints are whole stores beside a store that goes on. */
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>

#include <cmocka.h>

#include "tests/store/support/checkpoint_host.h"
#include "tests/store/support/store_host.h"

static void a_checkpoint_holds_what_was_written_before(void **state) {
    (void)state;
    checkpoint_host_open(1);
    checkpoint_host_write_some(0, 300);
    uint64_t asked_at = host.last;
    uint32_t number = checkpoint_host_begin();
    checkpoint_host_write_some(300, 900);
    store_host_settle(&host);
    assert_int_equal(store_checkpoint_state(host.store, number), CHECKPOINT_COMPLETE);
    assert_int_equal(store_checkpoint_count(host.store), 1);
    assert_true(store_checkpoint_at(host.store, 0).sequence >= asked_at);
    store_host_check(&host);
    checkpoint_host_expect_store(number, asked_at);
    checkpoint_host_close();
}

static void a_checkpoint_outlives_the_tables_that_it_shares(void **state) {
    (void)state;
    checkpoint_host_open(2);
    checkpoint_host_write_some(0, 300);
    uint64_t asked_at = host.last;
    uint32_t number = checkpoint_host_make();
    struct store_checkpoint before = store_checkpoint_at(host.store, 0);
    for (uint32_t round = 0; round < 20; round++)
        checkpoint_host_write_some(0, KEYS);
    store_host_settle(&host);
    checkpoint_host_expect_store(number, asked_at);
    store_host_kill(&host);
    assert_true(store_host_start(&host));
    store_host_settle(&host);
    assert_int_equal(store_checkpoint_count(host.store), 1);
    assert_int_equal(store_checkpoint_at(host.store, 0).tables, before.tables);
    assert_int_equal(store_checkpoint_at(host.store, 0).bytes, before.bytes);
    checkpoint_host_expect_store(number, asked_at);
    checkpoint_host_close();
}

/* The links wait while the store goes on to other tables: they are those of the manifest
 * nevertheless. */
static void a_checkpoint_is_of_the_tables_that_there_were_when_it_was_begun(void **state) {
    (void)state;
    for (uint64_t seed = 10; seed < 16; seed++) {
        checkpoint_host_open(seed);
        checkpoint_host_write_some(0, 300);
        uint64_t asked_at = host.last;
        uint32_t number = checkpoint_host_begin();
        while (manual_disk_waiting(&disk, EFFECT_LINK) == 0)
            assert_true(store_host_step(&host));
        disk.held = 1 << EFFECT_LINK;
        for (uint32_t round = 0; round < 6; round++)
            checkpoint_host_write_some(0, KEYS);
        disk.held = 0;
        store_host_settle(&host);
        assert_int_equal(store_checkpoint_state(host.store, number), CHECKPOINT_COMPLETE);
        checkpoint_host_expect_store(number, asked_at);
        checkpoint_host_close();
    }
}

static void an_empty_store_can_be_checkpointed(void **state) {
    (void)state;
    checkpoint_host_open(3);
    uint32_t number = checkpoint_host_make();
    assert_int_equal(store_checkpoint_at(host.store, 0).tables, 0);
    checkpoint_host_expect_store(number, 0);
    checkpoint_host_close();
}

static void a_second_one_waits_for_the_first(void **state) {
    (void)state;
    checkpoint_host_open(4);
    checkpoint_host_write_some(0, 100);
    uint32_t number = checkpoint_host_begin(), second = 0;
    assert_int_equal(store_checkpoint(host.store, &second), STORE_BUSY);
    assert_int_equal(store_checkpoint_remove(host.store, number), STORE_BUSY);
    store_host_settle(&host);
    assert_true(checkpoint_host_make() > number);
    assert_int_equal(store_checkpoint_count(host.store), 2);
    checkpoint_host_close();
}

static void a_removed_checkpoint_leaves_nothing(void **state) {
    (void)state;
    checkpoint_host_open(5);
    checkpoint_host_write_some(0, 300);
    uint32_t first = checkpoint_host_make(), second = checkpoint_host_make();
    assert_int_equal(store_checkpoint_remove(host.store, first + 100), STORE_ABSENT);
    assert_int_equal(store_checkpoint_remove(host.store, first), STORE_OK);
    store_host_pump(&host);
    store_host_settle(&host);
    assert_int_equal(store_checkpoint_state(host.store, first), CHECKPOINT_ABSENT);
    assert_int_equal(store_checkpoint_count(host.store), 1);
    checkpoint_host_expect_store(second, host.last);
    assert_int_equal(store_checkpoint_remove(host.store, second), STORE_OK);
    store_host_pump(&host);
    store_host_settle(&host);
    assert_int_equal(checkpoint_host_count_files(), 0);
    checkpoint_host_close();
}

static void a_rollback_is_told_until_it_is_accepted(void **state) {
    (void)state;
    checkpoint_host_open(6);
    checkpoint_host_write_some(0, 300);
    uint32_t number = checkpoint_host_make();
    manual_disk_restore(&other_disk, &disk, number);
    store_host_init(&other, &other_disk, &host.config);
    store_host_copy_model(&other, &host);
    for (uint32_t life = 0; life < 3; life++) {
        assert_true(store_host_start(&other));
        assert_true(store_was_rolled_back(other.store));
        assert_true(store_host_close(&other));
        store_host_crash(&other, CRASH_KILLS);
    }
    assert_true(store_host_start(&other));
    store_accept_rollback(other.store);
    assert_true(store_host_close(&other));
    store_host_crash(&other, CRASH_KILLS);
    assert_true(store_host_start(&other));
    assert_false(store_was_rolled_back(other.store));
    store_host_deinit(&other);
    checkpoint_host_close();
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_checkpoint_holds_what_was_written_before),
        cmocka_unit_test(a_checkpoint_outlives_the_tables_that_it_shares),
        cmocka_unit_test(a_checkpoint_is_of_the_tables_that_there_were_when_it_was_begun),
        cmocka_unit_test(an_empty_store_can_be_checkpointed),
        cmocka_unit_test(a_second_one_waits_for_the_first),
        cmocka_unit_test(a_removed_checkpoint_leaves_nothing),
        cmocka_unit_test(a_rollback_is_told_until_it_is_accepted),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
