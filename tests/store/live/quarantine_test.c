/* What the disk has lost: only reads of the lost keys are told, all others go on, and old values
 * never come back in the place of new ones.
 */
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>

#include <cmocka.h>

#include "engine/store/live/live.h"
#include "tests/store/support/lossy_host.h"
#include "tests/store/support/lost_block.h"

static uint32_t count_scanned(enum store_status *last) {
    struct buffer from = {0};
    struct store_entry entry;
    uint32_t seen = 0;
    while ((*last = store_host_scan(&lossy_host, (struct bytes){0}, buffer_bytes(&from), seen > 0,
                                    &entry)) == STORE_OK) {
        buffer_clear(&from);
        buffer_append(&from, entry.key);
        seen++;
    }
    buffer_deinit(&from);
    return seen;
}

static void only_keys_of_a_lost_block_are_corrupt(void **state) {
    (void)state;
    lossy_host_write_all();
    lossy_host_reopen();
    struct file_id broken = lost_block_of(7);
    struct bytes value;
    assert_int_equal(store_host_get(&lossy_host, 7, &value), STORE_CORRUPT);
    uint32_t corrupt = lossy_host_corrupt();
    assert_true(corrupt >= 1 && corrupt < 15);
    struct store_damage damage;
    assert_true(store_next_damage(lossy_host.store, 0, &damage));
    assert_int_equal(damage.kind, STORE_DAMAGE_BLOCK);
    assert_true(file_equal(damage.file, broken));
    assert_false(store_next_damage(lossy_host.store, damage.id, &damage));
    struct store_figures figures;
    store_figures(lossy_host.store, &figures);
    assert_int_equal(figures.damages, 1);
}

static void what_is_written_after_a_loss_can_be_read(void **state) {
    (void)state;
    lossy_host_write_all();
    lossy_host_reopen();
    lost_block_of(7);
    uint32_t before = lossy_host_corrupt();
    lossy_host_write(7);
    assert_int_equal(lossy_host_corrupt(), before - 1);
    lossy_host_reopen();
    assert_int_equal(lossy_host_corrupt(), before - 1);
}

/* Compaction mixes it with older entries: it stays what it is. */
static void what_is_written_after_a_loss_can_be_read_at_every_level(void **state) {
    (void)state;
    lossy_host_write_all();
    lossy_host_reopen();
    lost_block_of(7);
    uint32_t corrupt = lossy_host_corrupt();
    assert_true(corrupt > 0);
    lossy_host_write_all();
    assert_int_equal(lossy_host_corrupt(), 0);
    struct store_figures figures;
    for (uint32_t round = 0; round < 40; round++) {
        for (uint32_t key = 1; key < LOSSY_KEYS; key += 3)
            lossy_host_write(key);
        assert_int_equal(lossy_host_corrupt(), 0);
    }
    store_figures(lossy_host.store, &figures);
    assert_true(figures.compactions > 3);
    assert_int_equal(figures.damages, 1);
    lossy_host_reopen();
    assert_int_equal(lossy_host_corrupt(), 0);
}

/* A compaction writes the older values into tables that are newer than the damage. */
static void older_values_stay_in_quarantine_through_compactions(void **state) {
    (void)state;
    lossy_host_write_all();
    lossy_host_reopen();
    /* Until the newest values lie in level 0, above older ones. */
    do {
        for (uint32_t key = 0; key < LOSSY_KEYS / 3; key++)
            assert_int_equal(store_host_write(&lossy_host, key, 40), STORE_OK);
        lossy_host_reopen();
    } while (lossy_host.store->live->version->levels[0].count == 0);
    lost_block_of(14); /* not in the first block, which the start has put into the cache */
    struct bytes older;
    assert_int_equal(store_host_get(&lossy_host, 14, &older), STORE_CORRUPT);
    assert_true(older.size > 0);
    for (uint32_t round = 0; round < 100; round++) {
        for (uint32_t key = 0; key < LOSSY_KEYS; key += 3)
            lossy_host_write(key);
        assert_true(lossy_host_corrupt() > 0);
    }
    struct store_figures figures;
    store_figures(lossy_host.store, &figures);
    assert_true(figures.compactions > 3);
}

