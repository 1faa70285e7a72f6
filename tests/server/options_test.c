/* The table of a command's options: what is read from a command line, and what is refused. */
#include "server/options/options.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdio.h>

#include <cmocka.h>

static struct {
    bool is_quiet;
    const char *out, *patience;
    uint64_t jobs, seed, tag;
    struct operands operands;
    char problem[128];
} got;

static bool take_patience(const struct option_value *value) {
    got.patience = value->text == NULL ? "any" : value->text;
    return strcmp(got.patience, "file") != 0 || option_wants(value, "a time");
}

static void read_line(const char *line) {
    static char text[128], *words[16];
    int count = 0;
    (void)snprintf(text, sizeof text, "tool %s", line);
    for (char *word = strtok(text, " "); word != NULL; word = strtok(NULL, " "))
        words[count++] = word;
    words[count] = NULL;
    memset(&got, 0, sizeof got);
    const struct option_row group[] = {option_text("-o, --out DIR", &got.out, ""), OPTIONS_END};
    const struct option_row rows[] = {
        option_flag("-q, --quiet", &got.is_quiet, ""),
        {.group = group},
        option_number("--jobs J", &got.jobs, 1, 8, ""),
        option_number("--seed N", &got.seed, 0, UINT64_MAX, ""),
        option_number("--seeds N", &got.seed, 0, UINT64_MAX, NULL),
        option_call("--suffer [TIME]", take_patience, NULL, ""),
        option_repeatable(option_number("--tag N", &got.tag, 0, 9, "")),
        OPTIONS_END,
    };
    struct buffer problem = {0};
    got.operands = options_try_to_read("tool", "", rows, count, words, &problem);
    if (problem.size > 0)
        memcpy(got.problem, problem.data, problem.size);
    buffer_deinit(&problem);
}

static void options_stand_anywhere_until_two_dashes(void **state) {
    (void)state;
    read_line("first -qoplots --jobs=8 second -- --seed");
    assert_string_equal(got.problem, "");
    assert_true(got.is_quiet && got.jobs == 8);
    assert_string_equal(got.out, "plots");
    assert_int_equal(got.operands.count, 3);
    assert_string_equal(got.operands.items[2], "--seed");
}

static void an_optional_value_is_the_next_word_only_if_that_fits(void **state) {
    (void)state;
    read_line("--suffer 5m file");
    assert_string_equal(got.patience, "5m");
    assert_int_equal(got.operands.count, 1);
    read_line("--suffer file");
    assert_string_equal(got.problem, "");
    assert_string_equal(got.patience, "any");
    assert_int_equal(got.operands.count, 1);
}

static void a_second_value_is_refused_unless_the_option_takes_several(void **state) {
    (void)state;
    read_line("-o a --out=b");
    assert_string_equal(got.problem, "--out is given twice, and takes only one value");
    read_line("--suffer 5m --suffer 6m");
    assert_string_equal(got.problem, "--suffer is given twice, and takes only one value");
    read_line("-q -q --jobs 2 --jobs=2 --tag 1 --tag 2");
    assert_string_equal(got.problem, "");
    assert_int_equal(got.tag, 2);
}

static void the_first_mistake_is_named_and_later_options_are_taken(void **state) {
    (void)state;
    static const char *const MISTAKES[][2] = {
        {"--pasword=secret --jobs 0 -q", "'--pasword' is not an option"},
        {"-x --help -q", "'-x' is not an option"},
        {"--s -q", "'--s' is not an option (did you mean --seed?)"},
        {"--job 2 -q", "'--job' is not an option (did you mean --jobs?)"},
        {"--suffe=secret -q", "'--suffe' is not an option (did you mean --suffer?)"},
        {"--quiet=yes -q", "'--quiet' takes no value"},
        {"-q --out", "'--out' lacks its value"},
        {"--jobs 9 -q", "--jobs takes a number from 1 to 8, not '9'"},
        {"--jobs 0 -q", "--jobs takes a number from 1 to 8, not '0'"},
        {"--seeds -1 -q", "--seeds takes a number, not '-1'"},
        {"--suffer=file -q", "--suffer takes a time, not 'file'"},
    };
    for (size_t i = 0; i < sizeof MISTAKES / sizeof MISTAKES[0]; i++) {
        read_line(MISTAKES[i][0]);
        assert_string_equal(got.problem, MISTAKES[i][1]);
        assert_true(got.is_quiet);
    }
}

int main(void) {
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(options_stand_anywhere_until_two_dashes),
        cmocka_unit_test(an_optional_value_is_the_next_word_only_if_that_fits),
        cmocka_unit_test(a_second_value_is_refused_unless_the_option_takes_several),
        cmocka_unit_test(the_first_mistake_is_named_and_later_options_are_taken),
    };
    return cmocka_run_group_tests(tests, NULL, NULL);
}
