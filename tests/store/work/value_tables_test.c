/* Large values lie apart from their keys: they are written once, their garbage is collected, and
 * what is lost of them is told. The model test and the crash points cover them too. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdlib.h>

#include <cmocka.h>

#include "engine/base/hash.h"
#include "engine/store/store_pin.h"
#include "engine/store/work/work.h"
#include "tests/store/support/store_host.h"

enum {
    KEYS = 600,
    VALUE = 2000,
    LIVE = KEYS * VALUE,
    MEMTABLE = 32 << 10,
    INLINE = 500,
    RESERVE = 64 << 10,
    VICTIM = 123, /* the key whose value gets lost */
};

struct manual_disk disk;
static struct store_host host;

static const struct version_level *value_tables(void) {
    return &host.store->live->version->levels[VERSION_VALUES];
}

static uint64_t table_bytes(void) {
    return version_bytes(host.store->live->version);
}

/* Does what is due without letting the store rest. */
static void finish_work(void) {
    store_host_pump(&host);
    while (manual_disk_is_busy(&disk) || store_deadline(host.store).nanoseconds == 0)
        assert_true(store_host_step(&host));
}

static void write_key(uint32_t key) {
    struct store_host_write write = {.key = key, .size = VALUE, .is_noise = true};
    assert_int_equal(store_host_apply(&host, write), STORE_OK);
    finish_work();
}

static uint32_t no_tally(uint32_t key) {
    (void)key;
    return STORE_HOST_NO_TALLY;
}

static void fill(uint64_t inline_bytes) {
    struct store_config config = store_host_small_config();
    config.memtable_bytes = config.table_bytes = config.log_segment_bytes = MEMTABLE;
    config.cache_bytes = 4 << 20;
    config.salvages = true;
    manual_disk_init(&disk, 1);
    store_host_init(&host, &disk, &config);
    host.keys = KEYS;
    host.tally_of = no_tally;
    host.inline_bytes = inline_bytes;
    assert_true(store_host_start(&host));
    for (uint32_t key = 0; key < KEYS; key++)
        write_key(key);
}

static int tear_down(void **state) {
    (void)state;
    store_host_deinit(&host);
    manual_disk_deinit(&disk);
    return 0;
}

static void reopen(void) {
    assert_true(store_host_close(&host));
    store_host_crash(&host, CRASH_KEEPS);
    assert_true(store_host_start(&host));
    finish_work();
}

/* Spares one key. Returns the most space that the tables have taken meanwhile. */
static uint64_t overwrite(uint32_t writes) {
    uint64_t most = 0;
    for (uint32_t i = 0; i < writes; i++) {
        uint32_t key = (uint32_t)(hash_mix(i, 7) % KEYS);
        write_key(key == VICTIM ? 0 : key);
        most = table_bytes() > most ? table_bytes() : most;
    }
    return most;
}

static uint32_t manifest_version(void) {
    return record_file_version(manual_disk_bytes(&disk, manual_disk_last(&disk, FILE_MANIFEST)));
}

/* --- writing and space ------------------------------------------------------------------------ */

static void a_load_writes_each_value_into_one_table(void **state) {
    fill(0);
    assert_true(host.store->figures.table_bytes_written > (uint64_t)2 * LIVE);
    (void)tear_down(state);
    fill(INLINE);
    assert_in_range(host.store->figures.table_bytes_written, LIVE * 9 / 10, LIVE * 12 / 10);
    store_host_check(&host);
}

static void overwrites_take_at_most_twice_the_space_and_little_more_at_rest(void **state) {
    (void)state;
    fill(INLINE);
    assert_in_range(overwrite(4 * KEYS), LIVE, 2 * LIVE);
    assert_in_range(host.store->figures.table_bytes_written, 5 * LIVE, 2 * 5 * LIVE);
    store_host_settle(&host);
    assert_in_range(table_bytes(), LIVE, LIVE * 13 / 10);
    assert_in_range(value_tables()->count, 1, 3 * LIVE / MEMTABLE);
    store_host_check(&host);
}

static void a_start_counts_the_same_garbage(void **state) {
    (void)state;
    fill(INLINE);
    (void)overwrite(KEYS);
    assert_true(store_host_close(&host));
    uint64_t garbage = value_gc_garbage(host.store->live->version);
    assert_true(garbage > 0);
    store_host_crash(&host, CRASH_KEEPS);
    assert_true(store_host_start(&host));
    assert_int_equal(value_gc_garbage(host.store->live->version), garbage);
}

static void deletes_free_space_on_a_disk_that_has_room_for_few_tables(void **state) {
    (void)state;
    fill(INLINE);
    uint64_t free_bytes = RESERVE + MEMTABLE;
    disk.simulated.settings.capacity = disk.simulated.used_bytes + free_bytes;
    store_tell_space(host.store, RESERVE, RESERVE, &host.effects);
    assert_false(store_admits_data(host.store));
    for (uint32_t key = 0; key < KEYS; key += 3) {
        assert_int_equal(store_host_remove(&host, key), STORE_OK);
        store_note_deleted(host.store, VALUE);
        finish_work();
    }
    assert_in_range(table_bytes(), 0, LIVE * 3 / 4);
    store_host_check(&host);
}

