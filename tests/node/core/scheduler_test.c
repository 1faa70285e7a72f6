/* The scheduler alone, with tasks that only count their work. */
#include "engine/node/core/scheduler.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

enum { STEP_MICROSECONDS = 50, STEPS_IN_SECOND = 1000000 / STEP_MICROSECONDS };
static const uint64_t ENDLESS = UINT64_MAX / 2;

struct bench {
    struct scheduler scheduler;
    struct instant now;
    bool is_idle;
    struct task tasks[GROUP_COUNT];
    uint64_t left[GROUP_COUNT], done[GROUP_COUNT]; /* entries */
    uint64_t entries_in_slice_max;                 /* as a disk allows; 0: any number */
    struct instant disk_done;
    uint64_t step_work_max;
};

static int set_up(void **state) {
    static struct bench bench;
    bench = (struct bench){.now = {1000000000}};
    scheduler_init(&bench.scheduler, (struct scheduler_config){.patience = duration_of_seconds(1)});
    *state = &bench;
    return 0;
}

static int tear_down(void **state) {
    scheduler_deinit(&((struct bench *)*state)->scheduler);
    return 0;
}

static void give_work(struct bench *bench, enum task_group group, uint64_t entries) {
    bench->left[group] += entries;
    scheduler_wake_at(&bench->scheduler, &bench->tasks[group], group, bench->disk_done);
}

static void run_slice(struct bench *bench, enum task_group group) {
    struct scheduler *scheduler = &bench->scheduler;
    uint64_t count = 0;
    do {
        scheduler_count(scheduler, SCHEDULER_ENTRY_WORK);
        scheduler_note_removed(scheduler, group);
        bench->done[group]++;
    } while (--bench->left[group] > 0 && ++count != bench->entries_in_slice_max &&
             scheduler_goes_on(scheduler));
    bool uses_disk = bench->entries_in_slice_max > 0;
    bench->disk_done = instant_after(bench->now, duration_of_milliseconds(uses_disk));
    scheduler_note_disk_wait(scheduler, group, uses_disk && bench->left[group] > 0);
    if (bench->left[group] > 0)
        give_work(bench, group, 0);
}

static void step(struct bench *bench, bool is_timeout, uint64_t request_bytes) {
    struct scheduler *scheduler = &bench->scheduler;
    bench->now = instant_after(bench->now, duration_of_microseconds(STEP_MICROSECONDS));
    scheduler_begin_step(scheduler, bench->now, bench->is_idle ? (struct instant){0} : bench->now,
                         is_timeout);
    if (request_bytes > 0)
        scheduler_count(scheduler, request_bytes);
    const struct task *task;
    while ((task = scheduler_next(scheduler)) != NULL) {
        run_slice(bench, task->group);
        scheduler_leave(scheduler);
    }
    if (scheduler->step_background > bench->step_work_max)
        bench->step_work_max = scheduler->step_background;
    scheduler_check(scheduler);
}

/* Returns the work that the group has done in each millisecond. */
static uint64_t run(struct bench *bench, uint64_t milliseconds, enum task_group group) {
    uint64_t before = bench->scheduler.groups[group].work;
    for (uint64_t i = 0; i < milliseconds * STEPS_IN_SECOND / 1000; i++)
        step(bench, true, 0);
    return (bench->scheduler.groups[group].work - before) / milliseconds;
}

static void assert_about(uint64_t value, uint64_t expected) {
    assert_in_range(value, expected * 8 / 10, expected * 12 / 10);
}

static void a_share_follows_the_backlog_that_its_owner_states(void **state) {
    struct bench *bench = *state;
    give_work(bench, GROUP_FLUSH, ENDLESS);
    scheduler_state_backlog(&bench->scheduler, GROUP_FLUSH, 0);
    assert_about(run(bench, 2000, GROUP_FLUSH), SCHEDULER_SLICE_MIN);
    scheduler_state_backlog(&bench->scheduler, GROUP_FLUSH, BACKLOG_FULL / 2);
    assert_about(run(bench, 100, GROUP_FLUSH), (SCHEDULER_SLICE_MIN + SCHEDULER_SLICE_MAX) / 2);
    scheduler_state_backlog(&bench->scheduler, GROUP_FLUSH, UINT32_MAX);
    assert_about(run(bench, 100, GROUP_FLUSH), SCHEDULER_SLICE_MAX);
}

