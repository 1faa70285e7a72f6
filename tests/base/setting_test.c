#include "engine/base/setting.h"

#include "engine/base/units.h"

#include <setjmp.h>
#include <stdarg.h>

#include <cmocka.h>

enum colour { RED, GREEN, BLUE };

#define EXAMPLE_SETTINGS(X)                                                                        \
    X(example, name, SETTING_TEXT, name, "", "a name")                                             \
    X(example, wait, SETTING_DURATION(1), wait, "5ms", "a time")                                   \
    X(example, room, SETTING_SIZE(1024, 1 << 20), room, "64KiB", "a size")                         \
    X(example, count, SETTING_NUMBER(0, 4), count, "1", "a number")                                \
    X(example, slots, SETTING_POWER_OF_TWO(64), slots, "16", "a power of two")                     \
    X(example, all, SETTING_WHOLE(1, 8), all, "3", "a whole")                                      \
    X(example, some, SETTING_PART_OF(1, example, all), some, "2", "a part of it")                  \
    X(example, open, SETTING_SWITCH, open, "true", "a switch")                                     \
    X(example, colour, SETTING_CHOICE(colour, "red, green, blue"), colour, "green", "a word")      \
    X(example, colours, SETTING_LIST(colour, 4, "red, green, blue"), colours, "blue",              \
      "several words")

struct example_texts {
    EXAMPLE_SETTINGS(SETTING_AS_TEXT)
};
struct example {
    EXAMPLE_SETTINGS(SETTING_AS_FIELD)
};
#define AS_ROW(...) SETTING_AS_ROW(example, __VA_ARGS__)
static const struct setting_row ROWS[] = {EXAMPLE_SETTINGS(AS_ROW)};
static const struct setting_table TABLE = SETTING_TABLE(ROWS);

static struct example defaults(void) {
    struct example example = {0};
    settings_reset(&TABLE, &example);
    return example;
}

/* `texts` has one wrong value: the reader names its key, says this, and leaves the field alone. */
static void expect_refusal(struct example_texts texts, const char *key, const char *why) {
    struct example example = defaults();
    const struct example before = example;
    struct setting_problem problem = {0};
    assert_false(settings_read(&TABLE, &texts, &example, &problem));
    assert_string_equal(problem.key, key);
    buffer_put_u8(&problem.why, 0);
    assert_string_equal((const char *)problem.why.data, why);
    assert_memory_equal(&example, &before, sizeof before);
    buffer_deinit(&problem.why);
}

static void the_defaults_are_those_of_the_rows(void **state) {
    (void)state;
    struct example example = defaults();
    assert_int_equal(example.name.size, 0);
    assert_int_equal(example.wait.nanoseconds, 5000000);
    assert_int_equal(example.room, 65536);
    assert_int_equal(example.count, 1);
    assert_int_equal(example.slots, 16);
    assert_int_equal(example.some, 2);
    assert_true(example.open);
    assert_int_equal(example.colour, GREEN);
    for (int i = 0; i < 4; i++)
        assert_int_equal(example.colours[i], BLUE);
}

static void texts_set_what_they_name_and_nothing_else(void **state) {
    (void)state;
    struct example example = defaults();
    const struct example_texts texts = {
        .name = "n1", .count = "4", .all = "5", .some = "5", .open = "off", .colours = "red, blue"};
    struct setting_problem problem = {0};
    assert_true(settings_read(&TABLE, &texts, &example, &problem));
    assert_true(bytes_equal(example.name, bytes_of_text("n1")));
    assert_int_equal(example.count, 4);
    assert_int_equal(example.some, 5);
    assert_false(example.open);
    assert_int_equal(example.colours[0], RED);
    for (int i = 1; i < 4; i++)
        assert_int_equal(example.colours[i], BLUE);
    assert_int_equal(example.room, 65536);
}

static void what_a_setting_may_not_be_is_refused_with_a_sentence(void **state) {
    (void)state;
    expect_refusal((struct example_texts){.count = "9"}, "count", "9 is not from 0 to 4");
    expect_refusal((struct example_texts){.count = "many"}, "count",
                   "'many' is not a whole number: write digits only, as in 2 or 15_000");
    expect_refusal((struct example_texts){.wait = "0"}, "wait", "0 is not at least 1ms");
    expect_refusal((struct example_texts){.room = "2MiB"}, "room", "2MiB is not from 1KiB to 1MiB");
    expect_refusal((struct example_texts){.slots = "12"}, "slots", "12 is not a power of two");
    expect_refusal((struct example_texts){.some = "4"}, "some", "4 is not from 1 to 3");
    expect_refusal((struct example_texts){.open = "perhaps"}, "open",
                   "'perhaps' is not one of: false, true");
    expect_refusal((struct example_texts){.colour = "pink"}, "colour",
                   "'pink' is not one of: red, green, blue");
    expect_refusal((struct example_texts){.colours = "red, red, red, red, red"}, "colours",
                   "'red, red, red, red, red' is not a list of: red, green, blue");
    expect_refusal((struct example_texts){.colours = " , "}, "colours",
                   "' , ' is not a list of: red, green, blue");
}

static void values_that_a_program_has_set_keep_the_bounds_too(void **state) {
    (void)state;
    struct example example = defaults();
    struct setting_problem problem = {0};
    assert_true(settings_are_valid(&TABLE, &example, &problem));
    example.colours[3] = (enum colour)77;
    assert_false(settings_are_valid(&TABLE, &example, &problem));
    assert_string_equal(problem.key, "colours");
    buffer_deinit(&problem.why);
}

static void expect_bounds(const char *key, const char *expected) {
    for (uint32_t i = 0; i < TABLE.count; i++) {
        struct buffer bounds = {0};
        setting_append_bounds(&bounds, &ROWS[i]);
        buffer_put_u8(&bounds, 0);
        if (strcmp(ROWS[i].key, key) == 0)
            assert_string_equal((const char *)bounds.data, expected);
        buffer_deinit(&bounds);
    }
}

static void people_are_told_what_a_setting_may_be(void **state) {
    (void)state;
    expect_bounds("name", "a text");
    expect_bounds("wait", "a duration, at least 1ms");
    expect_bounds("room", "a size, from 1KiB to 1MiB");
    expect_bounds("count", "from 0 to 4");
    expect_bounds("some", "from 1 to all");
    expect_bounds("open", "false, true");
    expect_bounds("colours", "a list of red, green, blue");
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_defaults_are_those_of_the_rows),
        cmocka_unit_test(texts_set_what_they_name_and_nothing_else),
        cmocka_unit_test(what_a_setting_may_not_be_is_refused_with_a_sentence),
        cmocka_unit_test(values_that_a_program_has_set_keep_the_bounds_too),
        cmocka_unit_test(people_are_told_what_a_setting_may_be),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
