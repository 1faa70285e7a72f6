#include "engine/node/replica/loss/disk_swaps.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

enum { NODE = 3, VOLUME = 0xa, EMPTY = 0xb };

/* What the member tells the node after this meeting. */
static uint64_t meet(struct disk_swaps *member, uint64_t directory, uint64_t incarnation) {
    bool has_changed = disk_swaps_meet(member, NODE, directory, incarnation);
    (void)has_changed;
    return disk_swaps_former_of(member, NODE);
}

static void a_restart_on_the_same_directory_is_no_swap(void **state) {
    (void)state;
    struct disk_swaps member = {0}, volume = {0};
    assert_false(disk_swaps_hear(&volume, meet(&member, VOLUME, 10), 10));
    assert_false(disk_swaps_hear(&volume, meet(&member, VOLUME, 20), 20));
    LIST_DEINIT(&member.seen);
}

static void each_swap_is_news_once(void **state) {
    (void)state;
    struct disk_swaps member = {0}, directories[2] = {0};
    assert_int_equal(meet(&member, VOLUME, 1), 0);
    for (uint64_t turn = 1; turn < 6; turn++) {
        struct disk_swaps *own = &directories[turn % 2];
        uint64_t id = turn % 2 == 0 ? VOLUME : EMPTY, incarnation = 10 * turn;
        assert_true(disk_swaps_hear(own, meet(&member, id, incarnation), incarnation));
        assert_false(disk_swaps_hear(own, meet(&member, id, incarnation + 1), incarnation + 1));
    }
    LIST_DEINIT(&member.seen);
}

static void a_member_that_comes_late_tells_no_news(void **state) {
    (void)state;
    struct disk_swaps early = {0}, late = {0}, volume = {0};
    assert_int_equal(meet(&early, EMPTY, 20) + meet(&late, EMPTY, 25), 0);
    assert_true(disk_swaps_hear(&volume, meet(&early, VOLUME, 30), 30));
    assert_false(disk_swaps_hear(&volume, meet(&late, VOLUME, 40), 40));
    LIST_DEINIT(&early.seen);
    LIST_DEINIT(&late.seen);
}

static void a_slow_clock_on_the_empty_directory_hides_no_swap(void **state) {
    (void)state;
    struct disk_swaps member = {0}, volume = {0};
    assert_int_equal(meet(&member, EMPTY, 5), 0);
    assert_true(disk_swaps_hear(&volume, meet(&member, VOLUME, 30), 30));
    assert_int_not_equal(meet(&member, EMPTY, 6), 0);
    assert_true(disk_swaps_hear(&volume, meet(&member, VOLUME, 40), 40));
    LIST_DEINIT(&member.seen);
}

static void a_restart_keeps_what_was_seen_and_heard(void **state) {
    (void)state;
    struct disk_swaps before = {.heard_until = 7}, after = {0};
    struct buffer saved = {0};
    assert_int_equal(meet(&before, VOLUME, 10), 0);
    assert_int_equal(meet(&before, EMPTY, 20), 10);
    disk_swaps_encode(&before, &saved);
    disk_swaps_decode(&after, buffer_bytes(&saved));
    assert_false(disk_swaps_hear(&after, 7, 8));
    assert_int_equal(meet(&after, EMPTY, 25), 10);
    assert_int_equal(meet(&after, VOLUME, 30), 20);
    buffer_deinit(&saved);
    LIST_DEINIT(&before.seen);
    LIST_DEINIT(&after.seen);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_restart_on_the_same_directory_is_no_swap),
        cmocka_unit_test(each_swap_is_news_once),
        cmocka_unit_test(a_member_that_comes_late_tells_no_news),
        cmocka_unit_test(a_slow_clock_on_the_empty_directory_hides_no_swap),
        cmocka_unit_test(a_restart_keeps_what_was_seen_and_heard),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
