/* A writer that never pauses, on a disk with a bandwidth and in virtual time. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "engine/base/hash.h"
#include "engine/store/work/level_targets.h"
#include "engine/store/work/work.h"
#include "tests/support/manual_disk.h"

enum {
    MEMTABLE = 256 * 1024,
    TABLE = MEMTABLE / 8,
    VALUE = 2000,
    LOADED = 160 * MEMTABLE,
    BYTES_PER_SECOND = 4 << 20,
    SECONDS_MAX = 400,
};

struct manual_disk disk;
static struct store *store;
static struct effects effects;
static struct instant now;

static struct {
    uint64_t written[SECONDS_MAX];
    uint64_t wait_max; /* nanoseconds between two writes */
    uint64_t compaction_bytes_max;
    uint32_t runs_max;
} seen;

static void pump(void) {
    store_pump(store, now, &effects);
    manual_disk_take(&disk, &effects);
    effects_clear(&effects);
    uint64_t bytes = merge_output_bytes(&store->work->compaction.output);
    if (bytes > seen.compaction_bytes_max)
        seen.compaction_bytes_max = bytes;
    if (store->live->version->run_count > seen.runs_max)
        seen.runs_max = store->live->version->run_count;
}

static void step(void) {
    struct disk_done done;
    const struct disk_operation *next = disk.simulated.first;
    uint64_t bytes = next != NULL && next->kind == EFFECT_WRITE ? next->size : 0;
    if (manual_disk_perform(&disk, &done)) {
        now = instant_after(now, duration_of_bytes(bytes + done.bytes.size, BYTES_PER_SECOND));
        assert_true(store_on_disk(store, &done, now, &effects));
    } else if (instant_before(now, store_deadline(store))) {
        now = store_deadline(store);
        assert_true(now.nanoseconds != INSTANT_NEVER.nanoseconds);
    }
    pump();
}

/* Like a client, it waits until the log has its last write but a few. */
static void write_one(uint64_t number) {
    uint64_t key[2] = {1, hash_mix(number, 1)}, value[VALUE / 8], sequence;
    for (size_t i = 0; i < VALUE / 8; i++)
        value[i] = hash_mix(number, i);
    memset(key, 'k', sizeof key[0]);
    struct store_batch batch = {
        .count = 1,
        .entries = {{.key = bytes_of(key, sizeof key), .value = bytes_of(value, sizeof value)}}};
    struct instant from = now;
    while (store_next_sequence(store) > store_written(store) + 64 ||
           store_write(store, &batch, now, &sequence) != STORE_OK)
        step();
    pump();
    if (now.nanoseconds - from.nanoseconds > seen.wait_max)
        seen.wait_max = now.nanoseconds - from.nanoseconds;
    uint64_t second = now.nanoseconds / duration_of_seconds(1).nanoseconds;
    assert_true(second < SECONDS_MAX);
    seen.written[second] += VALUE;
}

static int load(void **state) {
    (void)state;
    struct store_config config = store_config_default();
    config.memtable_bytes = config.log_segment_bytes = MEMTABLE;
    config.table_bytes = TABLE;
    config.tally_count = 0;
    manual_disk_init(&disk, 1);
    disk.in_order = true;
    store = store_create(&config);
    store_start(store, now, &effects);
    pump();
    while (store_phase(store) != STORE_PHASE_SERVING)
        step();
    for (uint64_t i = 0; i < LOADED / VALUE; i++)
        write_one(i);
    for (size_t i = 0; seen.written[i] + seen.written[i + 1] > 0; i++)
        print_message("%lu ", (unsigned long)(seen.written[i] >> 10));
    print_message("KiB a second; wait %lu ms, compaction %lu KiB, %u runs, written %lu MiB\n",
                  (unsigned long)(seen.wait_max / 1000000),
                  (unsigned long)(seen.compaction_bytes_max >> 10), seen.runs_max,
                  (unsigned long)(store->figures.table_bytes_written >> 20));
    return 0;
}

static int end(void **state) {
    (void)state;
    store_destroy(store);
    effects_deinit(&effects);
    manual_disk_deinit(&disk);
    return 0;
}

/* A compaction of all of level 0 takes this disk four seconds. */
static void no_write_waits_for_a_whole_compaction(void **state) {
    (void)state;
    assert_true(seen.wait_max < duration_of_seconds(1).nanoseconds);
}

static void level_0_stays_below_the_bound_that_stops_flushes(void **state) {
    (void)state;
    assert_in_range(seen.runs_max, COMPACTION_RUNS / 2, PACING_RUNS_SLOWED_MAX - 1);
}

static void a_compaction_writes_a_piece_and_a_table_of_each_run_at_most(void **state) {
    (void)state;
    assert_true(seen.compaction_bytes_max <=
                SWEEP_PIECE_MEMTABLES * MEMTABLE + (seen.runs_max + 2) * (TABLE + VALUE));
}

static void tables_grow_with_their_level_unless_their_size_is_set(void **state) {
    (void)state;
    struct version version = {0};
    assert_int_equal(level_table_bytes(0, &version, LEVEL_LAST), LEVEL_TABLE_BYTES_MIN);
    version.levels[LEVEL_LAST].bytes = (uint64_t)32 << 30;
    assert_int_equal(level_table_bytes(0, &version, LEVEL_LAST), 16 << 20);
    version.levels[LEVEL_LAST].bytes = (uint64_t)1 << 40;
    assert_int_equal(level_table_bytes(0, &version, LEVEL_LAST), LEVEL_TABLE_BYTES_MAX);
    assert_int_equal(level_table_bytes(0, &version, 0), LEVEL_TABLE_BYTES_MIN);
    assert_int_equal(level_table_bytes(TABLE, &version, LEVEL_LAST), TABLE);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(no_write_waits_for_a_whole_compaction),
        cmocka_unit_test(level_0_stays_below_the_bound_that_stops_flushes),
        cmocka_unit_test(a_compaction_writes_a_piece_and_a_table_of_each_run_at_most),
        cmocka_unit_test(tables_grow_with_their_level_unless_their_size_is_set),
    };
    return cmocka_run_group_tests(tests, load, end);
}
