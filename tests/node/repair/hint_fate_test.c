/* Each claim is checked for every combination of facts. */
#include "engine/node/repair/hints/hint_fate.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

enum { COMBINATIONS = 3 * 3 * 2 * 2 * 2 };

static struct hint_facts facts_at(uint32_t index) {
    return (struct hint_facts){.member_has_it = (index & 1) != 0,
                               .heirs_are_needed = (index & 2) != 0,
                               .heirs_may_change = (index & 4) != 0,
                               .copy = (enum hint_copy)(index / 8 % 3),
                               .heirs = (enum hint_heirs)(index / 24)};
}

/* Whoever owns the key in the end has the write. */
static bool has_arrived(struct hint_facts facts) {
    return facts.heirs == HEIRS_HAVE_IT || (facts.member_has_it && !facts.heirs_are_needed);
}

static void a_hint_goes_exactly_when_nobody_can_need_it_again(void **state) {
    (void)state;
    for (uint32_t i = 0; i < COMBINATIONS; i++) {
        struct hint_facts facts = facts_at(i);
        bool is_spare =
            has_arrived(facts) && facts.copy == HINT_COPY_UNCHANGED && !facts.heirs_may_change;
        assert_int_equal(hint_fate(facts) == HINT_REMOVE, is_spare);
    }
}

static void a_hint_counts_as_delivered_exactly_when_it_has_arrived(void **state) {
    (void)state;
    for (uint32_t i = 0; i < COMBINATIONS; i++) {
        struct hint_facts facts = facts_at(i);
        enum hint_fate fate = hint_fate(facts);
        assert_int_equal(fate == HINT_REMOVE || fate == HINT_KEEP,
                         has_arrived(facts) && facts.copy != HINT_COPY_MISSING);
    }
}

static void heirs_are_asked_once_and_only_for_what_they_need(void **state) {
    (void)state;
    for (uint32_t i = 0; i < COMBINATIONS; i++) {
        struct hint_facts facts = facts_at(i);
        bool can_help =
            !has_arrived(facts) && facts.heirs == HEIRS_LACK_IT && facts.copy != HINT_COPY_MISSING;
        assert_int_equal(hint_fate(facts) == HINT_PASS_ON, can_help);
    }
}

static void a_newer_write_only_keeps_the_hint(void **state) {
    (void)state;
    for (uint32_t i = 0; i < COMBINATIONS; i++) {
        struct hint_facts facts = facts_at(i);
        facts.copy = HINT_COPY_UNCHANGED;
        enum hint_fate before = hint_fate(facts);
        facts.copy = HINT_COPY_CHANGED;
        assert_int_equal(hint_fate(facts), before == HINT_REMOVE ? HINT_KEEP : before);
    }
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_hint_goes_exactly_when_nobody_can_need_it_again),
        cmocka_unit_test(a_hint_counts_as_delivered_exactly_when_it_has_arrived),
        cmocka_unit_test(heirs_are_asked_once_and_only_for_what_they_need),
        cmocka_unit_test(a_newer_write_only_keeps_the_hint),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
