#include "engine/store/cache/cache.h"
#include "engine/store/cache/row_cache.h"

#include "engine/base/prng.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>

#include <cmocka.h>

enum { KEYS = 3000, VALUE_MAX = 600, MEBIBYTE = 1 << 20 };

static struct row_cache *rows;
static uint8_t noise[2 * VALUE_MAX];
static struct bytes model[KEYS]; /* without data: the key has no value */

/* Valid until the next call. */
static struct row_key key_of(uint32_t number) {
    static uint32_t name;
    name = number;
    return row_cache_key(rows, bytes_of(&name, sizeof name));
}

static void put(uint32_t key, size_t size, uint64_t budget) {
    row_cache_put(rows, key_of(key), bytes_of(noise, size), true);
    row_cache_make_room(rows, budget);
}

static bool has(uint32_t key, bool is_use) {
    return row_cache_get(rows, key_of(key), is_use, &(struct bytes){0});
}

static void compare_with_model(const void *context, struct bytes key, struct bytes value) {
    (void)context;
    assert_non_null(model[load_u32(key.data)].data);
    assert_true(bytes_equal(model[load_u32(key.data)], value));
}

/* Returns whether it was a hit. */
static bool do_anything(struct prng *prng, uint32_t size_max) {
    uint32_t key = prng_below(prng, 1 + prng_below(prng, KEYS)), what = prng_below(prng, 5000);
    struct bytes value = bytes_of(noise + prng_below(prng, VALUE_MAX), prng_below(prng, size_max));
    if (what == 0) {
        row_cache_clear(rows);
        memset(model, 0, sizeof model);
    } else if (what < 500) {
        row_cache_forget(rows, key_of(key));
        model[key] = (struct bytes){0};
    } else if (what < 3000) {
        model[key] = value;
        row_cache_put(rows, key_of(key), value, what < 2500);
    } else if (row_cache_get(rows, key_of(key), true, &value)) {
        compare_with_model(NULL, key_of(key).bytes, value);
        return true;
    }
    return false;
}

static void a_row_is_the_last_value_and_all_stay_within_the_budget(void **state) {
    (void)state;
    for (uint64_t budget = 1; budget < UINT64_C(8) * MEBIBYTE; budget = budget * 3 + 1) {
        struct prng prng;
        uint32_t hits = 0;
        prng_init(&prng, budget, 1);
        for (size_t i = 0; i < sizeof noise; i++)
            noise[i] = (uint8_t)prng_u64(&prng);
        rows = row_cache_create(budget, budget);
        for (uint32_t i = 0; i < 40000; i++) {
            hits += do_anything(&prng, i / 10000 % 2 == 0 ? VALUE_MAX : 8);
            if (i % 7 == 0)
                row_cache_make_room(rows, i / 3000 % 3 == 2 ? budget / 3 : budget);
            if (i % 50 == 0)
                row_cache_check(rows, prng_u64(&prng), compare_with_model, NULL);
            assert_in_range(row_cache_bytes(rows), 0, budget);
        }
        assert_true(budget < 3000 || hits > 50);
        row_cache_destroy(rows);
    }
}

static void it_keeps_all_that_fits_and_grows_in_small_steps(void **state) {
    (void)state;
    enum { MANY = 300000, BUDGET = 40 * MEBIBYTE };
    uint32_t kept = 0;
    rows = row_cache_create(BUDGET, 1);
    for (uint32_t key = 0; key < MANY; key++) {
        uint64_t before = row_cache_bytes(rows);
        put(key, 50, BUDGET);
        assert_in_range(row_cache_bytes(rows) - before, 0, MEBIBYTE / 4);
    }
    for (uint32_t key = 0; key < MANY; key++)
        kept += has(key, false);
    assert_in_range(kept, MANY - 30, MANY); /* a few share a slot */
    row_cache_destroy(rows);
}

static void rows_in_use_outlast_a_flood_of_others(void **state) {
    (void)state;
    enum { HOT = 500, FLOOD = 50000 };
    rows = row_cache_create(MEBIBYTE, 1);
    for (uint32_t key = 0; key < FLOOD; key++) {
        put(key, 100, MEBIBYTE);
        assert_true(has(key % HOT, true));
    }
    assert_false(has(HOT, false));
    assert_true(has(FLOOD - 1, false));
    row_cache_destroy(rows);
}

static void keys_that_come_and_go_take_little_memory(void **state) {
    (void)state;
    rows = row_cache_create(1 << 30, 1);
    for (uint32_t key = 0; key < 100000; key++) {
        put(key, 100, 1 << 30);
        if (key > 1000)
            row_cache_forget(rows, key_of(key - 1000));
    }
    assert_true(has(0, false));
    assert_in_range(row_cache_bytes(rows), 0, MEBIBYTE);
    row_cache_destroy(rows);
}

static void the_hash_depends_on_the_seed(void **state) {
    (void)state;
    uint64_t hashes[2];
    for (uint64_t seed = 0; seed < 2; seed++) {
        rows = row_cache_create(MEBIBYTE, seed);
        hashes[seed] = key_of(7).hash;
        row_cache_destroy(rows);
    }
    assert_int_not_equal(hashes[0], hashes[1]);
}

static uint64_t block_budget_after_a_start(uint64_t row_budget, struct data_size data) {
    struct cache cache = {0};
    cache_add_rows(&cache, row_budget, 1);
    cache_make_room_for_rows(&cache, row_budget, data);
    row_cache_destroy(cache.rows);
    return cache.block_bytes_max;
}

static void blocks_get_room_only_for_what_rows_cannot_hold(void **state) {
    (void)state;
    const uint64_t all = 1 << 30;
    assert_in_range(block_budget_after_a_start(2 * all, (struct data_size){all, all, 0}), 1,
                    all / 4);
    assert_true(block_budget_after_a_start(all / 2, (struct data_size){all, all, 0}) > all / 2);
    assert_true(block_budget_after_a_start(2 * all, (struct data_size){all, 0, 0}) > all);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_row_is_the_last_value_and_all_stay_within_the_budget),
        cmocka_unit_test(blocks_get_room_only_for_what_rows_cannot_hold),
        cmocka_unit_test(it_keeps_all_that_fits_and_grows_in_small_steps),
        cmocka_unit_test(rows_in_use_outlast_a_flood_of_others),
        cmocka_unit_test(keys_that_come_and_go_take_little_memory),
        cmocka_unit_test(the_hash_depends_on_the_seed),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