/* What was written between two losses is younger than the first, and not than the second. */
static void of_several_losses_the_last_decides(void **state) {
    (void)state;
    for (uint32_t loss = 1; loss <= 4; loss++) {
        for (uint32_t version = 0; version < 2; version++) {
            lossy_host_write_all();
            lossy_host_reopen();
        }
        assert_int_equal(lossy_host_corrupt(), 0);
        lossy_host_reopen(); /* and the cache is empty */
        lost_block_of(7);
        assert_true(lossy_host_corrupt() > 0);
        struct store_figures figures;
        store_figures(lossy_host.store, &figures);
        assert_int_equal(figures.damages, loss);
    }
}

static void a_scan_does_not_pass_over_lost_keys_unseen(void **state) {
    bool salvages = *state != NULL;
    lossy_host_write_all();
    lossy_host_reopen();
    lost_block_of(7);
    uint32_t corrupt = lossy_host_corrupt();
    enum store_status last;
    uint32_t seen = count_scanned(&last);
    if (salvages) {
        assert_int_equal(last, STORE_ABSENT);
        assert_int_equal(seen, LOSSY_KEYS - corrupt);
    } else {
        assert_int_equal(last, STORE_CORRUPT);
        assert_true(seen < LOSSY_KEYS - corrupt);
    }
}

/* Another reader has found the damage, and the manifest does not have it yet. */
static void a_scan_passes_over_lost_keys_only_once_the_damage_is_listed(void **state) {
    (void)state;
    lossy_host_write_all();
    lossy_host_reopen();
    lost_block_of(7);
    struct store *store = lossy_host.store;
    struct buffer key = {0};
    struct bytes value;
    store_host_key(7, &key);
    for (uint32_t steps = 0; store->live->quarantine.found == 0; steps++) {
        assert_true(steps < 100);
        (void)store_host_step(&lossy_host);
        assert_int_equal(store_get(store, buffer_bytes(&key), 1, &value, &lossy_host.effects),
                         STORE_NEED_BLOCK);
        manual_disk_take(&lossy_disk, &lossy_host.effects);
        effects_clear(&lossy_host.effects);
    }
    struct store_entry entry;
    struct store_damage damage;
    assert_false(store_next_damage(store, 0, &damage));
    enum store_status status =
        store_host_scan(&lossy_host, (struct bytes){0}, buffer_bytes(&key), false, &entry);
    assert_int_equal(status, STORE_OK);
    buffer_deinit(&key);
    assert_true(store_next_damage(store, 0, &damage));
}

/* How many entries a cursor meets before it ends or meets lost keys. */
static uint32_t count_walked(bool reverse, enum store_status *last) {
    const struct store_range range = {.reverse = reverse};
    struct store_cursor *cursor = store_cursor_open(lossy_host.store, &range, NULL);
    struct store_entry entry;
    uint32_t met = 0;
    do {
        *last = store_cursor_next(cursor, lossy_host.next_waiter++, &entry, &lossy_host.effects);
        met += *last == STORE_OK;
        store_host_pump(&lossy_host);
        if (*last == STORE_NEED_BLOCK)
            (void)store_host_step(&lossy_host);
    } while (*last == STORE_OK || *last == STORE_NEED_BLOCK);
    store_cursor_close(cursor);
    return met;
}

