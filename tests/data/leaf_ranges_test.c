#include "engine/data/leaf_ranges.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

static bool has(const struct buffer *set, uint32_t position) {
    return leaf_ranges_meet(buffer_bytes(set), (struct leaf_range){position, position});
}

static void only_data_entries_lie_in_leaves(void **state) {
    (void)state;
    struct leaf_range range = leaf_range_of_entries(bytes_of_text("d123key"), bytes_of_text("d2"));
    assert_int_equal(range.first, 0x313233);
    assert_int_equal(range.last, 0x320000);
    range = leaf_range_of_entries((struct bytes){0}, (struct bytes){0});
    assert_int_equal(range.first, 0);
    assert_int_equal(range.last, LEAF_POSITION_MAX);
    assert_true(leaf_range_is_empty(leaf_range_of_entries(bytes_of_text("g"), (struct bytes){0})));
    assert_true(leaf_range_is_empty(leaf_range_of_entries((struct bytes){0}, bytes_of_text("c"))));
}

static void a_full_set_keeps_all_that_was_added(void **state) {
    (void)state;
    struct buffer set = {0};
    for (uint32_t i = 0; i < 2 * LEAF_RANGES_MAX; i++)
        leaf_ranges_add(&set, (struct leaf_range){3 * i, 3 * i});
    for (uint32_t i = 0; i < 2 * LEAF_RANGES_MAX; i++)
        assert_true(has(&set, 3 * i));
    assert_false(has(&set, 1));
    assert_int_equal(set.size, LEAF_RANGES_MAX * sizeof(struct leaf_range));
    buffer_deinit(&set);
}

static void a_set_that_is_cut_short_vouches_for_nothing(void **state) {
    (void)state;
    struct buffer set = {0};
    leaf_ranges_add(&set, leaf_range_of_partition(1));
    assert_false(has(&set, 512));
    while (--set.size > 0)
        assert_true(has(&set, 512));
    buffer_deinit(&set);
}

static void a_set_covers_another_only_if_it_has_each_leaf_within_the_range(void **state) {
    (void)state;
    struct buffer set = {0}, other = {0};
    leaf_ranges_add(&set, (struct leaf_range){20, 29});
    leaf_ranges_add(&set, (struct leaf_range){40, 49});
    leaf_ranges_add(&set, (struct leaf_range){10, 19});
    leaf_ranges_add(&other, (struct leaf_range){12, 45});
    struct bytes has = buffer_bytes(&set), needs = buffer_bytes(&other);
    assert_true(leaf_ranges_cover(has, needs, (struct leaf_range){0, 29}));
    assert_false(leaf_ranges_cover(has, needs, (struct leaf_range){0, 30}));
    assert_false(leaf_ranges_cover(has, needs, (struct leaf_range){39, 99}));
    assert_true(leaf_ranges_cover(has, needs, (struct leaf_range){40, 99}));
    buffer_deinit(&set);
    buffer_deinit(&other);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_set_covers_another_only_if_it_has_each_leaf_within_the_range),
        cmocka_unit_test(only_data_entries_lie_in_leaves),
        cmocka_unit_test(a_full_set_keeps_all_that_was_added),
        cmocka_unit_test(a_set_that_is_cut_short_vouches_for_nothing),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
