#include "tests/sim/support/stage_contents.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

static const struct file_id LOG = {.kind = FILE_LOG, .number = 1};
static const struct file_id TABLE = {.kind = FILE_TABLE, .number = 2};

static void what_was_written_is_read(void **state) {
    (void)state;
    struct stage stage;
    stage_open(&stage, 1, 1, NULL);
    struct buffer read = {0};
    assert_int_equal(stage_read(&stage, 0, LOG, 0, 10, &read), DISK_NO_FILE);
    assert_int_equal(stage_sync(&stage, 0, LOG), DISK_NO_FILE);
    assert_int_equal(stage_remove(&stage, 0, LOG), DISK_NO_FILE);
    assert_int_equal(stage_write(&stage, 0, LOG, 5000, bytes_of_text("far out")), DISK_OK);
    assert_int_equal(stage_write(&stage, 0, LOG, 0, bytes_of_text("near")), DISK_OK);
    assert_int_equal(stage_read(&stage, 0, LOG, 0, 10, &read), DISK_OK);
    assert_memory_equal(read.data, "near\0\0\0\0\0\0", 10);
    assert_int_equal(stage_read(&stage, 0, LOG, 5004, 100, &read), DISK_OK);
    assert_int_equal(read.size, 3);
    assert_memory_equal(read.data, "out", 3);
    assert_int_equal(stage_read(&stage, 0, LOG, 6000, 100, &read), DISK_OK);
    assert_int_equal(read.size, 0);
    assert_int_equal(stage_list(&stage, 0, 0), 1);
    assert_int_equal(stage_remove(&stage, 0, LOG), DISK_OK);
    assert_int_equal(stage_list(&stage, 0, 0), 0);
    buffer_deinit(&read);
    stage_close(&stage);
}

static void writes_to_one_file_keep_their_order(void **state) {
    (void)state;
    for (uint64_t seed = 1; seed <= 50; seed++) {
        struct world_defaults defaults;
        stage_defaults(&defaults);
        defaults.disk.write_latency =
            (struct distribution){.kind = DISTRIBUTION_UNIFORM, .low = 1000, .high = 10000000};
        struct stage stage;
        stage_open(&stage, seed, 1, &defaults);
        stage_forget(&stage, 0);
        for (uint64_t i = 0; i < 20; i++)
            effects_write(stage_asks(&stage, 0), i, LOG, 0,
                          bytes_of_text(i == 19 ? "last" : "nope"));
        stage_act(&stage, 0);
        stage_run(&stage, 1000000);
        assert_int_equal(stage_count(&stage, 0, EVENT_DISK_DONE), 20);
        for (size_t i = 0; i < 20; i++)
            assert_int_equal(stage.actors[0].heard[i].ticket, i);
        struct buffer read = {0};
        assert_int_equal(stage_read(&stage, 0, LOG, 0, 4, &read), DISK_OK);
        assert_memory_equal(read.data, "last", 4);
        buffer_deinit(&read);
        stage_close(&stage);
    }
}

static void a_full_disk_writes_nothing(void **state) {
    (void)state;
    struct stage stage;
    stage_open(&stage, 1, 1, NULL);
    world_disk(stage.world, 0)->capacity = 1000;
    static const uint8_t zeros[1001];
    struct buffer read = {0};
    assert_int_equal(stage_write(&stage, 0, LOG, 0, bytes_of(zeros, 1001)), DISK_FULL);
    assert_int_equal(stage_list(&stage, 0, 0), 0);
    assert_int_equal(stage_write(&stage, 0, LOG, 0, bytes_of(zeros, 600)), DISK_OK);
    assert_int_equal(stage_write(&stage, 0, TABLE, 0, bytes_of(zeros, 401)), DISK_FULL);
    assert_int_equal(stage_write(&stage, 0, LOG, 100, bytes_of_text("overwriting needs no room")),
                     DISK_OK);
    assert_int_equal(stage_write(&stage, 0, TABLE, 0, bytes_of(zeros, 400)), DISK_OK);
    assert_int_equal(stage_remove(&stage, 0, LOG), DISK_OK);
    assert_int_equal(stage_write(&stage, 0, LOG, 0, bytes_of(zeros, 600)), DISK_OK);
    buffer_deinit(&read);
    stage_close(&stage);
}