static void a_cursor_does_not_pass_over_lost_keys_unseen_either_way(void **state) {
    bool salvages = *state != NULL;
    lossy_host_write_all();
    lossy_host_reopen();
    lost_block_of(7);
    uint32_t corrupt = lossy_host_corrupt(), met = 0;
    assert_true(corrupt > 0);
    for (int reverse = 0; reverse < 2; reverse++) {
        enum store_status last;
        uint32_t walked = count_walked(reverse == 1, &last);
        assert_int_equal(last, salvages ? STORE_ABSENT : STORE_CORRUPT);
        assert_true(walked > 0);
        met += walked;
    }
    uint32_t sound = LOSSY_KEYS - corrupt;
    if (salvages)
        assert_int_equal(met, 2 * sound);
    else /* it stops a little early: where exactly the lost keys begin and end, nobody knows */
        assert_in_range(met, sound / 2, sound);
}

static void quarantine_outlives_the_process(void **state) {
    (void)state;
    lossy_host_write_all();
    lossy_host_reopen();
    lost_block_of(7);
    uint32_t corrupt = lossy_host_corrupt();
    store_host_crash(&lossy_host, CRASH_LOSES);
    assert_true(store_host_start(&lossy_host));
    struct store_damage damage;
    assert_true(store_next_damage(lossy_host.store, 0, &damage));
    /* Also when the block could be read again. */
    for (size_t i = 0; i < manual_disk_count(&lossy_disk, FILE_TABLE); i++)
        assert_true(manual_disk_size(&lossy_disk, manual_disk_file(&lossy_disk, FILE_TABLE, i)) >
                    0);
    assert_int_equal(lossy_host_corrupt(), corrupt);
}

/* The first block of every table is broken, also of those that compaction makes. */
static void compaction_goes_around_what_is_lost(void **state) {
    (void)state;
    for (uint32_t round = 0; round < 12; round++) {
        lossy_host_write_all();
        for (size_t i = 0; round % 4 == 3 && i < manual_disk_count(&lossy_disk, FILE_TABLE); i++)
            manual_disk_flip(&lossy_disk, manual_disk_file(&lossy_disk, FILE_TABLE, i), 3,
                             (uint8_t)(1u << round % 8));
        assert_int_equal(store_phase(lossy_host.store), STORE_PHASE_SERVING);
        assert_true(lossy_host.store->live->version->run_count < 12);
    }
    struct store_figures figures;
    store_figures(lossy_host.store, &figures);
    assert_true(figures.damages > 0 && figures.compactions > 3);
    (void)lossy_host_corrupt();
    /* What is written now covers everything that was lost. */
    lossy_host_heal();
    lossy_host_write_all();
    assert_int_equal(lossy_host_corrupt(), 0);
}

/* Once it has read the index of a table it reads the blocks ahead, also those that are lost and
 * that it passes over. A cache too small to keep an index makes it read that. */
static void a_compaction_does_not_end_before_what_it_reads(void **state) {
    (void)state;
    static const uint8_t ZEROS[1 << 16];
    lossy_host.config.cache_bytes = 1;
    lossy_host_write_all();
    lossy_host_reopen();
    for (uint32_t level = 0; level < VERSION_LEVELS; level++) {
        const struct version_level *tables = &lossy_host.store->live->version->levels[level];
        for (uint32_t i = 0; i < tables->count; i++)
            manual_disk_put(&lossy_disk, table_file_id(tables->tables[i]), 0,
                            bytes_slice(bytes_of(ZEROS, sizeof ZEROS), 0,
                                        table_data_end(tables->tables[i]->table)));
    }
    assert_true(lossy_host_corrupt() > 0);
    struct store_figures before, after;
    store_figures(lossy_host.store, &before);
    lossy_disk.in_order = true;
    lossy_disk.late = 1 << EFFECT_READ;
    for (uint32_t round = 0; round < 12; round++)
        lossy_host_write_all();
    store_figures(lossy_host.store, &after);
    assert_true(after.compactions > before.compactions);
    assert_int_equal(lossy_host_corrupt(), 0);
}

static void a_read_that_fails_once_loses_nothing(void **state) {
    (void)state;
    lossy_host_write_all();
    lossy_host_reopen();
    lossy_disk.fail_reads = true;
    lossy_disk.fail_status = DISK_ERROR;
    lossy_disk.fail_at = lossy_disk.eligible + 1;
    struct bytes value;
    assert_int_equal(store_host_get(&lossy_host, 7, &value), STORE_OK);
    assert_int_equal(lossy_host_corrupt(), 0);
}

