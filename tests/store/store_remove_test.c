/* Removing whole ranges: everything with a prefix is gone, in memory and on disk, and what is
 * written behind that is not. */
#include <setjmp.h>
#include <stdarg.h>
#include <stdlib.h>

#include <cmocka.h>

#include "engine/base/text.h"
#include "tests/store/support/store_host.h"

enum { GROUPS = 4, KEYS_PER_GROUP = 120, KEYS = GROUPS * KEYS_PER_GROUP };

static struct manual_disk disk;
static struct store_host host;

/* A group's keys are "a/0" to "a/119". */
static void name_of(uint32_t key, struct buffer *to) {
    buffer_clear(to);
    buffer_put_u8(to, (uint8_t)('a' + key / KEYS_PER_GROUP));
    text_append(to, "/");
    text_append_u64(to, key % KEYS_PER_GROUP);
}

/* Groups have a page of tallies each, but for the last: parts of it are removed. */
static uint32_t tally_of(uint32_t key) {
    uint32_t group = key / KEYS_PER_GROUP;
    return group < GROUPS - 1 ? group * STORE_TALLIES_PER_PAGE + key % 5 : STORE_HOST_NO_TALLY;
}

static void set_up(uint64_t seed) {
    struct store_config config = store_host_small_config();
    manual_disk_init(&disk, seed);
    store_host_init(&host, &disk, &config);
    host.keys = KEYS;
    host.name_of = name_of;
    host.tally_of = tally_of;
    assert_true(store_host_start(&host));
}

static void tear_down(void) {
    store_host_deinit(&host);
    manual_disk_deinit(&disk);
}

static bool put(uint32_t key, uint32_t size) {
    struct store_host_write write = {.key = key, .size = size, .is_noise = true};
    return store_host_apply(&host, write) == STORE_OK;
}

static void put_all(uint32_t from, uint32_t to, uint32_t size_max) {
    for (uint32_t key = from; key < to; key++) {
        while (!put(key, size_max - key % 40))
            assert_true(store_host_step(&host));
        store_host_pump(&host);
    }
}

/* Prefix g < GROUPS is a whole group; the next ten are "d/0" to "d/9". */
static bool remove_prefix(uint32_t prefix) {
    struct store_host_write write = {.key = prefix * KEYS_PER_GROUP, .prefix = 2};
    if (prefix >= GROUPS)
        write =
            (struct store_host_write){.key = KEYS - KEYS_PER_GROUP + prefix - GROUPS, .prefix = 3};
    return store_host_apply(&host, write) == STORE_OK;
}

static void crash(enum crash_outcome outcome) {
    store_host_crash(&host, outcome);
    assert_true(store_host_start(&host));
    store_host_check_recovered(&host, outcome);
}

static void what_has_the_prefix_is_gone_and_nothing_else(void **state) {
    (void)state;
    set_up(1);
    put_all(0, KEYS, 70);
    assert_true(remove_prefix(1));
    store_host_check(&host);
    store_host_settle(&host);
    store_host_check(&host);
    tear_down();
}

static void what_is_written_behind_the_removal_stays(void **state) {
    (void)state;
    set_up(2);
    put_all(0, KEYS, 70);
    store_host_settle(&host);
    assert_true(remove_prefix(2));
    assert_true(put(2 * KEYS_PER_GROUP + 5, 20));
    store_host_check(&host);
    store_host_settle(&host);
    assert_true(store_host_start(&host));
    store_host_check(&host);
    tear_down();
}

/* No write follows: the ranges go down, and what they hide goes with them. */
static void what_was_removed_gives_its_space_back_at_rest(void **state) {
    (void)state;
    set_up(3);
    put_all(0, KEYS, 70);
    store_host_settle(&host);
    struct store_figures full, after;
    store_figures(host.store, &full);
    for (uint32_t group = 0; group < GROUPS; group++) {
        while (!remove_prefix(group))
            assert_true(store_host_step(&host));
    }
    put_all(0, 10, 70);
    assert_int_equal(store_checkpoint(host.store, &(uint32_t){0}), STORE_OK); /* flushes */
    store_host_settle(&host);
    store_host_check(&host);
    store_figures(host.store, &after);
    assert_int_equal(after.ranges_removed, GROUPS);
    assert_true(after.table_bytes < full.table_bytes / 4);
    tear_down();
}

static void many_removals_in_a_row_need_no_memtable_each(void **state) {
    (void)state;
    set_up(4);
    put_all(0, KEYS, 70);
    store_host_settle(&host);
    struct store_figures before, after;
    store_figures(host.store, &before);
    for (uint32_t prefix = 0; prefix < GROUPS + 10; prefix++)
        assert_true(remove_prefix(prefix));
    store_figures(host.store, &after);
    assert_true(after.flushes + after.frozen_count <= before.flushes + 1);
    store_host_settle(&host);
    store_host_check(&host);
    tear_down();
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
    set_up(seed);
    uint32_t size_max = prng_chance(&prng, 1, 3) ? 2000 : 90;
    host.config.table_bytes = 1024 + prng_below(&prng, 6000);
    host.config.memtable_bytes = 2048 + prng_below(&prng, 6000);
    host.config.sync = prng_chance(&prng, 1, 2) ? STORE_SYNC_ALWAYS : STORE_SYNC_NEVER;
    put_all(0, KEYS, size_max);
    for (uint32_t i = 0; i < 1500; i++) {
        uint32_t dice = prng_below(&prng, 1000);
        if (dice < 12)
            (void)remove_prefix(draw_prefix(&prng));
        else if (dice < 14)
            crash((enum crash_outcome)prng_below(&prng, 4));
        else if (dice < 16)
            store_host_check(&host);
        else if (dice < 600)
            (void)put(prng_below(&prng, KEYS), prng_below(&prng, size_max));
        else
            (void)store_host_step(&host);
        store_host_pump(&host);
    }
    store_host_check(&host);
    store_host_settle(&host);
    store_host_check(&host);
    crash(CRASH_LOSES);
    store_host_check(&host);
    tear_down();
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

/* TIER push */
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