static void a_snapshot_reads_values_that_have_moved_since(void **state) {
    (void)state;
    static uint32_t held[STORE_HOST_KEYS];
    struct store_snapshot *snapshot;
    fill(INLINE);
    assert_int_equal(store_snapshot_acquire(host.store, &snapshot), STORE_OK);
    memcpy(held, host.held, sizeof held);
    uint64_t oldest = value_tables()->tables[0]->number;
    (void)overwrite(2 * KEYS);
    assert_true(value_tables()->tables[0]->number > oldest);
    store_host_check_gets(&host, snapshot, held, 0);
    store_snapshot_release(snapshot);
}

/* --- formats ---------------------------------------------------------------------------------- */

static void only_a_store_with_value_tables_has_the_later_formats(void **state) {
    (void)state;
    fill(VALUE);
    assert_int_equal(value_tables()->count, 0);
    assert_int_equal(manifest_version(), MANIFEST_FORMAT_PLAIN);
    assert_int_equal(
        table_properties(host.store->live->version->runs[0].tables[0]->table)->format_version, 1);
    store_separate_values(host.store, INLINE);
    (void)overwrite(KEYS / 10);
    assert_int_equal(manifest_version(), MANIFEST_FORMAT_VERSION);
    host.inline_bytes = 0;
    reopen();
    assert_int_equal(manifest_version(), MANIFEST_FORMAT_VERSION);
    store_host_check(&host);
}

static void compaction_moves_the_values_of_an_older_directory_out_of_the_tree(void **state) {
    (void)state;
    fill(0);
    host.inline_bytes = INLINE;
    reopen();
    (void)overwrite(KEYS);
    store_host_settle(&host);
    assert_in_range(table_bytes() - value_tables()->bytes, 1, LIVE / 10);
    store_host_check(&host);
}

/* --- reading ---------------------------------------------------------------------------------- */

static void a_scan_asks_for_many_values_at_once(void **state) {
    (void)state;
    fill(INLINE);
    reopen();
    disk.in_order = true;
    struct store_cursor *cursor = store_cursor_open(host.store, &(struct store_range){0}, NULL);
    struct store_entry entry;
    enum store_status status;
    uint32_t waits = 0, entries = 0;
    while ((status = store_cursor_next(cursor, 1, &entry, &host.effects)) != STORE_ABSENT) {
        entries += status == STORE_OK;
        waits += status == STORE_NEED_BLOCK;
        manual_disk_take(&disk, &host.effects);
        finish_work();
    }
    store_cursor_close(cursor);
    assert_int_equal(entries, KEYS);
    assert_in_range(waits, 1, KEYS / 3);
}

/* --- damage ----------------------------------------------------------------------------------- */

/* Flips a bit of VICTIM's value, which nothing in memory holds. */
static struct file_id break_value(void) {
    struct bytes value;
    uint8_t head[32];
    assert_int_equal(store_host_get(&host, VICTIM, &value), STORE_OK);
    memcpy(head, value.data, sizeof head);
    reopen();
    for (uint32_t i = 0; i < value_tables()->count; i++) {
        struct file_id file = table_file_id(value_tables()->tables[i]);
        struct bytes all = manual_disk_bytes(&disk, file);
        const uint8_t *found = memmem(all.data, all.size, head, sizeof head);
        if (found == NULL)
            continue;
        manual_disk_flip(&disk, file, (size_t)(found - all.data), 1);
        manual_disk_sync(&disk, file);
        return file;
    }
    fail_msg("no value table has the value");
    abort();
}

static void expect_only_victim_lost(void) {
    struct store_damage damage, other;
    struct buffer key = {0};
    struct bytes value;
    store_host_key(VICTIM, &key);
    assert_true(store_next_damage(host.store, 0, &damage));
    assert_false(store_next_damage(host.store, damage.id, &other));
    assert_true(bytes_equal(damage.from, buffer_bytes(&key)) &&
                bytes_equal(damage.from, damage.to));
    buffer_deinit(&key);
    assert_int_equal(store_host_get(&host, VICTIM, &value), STORE_CORRUPT);
    store_heal(host.store, damage.id);
    finish_work();
    host.held[VICTIM] = 0;
    store_host_check(&host);
}

static void a_read_finds_a_damaged_value_and_quarantines_its_key_alone(void **state) {
    (void)state;
    struct bytes value;
    fill(INLINE);
    (void)break_value();
    assert_int_equal(store_host_get(&host, VICTIM, &value), STORE_CORRUPT);
    reopen();
    expect_only_victim_lost();
}

