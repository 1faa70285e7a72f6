/* How background work keeps step with writers, and with the rate that it may be held to. */
#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>

#include <cmocka.h>

#include "engine/store/memtable/memtables.h"
#include "engine/store/store_stalls.h"
#include "engine/store/work/compaction_pick.h"
#include "engine/store/work/work.h"
#include "tests/store/support/store_host.h"

enum { RATE = 1000 };

static struct instant at_milliseconds(uint64_t milliseconds) {
    return instant_after((struct instant){0}, duration_of_milliseconds(milliseconds));
}

static void a_slice_grows_with_what_waits_and_not_beyond_its_bound(void **state) {
    (void)state;
    struct store_config config = store_config_default();
    struct store *store = store_create(&config);
    uint64_t before = pacing_slice_bytes(store);
    assert_int_equal(before, PACING_SLICE_BYTES);
    for (uint32_t runs = 0; runs <= PACING_RUNS_MAX; runs++) {
        store->live->version->run_count = runs;
        uint64_t bytes = pacing_slice_bytes(store);
        assert_true(bytes >= before && bytes <= PACING_SLICE_BYTES << PACING_PRESSURE_MAX);
        assert_true(runs > COMPACTION_RUNS || bytes == PACING_SLICE_BYTES);
        before = bytes;
    }
    assert_int_equal(before, PACING_SLICE_BYTES << PACING_PRESSURE_MAX);
    store->live->version->run_count = 0;
    for (uint32_t frozen = 2; frozen <= PACING_FROZEN_MAX; frozen++) {
        store->memtables->frozen_count = frozen;
        assert_int_equal(pacing_slice_bytes(store), PACING_SLICE_BYTES << (frozen - 1));
    }
    store->memtables->frozen_count = 0;
    store_destroy(store);
}

static void writers_are_slowed_before_they_are_stopped(void **state) {
    (void)state;
    struct store_config config = store_config_default();
    struct store *store = store_create(&config);
    for (uint32_t frozen = 0; frozen <= PACING_FROZEN_MAX; frozen++) {
        store->memtables->frozen_count = frozen;
        assert_false(pacing_must_wait(store, false));
        assert_int_equal(pacing_must_wait(store, true), frozen == PACING_FROZEN_MAX);
    }
    store->memtables->frozen_count = 0;
    store_destroy(store);
}

static void a_writer_is_turned_away_for_as_long_as_its_write_would_be_delayed(void **state) {
    (void)state;
    struct store_config config = store_config_default();
    struct store *store = store_create(&config);
    store->live->phase = STORE_PHASE_SERVING;
    store->work->backlog =
        (struct backlog){.is_large = true, .steady_score = BACKLOG_COMPACTION_STOPS};
    assert_false(store_delays_writes(store, at_milliseconds(1)));
    assert_false(store_turns_writer_away(store, at_milliseconds(1)));
    pacing_note_write(store, store->work->throttle.rate / 10, at_milliseconds(1));
    assert_true(store_turns_writer_away(store, at_milliseconds(50)));
    assert_false(store_turns_writer_away(store, at_milliseconds(150)));
    assert_int_equal(store->figures.stalls, 1);
    store_destroy(store);
}

/* However much a memtable may hold. */
static void writers_wait_for_a_disk_that_stands_still(void **state) {
    (void)state;
    struct manual_disk disk;
    static struct store_host host;
    struct store_config config = store_config_default();
    config.memtable_bytes = 64 * PACING_LOG_BACKLOG_MAX;
    manual_disk_init(&disk, 8);
    store_host_init(&host, &disk, &config);
    assert_true(store_host_start(&host));
    uint64_t taken = 0;
    while (store_host_write(&host, 1, PACING_LOG_BACKLOG_MAX / 16) == STORE_OK)
        assert_in_range(++taken, 1, 18);
    assert_in_range(taken, 16, 18);
    store_host_settle(&host);
    assert_int_equal(store_host_write(&host, 1, 1), STORE_OK);
    store_host_deinit(&host);
    manual_disk_deinit(&disk);
}

