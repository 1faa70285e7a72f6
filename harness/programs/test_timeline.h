/* test_timeline: the tests of a run in their order, so that each command belongs to one.
 *
 * A hook in the test runner appends lines to a file: "begin NAME", and then "pass", "skip" or
 * "fail REASON". Without a hook, some runners' output tells when each test ends. Others only print
 * their totals, and then all commands lie in one section without a name.
 *
 *     test_timeline_read(&tests);
 *     uint32_t test = test_timeline_current(&tests);       // for a command that is sent now
 */
#ifndef DUNLIN_HARNESS_TEST_TIMELINE_H
#define DUNLIN_HARNESS_TEST_TIMELINE_H

#include "harness/programs/failed_tests.h"

#include <stdio.h>

/* A test, or the time between two tests, which has no name and no result. */
struct test_section {
    uint64_t id; /* This finds the section again in another run. */
    enum test_result { TEST_UNFINISHED, TEST_PASSED, TEST_FAILED, TEST_SKIPPED } result;
    struct failed_test test;
    bool is_announced;    /* Whether the runner has named the test at its beginning. */
    bool has_refusal;     /* Whether one of its commands got an error. */
    uint64_t began, took; /* In nanoseconds of the machine, so these differ between runs. */
};

/* This is a list (list.h). */
struct test_timeline {
    struct test_section *items;
    uint32_t count, capacity;
    FILE *reports;    /* The file that hooks append to. */
    bool is_reported; /* Whether a hook has written to `reports`. */
    bool has_hook;    /* Whether one of our own hooks, which can skip tests, has written "hook". */
    bool is_parallel; /* Whether tests have overlapped, so that a section means nothing. */
    uint32_t omitted; /* How many tests a hook has left out as those of earlier parts. */
    uint32_t printed_passes, printed_total,
        printed_skips; /* The counts in the runner's summary, or 0. */
};

void test_timeline_read(struct test_timeline *tests);
/* Takes a line of the runner's output. */
void test_timeline_hear(struct test_timeline *tests, struct bytes line);
uint32_t test_timeline_current(struct test_timeline *tests);
/* Whether the runner has announced a test, which has not ended yet. */
bool test_timeline_is_in_test(const struct test_timeline *tests);
/* Returns null if there is none. */
const struct test_section *test_timeline_find(const struct test_timeline *tests, uint64_t id);

#endif
