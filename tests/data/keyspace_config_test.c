/* What the rows of a keyspace's settings must keep, and what follows from them. */
#include "engine/data/keyspace_config.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>

#include <cmocka.h>

static struct keyspace_config config_of(struct keyspace_texts texts) {
    struct keyspace_config config = keyspace_config_default();
    struct setting_problem problem = {0};
    assert_true(keyspace_config_read(&config, &texts, &problem));
    return config;
}

/* The first format of the map has a place for eleven settings, and for no more. */
static void later_rows_come_last_and_are_0_by_default(void **state) {
    (void)state;
    struct keyspace_config usual = keyspace_config_default();
    assert_int_equal(KEYSPACE_TABLE.count - KEYSPACE_ADDED, 11);
    for (uint32_t i = 0; i < KEYSPACE_ADDED; i++) {
        assert_true(keyspace_added_since(i) > PROTOCOL_FIRST);
        assert_false(keyspace_sets_added(&usual, i));
    }
}

static void each_setting_makes_a_difference_and_only_some_are_promises(void **state) {
    (void)state;
    static const struct {
        struct keyspace_texts texts;
        bool is_promise;
    } CHANGES[] = {
        {{.name = "carts"}, false},
        {{.prefix = "cart:"}, false},
        {{.siblings = "error"}, false},
        {{.atomicity = "refuse"}, false},
        {{.n = "2"}, true},
        {{.n = "{east: 3}"}, true},
        {{.r = "1"}, true},
        {{.w = "1"}, true},
        {{.dw = "1"}, true},
        {{.pr = "1"}, true},
        {{.pw = "1"}, true},
        {{.sloppy = "false"}, true},
        {{.strict = "true"}, true},
        {{.linearizable = "true"}, true},
    };
    struct keyspace_config usual = keyspace_config_default();
    for (size_t i = 0; i < sizeof CHANGES / sizeof CHANGES[0]; i++) {
        struct keyspace_config other = config_of(CHANGES[i].texts);
        assert_false(keyspace_configs_are_equal(&usual, &other));
        assert_int_equal(keyspace_promises_are_equal(&usual, &other), !CHANGES[i].is_promise);
    }
    struct keyspace_config filed = usual;
    filed.key_class = 5;
    assert_true(keyspace_configs_are_equal(&usual, &filed));
}

static void
in_a_change_numbers_wait_for_the_joint_phase_and_the_stricter_switch_holds(void **state) {
    (void)state;
    struct keyspace_config configs[] = {
        config_of((struct keyspace_texts){.r = "1"}),
        config_of((struct keyspace_texts){
            .r = "3", .sloppy = "false", .strict = "true", .atomicity = "refuse"})};
    for (uint32_t i = 0; i < 4; i++) {
        const struct keyspace_config *before = &configs[i % 2], *after = &configs[1 - i % 2];
        bool is_joint = i >= 2;
        struct keyspace_config now = keyspace_config_in_change(before, after, is_joint);
        assert_int_equal(now.r, is_joint ? after->r : before->r);
        assert_true(now.strict && !now.sloppy);
        assert_int_equal(now.atomicity, after->atomicity);
    }
}

static void a_home_is_a_data_centre_with_replicas_and_goes_with_them(void **state) {
    (void)state;
    struct keyspace_config away = config_of((struct keyspace_texts){.n = "east: 2, west: 1"}),
                           config = away;
    struct setting_problem problem = {0};
    assert_true(keyspace_config_read(&config, &(struct keyspace_texts){.home = "west"}, &problem));
    assert_false(keyspace_configs_are_equal(&config, &away));
    assert_true(keyspace_promises_are_equal(&config, &away));
    assert_true(keyspace_config_read(&config, &(struct keyspace_texts){.n = "west: 3"}, &problem));
    assert_true(bytes_equal(config.home, bytes_of_text("west")));
    assert_true(keyspace_config_read(&config, &(struct keyspace_texts){.n = "east: 3"}, &problem));
    assert_int_equal(config.home.size, 0);
    assert_false(keyspace_config_read(&config, &(struct keyspace_texts){.home = "west"}, &problem));
    assert_string_equal(problem.key, "home");
    buffer_deinit(&problem.why);
}

static void a_pattern_as_prefix_is_refused_with_the_right_spelling(void **state) {
    (void)state;
    static const char *const CASES[][2] = {
        {"session:*", "write 'session:'"}, {"user:*:cart", "write 'user:'"}, {"*", "write ''"}};
    for (size_t i = 0; i < sizeof CASES / sizeof CASES[0]; i++) {
        struct keyspace_config config = keyspace_config_default();
        struct setting_problem problem = {0};
        config.prefix = bytes_of_text(CASES[i][0]);
        assert_false(keyspace_prefix_is_plain(&config, &problem));
        buffer_put_u8(&problem.why, 0);
        assert_non_null(strstr((const char *)problem.why.data, CASES[i][1]));
        buffer_deinit(&problem.why);
    }
}

