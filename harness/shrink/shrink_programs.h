/* shrink_programs: a failing run with programs, cut down to the faults, clients and nodes
 * that it needs. A recording cannot say what a program would do without a fault, so each candidate
 * starts the programs again.
 *
 *     struct program_shrinking shrinking = {.seed = 3, .seconds = 300, .scratch = directory};
 *     if (shrink_programs(&shrinking, scenario, &text)) ...
 */
#ifndef DUNLIN_HARNESS_SHRINK_PROGRAMS_H
#define DUNLIN_HARNESS_SHRINK_PROGRAMS_H

#include "harness/run/run.h"

enum { SHRINK_REPETITIONS = 3 };

struct program_case_size {
    uint64_t faults, nodes, clients;
};

struct program_shrinking {
    uint64_t seed, seconds; /* of real time */
    const char *scratch;    /* as in programs.h */
    const char *out;        /* the case's file, which exists */
    /* The results: */
    struct run_result result;
    struct program_case_size before, after;
    /* `repeated`: how many of SHRINK_REPETITIONS runs of the case failed. */
    uint32_t runs, repeated;
};

/* Appends the case, which fails with seed 1. False: the run does not fail; see `result`. */
bool shrink_programs(struct program_shrinking *shrinking, const struct scenario *scenario,
                     struct buffer *to);

#endif
