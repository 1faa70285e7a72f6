#include "harness/programs/failed_tests.h"

#include <regex.h>

/* The first row that matches counts. Its first group is the name, and its second the reason. */
static const struct {
    const char *pattern;
    enum output_section within, next;
} FORMS[] = {
    {"^[0-9]+ failing$", SECTION_ANY, SECTION_MOCHA},
    {"^[0-9]+\\) (.+):$", SECTION_MOCHA, SECTION_MOCHA},
    {"^[0-9]+\\) (.+)$", SECTION_MOCHA, SECTION_TITLE},
    {"^(.*):$", SECTION_TITLE, SECTION_MOCHA},
    {"^$", SECTION_TITLE, SECTION_MOCHA},
    {"^(.+)$", SECTION_TITLE, SECTION_TITLE},
    {"^There w[a-z]+ [0-9]+ failures?:$|^There w[a-z]+ [0-9]+ errors?:$", SECTION_ANY,
     SECTION_PHPUNIT},
    {"^There w[a-z]+ [0-9]+ .*:$", SECTION_PHPUNIT, SECTION_ANY},
    {"^[0-9]+\\) ([^ ]+::[^(]*[^( ])", SECTION_PHPUNIT, SECTION_PHPUNIT},
    {"^[0-9) ]*Failure:$|^[0-9) ]*Error:$", SECTION_ANY, SECTION_MINITEST},
    {"^(.+#test.+) \\[.*\\]:$", SECTION_MINITEST, SECTION_ANY},
    {"^(.+#test.+):$", SECTION_MINITEST, SECTION_ANY},
    {"^Failures:$", SECTION_ANY, SECTION_RSPEC},
    {"^[0-9]+\\) (.+)", SECTION_RSPEC, SECTION_RSPEC},
    /* pytest, unittest */
    {.pattern = "^FAILED ([^ ]+::[^ []+\\[[^]]*\\]|[^ ]+::[^ []+)[ -]*(.*)"},
    {.pattern = "^ERROR ([^ ]+::[^ []+\\[[^]]*\\]|[^ ]+\\.py[^ []*)[ -]*(.*)"},
    {.pattern = "^FAIL: ([^ ]+ \\([^ ]+\\))"},
    {.pattern = "^ERROR: ([^ ]+ \\([^ ]+\\))"},
    /* go test, Ginkgo */
    {.pattern = "--- FAIL: ([^ ]+) \\([0-9.]+s\\)$"},
    {.pattern = "^\\{.*\"Action\":\"fail\",.*\"Test\":\"([^\"]+)\""},
    {.pattern = "^\\[F[Aa][Ii][Ll]\\] (.+)"},
    /* node --test, Jest, Vitest */
    {.pattern = "^● Console$|^● .* Warning"},
    {.pattern = "^✖ (.+) \\([0-9.]+ms\\)$"},
    {.pattern = "^✖ (.+) \\([0-9.]+ms\\) # (EXPECTED FAILURE)$"},
    {.pattern = "^● (.+)"},
    {.pattern = "^FAIL +(.+ > .+)"},
    /* RSpec, cargo test, Gradle, Maven */
    {.pattern = "^rspec [^ ]+ # (.+)"},
    {.pattern = "^test (.+) \\.\\.\\. FAILED$"},
    {.pattern = "^([^ >].* > .+) FAILED$"},
    {.pattern = "^\\[ERROR\\] ([^ ]+)[ -]+Time elapsed.*<<< "},
};
enum { FORM_COUNT = sizeof FORMS / sizeof FORMS[0] };

bool failed_tests_has(const struct failed_tests *tests, const struct failed_test *test) {
    for (uint32_t i = 0; i < tests->count; i++) {
        if (tests->items[i].namesakes == test->namesakes &&
            strcmp(tests->items[i].name, test->name) == 0)
            return true;
    }
    return false;
}

void failed_tests_put(struct failed_tests *tests, const struct failed_test *test) {
    if (test->name[0] != 0 && !failed_tests_has(tests, test))
        *LIST_ADD(tests) = *test;
}

void failed_tests_add(struct failed_tests *tests, struct bytes name, struct bytes reason) {
    struct failed_test test = {0};
    test_text_append(test.name, name);
    test_text_append(test.reason, reason);
    failed_tests_put(tests, &test);
}

static bool take_name(struct failed_tests *tests, const char *text) {
    static regex_t compiled[FORM_COUNT];
    static size_t ready;
    regmatch_t groups[3];
    for (; ready < FORM_COUNT; ready++)
        CHECK(regcomp(&compiled[ready], FORMS[ready].pattern, REG_EXTENDED) == 0);
    for (size_t i = 0; i < FORM_COUNT; i++) {
        if ((FORMS[i].within != SECTION_ANY && FORMS[i].within != tests->section) ||
            regexec(&compiled[i], text, 3, groups, 0) != 0)
            continue;
        if (tests->section != SECTION_MOCHA || FORMS[i].within != SECTION_ANY)
            tests->section = FORMS[i].next;
        test_text_append(tests->title, output_line_group(text, groups[1]));
        if (tests->section != SECTION_TITLE) {
            failed_tests_add(tests, bytes_of_text(tests->title),
                             output_line_group(text, groups[2]));
            tests->title[0] = 0;
        }
        return true;
    }
    return false;
}

void failed_tests_hear(struct failed_tests *tests, struct bytes line) {
    static const char *const SIGNS[] = {
        "Error: ", "Error [", "Exception: ", "Expected", "Failed asserting", "_test.go:"};
    struct buffer plain = {0};
    struct output_line heard = output_line_of(line, &plain);
    const char *text = heard.text;
    struct tap_point point;
    bool is_point = tap_read(&tests->tap, heard, &point);
    if (is_point && point.result == TEST_FAILED)
        failed_tests_add(tests, bytes_of_text(point.name), (struct bytes){0});
    bool has_name = is_point || (!tests->tap.is_in_yaml && take_name(tests, text));
    if (!has_name && tests->count > 0) {
        char *reason = tests->items[tests->count - 1].reason;
        for (size_t i = 0; i < sizeof SIGNS / sizeof SIGNS[0] && reason[0] == 0; i++) {
            if (strstr(text, SIGNS[i]) != NULL)
                test_text_append(reason, bytes_of_text(text));
        }
    }
    buffer_deinit(&plain);
}

void failed_tests_encode(const struct failed_tests *tests, struct buffer *to) {
    buffer_put_bytes(to, bytes_of(tests->items, tests->count * sizeof *tests->items));
}

void failed_tests_decode(struct failed_tests *tests, struct reader *from) {
    struct bytes all = reader_bytes(from);
    tests->count = 0;
    for (size_t at = 0; at < all.size; at += sizeof *tests->items)
        memcpy(LIST_ADD(tests), all.data + at, sizeof *tests->items);
}
