/* failed_tests: the tests that a runner's output names as failed.
 *
 *     failed_tests_hear(&tests, bytes_of_text("--- FAIL: TestLock (0.01s)"));
 *     failed_tests_has(&tests, &(struct failed_test){.name = "TestLock"});
 */
#ifndef DUNLIN_HARNESS_FAILED_TESTS_H
#define DUNLIN_HARNESS_FAILED_TESTS_H

#include "engine/base/list.h"
#include "harness/programs/tap_reader.h"

struct failed_test {
    char name[TEST_TEXT_MAX], reason[TEST_TEXT_MAX]; /* printable; the reason may be empty */
    uint32_t namesakes; /* How many tests of the same name have run before this one. */
};

/* Several runners number their failures alike, so a heading tells which one is speaking. */
enum output_section {
    SECTION_ANY,
    SECTION_MOCHA,
    SECTION_TITLE,
    SECTION_PHPUNIT,
    SECTION_RSPEC,
    SECTION_MINITEST
};

/* A list (list.h). */
struct failed_tests {
    struct failed_test *items;
    uint32_t count, capacity;
    enum output_section section;
    char title[TEST_TEXT_MAX]; /* mocha spreads a name over several lines */
    struct tap_reader tap;
};

void failed_tests_hear(struct failed_tests *tests, struct bytes line);
/* Both do nothing if the test is there already. The second is for the first test of its name. */
void failed_tests_put(struct failed_tests *tests, const struct failed_test *test);
void failed_tests_add(struct failed_tests *tests, struct bytes name, struct bytes reason);
bool failed_tests_has(const struct failed_tests *tests, const struct failed_test *test);
/* For a child's answer to its parent. */
void failed_tests_encode(const struct failed_tests *tests, struct buffer *to);
void failed_tests_decode(struct failed_tests *tests, struct reader *from);

#endif
