/* The tallies, and how they are frozen into a memtable. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "engine/store/memtable/memtable.h"
#include "engine/store/memtable/tallies.h"

static bool apply(struct tallies *tallies, struct tally_change change) {
    return tallies_apply(tallies, &(struct store_batch){.has_tally = true, .tally = change},
                         (struct subtotal_change){0});
}

static void tallies_that_were_frozen_come_back_as_they_were(void **state) {
    (void)state;
    struct tallies tallies, again;
    tallies_init(&tallies, 1024);
    tallies_init(&again, 1024);
    struct memtable *table = memtable_create(1 << 20);
    for (uint32_t i = 0; i < 2000; i++) {
        struct tally_change change = {
            .tally = i * 37 % 700, .digest = i * 0x9e3779b97f4a7c15u, .count = (int64_t)i % 7 - 3};
        assert_true(apply(&tallies, change));
        if (i % 500 == 0)
            tallies_freeze(&tallies, table);
    }
    tallies_freeze(&tallies, table);
    for (const struct memtable_entry *node = memtable_first(table); node != NULL; node = node->next)
        assert_true(tallies_load(&again, memtable_entry_key(node), memtable_entry_value(node)));
    for (uint32_t tally = 0; tally < 768; tally++) {
        assert_int_equal(tallies_digests(&again, tally / 256)[tally % 256],
                         tallies_digests(&tallies, tally / 256)[tally % 256]);
        assert_int_equal(tallies_count(&again, tally), tallies_count(&tallies, tally));
    }
    assert_null(tallies_digests(&again, 3));
    assert_int_equal(again.total, tallies.total);
    memtable_release(table);
    tallies_deinit(&tallies);
    tallies_deinit(&again);
}

static void change_kind(struct tallies *tallies, struct subtotal_change subtotal, int64_t count) {
    struct store_batch batch = {
        .count = 1, .has_tally = true, .tally = {.tally = 7, .count = count}};
    assert_true(tallies_apply(tallies, &batch, subtotal));
}

/* Replaces the tallies by what a flush would have kept of them. */
static void reload(struct tallies *tallies) {
    struct memtable *table = memtable_create(1 << 20);
    tallies_freeze(tallies, table);
    tallies_deinit(tallies);
    tallies_init(tallies, 256);
    const struct memtable_entry *page = memtable_first(table);
    assert_true(tallies_load(tallies, memtable_entry_key(page), memtable_entry_value(page)));
    memtable_release(table);
}

static void a_page_has_subtotals_only_while_they_are_right(void **state) {
    (void)state;
    struct tallies tallies;
    tallies_init(&tallies, 256);
    change_kind(&tallies, (struct subtotal_change){SUBTOTAL_FOLLOWS, 15}, 2);
    reload(&tallies);
    assert_memory_equal(tallies_subtotals(&tallies, 0), ((int64_t[STORE_SUBTOTALS]){[15] = 2}),
                        STORE_SUBTOTALS * sizeof(int64_t));
    assert_true(apply(&tallies, (struct tally_change){.digest = 1})); /* a correction */
    assert_null(tallies_subtotals(&tallies, 0));
    change_kind(&tallies, (struct subtotal_change){SUBTOTAL_FOLLOWS, 0}, 1);
    change_kind(&tallies, (struct subtotal_change){SUBTOTAL_IS_SET, 0}, 1);
    reload(&tallies); /* between the two that belong together */
    change_kind(&tallies, (struct subtotal_change){SUBTOTAL_IS_SET, 15}, 2);
    assert_null(tallies_subtotals(&tallies, 0));
    change_kind(&tallies, (struct subtotal_change){SUBTOTAL_IS_SET, 0}, 1);
    assert_memory_equal(tallies_subtotals(&tallies, 0), ((int64_t[STORE_SUBTOTALS]){1, [15] = 2}),
                        STORE_SUBTOTALS * sizeof(int64_t));
    assert_int_equal(tallies.total, 3);
    change_kind(&tallies, (struct subtotal_change){0}, -1);
    assert_null(tallies_subtotals(&tallies, 0));
    assert_true(tallies_reset(&tallies, 0));
    assert_int_equal(tallies_subtotals(&tallies, 0)[15], 0);
    tallies_deinit(&tallies);
}

static void a_change_to_a_tally_that_does_not_exist_is_refused(void **state) {
    (void)state;
    struct tallies tallies;
    tallies_init(&tallies, 256);
    assert_false(apply(&tallies, (struct tally_change){.tally = 256}));
    tallies_deinit(&tallies);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(tallies_that_were_frozen_come_back_as_they_were),
        cmocka_unit_test(a_page_has_subtotals_only_while_they_are_right),
        cmocka_unit_test(a_change_to_a_tally_that_does_not_exist_is_refused),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
