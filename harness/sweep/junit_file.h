/* junit_file: results as build servers read them. The file is whole after every run, so a sweep
 * that is ended in the middle, even by a kill, leaves what it knows.
 *
 *     <testsuite name="dunlin-sim" tests="2" ...     written anew each time, at its place
 *       <testcase .../>
 *       <testcase .../>                              added in the place of the end
 *     </testsuite>                                   the end, written again
 *
 *     struct junit_file junit;
 *     if (!junit_file_open(&junit, "results.xml")) ...            // it has said why
 *     junit_file_add(&junit, &report);
 *     if (!junit_file_close(&junit)) ...
 */
#ifndef DUNLIN_HARNESS_JUNIT_FILE_H
#define DUNLIN_HARNESS_JUNIT_FILE_H

#include "harness/run/run_report.h"

#include <stdio.h>

struct junit_file {
    FILE *stream;
    const char *path;
    struct release_stamp stamp; /* of the last run */
    long end; /* where the next case goes */
    uint64_t tests, failures, errors, skipped;
};

bool junit_file_open(struct junit_file *junit, const char *path);
void junit_file_add(struct junit_file *junit, const struct run_report *report);
void junit_file_add_bad_file(struct junit_file *junit, const char *path, const char *problem);
enum junit_result { JUNIT_PASSED, JUNIT_FAILURE, JUNIT_ERROR, JUNIT_SKIPPED };
/* A case that is no run of a scenario. */
void junit_file_add_case(struct junit_file *junit, const char *name, enum junit_result result,
                         const char *message, struct bytes details);
/* False when not everything could be written; says so. */
bool junit_file_close(struct junit_file *junit);

#endif
