/* Removing whole ranges: everything with a prefix is gone, in memory and on disk, and what is
 * written behind that is not. */
#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>

#include <cmocka.h>

#include "engine/store/store.h"
#include "tests/store/support/grouped_store.h"
#include "tests/support/manual_disk.h"

static void what_has_the_prefix_is_gone_and_nothing_else(void **state) {
    (void)state;
    grouped_store_set_up(1);
    grouped_store_put_all(0, KEYS, 70);
    assert_true(grouped_store_remove_prefix(1));
    grouped_store_check();
    grouped_store_settle();
    grouped_store_check();
    grouped_store_tear_down();
}

static void what_is_written_behind_the_removal_stays(void **state) {
    (void)state;
    grouped_store_set_up(2);
    grouped_store_put_all(0, KEYS, 70);
    grouped_store_settle();
    assert_true(grouped_store_remove_prefix(2));
    assert_true(grouped_store_put(2 * KEYS_PER_GROUP + 5, 20));
    grouped_store_check();
    grouped_store_settle();
    grouped_store_start();
    grouped_store_check();
    grouped_store_tear_down();
}

/* No write follows: the ranges go down, and what they hide goes with them. */
static void what_was_removed_gives_its_space_back_at_rest(void **state) {
    (void)state;
    grouped_store_set_up(3);
    grouped_store_put_all(0, KEYS, 70);
    grouped_store_settle();
    struct store_figures full, after;
    store_figures(grouped.store, &full);
    for (uint32_t group = 0; group < GROUPS; group++) {
        while (!grouped_store_remove_prefix(group))
            assert_true(grouped_store_step());
    }
    grouped_store_put_all(0, 10, 70);
    assert_int_equal(store_checkpoint(grouped.store, &(uint32_t){0}), STORE_OK); /* flushes */
    grouped_store_settle();
    grouped_store_check();
    store_figures(grouped.store, &after);
    assert_int_equal(after.ranges_removed, GROUPS);
    assert_true(after.table_bytes < full.table_bytes / 4);
    grouped_store_tear_down();
}

static void many_removals_in_a_row_need_no_memtable_each(void **state) {
    (void)state;
    grouped_store_set_up(4);
    grouped_store_put_all(0, KEYS, 70);
    grouped_store_settle();
    struct store_figures before, after;
    store_figures(grouped.store, &before);
    for (uint32_t prefix = 0; prefix < GROUPS + 10; prefix++)
        assert_true(grouped_store_remove_prefix(prefix));
    grouped_store_settle();
    store_figures(grouped.store, &after);
    assert_true(after.flushes <= before.flushes + 1);
    grouped_store_check();
    grouped_store_tear_down();
}

/* Mostly a part of a group: then something is left in every level. */
static uint32_t draw_prefix(struct prng *prng) {
    return prng_chance(prng, 1, 8) ? prng_below(prng, GROUPS) : GROUPS + prng_below(prng, 10);
}

/* Large values fill several levels: a range then lies over tables that its own compactions do not
 * reach. */
static void run_history(uint64_t seed) {
    struct prng prng;
    prng_init(&prng, seed, 4);
    grouped_store_set_up(seed);
    uint32_t size_max = prng_chance(&prng, 1, 3) ? 2000 : 90;
    grouped.config.table_bytes = 1024 + prng_below(&prng, 6000);
    grouped.config.memtable_bytes = 2048 + prng_below(&prng, 6000);
    grouped.config.sync = prng_chance(&prng, 1, 2) ? STORE_SYNC_ALWAYS : STORE_SYNC_NEVER;
    grouped_store_put_all(0, KEYS, size_max);
    for (uint32_t i = 0; i < 1500; i++) {
        uint32_t dice = prng_below(&prng, 1000);
        if (dice < 12)
            (void)grouped_store_remove_prefix(draw_prefix(&prng));
        else if (dice < 14)
            grouped_store_crash((enum crash_outcome)prng_below(&prng, 4));
        else if (dice < 16)
            grouped_store_check();
        else if (dice < 600)
            (void)grouped_store_put(prng_below(&prng, KEYS), prng_below(&prng, size_max));
        else
            (void)grouped_store_step();
        grouped_store_pump();
    }
    grouped_store_check();
    grouped_store_settle();
    grouped_store_check();
    grouped_store_crash(CRASH_LOSES);
    grouped_store_check();
    grouped_store_tear_down();
}

static void removals_hold_through_flushes_compactions_and_crashes(void **state) {
    (void)state;
    uint64_t from = 1, to = 60;
    const char *only = getenv("SEED");
    if (only != NULL)
        from = to = strtoull(only, NULL, 10);
    for (uint64_t seed = from; seed <= to; seed++) {
        if (only == NULL)
            print_message("SEED=%llu\r", (unsigned long long)seed);
        run_history(seed);
    }
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(what_has_the_prefix_is_gone_and_nothing_else),
        cmocka_unit_test(what_is_written_behind_the_removal_stays),
        cmocka_unit_test(what_was_removed_gives_its_space_back_at_rest),
        cmocka_unit_test(many_removals_in_a_row_need_no_memtable_each),
        cmocka_unit_test(removals_hold_through_flushes_compactions_and_crashes),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
