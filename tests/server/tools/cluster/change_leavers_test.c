/* The tools say that the moves wait for dead leavers exactly where the quorums make them wait. */
#include "server/tools/cluster/change_leavers.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

/* One partition moves. Its owners are the first members; any of the five may be a dead leaver. */
static void a_dead_leaver_is_awaited_where_the_quorums_ask_for_it(void **state) {
    (void)state;
    static const struct {
        uint8_t owners, n, r, w;
        bool is_sloppy, is_joint;
        bool is_down[5];
        const char *why; /* of the first that is down; null: it is passed over */
    } CASES[] = {
        {3, 3, 2, 2, true, false, {1}, NULL},
        {3, 3, 1, 2, true, false, {1}, NULL},
        {3, 3, 1, 1, false, false, {1}, "keyspace carts has w = 1"},
        {3, 3, 1, 1, false, true, {1}, NULL},
        {3, 1, 1, 1, false, false, {0, 0, 1}, "keyspace carts has w = 1"},
        {3, 3, 1, 3, false, false, {1}, "keyspace carts has r = 1"},
        {3, 3, 1, 3, false, true, {1}, "keyspace carts has r = 1"},
        {3, 2, 1, 2, false, false, {0, 0, 1}, NULL},
        {3, 3, 2, 2, false, false, {1, 1}, "keyspace carts has w = 2"},
        {3, 3, 2, 2, false, false, {1, 0, 0, 1}, NULL},
        {3, 3, 2, 2, true, false, {1, 0, 0, 1}, "keyspace carts has w = 2"},
        {1, 3, 2, 2, false, false, {1}, "all owners"},
    };
    for (size_t i = 0; i < sizeof CASES / sizeof *CASES; i++) {
        struct map_member members[5] = {0};
        uint32_t first = 0;
        while (!CASES[i].is_down[first])
            first++;
        for (uint32_t j = 0; j < 5; j++)
            members[j].standing = CASES[i].is_down[j] ? STANDING_LEAVING : STANDING_SERVING;
        struct map_partition partition = {.owners = {{0, 1, 2}, CASES[i].owners}, .next = {{4}, 1}};
        struct map_keyspace keyspace = {.name = bytes_of_text("carts"),
                                        .n = CASES[i].n,
                                        .r = CASES[i].r,
                                        .w = CASES[i].w,
                                        .sloppy = CASES[i].is_sloppy};
        struct map_contents map = {.is_joint = CASES[i].is_joint,
                                   .members = members,
                                   .member_count = 5,
                                   .partitions = &partition,
                                   .partition_count = 1,
                                   .keyspaces = &keyspace,
                                   .keyspace_count = 1};
        struct buffer why = {0};
        if (change_leavers_explain(&map, CASES[i].is_down, first, &why) != (CASES[i].why != NULL))
            fail_msg("case %zu is judged wrongly", i);
        if (CASES[i].why != NULL)
            assert_memory_equal(why.data, CASES[i].why, strlen(CASES[i].why));
        buffer_deinit(&why);
    }
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_dead_leaver_is_awaited_where_the_quorums_ask_for_it),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
