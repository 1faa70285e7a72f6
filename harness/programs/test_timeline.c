#include "harness/programs/test_timeline.h"

#include "engine/base/hash.h"
#include "harness/base/machine.h"

#include <regex.h>
#include <stdlib.h>

/* Of the rows on single tests, the first that matches counts. Group 1 is a name or a count. */
static const struct {
    const char *pattern;
    enum { LINE_BEGINS, LINE_ENDS, LINE_COUNTS_PASSES, LINE_COUNTS_ALL, LINE_COUNTS_SKIPS } kind;
    enum test_result result;
} FORMS[] = {
    /* TAP */
    {"^[not ]*ok [0-9]+[ -]*([^#]*[^# ])? *# (SKIP|skip|TODO)", LINE_ENDS, TEST_SKIPPED},
    {"^ok [0-9]+[ -]+([^#]*[^# ])", LINE_ENDS, TEST_PASSED},
    {"^not ok [0-9]+[ -]+([^#]*[^# ])", LINE_ENDS, TEST_FAILED},
    /* go test -v */
    {"^=== RUN +([^/ ]+)$", LINE_BEGINS, TEST_UNFINISHED},
    {"^--- PASS: ([^/ ]+) ", LINE_ENDS, TEST_PASSED},
    {"^--- FAIL: ([^/ ]+) ", LINE_ENDS, TEST_FAILED},
    {"^--- SKIP: ([^/ ]+) ", LINE_ENDS, TEST_SKIPPED},
    /* unittest -v, cargo test */
    {"^(.+) \\.\\.\\. ok$", LINE_ENDS, TEST_PASSED},
    {"^(.+) \\.\\.\\. (FAIL|FAILED|ERROR)$", LINE_ENDS, TEST_FAILED},
    {"^(.+) \\.\\.\\. (skipped|ignored|expected failure)", LINE_ENDS, TEST_SKIPPED},
    /* Summaries */
    {"\\<([0-9]+) pass(ed|ing)", LINE_COUNTS_PASSES, TEST_PASSED},
    {"^ℹ pass ([0-9]+)", LINE_COUNTS_PASSES, TEST_PASSED},
    {"^Ran ([0-9]+) test", LINE_COUNTS_ALL, TEST_PASSED},
    {"^OK \\(([0-9]+) test", LINE_COUNTS_ALL, TEST_PASSED},
    {"Tests[ run]*: ([0-9]+),", LINE_COUNTS_ALL, TEST_PASSED},
    {"^([0-9]+) (examples?|runs|tests completed),", LINE_COUNTS_ALL, TEST_PASSED},
    {"[Ss]kipped[=:] ?([0-9]+)", LINE_COUNTS_SKIPS, TEST_SKIPPED},
    {"\\<([0-9]+) (skip|pending)", LINE_COUNTS_SKIPS, TEST_SKIPPED},
};
enum { FORM_COUNT = sizeof FORMS / sizeof FORMS[0] };

const struct test_section *test_timeline_find(const struct test_timeline *tests, uint64_t id) {
    for (uint32_t i = tests->count; i > 0; i--) {
        if (tests->items[i - 1].id == id)
            return &tests->items[i - 1];
    }
    return NULL;
}

static bool is_open(const struct test_timeline *tests) {
    return tests->count > 0 && tests->items[tests->count - 1].result == TEST_UNFINISHED;
}

bool test_timeline_is_in_test(const struct test_timeline *tests) {
    return is_open(tests) && tests->items[tests->count - 1].is_announced;
}

uint32_t test_timeline_current(struct test_timeline *tests) {
    if (!is_open(tests)) {
        uint64_t id = hash_mix(tests->count > 0 ? tests->items[tests->count - 1].id : 1, 1);
        *LIST_ADD(tests) = (struct test_section){.id = id, .began = wall_nanoseconds()};
    }
    return tests->count - 1;
}

static void begin_test(struct test_timeline *tests, struct bytes name) {
    struct test_section section = {
        .id = hash64(name), .is_announced = true, .began = wall_nanoseconds()};
    tests->is_parallel |= test_timeline_is_in_test(tests);
    while (test_timeline_find(tests, section.id) != NULL)
        section.id++;
    failed_test_append(section.test.name, name);
    *LIST_ADD(tests) = section;
}

static struct failed_test *end_test(struct test_timeline *tests, enum test_result result) {
    uint32_t index = test_timeline_current(tests);
    tests->items[index].result = result;
    tests->items[index].took = wall_nanoseconds() - tests->items[index].began;
    return &tests->items[index].test;
}

static void take_report(struct test_timeline *tests, const char *line) {
    static const char *const WORDS[] = {"begin", "pass", "fail", "skip"};
    struct bytes word = bytes_of(line, strcspn(line, " \r\n"));
    const char *text = line + word.size + (line[word.size] == ' ');
    struct bytes rest = bytes_of(text, strcspn(text, "\r\n"));
    tests->has_hook |= bytes_equal(word, bytes_of_text("hook"));
    tests->omitted += bytes_equal(word, bytes_of_text("omit"));
    for (enum test_result result = TEST_UNFINISHED; result <= TEST_SKIPPED; result++) {
        if (!bytes_equal(word, bytes_of_text(WORDS[result])))
            continue;
        tests->is_reported = true;
        if (result == TEST_UNFINISHED)
            begin_test(tests, rest);
        else
            failed_test_append(end_test(tests, result)->reason, rest);
    }
}

void test_timeline_read(struct test_timeline *tests) {
    char *line = NULL;
    size_t room = 0;
    clearerr(tests->reports);
    for (ssize_t size; (size = getline(&line, &room, tests->reports)) > 0;) {
        if (line[size - 1] != '\n') {
            (void)fseek(tests->reports, -size, SEEK_CUR);
            break;
        }
        take_report(tests, line);
    }
    free(line);
}

static void take_form(struct test_timeline *tests, size_t form, struct bytes group) {
    uint32_t *counts[] = {&tests->printed_passes, &tests->printed_total, &tests->printed_skips};
    if (FORMS[form].kind >= LINE_COUNTS_PASSES) {
        *counts[FORMS[form].kind - LINE_COUNTS_PASSES] =
            (uint32_t)strtoul((const char *)group.data, NULL, 10);
    } else if (!tests->is_reported && FORMS[form].kind == LINE_BEGINS) {
        begin_test(tests, group);
    } else if (!tests->is_reported) {
        char *name = end_test(tests, FORMS[form].result)->name;
        name[0] = 0;
        failed_test_append(name, group);
    }
}

void test_timeline_hear(struct test_timeline *tests, struct bytes line) {
    static regex_t compiled[FORM_COUNT];
    static size_t ready;
    struct buffer plain = {0};
    regmatch_t groups[2];
    const char *text = output_line_plain(line, &plain);
    for (; ready < FORM_COUNT; ready++)
        CHECK(regcomp(&compiled[ready], FORMS[ready].pattern, REG_EXTENDED) == 0);
    for (size_t i = 0; i < FORM_COUNT; i++) {
        if (regexec(&compiled[i], text, 2, groups, 0) != 0)
            continue;
        take_form(tests, i,
                  bytes_of(text + (groups[1].rm_so > 0 ? groups[1].rm_so : 0),
                           (size_t)(groups[1].rm_eo - groups[1].rm_so)));
        if (FORMS[i].kind < LINE_COUNTS_PASSES)
            break;
    }
    buffer_deinit(&plain);
}
