/* How many sums it takes to find what differs, and that no sums keep the search busy. */
#include "engine/base/list.h"
#include "engine/base/prng.h"
#include "engine/data/difference.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>

#include <cmocka.h>

enum { SHARED_MAX = 4096, DIFFERENT_MAX = 400, SETS = 20, HASH_STEP = 2000 };

/* Two sets over some groups: `equal` entries that both have, and `different` ones, each here, there
 * or on both sides with another digest. */
struct sets {
    struct difference own, theirs;
    struct difference_entry different[DIFFERENT_MAX];
};

static void make_sets(struct sets *sets, uint64_t seed, uint32_t groups, uint32_t equal,
                      uint32_t different) {
    struct prng prng;
    prng_init(&prng, seed, 1);
    difference_begin(&sets->own, groups, SHARED_MAX);
    difference_begin(&sets->theirs, groups, SHARED_MAX);
    for (uint32_t i = 0; i < equal + different; i++) {
        uint32_t id =
            difference_id(prng_below(&prng, groups), i * HASH_STEP + prng_below(&prng, HASH_STEP));
        uint64_t digest = prng_u64(&prng), changed = digest;
        if (i < different) {
            uint32_t kind = prng_below(&prng, 3);
            changed = kind == 0 ? 0 : prng_u64(&prng);
            digest = kind == 1 ? 0 : digest;
            sets->different[i] = (struct difference_entry){id, difference_digest(digest ^ changed)};
        }
        difference_add(&sets->own, id, digest);
        difference_add(&sets->theirs, id, changed);
    }
}

static void release_sets(struct sets *sets) {
    difference_deinit(&sets->own);
    difference_deinit(&sets->theirs);
}

static void receive(struct sets *sets, uint32_t count) {
    struct buffer sent = {0};
    difference_put(&sets->theirs, sets->own.compared, count, &sent);
    assert_int_equal(sent.size, (size_t)count * DIFFERENCE_SUM_SIZE);
    struct reader reader = reader_of(buffer_bytes(&sent));
    assert_true(difference_compare(&sets->own, &reader, count));
    assert_int_equal(reader.left, 0);
    buffer_deinit(&sent);
}

/* Takes few sums at a time until they tell what differs, and returns how many that were. */
static uint32_t sums_needed(struct sets *sets, struct difference_entries *found) {
    receive(sets, sets->own.groups);
    while (difference_find(&sets->own, found) != 0)
        receive(sets, 1 + sets->own.compared / 50);
    return sets->own.compared;
}

static void expect_found(const struct sets *sets, const struct difference_entries *found,
                         uint32_t different) {
    assert_int_equal(found->count, different);
    for (uint32_t i = 0; i < different; i++) {
        const struct difference_entry *entry = difference_entry_at(found, sets->different[i].id);
        assert_non_null(entry);
        assert_int_equal(entry->digest, sets->different[i].digest);
        assert_true(i == 0 || found->items[i - 1].id < found->items[i].id);
    }
}

static void whatever_differs_is_found_with_about_as_many_sums(void **state) {
    (void)state;
    struct difference_entries found = {0};
    for (uint32_t different = 0; different <= DIFFERENT_MAX; different += 1 + different / 8) {
        uint32_t needed = 0;
        for (uint64_t seed = 0; seed < SETS; seed++) {
            struct sets sets = {0};
            make_sets(&sets, seed << 32 | different, 1, 1000, different);
            needed += sums_needed(&sets, &found);
            expect_found(&sets, &found, different);
            release_sets(&sets);
        }
        if (needed > SETS * (4 + different * 8 / 5))
            fail_msg("%u differences took %u sums in %u sets", different, needed, SETS);
    }
    LIST_DEINIT(&found);
}

static void
few_differences_in_many_groups_need_hardly_more_than_a_sum_for_each_group(void **state) {
    (void)state;
    struct difference_entries found = {0};
    uint32_t needed = 0;
    for (uint64_t seed = 0; seed < SETS; seed++) {
        struct sets sets = {0};
        make_sets(&sets, seed, DIFFERENCE_GROUPS_MAX, 4000, 100);
        needed += sums_needed(&sets, &found) - DIFFERENCE_GROUPS_MAX;
        expect_found(&sets, &found, 100);
        release_sets(&sets);
    }
    assert_in_range(needed, 1, SETS * 25);
    LIST_DEINIT(&found);
}