static void a_share_grows_while_its_group_is_busy_and_shrinks_afterwards(void **state) {
    struct bench *bench = *state;
    give_work(bench, GROUP_EXPIRY, ENDLESS);
    assert_about(run(bench, 40, GROUP_EXPIRY), SCHEDULER_SLICE_MIN);
    (void)run(bench, 1000, GROUP_EXPIRY);
    assert_about(run(bench, 40, GROUP_EXPIRY), SCHEDULER_SLICE_MAX);
    scheduler_cancel(&bench->scheduler, &bench->tasks[GROUP_EXPIRY]);
    assert_int_equal(run(bench, 1200, GROUP_EXPIRY), 0);
    assert_int_equal(bench->scheduler.groups[GROUP_EXPIRY].backlog, 0);
    assert_int_equal(scheduler_deadline(&bench->scheduler).nanoseconds, UINT64_MAX);
}

static void an_idle_node_does_not_pause_and_no_group_starves(void **state) {
    struct bench *bench = *state;
    bench->is_idle = true;
    for (uint32_t group = 0; group < GROUP_COUNT; group++)
        give_work(bench, (enum task_group)group, ENDLESS);
    for (uint32_t i = 0; i < 100 * GROUP_COUNT; i++)
        step(bench, true, 0);
    for (uint32_t group = 0; group < GROUP_COUNT; group++)
        assert_about(bench->scheduler.groups[group].work, 100ull * SCHEDULER_SLICE_MAX);
    assert_in_range(bench->step_work_max, 1, SCHEDULER_SLICE_MAX + SCHEDULER_ENTRY_WORK);
}

static void steps_of_requests_run_slices_only_when_no_timeout_comes(void **state) {
    struct bench *bench = *state;
    give_work(bench, GROUP_HINTS, ENDLESS);
    for (uint32_t i = 0; i < 100; i++)
        step(bench, false, 100);
    assert_int_equal(bench->done[GROUP_HINTS], 0);
    for (uint32_t i = 0; i < 1000; i++)
        step(bench, false, 64 << 10);
    assert_about(bench->scheduler.groups[GROUP_HINTS].work, 55ull * SCHEDULER_SLICE_MIN);
}

/* Returns the work of a step that takes so long for each KiB, and at least 1 ms. */
static uint64_t slow_step(struct bench *bench, uint64_t microseconds) {
    step(bench, true, 0);
    uint64_t work = bench->scheduler.step_background, took = (work >> 10) * microseconds;
    bench->now = instant_after(bench->now, duration_of_microseconds(took < 1000 ? 1000 : took));
    return work;
}

static void slices_shrink_after_two_slow_ones_and_recover_after_a_quick_one(void **state) {
    struct bench *bench = *state;
    bench->is_idle = true;
    give_work(bench, GROUP_TOMBSTONES, ENDLESS);
    assert_about(slow_step(bench, 250), SCHEDULER_SLICE_MAX);
    assert_about(slow_step(bench, 250), SCHEDULER_SLICE_MAX);
    assert_about(slow_step(bench, 1), SCHEDULER_SLICE_MAX / 8);
    assert_about(slow_step(bench, 1), SCHEDULER_SLICE_MAX);
}

static void work_outside_a_slice_lengthens_the_pause(void **state) {
    struct bench *bench = *state;
    struct scheduler *scheduler = &bench->scheduler;
    step(bench, false, 0);
    scheduler_enter(scheduler, GROUP_TOMBSTONES);
    assert_false(scheduler_goes_on(scheduler));
    scheduler_count(scheduler, 10ull * SCHEDULER_SLICE_MIN);
    scheduler_leave(scheduler);
    give_work(bench, GROUP_TOMBSTONES, 1);
    assert_about(duration_between(bench->now, scheduler_deadline(scheduler)).nanoseconds, 10000000);
}