static void read_and_write_errors_are_reported(void **state) {
    (void)state;
    struct stage stage;
    stage_open(&stage, 1, 1, NULL);
    struct buffer read = {0};
    (void)stage_write(&stage, 0, LOG, 0, bytes_of_text("fine"));
    world_disk(stage.world, 0)->read_error_per_million = 1000000;
    assert_int_equal(stage_read(&stage, 0, LOG, 0, 4, &read), DISK_ERROR);
    assert_int_equal(read.size, 0);
    world_disk(stage.world, 0)->read_error_per_million = 0;
    world_disk(stage.world, 0)->write_error_per_million = 1000000;
    assert_int_equal(stage_write(&stage, 0, LOG, 0, bytes_of_text("gone")), DISK_ERROR);
    assert_int_equal(stage_read(&stage, 0, LOG, 0, 4, &read), DISK_OK);
    assert_memory_equal(read.data, "fine", 4);
    buffer_deinit(&read);
    stage_close(&stage);
}

static void bit_rot_flips_one_bit_for_good(void **state) {
    (void)state;
    struct stage stage;
    stage_open(&stage, 1, 1, NULL);
    struct buffer first = {0}, second = {0};
    static uint8_t written[5000];
    stage_fill(written, sizeof written, 0);
    (void)stage_write(&stage, 0, LOG, 0, bytes_of(written, sizeof written));
    (void)stage_sync(&stage, 0, LOG);
    (void)stage_sync_directory(&stage, 0);
    world_disk(stage.world, 0)->bit_rot_per_million = 1000000;
    (void)stage_read(&stage, 0, LOG, 0, sizeof written, &first);
    world_disk(stage.world, 0)->bit_rot_per_million = 0;
    int bits = 0;
    for (size_t i = 0; i < sizeof written; i++)
        bits += __builtin_popcount((unsigned)(first.data[i] ^ written[i]));
    assert_int_equal(bits, 1);
    stage_bounce(&stage, 0, CRASH_POWER);
    (void)stage_read(&stage, 0, LOG, 0, sizeof written, &second);
    assert_int_equal(second.size, sizeof written);
    assert_memory_equal(second.data, first.data, sizeof written);
    buffer_deinit(&first);
    buffer_deinit(&second);
    stage_close(&stage);
}

static void a_disk_can_be_wiped_and_rolled_back(void **state) {
    (void)state;
    struct stage stage;
    stage_open(&stage, 1, 1, NULL);
    struct buffer read = {0};
    (void)stage_write(&stage, 0, LOG, 0, bytes_of_text("then"));
    world_snapshot_disk(stage.world, 0);
    (void)stage_write(&stage, 0, LOG, 0, bytes_of_text("now!"));
    (void)stage_write(&stage, 0, TABLE, 0, bytes_of_text("later"));
    world_crash_host(stage.world, 0, CRASH_KILL);
    world_rollback_disk(stage.world, 0);
    world_start_host(stage.world, 0);
    stage_bounce(&stage, 0, CRASH_POWER);
    assert_int_equal(stage_read(&stage, 0, LOG, 0, 10, &read), DISK_OK);
    assert_memory_equal(read.data, "then", 4);
    assert_int_equal(stage_list(&stage, 0, 0), 1);
    world_crash_host(stage.world, 0, CRASH_KILL);
    world_wipe_disk(stage.world, 0);
    world_start_host(stage.world, 0);
    assert_int_equal(stage_list(&stage, 0, 0), 0);
    world_crash_host(stage.world, 0, CRASH_KILL);
    world_rollback_disk(stage.world, 0);
    world_start_host(stage.world, 0);
    assert_int_equal(stage_list(&stage, 0, 0), 1);
    buffer_deinit(&read);
    stage_close(&stage);
}

static void an_exchange_keeps_the_disk_that_it_takes_out(void **state) {
    (void)state;
    static const char *const SHOWN[] = {"then", "now!", "then"};
    struct stage stage;
    stage_open(&stage, 1, 1, NULL);
    (void)stage_write(&stage, 0, LOG, 0, bytes_of_text("then"));
    world_snapshot_disk(stage.world, 0);
    (void)stage_write(&stage, 0, LOG, 0, bytes_of_text("now!"));
    for (size_t i = 0; i < sizeof SHOWN / sizeof *SHOWN; i++) {
        struct buffer read = {0};
        world_crash_host(stage.world, 0, CRASH_KILL);
        world_exchange_disk(stage.world, 0);
        world_start_host(stage.world, 0);
        assert_int_equal(stage_read(&stage, 0, LOG, 0, 10, &read), DISK_OK);
        assert_memory_equal(read.data, SHOWN[i], 4);
        buffer_deinit(&read);
    }
    stage_close(&stage);
}

