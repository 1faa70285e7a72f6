#include "harness/judge/record/node_set.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

enum { LAST = SCENARIO_NODES_MAX - 1 };

static void a_walk_meets_each_member_once_and_in_order(void **state) {
    (void)state;
    for (uint32_t stride = 1; stride <= LAST; stride++) {
        struct node_set set = {0};
        for (uint32_t node = 0; node <= LAST; node += stride)
            node_set_add(&set, node);
        uint32_t met = 0;
        for (uint32_t node = 0; node_set_next(set, &node); node++)
            assert_int_equal(node, stride * met++);
        assert_int_equal(met, LAST / stride + 1);
        assert_int_equal(met, node_set_count(set));
    }
}

static void sets_combine_up_to_the_last_node(void **state) {
    (void)state;
    struct node_set all = node_set_first(SCENARIO_NODES_MAX), last = node_set_of(LAST);
    struct node_set rest = node_set_minus(all, last);
    assert_true(node_set_equal(rest, node_set_first(LAST)));
    assert_true(node_set_equal(node_set_union(rest, last), all));
    assert_false(node_set_meets(rest, last));
    assert_false(node_set_includes(rest, all));
    assert_false(node_set_has(all, SCENARIO_NODES_MAX));
    assert_int_equal(node_set_lowest(node_set_common(all, last)), LAST);
    node_set_put(&last, LAST, false);
    assert_true(node_set_is_empty(last));
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_walk_meets_each_member_once_and_in_order),
        cmocka_unit_test(sets_combine_up_to_the_last_node),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