static void linearizable_implies_majorities_and_refuses_what_contradicts_it(void **state) {
    (void)state;
    struct keyspace_config config =
        config_of((struct keyspace_texts){.n = "5", .linearizable = "true", .w = "3"});
    assert_true(config.r == 3 && config.w == 3 && config.dw == 3);
    assert_true(config.strict && !config.sloppy);
    assert_null(keyspace_linearizable_fault(&config));
    static const struct keyspace_texts WRONG[] = {
        {.r = "2"}, {.dw = "0"}, {.sloppy = "true"}, {.strict = "false"}, {.siblings = "error"}};
    for (size_t i = 0; i < sizeof WRONG / sizeof WRONG[0]; i++) {
        struct keyspace_config changed = config;
        struct setting_problem problem = {0};
        assert_false(keyspace_config_read(&changed, &WRONG[i], &problem));
        buffer_deinit(&problem.why);
    }
    config.r = 1;
    assert_non_null(keyspace_linearizable_fault(&config));
}

static struct keyspace_config changed(struct keyspace_config config, struct keyspace_texts texts) {
    struct setting_problem problem = {0};
    assert_true(keyspace_config_change(&config, &texts, &problem));
    return config;
}

static void dw_follows_w_until_it_is_given_a_number(void **state) {
    (void)state;
    struct keyspace_config usual = config_of((struct keyspace_texts){.n = "5"});
    assert_true(usual.dw_is_w && usual.dw == 3);
    assert_int_equal(changed(usual, (struct keyspace_texts){.w = "1"}).dw, 1);
    assert_int_equal(changed(usual, (struct keyspace_texts){.n = "1"}).dw, 1);
    struct keyspace_config locks = changed(usual, (struct keyspace_texts){.linearizable = "true"});
    assert_true(changed(locks, (struct keyspace_texts){.linearizable = "false"}).dw_is_w);
    struct keyspace_config cache = changed(usual, (struct keyspace_texts){.dw = "0"});
    assert_int_equal(changed(cache, (struct keyspace_texts){.w = "4"}).dw, 0);
    assert_int_equal(changed(cache, (struct keyspace_texts){.dw = "w", .w = "4"}).dw, 4);
    assert_true(changed(cache, (struct keyspace_texts){.strict = "true"}).dw_is_w);
}

static void strict_implies_what_it_needs_and_raising_corrects_what_contradicts_it(void **state) {
    (void)state;
    static const struct {
        struct keyspace_texts texts;
        const char *wrong;
    } FILES[] = {
        {{.n = "3"}, NULL},
        {{.dw = "3", .sloppy = "false"}, NULL},
        {{.n = "{east: 3, west: 3}", .r = "local"}, NULL},
        {{.n = "{east: 3, west: 3}", .r = "local", .w = "local"}, NULL},
        {{.n = "{east: 3, west: 3}", .r = "each", .w = "local"}, "w"},
        {{.sloppy = "true"}, "sloppy"},
        {{.dw = "1"}, "dw"},
        {{.r = "1"}, "r"},
        {{.r = "3", .w = "1"}, "w"},
    };
    for (size_t i = 0; i < sizeof FILES / sizeof FILES[0]; i++) {
        struct keyspace_texts texts = FILES[i].texts;
        texts.strict = "true";
        struct keyspace_config config = config_of(texts);
        struct setting_problem problem = {0};
        assert_int_equal(keyspace_strict_is_sound(&config, &problem), FILES[i].wrong == NULL);
        if (FILES[i].wrong != NULL)
            assert_string_equal(problem.key, FILES[i].wrong);
        struct keyspace_config old = keyspace_config_of_old_cluster(&config);
        struct keyspace_config raised = keyspace_config_raised(&old, true);
        assert_true(keyspace_strict_is_sound(&raised, &problem));
        assert_true(FILES[i].wrong != NULL || keyspace_configs_are_equal(&raised, &config));
        buffer_deinit(&problem.why);
    }
}

static void in_an_old_cluster_a_file_means_what_it_meant(void **state) {
    (void)state;
    struct keyspace_config strict = config_of((struct keyspace_texts){.strict = "true"});
    struct keyspace_config old = keyspace_config_of_old_cluster(&strict);
    assert_true(old.sloppy && old.dw == 0 && !old.dw_is_w);
    struct keyspace_config named = config_of((struct keyspace_texts){.dw = "w"});
    old = keyspace_config_of_old_cluster(&named);
    assert_true(old.dw == 2 && !old.dw_is_w);
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(later_rows_come_last_and_are_0_by_default),
        cmocka_unit_test(each_setting_makes_a_difference_and_only_some_are_promises),
        cmocka_unit_test(
            in_a_change_numbers_wait_for_the_joint_phase_and_the_stricter_switch_holds),
        cmocka_unit_test(a_home_is_a_data_centre_with_replicas_and_goes_with_them),
        cmocka_unit_test(a_pattern_as_prefix_is_refused_with_the_right_spelling),
        cmocka_unit_test(linearizable_implies_majorities_and_refuses_what_contradicts_it),
        cmocka_unit_test(dw_follows_w_until_it_is_given_a_number),
        cmocka_unit_test(strict_implies_what_it_needs_and_raising_corrects_what_contradicts_it),
        cmocka_unit_test(in_an_old_cluster_a_file_means_what_it_meant),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
