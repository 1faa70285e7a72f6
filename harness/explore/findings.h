/* findings: the failures of a search. The first of each kind (causes.h) is shrunk, and run once
 * more as `run --out` would, which tells its story.
 *
 *     out/lost_writes_3f0c9a41.yaml        the case
 *     out/lost_writes_3f0c9a41-seed1/      its story, page, history and trace
 *     out/findings.jsonl                   when each kind was first seen
 *     out/results.jsonl                    the runs of the cases, for `merge`
 *
 *     struct findings findings = {.directory = "out", .shrink_seconds = 5, .known = &known};
 *     if (findings_begin(&findings))
 *         findings_add(&findings, &failure);
 *     int code = findings_end(&findings);
 */
#ifndef DUNLIN_HARNESS_FINDINGS_H
#define DUNLIN_HARNESS_FINDINGS_H

#include "harness/shrink/trial.h"
#include "harness/sweep/causes.h"
#include "harness/sweep/known_failures.h"

#include <stdio.h>

struct failure {
    struct bytes text;
    const struct outcome *outcome;
    const char *path;   /* the file that the scenario was made from; null: none */
    const char *source; /* the name of its stream */
    bool is_given;      /* the scenario is that file, with its own expectations */
    uint64_t run, cpu_nanoseconds;
};

struct findings {
    const char *directory;
    uint64_t shrink_seconds; /* processor time for each case; 0: cases are not shrunk */
    struct causes kinds;     /* as the search met them */
    struct causes cases;     /* as they are after shrinking */
    int write_error;         /* the errno of a record that could not be written */
    struct known_failures *known;
    uint64_t failures, known_count, told; /* `failures` counts only those that are not known */
    uint64_t warnings;                    /* runs whose worst finding is one of cost */
    uint32_t new_kinds;
    uint64_t cpu_nanoseconds; /* processor time of the findings' child processes */
    int worst;                /* exit code */
    FILE *seen, *results;
};

/* Returns false after a message when a file cannot be written. Call findings_end() either way. */
bool findings_begin(struct findings *findings);
/* Counts the failure, and keeps it if it is the first of its kind. */
void findings_add(struct findings *findings, const struct failure *failure);
/* Prints each case with its story, and returns the exit code. */
int findings_end(struct findings *findings);

#endif
