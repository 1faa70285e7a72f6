/* A store that has outgrown its cache scans and removes a group of keys at a cost that follows the
 * group. Each claim is checked at two sizes that are tenfold apart. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "engine/base/hash.h"
#include "engine/store/store_groups.h"
#include "engine/store/store_pin.h"
#include "engine/store/work/work.h"
#include "tests/support/manual_disk.h"

enum { MEMTABLE = 256 << 10, GROUPS = 16, KEYS_FEW = 10000, KEYS_MANY = 10 * KEYS_FEW };
enum { VALUE = 1000, INLINE = 512, KEY = 1 + 2 * sizeof(uint32_t), CACHE_MIN = 1 << 20 };

static struct manual_disk disk;
static struct store *store;
static struct effects effects;
static struct instant now;
static uint32_t keys;

static struct cost {
    uint64_t reads, bytes_read, bytes_written;
    size_t reads_at_once;
} cost;

static void pump(void) {
    store_pump(store, now, &effects);
    for (size_t i = 0; i < effects.count; i++) {
        const struct effect *effect = &effects.items[i];
        cost.reads += effect->kind == EFFECT_READ;
        cost.bytes_read += effect->kind == EFFECT_READ ? effect->size : 0;
        if (effect->kind == EFFECT_WRITE && effect->file.kind == FILE_TABLE)
            cost.bytes_written += effect->bytes.size;
    }
    manual_disk_take(&disk, &effects);
    effects_clear(&effects);
    size_t waiting = manual_disk_waiting(&disk, EFFECT_READ);
    cost.reads_at_once = waiting > cost.reads_at_once ? waiting : cost.reads_at_once;
}

/* Does all that is due, without letting time pass. */
static void work(void) {
    struct disk_done done;
    for (pump(); manual_disk_is_busy(&disk) || instant_reached(now, store_deadline(store));
         pump()) {
        if (manual_disk_perform(&disk, &done))
            assert_true(store_on_disk(store, &done, now, &effects));
    }
    for (uint64_t waiter; store_next_ready(store, &waiter);)
        continue;
}

static void rest(void) {
    for (uint32_t round = 0; round < 3; round++) {
        now = instant_after(now, duration_of_seconds(60));
        work();
    }
    store_check_rooms(store);
}

struct entry {
    uint8_t key[KEY];
    uint64_t value[VALUE / 8];
};

static struct entry entry_of(uint32_t number) {
    struct entry entry = {.key = {(uint8_t)('a' + number % GROUPS)}};
    uint32_t rest[2] = {(uint32_t)hash_mix(number, 1), number};
    memcpy(entry.key + 1, rest, sizeof rest);
    for (size_t i = 0; i < VALUE / 8; i++)
        entry.value[i] = hash_mix(number, i);
    return entry;
}

static void load(uint32_t count, uint64_t inline_bytes, uint32_t prefix_size) {
    struct store_config config = store_config_default();
    config.memtable_bytes = config.log_segment_bytes = config.table_bytes = MEMTABLE;
    config.cache_bytes = count * VALUE / 25 > CACHE_MIN ? count * VALUE / 25 : CACHE_MIN;
    config.tally_count = 0;
    manual_disk_init(&disk, 1);
    store = store_create(&config);
    store_separate_values(store, inline_bytes);
    store_group_keys(store, prefix_size, GROUPS);
    store_start(store, now, &effects);
    cost = (struct cost){0};
    for (keys = 0; keys < count; keys++) {
        struct entry entry = entry_of(keys);
        struct store_batch batch = {
            .count = 1,
            .entries = {{.key = bytes_of(entry.key, KEY), .value = bytes_of(entry.value, VALUE)}}};
        uint64_t sequence;
        work();
        assert_int_equal(store_write_undelayed(store, &batch, now, &sequence), STORE_OK);
    }
    rest();
}

static int end(void **state) {
    (void)state;
    store_destroy(store);
    effects_deinit(&effects);
    manual_disk_deinit(&disk);
    return 0;
}

static struct cost take_cost(void) {
    struct cost taken = cost;
    print_message("%u keys: %lu reads, %lu KB read, %lu KB written\n", keys,
                  (unsigned long)cost.reads, (unsigned long)(cost.bytes_read / 1000),
                  (unsigned long)(cost.bytes_written / 1000));
    cost = (struct cost){0};
    return taken;
}

/* Returns how many keys it has met, each with its value. */
static uint32_t scan(void) {
    struct store_cursor *cursor = store_cursor_open(store, &(struct store_range){0}, NULL);
    struct store_entry found;
    uint32_t count = 0;
    for (enum store_status status;
         (status = store_cursor_next(cursor, 1, &found, &effects)) != STORE_ABSENT;) {
        if (status == STORE_NEED_BLOCK) {
            work();
            continue;
        }
        assert_int_equal(status, STORE_OK);
        struct entry entry = entry_of(load_u32(found.key.data + KEY - sizeof(uint32_t)));
        assert_true(bytes_equal(found.value, bytes_of(entry.value, VALUE)));
        count++;
    }
    store_cursor_close(cursor);
    work();
    return count;
}

static void scrub(void) {
    struct file_entry table = {.file.number = UINT64_MAX};
    for (struct store_pin *pin; (pin = store_pin_scrub_older(store, &table, &effects)) != NULL;) {
        work();
        store_pin_close(pin);
    }
}

/* --- each of these goes on with the store that the one before has left ------------------------ */

