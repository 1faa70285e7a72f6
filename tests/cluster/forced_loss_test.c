/* A forced map may lose a write exactly where the missing members are a write quorum. */
#include "engine/cluster/forced_loss.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

enum { MEMBERS = 6, REPLICAS = 5 };

/* Three replicas in east, two in west, and a fallback in east. In `states`, g is given up, and e
 * lacks its data. */
static bool may_lose(struct keyspace_config keyspace, const char *states) {
    struct map_member members[MEMBERS] = {0};
    enum forced_copy copies[MEMBERS];
    for (uint32_t i = 0; i < MEMBERS; i++) {
        members[i].datacentre = bytes_of(&"eeewwe"[i], 1);
        copies[i] = states[i] == 'g'   ? FORCED_COPY_IS_GIVEN_UP
                    : states[i] == 'e' ? FORCED_COPY_LACKS_DATA
                                       : FORCED_COPY_IS_WHOLE;
    }
    struct map_partition partition = {.owners = {{0, 1, 2, 3, 4}, REPLICAS}};
    struct map_contents map = {.members = members,
                               .member_count = MEMBERS,
                               .partitions = &partition,
                               .partition_count = 1};
    return forced_loss_is_possible(&map, &keyspace, 0, copies);
}

static void a_lock_needs_a_majority_of_all_replicas(void **state) {
    (void)state;
    const struct keyspace_config locks = {.n = REPLICAS, .w = 3, .linearizable = true};
    assert_true(may_lose(locks, "ggg..g"));
    assert_false(may_lose(locks, "...gg."));
    assert_true(may_lose(locks, "e..gg."));
    assert_false(may_lose(locks, "eee..g"));
}

static void a_local_write_needs_most_of_one_data_centre(void **state) {
    (void)state;
    struct keyspace_config carts = {.n = REPLICAS, .w = 2, .w_place = QUORUM_LOCAL};
    assert_true(may_lose(carts, "...gg."));
    assert_true(may_lose(carts, "ge...."));
    assert_false(may_lose(carts, "g..g.g"));
    carts.sloppy = true;
    assert_true(may_lose(carts, "g....g"));
    assert_false(may_lose(carts, "...g.g"));
}

static void a_write_in_each_data_centre_is_lost_only_with_most_of_each(void **state) {
    (void)state;
    const struct keyspace_config orders = {.n = REPLICAS, .w = 4, .w_place = QUORUM_EACH};
    assert_false(may_lose(orders, "ggg..g"));
    assert_false(may_lose(orders, "ggge.g"));
    assert_true(may_lose(orders, "gggee."));
    assert_true(may_lose(orders, "ge.gg."));
}

static void a_plain_write_needs_w_of_its_own_replicas(void **state) {
    (void)state;
    const struct keyspace_config plain = {.n = 3, .w = 2};
    assert_true(may_lose(plain, "g.e..."));
    assert_false(may_lose(plain, "g..ggg"));
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_lock_needs_a_majority_of_all_replicas),
        cmocka_unit_test(a_local_write_needs_most_of_one_data_centre),
        cmocka_unit_test(a_write_in_each_data_centre_is_lost_only_with_most_of_each),
        cmocka_unit_test(a_plain_write_needs_w_of_its_own_replicas),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
