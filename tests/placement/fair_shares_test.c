#include "engine/placement/fair_shares.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

enum { PARTITIONS = 1000, MEMBERS_MAX = 8 };

/* Checks the shares of 1000 partitions, rounded up: for one copy, for two, and so on. */
static void check(const struct ring_member *members, uint32_t count, uint32_t copies,
                  const uint32_t *expected) {
    struct places places;
    places_init(&places, members, count);
    uint64_t shares[MEMBERS_MAX] = {0};
    for (uint32_t position = 0; position < copies; position++) {
        fair_shares_raise(shares, members, count, &places, position, PARTITIONS);
        for (uint32_t i = 0; i < count; i++)
            assert_int_equal(fair_share_most(shares[i]), expected[position * count + i]);
    }
    places_deinit(&places);
}

static void shares_follow_weights_until_a_member_has_all_partitions(void **state) {
    (void)state;
    const struct ring_member members[] = {{.id = 1, .weight = 3, .host = 1},
                                          {.id = 2, .weight = 1, .host = 2},
                                          {.id = 3, .weight = 1, .host = 3}};
    const uint32_t expected[] = {600, 200, 200, 1000, 500, 500, 1000, 1000, 1000};
    check(members, 3, 3, expected);
}

static void members_of_one_host_share_what_it_can_hold(void **state) {
    (void)state;
    const struct ring_member members[] = {{.id = 1, .weight = 1, .host = 1},
                                          {.id = 2, .weight = 1, .host = 1},
                                          {.id = 3, .weight = 1, .host = 2},
                                          {.id = 4, .weight = 1, .host = 3}};
    const uint32_t expected[] = {250, 250, 250, 250, 500, 500, 500, 500, 500, 500, 1000, 1000};
    check(members, 4, 3, expected);
}

static void a_small_data_centre_holds_as_much_as_a_large_one(void **state) {
    (void)state;
    const struct ring_member members[] = {{.id = 1, .weight = 1, .host = 1, .datacentre = 1},
                                          {.id = 2, .weight = 1, .host = 2, .datacentre = 1},
                                          {.id = 3, .weight = 1, .host = 3, .datacentre = 1},
                                          {.id = 4, .weight = 1, .host = 4, .datacentre = 2}};
    /* The third copy may lie in either, but the small one has a copy of all partitions already. */
    const uint32_t expected[] = {250, 250, 250, 250, 334, 334, 334, 1000, 667, 667, 667, 1000};
    check(members, 4, 3, expected);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(shares_follow_weights_until_a_member_has_all_partitions),
        cmocka_unit_test(members_of_one_host_share_what_it_can_hold),
        cmocka_unit_test(a_small_data_centre_holds_as_much_as_a_large_one),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