static void a_cursor_finds_it_and_goes_on_in_either_direction(void **state) {
    for (uint32_t reverse = 0; reverse < 2; reverse++) {
        if (reverse)
            (void)tear_down(state);
        fill(INLINE);
        (void)break_value();
        struct store_cursor *cursor =
            store_cursor_open(host.store, &(struct store_range){.reverse = reverse}, NULL);
        struct store_entry entry;
        uint32_t entries = 0;
        while (store_host_next(&host, cursor, &entry) == STORE_OK)
            entries++;
        store_cursor_close(cursor);
        assert_int_equal(entries, KEYS - 1);
        expect_only_victim_lost();
    }
}

static void garbage_collection_finds_it_and_goes_on(void **state) {
    (void)state;
    fill(INLINE);
    struct file_id file = break_value();
    assert_in_range(overwrite(4 * KEYS), LIVE, 2 * LIVE);
    assert_false(manual_disk_has(&disk, file));
    expect_only_victim_lost();
}

static void the_scrub_of_a_backup_finds_it(void **state) {
    (void)state;
    struct store_pin *pin;
    fill(INLINE);
    struct file_id file = break_value();
    assert_int_equal(store_pin_open(host.store, &pin), STORE_OK);
    assert_true(store_pin_is_ready(pin));
    assert_true(store_pin_scrub(pin, file, &host.effects));
    manual_disk_take(&disk, &host.effects);
    finish_work();
    store_pin_close(pin);
    expect_only_victim_lost();
}

static void break_tail(struct file_id file) {
    store_host_crash(&host, CRASH_KEEPS);
    manual_disk_flip(&disk, file, manual_disk_bytes(&disk, file).size - 100, 1);
    manual_disk_sync(&disk, file);
    assert_true(store_host_start(&host));
}

static void a_damaged_index_costs_no_value_and_its_table_is_replaced(void **state) {
    (void)state;
    fill(INLINE);
    struct file_id file = table_file_id(value_tables()->tables[3]);
    break_tail(file);
    store_host_check(&host);
    store_host_settle(&host);
    assert_false(manual_disk_has(&disk, file));
    assert_int_equal(host.store->live->quarantine.found, 0);
    store_host_check(&host);
}

static void without_the_index_only_values_that_fail_their_checksums_are_lost(void **state) {
    (void)state;
    enum { BROKEN = 5 };
    fill(INLINE);
    struct file_id file = table_file_id(value_tables()->tables[3]);
    for (size_t i = 0; i < BROKEN; i++)
        manual_disk_flip(&disk, file, (2 * i + 1) * VALUE, 1);
    break_tail(file);
    store_host_settle(&host);
    assert_false(manual_disk_has(&disk, file));
    uint32_t lost = 0;
    for (uint32_t key = 0; key < KEYS; key++) {
        struct bytes value;
        enum store_status status = store_host_get(&host, key, &value);
        lost += status == STORE_CORRUPT;
        assert_true(status == STORE_CORRUPT || store_host_is_value(&host, host.held[key], value));
    }
    assert_int_equal(lost, BROKEN);
}

static void no_key_of_a_missing_value_table_is_called_absent(void **state) {
    (void)state;
    fill(INLINE);
    struct file_id file = break_value();
    store_host_crash(&host, CRASH_KEEPS);
    manual_disk_remove(&disk, file);
    assert_true(store_host_start(&host));
    for (uint32_t key = 0; key < KEYS; key++) {
        struct bytes value;
        enum store_status status = store_host_get(&host, key, &value);
        assert_true(status == STORE_CORRUPT ||
                    (key != VICTIM && store_host_is_value(&host, host.held[key], value)));
    }
    assert_in_range(overwrite(2 * KEYS), 1, 2 * LIVE);
}

int main(void) {
#define TEST(name) cmocka_unit_test_teardown(name, tear_down)
    const struct CMUnitTest tests[] = {
        TEST(a_load_writes_each_value_into_one_table),
        TEST(overwrites_take_at_most_twice_the_space_and_little_more_at_rest),
        TEST(a_start_counts_the_same_garbage),
        TEST(deletes_free_space_on_a_disk_that_has_room_for_few_tables),
        TEST(a_snapshot_reads_values_that_have_moved_since),
        TEST(only_a_store_with_value_tables_has_the_later_formats),
        TEST(compaction_moves_the_values_of_an_older_directory_out_of_the_tree),
        TEST(a_scan_asks_for_many_values_at_once),
        TEST(a_read_finds_a_damaged_value_and_quarantines_its_key_alone),
        TEST(a_cursor_finds_it_and_goes_on_in_either_direction),
        TEST(garbage_collection_finds_it_and_goes_on),
        TEST(the_scrub_of_a_backup_finds_it),
        TEST(a_damaged_index_costs_no_value_and_its_table_is_replaced),
        TEST(without_the_index_only_values_that_fail_their_checksums_are_lost),
        TEST(no_key_of_a_missing_value_table_is_called_absent),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
