/* What a simulated disk keeps when a process is killed, the power goes or a sync fails. */
#include "tests/sim/support/stage_contents.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

enum { SEEDS = 300 };

static const struct file_id LOG = {.kind = FILE_LOG, .number = 1};
static const struct file_id TABLE = {.kind = FILE_TABLE, .number = 2};

static void a_killed_process_loses_nothing_that_it_wrote(void **state) {
    (void)state;
    for (uint64_t seed = 1; seed <= 20; seed++) {
        struct stage stage;
        stage_open(&stage, seed, 1, NULL);
        assert_int_equal(stage_write(&stage, 0, LOG, 0, bytes_of_text("written")), DISK_OK);
        stage_bounce(&stage, 0, CRASH_KILL);
        struct buffer read = {0};
        assert_int_equal(stage_read(&stage, 0, LOG, 0, 100, &read), DISK_OK);
        assert_int_equal(read.size, 7);
        assert_memory_equal(read.data, "written", 7);
        buffer_deinit(&read);
        stage_close(&stage);
    }
}

/* What became of each sector of an unsynced write of eight sectors over zeros. */
struct fates {
    uint32_t lost, kept, torn, shorter, whole_files_lost, whole_files_kept;
};

static void count_fates(const struct buffer *read, const uint8_t *written, size_t from, size_t size,
                        struct fates *fates) {
    uint32_t kept = 0, sectors = (uint32_t)(size / SECTOR);
    for (size_t i = 0; i < sectors; i++) {
        uint8_t found[SECTOR] = {0};
        size_t at = from + i * SECTOR;
        size_t there = read->size <= at ? 0 : read->size - at < SECTOR ? read->size - at : SECTOR;
        if (there > 0)
            memcpy(found, read->data + at, there);
        uint32_t same = 0, empty = 0;
        for (size_t j = 0; j < SECTOR; j++) {
            same += found[j] == written[i * SECTOR + j];
            empty += found[j] == 0;
        }
        assert_int_equal(same + empty, SECTOR);
        fates->kept += same == SECTOR;
        fates->lost += empty == SECTOR;
        fates->torn += same > 0 && empty > 0;
        kept += same == SECTOR;
    }
    fates->shorter += read->size < from + size;
    fates->whole_files_kept += kept == sectors;
    fates->whole_files_lost += read->size == from;
}

static void
at_a_loss_of_power_unsynced_sectors_are_lost_kept_or_torn_and_synced_ones_stay(void **state) {
    (void)state;
    struct fates fates = {0};
    static uint8_t synced[3000], unsynced[8 * SECTOR];
    stage_fill(synced, sizeof synced, 0);
    stage_fill(unsynced, sizeof unsynced, 4);
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        struct stage stage;
        stage_open(&stage, seed, 1, NULL);
        (void)stage_write(&stage, 0, LOG, 0, bytes_of(synced, 2000));
        (void)stage_write(&stage, 0, LOG, 2000, bytes_of(synced + 2000, sizeof synced - 2000));
        assert_int_equal(stage_sync(&stage, 0, LOG), DISK_OK);
        assert_int_equal(stage_sync_directory(&stage, 0), DISK_OK);
        (void)stage_write(&stage, 0, LOG, 6 * SECTOR, bytes_of(unsynced, sizeof unsynced));
        stage_bounce(&stage, 0, CRASH_POWER);
        struct buffer read = {0};
        assert_int_equal(stage_read(&stage, 0, LOG, 0, 100000, &read), DISK_OK);
        assert_true(read.size >= sizeof synced);
        assert_memory_equal(read.data, synced, sizeof synced);
        struct fates these = {0};
        count_fates(&read, unsynced, 6 * SECTOR, sizeof unsynced, &these);
        fates.lost += these.lost;
        fates.kept += these.kept;
        fates.torn += these.torn;
        fates.shorter += these.shorter;
        fates.whole_files_kept += these.whole_files_kept;
        fates.whole_files_lost += read.size == sizeof synced;
        buffer_deinit(&read);
        stage_close(&stage);
    }
    assert_in_range(fates.lost, SEEDS, 7 * SEEDS);
    assert_in_range(fates.kept, SEEDS, 7 * SEEDS);
    assert_in_range(fates.torn, SEEDS / 4, 7 * SEEDS);
    assert_in_range(fates.shorter, SEEDS / 10, SEEDS);
    assert_in_range(fates.whole_files_lost, SEEDS / 10, SEEDS / 2);
    assert_in_range(fates.whole_files_kept, SEEDS / 10, SEEDS / 2);
}