static void sums_that_do_not_come_are_missed(void **state) {
    (void)state;
    struct sets sets = {0};
    make_sets(&sets, 1, 1, 10, 10);
    uint8_t bytes[2 * DIFFERENCE_SUM_SIZE] = {0};
    struct reader reader = reader_of(bytes_of(bytes, sizeof bytes - 1));
    assert_false(difference_compare(&sets.own, &reader, 2));
    reader = reader_of(bytes_of(bytes, sizeof bytes));
    assert_false(difference_compare(&sets.own, &reader, SHARED_MAX));
    release_sets(&sets);
}

/* A peer can send what it likes: the search ends, and damaged sums tell nothing. */
static void damaged_sums_are_noticed(void **state) {
    (void)state;
    struct difference_entries found = {0};
    for (uint64_t seed = 0; seed < 200; seed++) {
        struct sets sets = {0};
        struct prng prng;
        prng_init(&prng, seed, 2);
        make_sets(&sets, seed, 1 + prng_below(&prng, 8), 20, 20);
        struct difference_sum *sum = &sets.theirs.sums[prng_below(&prng, 80)];
        if (prng_below(&prng, 2) == 0)
            sum->digest ^= (uint64_t)1 << prng_below(&prng, 48);
        else
            sum->product ^= (uint64_t)1 << prng_below(&prng, 48);
        receive(&sets, 80);
        assert_int_not_equal(difference_find(&sets.own, &found), 0);
        release_sets(&sets);
    }
    LIST_DEINIT(&found);
}

static void sums_of_nonsense_end_the_search(void **state) {
    (void)state;
    struct difference_entries found = {0};
    for (uint64_t seed = 0; seed < 50; seed++) {
        struct difference difference = {0};
        struct prng prng;
        prng_init(&prng, seed, 3);
        difference_begin(&difference, 4, 500);
        /* Each names an entry, and none of the others has it. */
        for (uint32_t i = 0; i < 504; i++) {
            struct difference one = {0};
            difference_begin(&one, 4, 500);
            difference_add(&one, difference_id(prng_below(&prng, 4), prng_u64(&prng)),
                           prng_u64(&prng));
            difference.sums[i] = one.sums[i < 4 ? i : 4];
            difference_deinit(&one);
        }
        difference.compared = difference.count;
        assert_int_not_equal(difference_find(&difference, &found), 0);
        assert_true(found.count <= difference.count);
        difference_deinit(&difference);
    }
    LIST_DEINIT(&found);
}

/* Whether the side with the rows sends its sums, or gets the other's. */
static void a_row_has_the_same_sums_as_its_entries_one_by_one(void **state) {
    (void)state;
    for (uint32_t groups = 1; groups <= SETS; groups++) {
        struct sets sets = {0};
        struct difference *sides[] = {&sets.own, &sets.theirs};
        struct difference_entries found = {0};
        struct prng prng;
        prng_init(&prng, groups, 2);
        make_sets(&sets, groups, groups, 10, 0);
        for (uint32_t group = 0; group < groups; group++) {
            uint64_t row[DIFFERENCE_ROW];
            for (uint32_t i = 0; i < DIFFERENCE_ROW; i++) {
                row[i] = prng_chance(&prng, 1, 4) ? 0 : prng_u64(&prng);
                difference_add(sides[groups % 2], difference_id(group, i), row[i]);
            }
            difference_add_row(sides[1 - groups % 2], group, row);
        }
        receive(&sets, groups);
        receive(&sets, 1);
        receive(&sets, SHARED_MAX - 1);
        assert_int_equal(difference_find(&sets.own, &found), 0);
        assert_int_equal(found.count, 0);
        LIST_DEINIT(&found);
        release_sets(&sets);
    }
}

/* TIER push */
int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(whatever_differs_is_found_with_about_as_many_sums),
        cmocka_unit_test(few_differences_in_many_groups_need_hardly_more_than_a_sum_for_each_group),
        cmocka_unit_test(sums_that_do_not_come_are_missed),
        cmocka_unit_test(damaged_sums_are_noticed),
        cmocka_unit_test(sums_of_nonsense_end_the_search),
        cmocka_unit_test(a_row_has_the_same_sums_as_its_entries_one_by_one),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
