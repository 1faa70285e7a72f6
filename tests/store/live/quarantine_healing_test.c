/* What the disk has lost stays lost until it is healed. Then it is absent or written anew, whatever
 * crashes. */
#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>

#include <cmocka.h>

#include "tests/store/support/lossy_host.h"
#include "tests/store/support/lost_block.h"

/* The lost block must not hide the values that were written in its place, nor make them count
 * twice. */
static void a_lost_block_that_can_be_read_again_stays_lost(void **state) {
    (void)state;
    lossy_host_write_all();
    lossy_host_reopen();
    struct file_id broken = lost_block_of(7);
    uint32_t corrupt = lossy_host_corrupt();
    struct store_damage damage;
    assert_true(store_next_damage(lossy_host.store, 0, &damage));
    manual_disk_flip(&lossy_disk, broken, damage.offset + 7, 4);
    assert_int_equal(lossy_host_corrupt(), corrupt);
    lossy_host_reopen();
    assert_int_equal(lossy_host_corrupt(), corrupt);
}

/* The bits are as they were once more, and the store has started with a new manifest since: what
 * peers answered for stays. */
static void a_healed_block_that_can_be_read_again_stays_absent(void **state) {
    (void)state;
    lossy_host_write_all();
    lossy_host_reopen();
    struct file_id broken = lost_block_of(7);
    uint32_t corrupt = lossy_host_corrupt();
    struct store_damage damage;
    assert_true(store_next_damage(lossy_host.store, 0, &damage));
    lossy_host_heal();
    manual_disk_flip(&lossy_disk, broken, damage.offset + 7, 4);
    for (uint32_t life = 0; life < 3; life++) {
        uint32_t absent = 0;
        for (uint32_t key = 0; key < LOSSY_KEYS; key++) {
            struct bytes value;
            absent += store_host_get(&lossy_host, key, &value) == STORE_ABSENT;
        }
        assert_int_equal(absent, corrupt);
        assert_true(lossy_host_restart());
    }
}

static void what_is_healed_is_absent_or_written_anew(void **state) {
    (void)state;
    lossy_host_write_all();
    lossy_host_reopen();
    lost_block_of(7);
    uint32_t corrupt = lossy_host_corrupt();
    lossy_host_write(7);
    struct store_damage damage;
    assert_true(store_next_damage(lossy_host.store, 0, &damage));
    store_heal(lossy_host.store, damage.id);
    store_host_pump(&lossy_host);
    store_host_settle(&lossy_host);
    for (uint32_t life = 0; life < 2; life++) {
        assert_false(store_next_damage(lossy_host.store, 0, &damage));
        uint32_t absent = 0;
        for (uint32_t key = 0; key < LOSSY_KEYS; key++) {
            struct bytes value;
            enum store_status status = store_host_get(&lossy_host, key, &value);
            absent += status == STORE_ABSENT;
            assert_true(status == STORE_ABSENT ||
                        (status == STORE_OK && lossy_host_is_right(key, value)));
        }
        assert_int_equal(absent, corrupt - 1);
        store_host_crash(&lossy_host, CRASH_LOSES);
        assert_true(store_host_start(&lossy_host));
    }
}

/* A lost block is written anew and declared healed, and then the machine crashes after so many disk
 * operations. False when there are not so many. */
static bool is_healed_up_to(uint32_t operations) {
    lossy_host.config.sync = STORE_SYNC_NEVER;
    lossy_host_write_all();
    lossy_host_reopen();
    lost_block_of(7);
    assert_true(lossy_host_corrupt() > 0);
    for (uint32_t key = 0; key < LOSSY_KEYS; key++) {
        struct bytes value;
        if (store_host_get(&lossy_host, key, &value) == STORE_CORRUPT)
            lossy_host_write(key);
    }
    struct store_damage damage = lossy_host_damage(STORE_DAMAGE_BLOCK);
    store_heal(lossy_host.store, damage.id);
    store_host_pump(&lossy_host);
    bool goes_on = true;
    for (uint32_t i = 0; i < operations && goes_on; i++)
        goes_on = store_host_step(&lossy_host);
    store_host_crash(&lossy_host, CRASH_LOSES);
    assert_true(store_host_start(&lossy_host));
    return goes_on;
}

/* Else nothing would say that the new values are missing, too. */
static void no_crash_loses_the_new_values_and_keeps_the_healing(void **state) {
    bool goes_on = true;
    for (uint32_t operations = 0; goes_on; operations++) {
        goes_on = is_healed_up_to(operations);
        uint32_t corrupt = lossy_host_corrupt();
        assert_true(goes_on || corrupt == 0);
        lossy_host_close(state);
        lossy_host_open(state);
    }
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(a_lost_block_that_can_be_read_again_stays_lost,
                                        lossy_host_open, lossy_host_close),
        cmocka_unit_test_setup_teardown(a_healed_block_that_can_be_read_again_stays_absent,
                                        lossy_host_open, lossy_host_close),
        cmocka_unit_test_setup_teardown(what_is_healed_is_absent_or_written_anew, lossy_host_open,
                                        lossy_host_close),
        cmocka_unit_test_setup_teardown(no_crash_loses_the_new_values_and_keeps_the_healing,
                                        lossy_host_open, lossy_host_close),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