static void of_two_wakes_the_earlier_counts(void **state) {
    struct bench *bench = *state;
    struct task *task = &bench->tasks[0];
    for (uint64_t due = 9; due < 12; due++)
        scheduler_wake_at(&bench->scheduler, task, GROUP_HINTS, (struct instant){due});
    assert_int_equal(scheduler_deadline(&bench->scheduler).nanoseconds, 9);
    scheduler_wake_at(&bench->scheduler, task, GROUP_STREAMING, (struct instant){5});
    assert_int_equal(scheduler_deadline(&bench->scheduler).nanoseconds, 5);
    assert_int_equal(bench->scheduler.groups[GROUP_HINTS].tasks.count, 0);
}

/* Writers offer one entry in each step. Returns how many were admitted. */
static uint64_t write_for(struct bench *bench, uint64_t milliseconds) {
    uint64_t admitted = 0;
    for (uint64_t i = 0; i < milliseconds * STEPS_IN_SECOND / 1000; i++) {
        step(bench, true, 0);
        if (!scheduler_admits(&bench->scheduler, GROUP_TOMBSTONES))
            continue;
        scheduler_note_added(&bench->scheduler, GROUP_TOMBSTONES);
        admitted++;
        if (bench->left[GROUP_TOMBSTONES]++ == 0)
            give_work(bench, GROUP_TOMBSTONES, 0);
    }
    return admitted;
}

static void writers_slow_down_smoothly_until_removal_keeps_up(void **state) {
    struct bench *bench = *state;
    bench->entries_in_slice_max = 4; /* a fifth of what is offered */
    uint64_t before = write_for(bench, 100), left_max = 0;
    assert_int_equal(before, STEPS_IN_SECOND / 10);
    for (uint32_t i = 0; i < 100; i++) {
        uint64_t admitted = write_for(bench, 100);
        assert_true(admitted > before / 2 && admitted >= 4 * 100 / 2 * 9 / 10);
        before = admitted;
        left_max =
            bench->left[GROUP_TOMBSTONES] > left_max ? bench->left[GROUP_TOMBSTONES] : left_max;
    }
    assert_in_range(left_max, 1, 2 * STEPS_IN_SECOND);
    assert_true(bench->left[GROUP_TOMBSTONES] < left_max / 2);
}

static void writers_are_not_slowed_while_removal_keeps_up(void **state) {
    struct bench *bench = *state;
    give_work(bench, GROUP_TOMBSTONES, 10000);
    assert_int_equal(write_for(bench, 500), STEPS_IN_SECOND / 2);
}

static void writers_go_on_when_removal_stands_still(void **state) {
    struct bench *bench = *state;
    bench->left[GROUP_TOMBSTONES] = ENDLESS;
    scheduler_note_disk_wait(&bench->scheduler, GROUP_TOMBSTONES, true);
    (void)write_for(bench, 3000);
    assert_about(write_for(bench, 1000), 1000 / SCHEDULER_SAMPLE_MILLISECONDS);
    assert_true(scheduler_deadline(&bench->scheduler).nanoseconds != UINT64_MAX);
    scheduler_note_disk_wait(&bench->scheduler, GROUP_TOMBSTONES, false);
    assert_about(write_for(bench, 100), STEPS_IN_SECOND / 10);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)
int main(void) {
    const struct CMUnitTest tests[] = {
        TEST(a_share_follows_the_backlog_that_its_owner_states),
        TEST(a_share_grows_while_its_group_is_busy_and_shrinks_afterwards),
        TEST(an_idle_node_does_not_pause_and_no_group_starves),
        TEST(steps_of_requests_run_slices_only_when_no_timeout_comes),
        TEST(slices_shrink_after_two_slow_ones_and_recover_after_a_quick_one),
        TEST(work_outside_a_slice_lengthens_the_pause),
        TEST(of_two_wakes_the_earlier_counts),
        TEST(writers_slow_down_smoothly_until_removal_keeps_up),
        TEST(writers_are_not_slowed_while_removal_keeps_up),
        TEST(writers_go_on_when_removal_stands_still),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
