/* Who is asked, and for what, while a partition gets other owners. */
#include "engine/node/core/moving.h"
#include "engine/node/core/node_config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

enum { MEMBERS = 6, N = 3 };

/* From 0 1 2 to 1 2 3. By the ring, 4 and 5 may stand in. */
static struct moving_list list_of(enum moving_phase phase) {
    uint16_t preference[MEMBERS] = {1, 2, 3, 4, 5, 0};
    const struct ring ring = {.partition_count = 1,
                              .member_count = MEMBERS,
                              .list_size = MEMBERS,
                              .owners = MEMBERS,
                              .preference = preference};
    const struct moving_owners owners = {
        .before = {0, 1, 2}, .after = {1, 2, 3}, .before_count = N, .after_count = N};
    const struct key_class classes[KEY_CLASS_PLACES] = {{.before = N, .after = N}};
    struct moving moving = {0};
    moving_take(&moving, phase, &owners, classes, &ring, (struct member_config[MEMBERS]){0});
    struct moving_list list = *moving_list_of(&moving, 0, 0);
    moving_deinit(&moving);
    return list;
}

static void expect_list(const struct moving_list *list, const uint16_t members[MEMBERS]) {
    assert_int_equal(list->size, MEMBERS);
    assert_memory_equal(list->members, members, MEMBERS * sizeof members[0]);
    assert_int_equal(list->owners, N + 1);
    assert_int_equal(list->readers, N);
}

static void while_new_owners_are_filled_the_former_ones_answer_reads(void **state) {
    (void)state;
    struct moving_list list = list_of(MOVING_FILLING);
    expect_list(&list, (const uint16_t[]){0, 1, 2, 3, 4, 5});
    assert_int_equal(list.was, 7);
    assert_int_equal(list.will, 14);
}

static void afterwards_the_new_ones_do_although_writes_wait_for_both(void **state) {
    (void)state;
    struct moving_list list = list_of(MOVING_JOINT);
    expect_list(&list, (const uint16_t[]){1, 2, 3, 0, 4, 5});
    assert_int_equal(list.was, 11);
    assert_int_equal(list.will, 7);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(while_new_owners_are_filled_the_former_ones_answer_reads),
        cmocka_unit_test(afterwards_the_new_ones_do_although_writes_wait_for_both),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