static void a_sync_covers_only_what_was_written_before_it_was_asked_for(void **state) {
    (void)state;
    uint32_t lost = 0, kept = 0;
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        struct stage stage;
        stage_open(&stage, seed, 1, NULL);
        (void)stage_write(&stage, 0, LOG, 0, bytes_of_text("AAAA"));
        (void)stage_sync_directory(&stage, 0);
        stage_forget(&stage, 0);
        effects_sync(stage_asks(&stage, 0), 1, LOG);
        effects_write(stage_asks(&stage, 0), 2, LOG, 4, bytes_of_text("BBBB"));
        stage_act(&stage, 0);
        stage_run(&stage, 2000); /* the write completes first, the sync afterwards */
        assert_int_equal(stage_count(&stage, 0, EVENT_DISK_DONE), 2);
        assert_int_equal(stage_last(&stage, 0, EVENT_DISK_DONE)->ticket, 1);
        stage_bounce(&stage, 0, CRASH_POWER);
        struct buffer read = {0};
        assert_int_equal(stage_read(&stage, 0, LOG, 0, 100, &read), DISK_OK);
        assert_memory_equal(read.data, "AAAA", 4);
        lost += read.size == 4;
        kept += read.size == 8 && memcmp(read.data + 4, "BBBB", 4) == 0;
        buffer_deinit(&read);
        stage_close(&stage);
    }
    assert_true(lost > 0);
    assert_true(kept > 0);
}

static void a_sync_that_did_not_finish_promises_nothing(void **state) {
    (void)state;
    uint32_t lost = 0, kept = 0;
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        struct stage stage;
        stage_open(&stage, seed, 1, NULL);
        (void)stage_write(&stage, 0, LOG, 0, bytes_of_text("AAAA"));
        (void)stage_sync_directory(&stage, 0);
        effects_sync(stage_asks(&stage, 0), 1, LOG);
        stage_act(&stage, 0);
        stage_run(&stage, 500);
        stage_bounce(&stage, 0, CRASH_POWER);
        struct buffer read = {0};
        assert_int_equal(stage_read(&stage, 0, LOG, 0, 100, &read), DISK_OK);
        lost += read.size == 0;
        kept += read.size == 4;
        buffer_deinit(&read);
        stage_close(&stage);
    }
    assert_true(lost > 0);
    assert_true(kept > 0);
}

static void a_rewritten_sector_survives_as_some_version_of_itself(void **state) {
    (void)state;
    uint32_t seen[4] = {0};
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        struct stage stage;
        stage_open(&stage, seed, 1, NULL);
        (void)stage_write(&stage, 0, LOG, 0, bytes_of_text("0"));
        (void)stage_sync(&stage, 0, LOG);
        (void)stage_sync_directory(&stage, 0);
        (void)stage_write(&stage, 0, LOG, 0, bytes_of_text("1"));
        (void)stage_write(&stage, 0, LOG, 0, bytes_of_text("2"));
        (void)stage_write(&stage, 0, LOG, 0, bytes_of_text("3"));
        stage_bounce(&stage, 0, CRASH_POWER);
        struct buffer read = {0};
        assert_int_equal(stage_read(&stage, 0, LOG, 0, 100, &read), DISK_OK);
        assert_int_equal(read.size, 1);
        assert_in_range(read.data[0], '0', '3');
        seen[read.data[0] - '0']++;
        buffer_deinit(&read);
        stage_close(&stage);
    }
    for (size_t i = 0; i < 4; i++)
        assert_true(seen[i] > 0);
}

static void a_name_survives_only_with_its_directory(void **state) {
    (void)state;
    uint32_t lost = 0, kept = 0, back = 0, gone = 0;
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        struct stage stage;
        stage_open(&stage, seed, 1, NULL);
        struct buffer read = {0};
        (void)stage_write(&stage, 0, TABLE, 0, bytes_of_text("old"));
        (void)stage_sync(&stage, 0, TABLE);
        (void)stage_sync_directory(&stage, 0);
        (void)stage_write(&stage, 0, LOG, 0, bytes_of_text("new"));
        (void)stage_sync(&stage, 0, LOG);
        (void)stage_remove(&stage, 0, TABLE);
        stage_bounce(&stage, 0, CRASH_POWER);
        bool log_kept = stage_read(&stage, 0, LOG, 0, 10, &read) == DISK_OK;
        if (log_kept) /* its contents were synced */
            assert_memory_equal(read.data, "new", 3);
        bool table_back = stage_read(&stage, 0, TABLE, 0, 10, &read) == DISK_OK;
        if (table_back)
            assert_memory_equal(read.data, "old", 3);
        assert_int_equal(stage_list(&stage, 0, 0), (size_t)log_kept + table_back);
        kept += log_kept;
        lost += !log_kept;
        back += table_back;
        gone += !table_back;
        buffer_deinit(&read);
        stage_close(&stage);
    }
    assert_true(lost > 0 && kept > 0 && back > 0 && gone > 0);
}

