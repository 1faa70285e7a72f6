/* Who else gets a hint, while a partition moves from the members 0 and 1 to the members 1 and 2. */
#include "engine/node/repair/heirs.h"
#include "tests/node/support/whole/small_cluster.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

enum { GIVES, STAYS, GETS, NO_OWNER, MOVE_BEGAN = 5 };

static void a_hint_goes_to_the_side_of_a_move_that_its_member_is_not_on(void **state) {
    (void)state;
    static const uint16_t LIST[] = {GIVES, STAYS, GETS};
    static const struct {
        enum moving_phase phase;
        uint32_t member, passed_map, heirs;
    } ROWS[] = {
        {MOVING_FILLING, GIVES, MOVE_BEGAN, 1 << STAYS | 1 << GETS},
        {MOVING_JOINT, GIVES, MOVE_BEGAN, 1 << STAYS | 1 << GETS},
        {MOVING_FILLING, STAYS, 0, 0},
        {MOVING_FILLING, GETS, MOVE_BEGAN - 1, 1 << GIVES | 1 << STAYS},
        {MOVING_FILLING, GETS, MOVE_BEGAN, 0},
        {MOVING_JOINT, GETS, 0, 0},
        {MOVING_FILLING, NO_OWNER, MOVE_BEGAN, 1 << GIVES | 1 << STAYS | 1 << GETS},
    };
    struct small_cluster *cluster =
        small_cluster_create(&(struct small_cluster_options){.nodes = 4, .n = 2, .r = 1, .w = 1});
    small_cluster_start_all(cluster);
    struct node node = *small_cluster_node(cluster, 0);
    struct partition_history history = {.since = MOVE_BEGAN};
    struct placement place = {
        .list = LIST, .n = 3, .was = 1 << GIVES | 1 << STAYS, .will = 1 << STAYS | 1 << GETS};
    node.history = &history;
    for (size_t i = 0; i < sizeof ROWS / sizeof ROWS[0]; i++) {
        node.moving.phase = ROWS[i].phase;
        bool are_needed = heirs_are_needed(&node, ROWS[i].member, &place, ROWS[i].passed_map);
        assert_int_equal(are_needed ? heirs_of(&node, ROWS[i].member, &place) : 0, ROWS[i].heirs);
    }
    small_cluster_destroy(cluster);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_hint_goes_to_the_side_of_a_move_that_its_member_is_not_on),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