static void of_too_many_damages_the_closest_become_one(void **state) {
    (void)state;
    struct effects effects = {0};
    struct table_file *file = table_file_create(77);
    enum { GROUPS = 100, DAMAGES = 3 * GROUPS };
    for (uint32_t i = 0; i < DAMAGES; i++) {
        uint8_t key[] = {(uint8_t)(1 + i % GROUPS), (uint8_t)(i / GROUPS)};
        buffer_clear(&file->smallest);
        buffer_clear(&file->largest);
        buffer_append(&file->smallest, bytes_of(key, sizeof key));
        buffer_append(&file->largest, bytes_of(key, sizeof key));
        quarantine_table(lossy_host.store, file, &effects);
    }
    store_host_pump(&lossy_host);
    lossy_host_reopen();
    const struct quarantine *quarantine = &lossy_host.store->live->quarantine;
    assert_int_equal(quarantine->damages.count, QUARANTINE_DAMAGES_MAX);
    for (uint32_t i = 0; i < DAMAGES + GROUPS; i++) {
        uint8_t key[] = {(uint8_t)(1 + i % GROUPS), (uint8_t)(i / GROUPS)};
        struct bytes name = bytes_of(key, sizeof key);
        assert_int_equal(quarantine_meets(quarantine, name, name), i < DAMAGES);
    }
    table_file_destroy(file);
    effects_deinit(&effects);
}

static char salvage[] = "salvage";

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(only_keys_of_a_lost_block_are_corrupt, lossy_host_open,
                                        lossy_host_close),
        cmocka_unit_test_setup_teardown(what_is_written_after_a_loss_can_be_read, lossy_host_open,
                                        lossy_host_close),
        cmocka_unit_test_setup_teardown(what_is_written_after_a_loss_can_be_read_at_every_level,
                                        lossy_host_open, lossy_host_close),
        cmocka_unit_test_setup_teardown(older_values_stay_in_quarantine_through_compactions,
                                        lossy_host_open, lossy_host_close),
        cmocka_unit_test_setup_teardown(of_several_losses_the_last_decides, lossy_host_open,
                                        lossy_host_close),
        cmocka_unit_test_setup_teardown(a_scan_does_not_pass_over_lost_keys_unseen, lossy_host_open,
                                        lossy_host_close),
        cmocka_unit_test_prestate_setup_teardown(a_scan_does_not_pass_over_lost_keys_unseen,
                                                 lossy_host_open, lossy_host_close, salvage),
        cmocka_unit_test_prestate_setup_teardown(
            a_scan_passes_over_lost_keys_only_once_the_damage_is_listed, lossy_host_open,
            lossy_host_close, salvage),
        cmocka_unit_test_setup_teardown(a_cursor_does_not_pass_over_lost_keys_unseen_either_way,
                                        lossy_host_open, lossy_host_close),
        cmocka_unit_test_prestate_setup_teardown(
            a_cursor_does_not_pass_over_lost_keys_unseen_either_way, lossy_host_open,
            lossy_host_close, salvage),
        cmocka_unit_test_setup_teardown(quarantine_outlives_the_process, lossy_host_open,
                                        lossy_host_close),
        cmocka_unit_test_setup_teardown(compaction_goes_around_what_is_lost, lossy_host_open,
                                        lossy_host_close),
        cmocka_unit_test_setup_teardown(a_compaction_does_not_end_before_what_it_reads,
                                        lossy_host_open, lossy_host_close),
        cmocka_unit_test_setup_teardown(a_read_that_fails_once_loses_nothing, lossy_host_open,
                                        lossy_host_close),
        cmocka_unit_test_setup_teardown(of_too_many_damages_the_closest_become_one, lossy_host_open,
                                        lossy_host_close),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
