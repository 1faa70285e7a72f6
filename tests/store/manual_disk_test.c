/* What the store's tests need of the simulated disk, beyond all that tests/sim shows. */
#include "tests/support/manual_disk.h"

#include <setjmp.h>
#include <stdarg.h>

#include <cmocka.h>

static const struct file_id OLD = {.kind = FILE_TABLE, .number = 1};
static const struct file_id NEW = {.kind = FILE_TABLE, .number = 2};
static const struct file_id KEPT = {.kind = FILE_TABLE, .number = 1, .checkpoint = 7};

static struct manual_disk disk, other;

static struct disk_operation *begin(enum effect_kind kind, struct file_id file, struct file_id to) {
    return simulated_disk_begin(&disk.simulated,
                                &(struct effect){.kind = kind, .file = file, .to = to});
}

static enum disk_status perform(enum effect_kind kind, struct file_id file, struct file_id to) {
    return manual_disk_complete(&disk, begin(kind, file, to)).status;
}

static bool holds(struct manual_disk *on, struct file_id file, const char *text) {
    return manual_disk_has(on, file) &&
           bytes_equal(manual_disk_bytes(on, file), bytes_of_text(text));
}

/* OLD is durable. */
static int set_up(void **state) {
    (void)state;
    manual_disk_init(&disk, 1);
    manual_disk_init(&other, 1);
    manual_disk_put(&disk, OLD, 0, bytes_of_text("before"));
    manual_disk_sync(&disk, OLD);
    return perform(EFFECT_SYNC_DIRECTORY, OLD, OLD) == DISK_OK ? 0 : -1;
}

static int tear_down(void **state) {
    (void)state;
    manual_disk_deinit(&disk);
    manual_disk_deinit(&other);
    return 0;
}

static void a_sync_does_not_cover_a_write_that_overtakes_it(void **state) {
    (void)state;
    struct disk_operation *sync = begin(EFFECT_SYNC, OLD, OLD);
    manual_disk_put(&disk, OLD, 0, bytes_of_text("behind"));
    assert_int_equal(manual_disk_complete(&disk, sync).status, DISK_OK);
    manual_disk_crash(&disk, CRASH_LOSES);
    assert_true(holds(&disk, OLD, "before"));
}

static void what_a_failed_sync_covered_is_seen_until_the_power_fails(void **state) {
    (void)state;
    manual_disk_put(&disk, OLD, 0, bytes_of_text("behind"));
    simulated_disk_fail(begin(EFFECT_SYNC, OLD, OLD));
    manual_disk_sync(&disk, OLD);
    assert_true(holds(&disk, OLD, "behind"));
    manual_disk_crash(&disk, CRASH_KEEPS);
    assert_true(holds(&disk, OLD, "before"));
}

static void no_numbered_outcome_loses_both_names_of_a_moved_file(void **state) {
    (void)state;
    assert_int_equal(perform(EFFECT_RENAME, OLD, KEPT), DISK_OK);
    assert_int_equal(perform(EFFECT_SYNC_DIRECTORY, OLD, OLD), DISK_OK);
    struct crash_unsynced unsynced = manual_disk_unsynced(&disk);
    uint32_t seen = 0;
    for (uint32_t number = 0; number < crash_plan_count(&unsynced); number++) {
        manual_disk_clone(&other, &disk);
        manual_disk_crash_by(&other, crash_plan_numbered(&unsynced, number));
        seen |= 1U << (holds(&other, OLD, "before") + 2 * holds(&other, KEPT, "before"));
    }
    assert_int_equal(seen, 2 + 4 + 8);
}

static void a_clone_keeps_links_and_unsynced_writes_and_shares_nothing(void **state) {
    (void)state;
    assert_int_equal(perform(EFFECT_LINK, OLD, NEW), DISK_OK);
    manual_disk_put(&disk, OLD, 0, bytes_of_text("B"));
    manual_disk_clone(&other, &disk);
    manual_disk_put(&other, NEW, 6, bytes_of_text("!"));
    manual_disk_crash(&other, CRASH_KEEPS);
    assert_true(holds(&other, OLD, "Before!") && holds(&disk, NEW, "Before"));
    manual_disk_clone(&other, &disk);
    manual_disk_crash(&other, CRASH_LOSES);
    assert_true(holds(&other, OLD, "before") && !manual_disk_has(&other, NEW));
    manual_disk_copy(&other, &disk);
    manual_disk_crash(&other, CRASH_LOSES);
    manual_disk_put(&other, NEW, 6, bytes_of_text("?"));
    assert_true(holds(&other, OLD, "Before?") && holds(&disk, OLD, "Before"));
}

int main(void) {
#define CLAIM(test) cmocka_unit_test_setup_teardown(test, set_up, tear_down)
    const struct CMUnitTest tests[] = {
        CLAIM(a_sync_does_not_cover_a_write_that_overtakes_it),
        CLAIM(what_a_failed_sync_covered_is_seen_until_the_power_fails),
        CLAIM(no_numbered_outcome_loses_both_names_of_a_moved_file),
        CLAIM(a_clone_keeps_links_and_unsynced_writes_and_shares_nothing),
    };
#undef CLAIM
    return cmocka_run_group_tests(tests, NULL, NULL);
}
