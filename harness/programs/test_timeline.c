#include "harness/programs/test_timeline.h"

#include "engine/base/hash.h"
#include "harness/base/machine.h"

#include <stdlib.h>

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

static uint32_t open_section(struct test_timeline *tests) {
    if (!is_open(tests)) {
        uint64_t id = hash_mix(tests->count > 0 ? tests->items[tests->count - 1].id : 1, 1);
        *LIST_ADD(tests) = (struct test_section){.id = id, .began = wall_nanoseconds()};
    }
    return tests->count - 1;
}

uint32_t test_timeline_place_command(struct test_timeline *tests) {
    tests->commands++;
    return open_section(tests);
}

static void name_last(struct test_timeline *tests, struct bytes name) {
    struct failed_test *test = &tests->items[tests->count - 1].test;
    test_text_append(test->name, name);
    for (uint32_t i = 0; i + 1 < tests->count; i++)
        test->namesakes += strcmp(tests->items[i].test.name, test->name) == 0;
}

void test_timeline_begin(struct test_timeline *tests, struct bytes name) {
    struct test_section section = {.id = hash64(name),
                                   .is_announced = true,
                                   .commands_before = tests->commands,
                                   .began = wall_nanoseconds()};
    tests->is_unlinked |= test_timeline_is_in_test(tests);
    while (test_timeline_find(tests, section.id) != NULL)
        section.id++;
    *LIST_ADD(tests) = section;
    name_last(tests, name);
}

void test_timeline_end(struct test_timeline *tests, enum test_result result, struct bytes name) {
    uint32_t index = open_section(tests);
    tests->items[index].result = result;
    tests->items[index].took = wall_nanoseconds() - tests->items[index].began;
    if (!tests->items[index].is_announced)
        name_last(tests, name);
}

/* A parent's result comes after those of its subtests, so its commands lie between tests. */
static void take_parent(struct test_timeline *tests) {
    if (!test_timeline_is_in_test(tests))
        return;
    tests->items[tests->count - 1].is_announced = false;
    tests->items[tests->count - 1].test = (struct failed_test){0};
}

static void take_skip(struct test_timeline *tests, struct bytes name) {
    const struct test_section *test = test_timeline_find(tests, hash64(name));
    tests->has_skipped_sender |= test != NULL && test->commands_before < tests->commands;
}

static void take_report(struct test_timeline *tests, const char *line) {
    static const char *const WORDS[] = {"begin", "pass", "fail", "skip"};
    struct bytes word = bytes_of(line, strcspn(line, " \r\n"));
    const char *text = line + word.size + (line[word.size] == ' ');
    struct bytes rest = bytes_of(text, strcspn(text, "\r\n"));
    tests->has_hook |= bytes_equal(word, bytes_of_text("hook"));
    tests->omitted += bytes_equal(word, bytes_of_text("omit"));
    tests->open_files += bytes_equal(word, bytes_of_text("open"));
    tests->open_files -= tests->open_files > 0 && bytes_equal(word, bytes_of_text("close"));
    tests->is_unlinked |= tests->open_files > 1;
    if (bytes_equal(word, bytes_of_text("parent")))
        take_parent(tests);
    for (enum test_result result = TEST_UNFINISHED; result <= TEST_SKIPPED; result++) {
        if (!bytes_equal(word, bytes_of_text(WORDS[result])))
            continue;
        tests->is_reported = true;
        if (result == TEST_UNFINISHED) {
            test_timeline_begin(tests, rest);
            continue;
        }
        test_timeline_end(tests, result, (struct bytes){0});
        if (result == TEST_SKIPPED) {
            take_skip(tests, rest);
        } else {
            test_text_append(tests->items[tests->count - 1].test.reason, rest);
        }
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