static void synced_names_and_removals_stay(void **state) {
    (void)state;
    for (uint64_t seed = 1; seed <= 50; seed++) {
        struct stage stage;
        stage_open(&stage, seed, 1, NULL);
        struct buffer read = {0};
        (void)stage_write(&stage, 0, TABLE, 0, bytes_of_text("old"));
        (void)stage_sync_directory(&stage, 0);
        (void)stage_write(&stage, 0, LOG, 0, bytes_of_text("new"));
        (void)stage_remove(&stage, 0, TABLE);
        (void)stage_sync_directory(&stage, 0);
        stage_bounce(&stage, 0, CRASH_POWER);
        assert_int_equal(stage_read(&stage, 0, LOG, 0, 10, &read), DISK_OK);
        assert_int_equal(stage_read(&stage, 0, TABLE, 0, 10, &read), DISK_NO_FILE);
        assert_int_equal(stage_list(&stage, 0, 0), 1);
        buffer_deinit(&read);
        stage_close(&stage);
    }
}

static void a_failed_sync_loses_the_writes_for_good(void **state) {
    (void)state;
    uint32_t lost = 0, kept = 0;
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        struct stage stage;
        stage_open(&stage, seed, 1, NULL);
        struct buffer before = {0}, after = {0};
        (void)stage_write(&stage, 0, LOG, 0, bytes_of_text("AAAA"));
        (void)stage_sync(&stage, 0, LOG);
        (void)stage_sync_directory(&stage, 0);
        (void)stage_write(&stage, 0, LOG, 4, bytes_of_text("BBBB"));
        world_disk(stage.world, 0)->sync_error_per_million = 1000000;
        assert_int_equal(stage_sync(&stage, 0, LOG), DISK_ERROR);
        world_disk(stage.world, 0)->sync_error_per_million = 0;
        assert_int_equal(stage_read(&stage, 0, LOG, 0, 100, &before), DISK_OK);
        assert_int_equal(before.size, 8);
        assert_memory_equal(before.data, "AAAA", 4);
        lost += memcmp(before.data + 4, "\0\0\0\0", 4) == 0;
        kept += memcmp(before.data + 4, "BBBB", 4) == 0;
        assert_int_equal(stage_sync(&stage, 0, LOG), DISK_OK);
        stage_bounce(&stage, 0, CRASH_POWER);
        assert_int_equal(stage_read(&stage, 0, LOG, 0, 100, &after), DISK_OK);
        assert_int_equal(after.size, 8);
        assert_memory_equal(after.data, before.data, 8);
        buffer_deinit(&before);
        buffer_deinit(&after);
        stage_close(&stage);
    }
    assert_true(lost > 0);
    assert_true(kept > 0);
}

static void a_write_under_way_at_a_kill_happened_wholly_in_part_or_not(void **state) {
    (void)state;
    uint32_t none = 0, part = 0, all = 0;
    static uint8_t written[8 * SECTOR];
    stage_fill(written, sizeof written, 3);
    for (uint64_t seed = 1; seed <= SEEDS; seed++) {
        struct stage stage;
        stage_open(&stage, seed, 1, NULL);
        (void)stage_write(&stage, 0, LOG, 0, bytes_of_text("x"));
        effects_write(stage_asks(&stage, 0), 7, LOG, 0, bytes_of(written, sizeof written));
        effects_write(stage_asks(&stage, 0), 8, LOG, sizeof written, bytes_of_text("second"));
        stage_act(&stage, 0);
        stage_forget(&stage, 0);
        stage_bounce(&stage, 0, CRASH_KILL);
        stage_run(&stage, 100000);
        assert_int_equal(stage_count(&stage, 0, EVENT_DISK_DONE), 0);
        struct buffer read = {0};
        assert_int_equal(stage_read(&stage, 0, LOG, 0, 100000, &read), DISK_OK);
        size_t first = read.size < sizeof written ? read.size : sizeof written;
        if (read.data[0] != 'x')
            assert_memory_equal(read.data, written, first);
        /* The second write cannot have happened without the first. */
        if (read.size > sizeof written)
            assert_memory_equal(read.data, written, sizeof written);
        none += read.size == 1;
        part += read.size > 1 && read.size < sizeof written;
        all += read.size >= sizeof written;
        buffer_deinit(&read);
        stage_close(&stage);
    }
    assert_true(none > 0 && part > 0 && all > 0);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_killed_process_loses_nothing_that_it_wrote),
        cmocka_unit_test(
            at_a_loss_of_power_unsynced_sectors_are_lost_kept_or_torn_and_synced_ones_stay),
        cmocka_unit_test(a_sync_covers_only_what_was_written_before_it_was_asked_for),
        cmocka_unit_test(a_sync_that_did_not_finish_promises_nothing),
        cmocka_unit_test(a_rewritten_sector_survives_as_some_version_of_itself),
        cmocka_unit_test(a_name_survives_only_with_its_directory),
        cmocka_unit_test(synced_names_and_removals_stay),
        cmocka_unit_test(a_failed_sync_loses_the_writes_for_good),
        cmocka_unit_test(a_write_under_way_at_a_kill_happened_wholly_in_part_or_not),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
