/* Flush and compaction under an owner that schedules their slices. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "tests/store/support/store_host.h"

enum { SLICE = 1000, KEYS = 200, VALUE = 100, WRITES = 2000 };

struct manual_disk disk;
static struct store_host host;

static int begin(void **state) {
    (void)state;
    struct store_config config = store_host_small_config();
    manual_disk_init(&disk, 3);
    store_host_init(&host, &disk, &config);
    assert_true(store_host_start(&host));
    store_leave_jobs_to_owner(host.store);
    return 0;
}

static int end(void **state) {
    (void)state;
    store_host_deinit(&host);
    manual_disk_deinit(&disk);
    return 0;
}

static struct store_figures figures(void) {
    struct store_figures now;
    store_figures(host.store, &now);
    return now;
}

static void write_until_busy(void) {
    for (uint32_t i = 0; store_host_write(&host, i % KEYS, VALUE) == STORE_OK; i++) {
        store_host_pump(&host);
        store_host_settle(&host);
    }
}

/* False when it was not due. */
static bool run_slice(enum store_job job) {
    if (!instant_reached(host.now, store_job_due(host.store, job)))
        return false;
    effects_clear(&host.effects);
    uint64_t worked = store_job_run(host.store, job, SLICE, host.now, &host.effects);
    assert_true(worked <= 2ull * SLICE + 2 * host.config.block_bytes);
    manual_disk_take(&disk, &host.effects);
    store_host_pump(&host);
    return true;
}

static void the_pump_runs_no_slice_and_the_backlog_tells(void **state) {
    (void)state;
    assert_int_equal(store_job_backlog(host.store, STORE_JOB_FLUSH), 0);
    write_until_busy();
    assert_int_equal(figures().worked_bytes, 0);
    assert_int_equal(store_job_due(host.store, STORE_JOB_FLUSH).nanoseconds, 0);
    assert_int_equal(store_job_backlog(host.store, STORE_JOB_FLUSH), STORE_BACKLOG_FULL);
    assert_int_equal(store_job_backlog(host.store, STORE_JOB_COMPACTION), 0);
}

static void the_slices_of_the_owner_flush_and_compact(void **state) {
    (void)state;
    for (uint32_t i = 0; i < WRITES; i++) {
        while (store_host_write(&host, i % KEYS, VALUE) == STORE_BUSY)
            assert_true(run_slice(STORE_JOB_FLUSH) || run_slice(STORE_JOB_COMPACTION) ||
                        store_host_step(&host));
        store_host_pump(&host);
    }
    assert_true(figures().flushes > 0 && figures().compactions > 0);
    store_host_check(&host);
}

static void a_close_needs_no_slice_from_the_owner(void **state) {
    (void)state;
    write_until_busy();
    assert_true(store_host_close(&host));
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(the_pump_runs_no_slice_and_the_backlog_tells, begin, end),
        cmocka_unit_test_setup_teardown(the_slices_of_the_owner_flush_and_compact, begin, end),
        cmocka_unit_test_setup_teardown(a_close_needs_no_slice_from_the_owner, begin, end),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
