/* The row cache, windows of values and a held log save disk operations, and change no answer. */
#include "tests/store/support/store_host.h"

#include "engine/store/store_turns.h"

#include <setjmp.h>
#include <stdarg.h>

#include <cmocka.h>

enum { KEYS = STORE_HOST_KEYS, SMALL = 200, LARGE = 1000 };

struct manual_disk disk;
static struct store_host host;

static uint32_t no_tally(uint32_t key) {
    (void)key;
    return STORE_HOST_NO_TALLY;
}

static int set_up(void **state) {
    (void)state;
    struct store_config config = store_host_small_config();
    config.memtable_bytes = config.table_bytes = config.log_segment_bytes = 256 << 10;
    config.block_bytes = 4096;
    config.cache_bytes = 16 << 20;
    config.salvages = true;
    manual_disk_init(&disk, 1);
    store_host_init(&host, &disk, &config);
    host.tally_of = no_tally;
    host.inline_bytes = 512;
    host.row_percent = 75;
    return !store_host_start(&host);
}

static int tear_down(void **state) {
    (void)state;
    store_host_deinit(&host);
    manual_disk_deinit(&disk);
    return 0;
}

static struct store_figures figures(void) {
    struct store_figures all;
    store_figures(host.store, &all);
    return all;
}

static void apply(struct store_host_write write) {
    write.is_noise = true;
    assert_int_equal(store_host_apply(&host, write), STORE_OK);
    store_host_pump(&host);
    store_host_settle(&host);
}

static void write_all(uint32_t size) {
    for (uint32_t i = 0; i < KEYS; i++)
        apply((struct store_host_write){.key = i * 97 % KEYS, .size = size});
}

static void write_all_to_tables(uint32_t size) {
    write_all(size);
    assert_true(store_host_close(&host) && store_host_start(&host));
    store_host_settle(&host);
}

static void get_all(void) {
    store_host_check_gets(&host, NULL, host.held, 0);
    store_host_pump(&host);
}

static uint32_t count_by_scan(void) {
    struct store_cursor *cursor = store_cursor_open(host.store, &(struct store_range){0}, NULL);
    struct store_entry entry;
    uint32_t count = 0;
    while (store_host_next(&host, cursor, &entry) == STORE_OK)
        count++;
    store_cursor_close(cursor);
    return count;
}

static struct file_id largest_table(void) {
    struct file_id largest = manual_disk_last(&disk, FILE_TABLE);
    for (size_t i = 0; i < manual_disk_count(&disk, FILE_TABLE); i++) {
        struct file_id file = manual_disk_file(&disk, FILE_TABLE, i);
        largest = manual_disk_size(&disk, file) > manual_disk_size(&disk, largest) ? file : largest;
    }
    return largest;
}

static void rows_follow_writes_and_outlast_compaction(void **state) {
    (void)state;
    write_all(SMALL);
    assert_int_equal(store_row_figures(host.store).bytes, 0); /* no request has asked */
    get_all();
    for (uint32_t size = SMALL; figures().compactions < 2; size += 50)
        write_all(size);
    uint64_t before = figures().blocks_read;
    get_all();
    assert_in_range(store_row_figures(host.store).hits, KEYS - 10, KEYS);
    assert_in_range(figures().blocks_read - before, 0, 10);
    apply((struct store_host_write){.key = 1, .removed = true, .prefix = 1});
    get_all();
}

static void a_scan_finds_damage_behind_rows_and_then_reads_see_it(void **state) {
    (void)state;
    write_all_to_tables(LARGE);
    get_all();
    manual_disk_flip(&disk, largest_table(), 50000, 1);
    assert_int_equal(count_by_scan(), KEYS - 1);
    struct store_damage damage;
    assert_true(store_next_damage(host.store, 0, &damage));
    store_heal(host.store, damage.id);
    store_host_pump(&host);
    store_host_settle(&host);
    uint32_t absent = 0;
    for (uint32_t key = 0; key < KEYS; key++)
        absent += store_host_get(&host, key, &(struct bytes){0}) == STORE_ABSENT;
    assert_int_equal(absent, 1);
}

static void a_scan_reads_many_values_at_once_and_keeps_few(void **state) {
    (void)state;
    write_all_to_tables(LARGE);
    assert_int_equal(count_by_scan(), KEYS);
    assert_in_range(figures().blocks_read, 1, KEYS / 8);
    assert_in_range(figures().block_bytes, 0, KEYS * LARGE / 3);
    store_host_check(&host);
}

