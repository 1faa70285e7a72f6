/* Which settings a store takes, and that the smallest of them work. */
#include "tests/store/support/trial.h"

#include <setjmp.h>
#include <stdarg.h>

#include <cmocka.h>

static bool is_valid(const struct store_config *config) {
    struct setting_problem problem = {0};
    bool valid = store_config_is_valid(config, &problem);
    assert_true(valid || problem.why.size > 0);
    buffer_deinit(&problem.why);
    return valid;
}

/* Each budget alone at its least, then all of them. */
static void the_smallest_budgets_work(void **state) {
    (void)state;
    static const enum trial_option BUDGETS[] = {TRIAL_MEMTABLE, TRIAL_TABLE,    TRIAL_BLOCK,
                                                TRIAL_SEGMENT,  TRIAL_CACHE,    TRIAL_FILTER,
                                                TRIAL_MANIFEST, TRIAL_PARTITION};
    enum { BUDGET_COUNT = sizeof BUDGETS / sizeof BUDGETS[0] };
    struct trial_history history = {.count = 0};
    for (uint32_t which = 0; which <= BUDGET_COUNT; which++) {
        for (uint64_t budget = 0; budget < 3; budget++) {
            struct trial_options options;
            trial_options_plain(&options);
            for (uint32_t i = 0; i < BUDGET_COUNT; i++) {
                if (i == which || which == BUDGET_COUNT)
                    options.values[BUDGETS[i]] = budget;
            }
            struct store_config config = trial_options_config(&options);
            if (!is_valid(&config)) {
                assert_int_equal(budget, 0);
                continue;
            }
            char failure[TRIAL_FAILURE_SIZE];
            trial_history_draw(&history, &options, which + 1, 250);
            if (!trial_run(&history, failure))
                fail_msg("budget %u of %llu: %s", which, (unsigned long long)budget, failure);
        }
    }
    trial_history_deinit(&history);
}

static void settings_that_cannot_work_are_refused_with_a_sentence(void **state) {
    (void)state;
    struct store_config config = store_config_default();
    assert_true(is_valid(&config));
    uint64_t *const NEEDED[] = {&config.memtable_bytes, &config.block_bytes,
                                &config.log_segment_bytes};
    for (size_t i = 0; i < sizeof NEEDED / sizeof NEEDED[0]; i++) {
        uint64_t kept = *NEEDED[i];
        *NEEDED[i] = 0;
        assert_false(is_valid(&config));
        *NEEDED[i] = kept;
    }
    config.tally_count = 7;
    assert_false(is_valid(&config));
    config = store_config_default();
    config.filter_bits_per_key = 1000;
    assert_false(is_valid(&config));
    config = store_config_default();
    config.log_spares = 1000;
    assert_false(is_valid(&config));
    config = store_config_default();
    config.compression[3] = (enum block_compression)77;
    assert_false(is_valid(&config));
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(settings_that_cannot_work_are_refused_with_a_sentence),
        cmocka_unit_test(the_smallest_budgets_work),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
