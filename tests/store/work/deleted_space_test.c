/* The space of deleted entries comes back: on an idle store, and with hardly any space to work
 * in. */
#include "tests/store/support/store_host.h"

#include "engine/store/live/live.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>

#include <cmocka.h>

enum { KEYS = 400, VALUE_BYTES = 1000, SPARE_BYTES = 48 * 1024, CRASH_EVERY = 37 };

struct manual_disk disk;
static struct store_host host;

static uint64_t table_bytes(void) {
    struct store_figures figures;
    store_figures(host.store, &figures);
    return figures.table_bytes;
}

/* Does what is due without letting the store rest. */
static void finish_work(void) {
    store_host_pump(&host);
    while (manual_disk_is_busy(&disk) || store_deadline(host.store).nanoseconds == 0)
        assert_true(store_host_step(&host));
}

/* Scattered keys, so that every run spans all of them. */
static void fill(void) {
    struct store_config config = store_host_small_config();
    config.memtable_bytes = 64 << 10;
    config.cache_bytes = 1 << 20; /* so that the filters are in memory */
    config.table_bytes = config.log_segment_bytes = 16 << 10;
    for (uint32_t level = 0; level < STORE_LEVELS; level++)
        config.compression[level] = COMPRESSION_NONE;
    manual_disk_init(&disk, 1);
    store_host_init(&host, &disk, &config);
    assert_true(store_host_start(&host));
    for (uint32_t i = 0; i < KEYS; i++) {
        assert_int_equal(store_host_write(&host, i * 7 % KEYS, VALUE_BYTES), STORE_OK);
        finish_work();
    }
}

static int tear_down(void **state) {
    (void)state;
    store_host_deinit(&host);
    manual_disk_deinit(&disk);
    return 0;
}

static void remove_every(uint32_t step) {
    for (uint32_t key = 0; key < KEYS; key += step) {
        assert_int_equal(store_host_remove(&host, key), STORE_OK);
        finish_work();
    }
}

static void an_idle_store_gives_back_what_deletes_in_its_memtable_hide(void **state) {
    (void)state;
    fill();
    store_host_settle(&host);
    remove_every(1);
    store_host_settle(&host);
    assert_in_range(table_bytes(), 0, KEYS * VALUE_BYTES / 20);
    store_host_check(&host);
}

static void a_write_every_second_does_not_keep_the_space_from_coming_back(void **state) {
    (void)state;
    fill();
    remove_every(1);
    for (uint32_t second = 0; second < 10; second++) {
        host.now = instant_after(host.now, duration_of_seconds(1));
        assert_int_equal(store_host_write(&host, 0, 10), STORE_OK);
        finish_work();
    }
    assert_in_range(table_bytes(), 0, KEYS * VALUE_BYTES / 20);
    store_host_check(&host);
}

static void a_few_deletes_rewrite_nothing(void **state) {
    (void)state;
    fill();
    store_host_settle(&host);
    uint64_t before = table_bytes();
    remove_every(KEYS / 10);
    store_host_settle(&host);
    assert_int_equal(table_bytes(), before);
}

static void leave_only_the_reserve(void) {
    struct store_figures figures;
    store_figures(host.store, &figures);
    uint64_t free_bytes = SPARE_BYTES + figures.memtable_bytes;
    disk.simulated.settings.capacity = disk.simulated.used_bytes + free_bytes;
    assert_true(store_admits_data(host.store));
    store_tell_space(host.store, free_bytes, SPARE_BYTES, &host.effects);
    assert_false(store_admits_data(host.store));
    assert_int_equal(store_condition(host.store), STORE_CONDITION_FULL);
}

/* What is left is several times the free space, so no merge of whole levels would fit. */
static void deletes_free_space_on_a_disk_that_has_room_for_few_tables(void **state) {
    (void)state;
    fill();
    leave_only_the_reserve();
    remove_every(3);
    assert_in_range(table_bytes(), 0, KEYS * VALUE_BYTES * 3 / 4);
    store_host_check(&host);
    store_tell_space(host.store, (uint64_t)KEYS * VALUE_BYTES, SPARE_BYTES, &host.effects);
    assert_true(store_admits_data(host.store));
}

static void a_crash_in_the_middle_of_a_pass_brings_no_key_back(void **state) {
    bool was_at_work = true;
    for (uint32_t steps = 1; was_at_work; steps += CRASH_EVERY) {
        if (steps > 1)
            (void)tear_down(state);
        fill();
        remove_every(3);
        leave_only_the_reserve();
        store_host_pump(&host);
        for (uint32_t i = 0; i < steps && was_at_work; i++)
            was_at_work = store_host_step(&host) && table_bytes() > KEYS * VALUE_BYTES * 3 / 4;
        disk.simulated.settings.capacity = 0;
        store_host_crash(&host, CRASH_TEARS);
        assert_true(store_host_start(&host));
        store_host_check_recovered(&host, CRASH_TEARS);
    }
}

/* They would pile up in level 0 until no compaction fits. */
static void a_pass_drops_deletions_that_hide_nothing_any_more(void **state) {
    (void)state;
    fill();
    leave_only_the_reserve();
    for (uint32_t key = 0; key < KEYS; key += 3)
        assert_int_equal(store_host_remove(&host, key), STORE_OK);
    finish_work();
    const struct version_level *level = &host.store->live->version->levels[0];
    uint64_t deletions = 0;
    for (uint32_t i = 0; i < level->count; i++)
        deletions += level->tables[i]->removed_count;
    assert_true(level->count > 0 && table_bytes() < KEYS * VALUE_BYTES * 3 / 4);
    assert_in_range(deletions, 0, KEYS / 30);
    store_host_check(&host);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_teardown(an_idle_store_gives_back_what_deletes_in_its_memtable_hide,
                                  tear_down),
        cmocka_unit_test_teardown(a_pass_drops_deletions_that_hide_nothing_any_more, tear_down),
        cmocka_unit_test_teardown(a_write_every_second_does_not_keep_the_space_from_coming_back,
                                  tear_down),
        cmocka_unit_test_teardown(a_few_deletes_rewrite_nothing, tear_down),
        cmocka_unit_test_teardown(deletes_free_space_on_a_disk_that_has_room_for_few_tables,
                                  tear_down),
        cmocka_unit_test_teardown(a_crash_in_the_middle_of_a_pass_brings_no_key_back, tear_down),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