static void a_bad_sector_in_a_window_loses_only_its_values(void **state) {
    (void)state;
    write_all_to_tables(LARGE);
    manual_disk_spoil(&disk, largest_table(), 50000, 1);
    assert_in_range(count_by_scan(), KEYS - 5, KEYS - 1);
}

static void rows_of_large_values_leave_room_for_the_blocks_of_keys(void **state) {
    (void)state;
    enum { CACHE = 48 << 10, KEY_BYTES_MIN = 12 };
    host.config.cache_bytes = CACHE;
    host.row_percent = 100;
    write_all_to_tables(LARGE);
    for (uint32_t key = 0; key < KEYS; key++) {
        assert_int_equal(store_host_get(&host, key, &(struct bytes){0}), STORE_OK);
        store_host_pump(&host);
    }
    assert_in_range(store_row_figures(host.store).bytes, CACHE / 4, CACHE - KEYS * KEY_BYTES_MIN);
}

static void flush(void) {
    struct store_snapshot *snapshot; /* freezes the memtable */
    assert_int_equal(store_snapshot_acquire(host.store, &snapshot), STORE_OK);
    store_snapshot_release(snapshot);
    store_host_pump(&host);
    while (manual_disk_is_busy(&disk) || store_deadline(host.store).nanoseconds == 0)
        assert_true(store_host_step(&host));
    assert_int_equal(figures().frozen_count, 0);
}

/* The keys below 100 lie in the oldest of several runs. */
static void write_runs(void) {
    host.row_percent = 0;
    write_all_to_tables(LARGE);
    for (uint32_t run = 0; run < 3; run++) {
        for (uint32_t key = 100; key < 130; key++)
            apply((struct store_host_write){.key = key, .size = SMALL});
        flush();
    }
}

static void a_lookup_that_has_waited_asks_no_filter_twice(void **state) {
    (void)state;
    write_runs();
    uint64_t skips[3] = {figures().filter_skips}, blocks = figures().blocks_read;
    for (uint32_t round = 1; round <= 2; round++) {
        for (uint32_t key = 0; key < 100; key++)
            assert_int_equal(store_host_get(&host, key, &(struct bytes){0}), STORE_OK);
        skips[round] = figures().filter_skips;
    }
    assert_true(figures().blocks_read - blocks >= 100 && skips[1] - skips[0] >= 100);
    assert_int_equal(skips[1] - skips[0], skips[2] - skips[1]);
}

static void a_lookup_that_has_waited_sees_a_table_that_came_meanwhile(void **state) {
    (void)state;
    write_runs();
    struct buffer name = {0};
    struct bytes value;
    uint64_t waiter = host.next_waiter++;
    store_host_key(1, &name);
    assert_int_equal(store_get(host.store, buffer_bytes(&name), waiter, &value, &host.effects),
                     STORE_NEED_BLOCK);
    apply((struct store_host_write){.key = 1, .size = SMALL});
    flush();
    host.next_waiter = waiter;
    assert_int_equal(store_host_get(&host, 1, &value), STORE_OK);
    assert_int_equal(value.size, SMALL);
    buffer_deinit(&name);
}

static void a_held_log_is_written_once(void **state) {
    (void)state;
    apply((struct store_host_write){.key = 1, .size = SMALL});
    store_hold_log(host.store, true);
    for (uint32_t key = 0; key < 10; key++)
        apply((struct store_host_write){.key = key, .size = SMALL});
    assert_true(store_has_held_log(host.store));
    assert_int_equal(store_written(host.store), 1);
    store_hold_log(host.store, false);
    store_host_pump(&host);
    assert_false(store_has_held_log(host.store));
    assert_true(store_host_step(&host));
    assert_int_equal(store_written(host.store), 11);
    store_hold_log(host.store, true);
    apply((struct store_host_write){.key = 1, .size = 100000});
    assert_int_equal(store_written(host.store), 12);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)

int main(void) {
    const struct CMUnitTest tests[] = {
        TEST(rows_follow_writes_and_outlast_compaction),
        TEST(a_scan_finds_damage_behind_rows_and_then_reads_see_it),
        TEST(a_scan_reads_many_values_at_once_and_keeps_few),
        TEST(a_bad_sector_in_a_window_loses_only_its_values),
        TEST(rows_of_large_values_leave_room_for_the_blocks_of_keys),
        TEST(a_lookup_that_has_waited_asks_no_filter_twice),
        TEST(a_lookup_that_has_waited_sees_a_table_that_came_meanwhile),
        TEST(a_held_log_is_written_once),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
