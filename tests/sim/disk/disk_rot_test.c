/* What was stored well goes bad later: bits that flip, and sectors that cannot be read. */
#include "tests/sim/support/stage_contents.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

static const struct file_id LOG = {.kind = FILE_LOG, .number = 1};
static const struct file_id TABLE = {.kind = FILE_TABLE, .number = 2};

/* A disk of two files of eight sectors, each sector with a letter of its own. */
static uint32_t bits_between(const struct buffer *read, const uint8_t *written) {
    uint32_t bits = 0;
    for (size_t i = 0; i < read->size; i++)
        bits += (uint32_t)__builtin_popcount((unsigned)(read->data[i] ^ written[i]));
    return bits;
}

static void bits_rot_in_the_kind_of_file_that_was_named(void **state) {
    (void)state;
    static uint8_t log[SECTORS * SECTOR], table[SECTORS * SECTOR];
    stage_fill_sectors(log, 'a');
    stage_fill_sectors(table, 'A');
    for (uint64_t seed = 1; seed <= 50; seed++) {
        struct stage stage;
        struct buffer read = {0};
        stage_open(&stage, seed, 1, NULL);
        stage_put(&stage, LOG, 0, bytes_of(log, sizeof log));
        stage_put(&stage, TABLE, 0, bytes_of(table, sizeof table));
        world_rot_disk(stage.world, 0, 1u << FILE_TABLE, 3);
        world_rot_disk(stage.world, 0, 1u << FILE_MANIFEST, 3);
        assert_true(stage_holds(&stage, 0, LOG, bytes_of(log, sizeof log)));
        assert_int_equal(stage_read(&stage, 0, TABLE, 0, 100000, &read), DISK_OK);
        uint32_t bits = bits_between(&read, table);
        assert_true(bits == 3 || bits == 1); /* one may have flipped back */
        stage_bounce(&stage, 0, CRASH_POWER);
        assert_int_equal(stage_read(&stage, 0, TABLE, 0, 100000, &read), DISK_OK);
        assert_int_equal(bits_between(&read, table), bits);
        buffer_deinit(&read);
        stage_close(&stage);
    }
}

static void bits_rot_by_themselves_at_the_rate_that_was_set(void **state) {
    (void)state;
    static uint8_t log[100000];
    struct world_defaults defaults;
    stage_defaults(&defaults);
    struct stage stage;
    struct buffer read = {0};
    stage_open(&stage, 1, 1, &defaults);
    stage_put(&stage, LOG, 0, bytes_of(log, sizeof log));
    world_disk(stage.world, 0)->rot_every =
        (struct distribution){.kind = DISTRIBUTION_EXPONENTIAL, .mean = 100000000};
    (void)stage_list(&stage, 0, 0);
    stage_run(&stage, 20000000);
    assert_int_equal(stage_read(&stage, 0, LOG, 0, sizeof log, &read), DISK_OK);
    assert_in_range(bits_between(&read, log), 150, 250);
    buffer_deinit(&read);
    stage_close(&stage);
}

static void a_bit_that_rots_under_a_write_is_healed_by_the_sync(void **state) {
    (void)state;
    for (uint64_t seed = 1; seed <= 20; seed++) {
        struct stage stage;
        stage_open(&stage, seed, 1, NULL);
        stage_put(&stage, LOG, 0, bytes_of_text("old"));
        (void)stage_write(&stage, 0, LOG, 0, bytes_of_text("new"));
        world_rot_disk(stage.world, 0, 1u << FILE_LOG, 1);
        assert_true(stage_holds(&stage, 0, LOG, bytes_of_text("new")));
        assert_int_equal(stage_sync(&stage, 0, LOG), DISK_OK);
        stage_bounce(&stage, 0, CRASH_POWER);
        assert_true(stage_holds(&stage, 0, LOG, bytes_of_text("new")));
        stage_close(&stage);
    }
}

static void a_bad_sector_fails_every_read_until_it_is_written_itself(void **state) {
    (void)state;
    static const uint8_t zeros[SECTORS * SECTOR];
    for (uint64_t seed = 1; seed <= 20; seed++) {
        struct stage stage;
        struct buffer read = {0};
        stage_open(&stage, seed, 1, NULL);
        stage_put(&stage, LOG, 0, bytes_of(zeros, sizeof zeros));
        world_wear_disk(stage.world, 0, 1u << FILE_LOG);
        uint64_t bad = 0;
        while (bad < SECTORS && stage_read(&stage, 0, LOG, bad * SECTOR, SECTOR, &read) == DISK_OK)
            bad++;
        assert_true(bad < SECTORS);
        for (uint64_t other = 0; other <= SECTORS; other++) {
            if (other != bad)
                stage_put(&stage, LOG, other * SECTOR, bytes_of(zeros, SECTOR));
        }
        stage_bounce(&stage, 0, CRASH_POWER);
        assert_int_not_equal(stage_read(&stage, 0, LOG, 0, sizeof zeros, &read), DISK_OK);
        stage_put(&stage, LOG, bad * SECTOR, bytes_of(zeros, SECTOR));
        assert_int_equal(stage_read(&stage, 0, LOG, 0, sizeof zeros, &read), DISK_OK);
        buffer_deinit(&read);
        stage_close(&stage);
    }
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(bits_rot_in_the_kind_of_file_that_was_named),
        cmocka_unit_test(bits_rot_by_themselves_at_the_rate_that_was_set),
        cmocka_unit_test(a_bit_that_rots_under_a_write_is_healed_by_the_sync),
        cmocka_unit_test(a_bad_sector_fails_every_read_until_it_is_written_itself),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
