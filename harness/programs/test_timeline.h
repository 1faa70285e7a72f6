/* test_timeline: the tests of a run in their order, so that each command belongs to one.
 *
 * A hook in the test runner appends lines to a file: "begin NAME", and then "pass", "skip" or
 * "fail REASON". "parent" takes the last "begin" back, because that test has subtests. "skip NAME"
 * also finds its test if others have begun since.
 *
 * Without a hook, some runners' output tells when each test ends (test_output.c).
 * Others only print their totals, and then all commands lie in one section without a name.
 *
 *     test_timeline_read(&tests);
 *     uint32_t test = test_timeline_place_command(&tests);
 */
#ifndef DUNLIN_HARNESS_TEST_TIMELINE_H
#define DUNLIN_HARNESS_TEST_TIMELINE_H

#include "harness/programs/failed_tests.h"

#include <stdio.h>

/* A test, or the time between two tests, which has no name and no result. */
struct test_section {
    uint64_t id; /* This finds the section again in another run. */
    enum test_result result;
    struct failed_test test;
    bool is_announced; /* Whether the runner has named the test at its beginning. */
    bool has_refusal;  /* Whether one of its commands got an error. */
    uint32_t commands_before;
    uint64_t began, took; /* In nanoseconds of the machine, so these differ between runs. */
};

/* This is a list (list.h). */
struct test_timeline {
    struct test_section *items;
    uint32_t count, capacity;
    FILE *reports;    /* The file that hooks append to. */
    bool is_reported; /* Whether a hook has written to `reports`. */
    bool has_hook;    /* Whether one of our own hooks, which can skip tests, has written "hook". */
    /* Whether tests have overlapped or the output contradicts itself, so that a section means
     * nothing. */
    bool is_unlinked;
    /* Whether a test that counts as skipped may have sent commands. Those that are linked to no
     * test may then be its own. */
    bool has_skipped_sender;
    uint32_t commands;
    bool has_gap;        /* Whether a part of the output was left out. */
    uint32_t open_files; /* How many files of `node --test`, or workers of pytest, are running. */
    uint32_t omitted;    /* How many tests a hook has left out as those of earlier parts. */
    uint32_t printed_passes, printed_total,
        printed_skips; /* The counts in the runner's summary, or 0. */

    struct tap_reader tap;
    struct {
        enum { UNITTEST_ABSENT, UNITTEST_NAMED, UNITTEST_RUNS, UNITTEST_BETWEEN } phase;
        char name[TEST_TEXT_MAX];
    } unittest;
    bool follows_go; /* Whether `go test -v` has announced a test. */
};

void test_timeline_read(struct test_timeline *tests);
/* Takes a line of the runner's output. */
void test_timeline_hear(struct test_timeline *tests, struct bytes line);
void test_timeline_begin(struct test_timeline *tests, struct bytes name);
/* Ends the current section, and gives it the name unless it was announced. */
void test_timeline_end(struct test_timeline *tests, enum test_result result, struct bytes name);
/* Returns the section of a command that is sent now. */
uint32_t test_timeline_place_command(struct test_timeline *tests);
/* Whether the runner has announced a test, which has not ended yet. */
bool test_timeline_is_in_test(const struct test_timeline *tests);
/* Returns null if there is none. */
const struct test_section *test_timeline_find(const struct test_timeline *tests, uint64_t id);

#endif
