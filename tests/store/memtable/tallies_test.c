/* The tallies, and how they are frozen into a memtable. */
#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

#include "engine/store/memtable/memtable.h"
#include "engine/store/memtable/tallies.h"

static void tallies_that_were_frozen_come_back_as_they_were(void **state) {
    (void)state;
    struct tallies tallies, again;
    tallies_init(&tallies, 1024);
    tallies_init(&again, 1024);
    struct memtable *table = memtable_create(1 << 20);
    for (uint32_t i = 0; i < 2000; i++) {
        struct tally_change change = {
            .tally = i * 37 % 700, .digest = i * 0x9e3779b97f4a7c15u, .count = (int64_t)i % 7 - 3};
        assert_true(tallies_apply(&tallies, &change));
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

static void a_change_to_a_tally_that_does_not_exist_is_refused(void **state) {
    (void)state;
    struct tallies tallies;
    tallies_init(&tallies, 256);
    assert_false(tallies_apply(&tallies, &(struct tally_change){.tally = 256}));
    tallies_deinit(&tallies);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(tallies_that_were_frozen_come_back_as_they_were),
        cmocka_unit_test(a_change_to_a_tally_that_does_not_exist_is_refused),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