static void compaction_waits_for_its_rate_unless_it_is_behind(void **state) {
    (void)state;
    struct store_config config = store_config_default();
    config.compaction_rate = RATE;
    struct store *store = store_create(&config);
    assert_true(pacing_may_merge(store, at_milliseconds(1)));
    pacing_note_merged(store, RATE / 2, at_milliseconds(1));
    assert_false(pacing_may_merge(store, at_milliseconds(500)));
    assert_true(pacing_may_merge(store, at_milliseconds(501)));
    store->live->version->run_count = PACING_RUNS_MAX;
    assert_true(pacing_may_merge(store, at_milliseconds(2)));
    store_destroy(store);
}

/* Fills a store with more than one slice can merge and lets it settle. Returns how long that
 * took. */
static struct duration time_to_settle(uint64_t rate) {
    struct manual_disk disk;
    static struct store_host host;
    struct store_config config = store_host_small_config();
    config.memtable_bytes = 128 * 1024;
    config.compaction_rate = rate;
    manual_disk_init(&disk, 7);
    store_host_init(&host, &disk, &config);
    host.keys = 200;
    assert_true(store_host_start(&host));
    for (uint32_t i = 0; i < 1000; i++) {
        while (store_host_write(&host, i % 200, 1500) == STORE_BUSY)
            assert_true(store_host_step(&host));
        store_host_pump(&host);
    }
    struct instant from = host.now;
    store_host_settle(&host);
    store_host_check(&host);
    struct duration took = duration_between(from, host.now);
    store_host_deinit(&host);
    manual_disk_deinit(&disk);
    return took;
}

static void a_compaction_that_is_held_back_goes_on_when_its_time_comes(void **state) {
    (void)state;
    uint64_t free = time_to_settle(0).nanoseconds;
    uint64_t held = time_to_settle(RATE).nanoseconds;
    assert_true(held > free + duration_of_seconds(100).nanoseconds);
}

/* A deadline that has passed would wake the host again and again. So a store that waits only for
 * the disk has none: the disk wakes it. */
static void a_store_that_waits_for_its_disk_asks_for_no_time_that_has_passed(void **state) {
    (void)state;
    struct manual_disk disk;
    static struct store_host host;
    struct store_config config = store_host_small_config();
    config.compaction_rate = RATE;
    manual_disk_init(&disk, 7);
    store_host_init(&host, &disk, &config);
    assert_true(store_host_start(&host));
    for (uint32_t i = 0; i < 3000; i++) {
        while (store_host_write(&host, i % 200, 500) == STORE_BUSY)
            assert_true(store_host_step(&host));
        store_host_pump(&host);
        uint64_t due = store_deadline(host.store).nanoseconds;
        assert_true(due == 0 || due > host.now.nanoseconds);
        host.now.nanoseconds += 1000 * 1000;
    }
    store_host_deinit(&host);
    manual_disk_deinit(&disk);
}

static void a_store_that_gives_way_pauses_after_a_slice_unless_it_is_behind(void **state) {
    (void)state;
    struct store_config config = store_config_default();
    struct store *store = store_create(&config);
    store_give_way(store, at_milliseconds(5));
    for (uint64_t turn = 1; turn < 8; turn++) {
        store->now = at_milliseconds(turn);
        assert_false(pacing_pauses(store));
        pacing_note_slice(store, PACING_SLICE_BYTES - 1);
        assert_false(pacing_pauses(store));
        pacing_note_slice(store, 1);
        assert_int_equal(pacing_pauses(store), turn < 5);
        if (turn < 5)
            assert_int_equal(work_deadline(store).nanoseconds,
                             at_milliseconds(turn + 1).nanoseconds);
        store->live->version->run_count = PACING_RUNS_MAX;
        assert_false(pacing_pauses(store));
        store->live->version->run_count = 0;
    }
    store_destroy(store);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_slice_grows_with_what_waits_and_not_beyond_its_bound),
        cmocka_unit_test(writers_are_slowed_before_they_are_stopped),
        cmocka_unit_test(a_writer_is_turned_away_for_as_long_as_its_write_would_be_delayed),
        cmocka_unit_test(writers_wait_for_a_disk_that_stands_still),
        cmocka_unit_test(compaction_waits_for_its_rate_unless_it_is_behind),
        cmocka_unit_test(a_compaction_that_is_held_back_goes_on_when_its_time_comes),
        cmocka_unit_test(a_store_that_waits_for_its_disk_asks_for_no_time_that_has_passed),
        cmocka_unit_test(a_store_that_gives_way_pauses_after_a_slice_unless_it_is_behind),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