static void writes_that_are_never_synced_are_written_back_in_time(void **state) {
    (void)state;
    struct stage stage;
    stage_open(&stage, 3, 1, NULL);
    for (uint64_t i = 0; i < 6000; i++) {
        (void)stage_write(&stage, 0, LOG, i, bytes_of_text("z"));
        if (i == 0)
            (void)stage_sync_directory(&stage, 0);
    }
    stage_bounce(&stage, 0, CRASH_POWER);
    struct buffer read = {0};
    assert_int_equal(stage_read(&stage, 0, LOG, 0, 10000, &read), DISK_OK);
    assert_true(read.size >= 6000 - 4096);
    for (size_t i = 0; i < 6000 - 4096; i++)
        assert_int_equal(read.data[i], 'z');
    buffer_deinit(&read);
    stage_close(&stage);
}

/* A model that knows only what may be relied on: bytes that were synced before the last crash and
 * not written since. On a disk that loses all that was not synced, it knows everything. */
struct model {
    uint8_t current[20000], durable[20000];
    bool uncertain[20000]; /* written since the last sync */
    size_t length, durable_length;
};

static void random_writes_syncs_and_crashes_agree_with_a_model(void **state) {
    (void)state;
    static struct model model;
    for (uint64_t seed = 1; seed <= 40; seed++) {
        struct world_defaults defaults;
        struct stage stage;
        stage_defaults(&defaults);
        bool loses = defaults.disk.loses_unsynced = seed % 2 == 0;
        stage_open(&stage, seed, 1, &defaults);
        struct prng prng;
        prng_init(&prng, seed, 99);
        struct buffer read = {0};
        model = (struct model){0};
        (void)stage_write(&stage, 0, LOG, 0, bytes_of_text("@"));
        (void)stage_sync_directory(&stage, 0);
        model.current[0] = '@';
        model.uncertain[0] = true;
        model.length = 1;
        for (uint32_t i = 0; i < 120; i++) {
            uint8_t bytes[6000];
            size_t size = 1 + prng_below(&prng, prng_chance(&prng, 1, 8) ? 6000 : 300);
            size_t offset = prng_chance(&prng, 1, 2) ? model.length : prng_below(&prng, 14000);
            if (offset + size > sizeof model.current)
                offset = 0;
            switch (prng_below(&prng, 8)) {
            case 0:
                assert_int_equal(stage_sync(&stage, 0, LOG), DISK_OK);
                memset(model.uncertain, 0, sizeof model.uncertain);
                memcpy(model.durable, model.current, sizeof model.durable);
                model.durable_length = model.length;
                break;
            case 1:
                stage_bounce(&stage, 0, CRASH_POWER);
                assert_int_equal(stage_read(&stage, 0, LOG, 0, 30000, &read), DISK_OK);
                assert_in_range(read.size, model.durable_length,
                                loses ? model.durable_length : model.length);
                for (size_t at = 0; at < read.size; at++) {
                    if (loses || !model.uncertain[at])
                        assert_int_equal(read.data[at], model.durable[at]);
                }
                memset(&model, 0, sizeof model);
                if (read.size > 0) {
                    memcpy(model.durable, read.data, read.size);
                    memcpy(model.current, read.data, read.size);
                }
                model.length = model.durable_length = read.size;
                break;
            default:
                for (size_t j = 0; j < size; j++)
                    bytes[j] = (uint8_t)(1 + prng_below(&prng, 255));
                assert_int_equal(stage_write(&stage, 0, LOG, offset, bytes_of(bytes, size)),
                                 DISK_OK);
                memcpy(model.current + offset, bytes, size);
                memset(model.uncertain + offset, 1, size);
                model.length = offset + size > model.length ? offset + size : model.length;
                break;
            }
            assert_int_equal(stage_read(&stage, 0, LOG, 0, 30000, &read), DISK_OK);
            assert_int_equal(read.size, model.length);
            if (read.size > 0)
                assert_memory_equal(read.data, model.current, read.size);
        }
        buffer_deinit(&read);
        stage_close(&stage);
    }
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(what_was_written_is_read),
        cmocka_unit_test(writes_to_one_file_keep_their_order),
        cmocka_unit_test(a_full_disk_writes_nothing),
        cmocka_unit_test(read_and_write_errors_are_reported),
        cmocka_unit_test(bit_rot_flips_one_bit_for_good),
        cmocka_unit_test(a_disk_can_be_wiped_and_rolled_back),
        cmocka_unit_test(an_exchange_keeps_the_disk_that_it_takes_out),
        cmocka_unit_test(writes_that_are_never_synced_are_written_back_in_time),
        cmocka_unit_test(random_writes_syncs_and_crashes_agree_with_a_model),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