static void a_load_writes_each_value_about_twice_and_leaves_reads_to_requests(void **state) {
    (void)state;
    struct cost taken = take_cost();
    assert_in_range(taken.bytes_written, keys * VALUE, 3 * keys * VALUE);
    assert_in_range(taken.reads, 1, keys / 3);
    assert_in_range(taken.reads_at_once, 1, 40);
    assert_in_range(store_scattered_bytes(store), 0, keys * VALUE / 14);
}

static void a_scan_needs_one_read_for_eight_values(void **state) {
    (void)state;
    assert_int_equal(scan(), keys);
    struct cost taken = take_cost();
    assert_in_range(taken.reads, 1, keys / 8);
    assert_in_range(taken.bytes_read, 1, keys * VALUE * 3 / 2);
}

static void a_scrub_of_the_tables_reads_many_blocks_at_once(void **state) {
    (void)state;
    scrub();
    struct cost taken = take_cost();
    assert_in_range(taken.reads, 1, keys / 8);
    assert_in_range(taken.bytes_read, keys * VALUE * 9 / 10, keys * VALUE * 3 / 2);
}

/* Three groups are less than the dead bytes that a store tolerates. */
static void removed_groups_free_most_of_their_space_for_fewer_written_bytes(void **state) {
    (void)state;
    uint64_t before = version_bytes(store->live->version), sequence;
    cost = (struct cost){0};
    for (const char *group = "cgk"; *group != 0; group++)
        assert_int_equal(
            store_remove_prefix(store, bytes_of(group, 1), STORE_NO_PAGE, now, &sequence),
            STORE_OK);
    rest();
    struct cost taken = take_cost();
    uint64_t freed = before - version_bytes(store->live->version);
    print_message("%lu KB freed\n", (unsigned long)(freed / 1000));
    assert_in_range(freed, 3 * before / GROUPS * 3 / 4, before);
    assert_in_range(taken.bytes_written, 1, freed);
    assert_int_equal(scan(), keys - 3 * keys / GROUPS);
}

static void a_scrub_gives_up_only_the_bad_blocks_of_a_span(void **state) {
    (void)state;
    struct table_file *const *file = store->live->version->levels[VERSION_VALUES].tables;
    while ((*file)->size < (size_t)80 * VALUE)
        file++;
    struct file_id id = table_file_id(*file);
    manual_disk_flip(&disk, id, (size_t)5 * VALUE, 1);
    manual_disk_spoil(&disk, id, (size_t)70 * VALUE, 1);
    scrub();
    /* The spoiled sector may lie in two blocks. */
    assert_in_range(version_table(store->live->version, id.number)->lost_count, 2, 3);
}

static int load_few(void **state) {
    (void)state;
    load(KEYS_FEW, INLINE, 1);
    return 0;
}

static int load_many(void **state) {
    (void)state;
    load(KEYS_MANY, INLINE, 1);
    return 0;
}

/* --- with stores of their own ----------------------------------------------------------------- */

static void groups_of_inline_values_are_freed_as_cheaply(void **state) {
    load(KEYS_MANY, 0, 1);
    removed_groups_free_most_of_their_space_for_fewer_written_bytes(state);
}

static void an_older_store_is_gathered_once_its_disk_has_room(void **state) {
    (void)state;
    load(KEYS_MANY / 2, INLINE, 0);
    store_group_keys(store, 1, GROUPS);
    store_tell_space(store, (uint64_t)8 * MEMTABLE, MEMTABLE, &effects);
    (void)take_cost();
    rest();
    assert_int_equal(take_cost().bytes_written, 0);
    assert_true(store_scattered_bytes(store) > keys * VALUE / 2);
    uint32_t checkpoint;
    assert_int_equal(store_checkpoint(store, &checkpoint), STORE_OK);
    rest();
    store_tell_space(store, (uint64_t)keys * VALUE, MEMTABLE, &effects);
    rest();
    assert_true(store_scattered_bytes(store) > keys * VALUE / 2);
    struct store_pin *pin;
    assert_int_equal(store_pin_open(store, &pin), STORE_OK);
    assert_int_equal(store_checkpoint_remove(store, checkpoint), STORE_OK);
    rest();
    assert_true(store_scattered_bytes(store) > keys * VALUE / 2);
    store_pin_close(pin);
    rest();
    assert_in_range(take_cost().bytes_written, 1, 2 * keys * VALUE);
    assert_in_range(store_scattered_bytes(store), 0, keys * VALUE / 14);
    assert_int_equal(scan(), keys);
}

/* TIER push */
int main(void) {
    const struct CMUnitTest sized[] = {
        cmocka_unit_test(a_load_writes_each_value_about_twice_and_leaves_reads_to_requests),
        cmocka_unit_test(a_scan_needs_one_read_for_eight_values),
        cmocka_unit_test(a_scrub_of_the_tables_reads_many_blocks_at_once),
        cmocka_unit_test(removed_groups_free_most_of_their_space_for_fewer_written_bytes),
        cmocka_unit_test(a_scrub_gives_up_only_the_bad_blocks_of_a_span),
    };
    const struct CMUnitTest others[] = {
        cmocka_unit_test_teardown(groups_of_inline_values_are_freed_as_cheaply, end),
        cmocka_unit_test_teardown(an_older_store_is_gathered_once_its_disk_has_room, end),
    };
    int failed = cmocka_run_group_tests(sized, load_few, end);
    failed += cmocka_run_group_tests(sized, load_many, end);
    return failed + cmocka_run_group_tests(others, NULL, NULL);
}
