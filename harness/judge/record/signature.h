/* signature: what tells one failed run from another, apart from keys, nodes and times. Runs are
 * grouped by it, and compared with known failures.
 *
 *     objectives: reads within 20 ms: too few (at least 99%)       the run's first violation
 *     figures: writes_lost is too high (limit 0)                   further objectives and bounds
 *
 *     signature_add(&signature, &violation, sentence);
 *     for (const char *at = signature.failures; signature_next(&at, &failure);) ...
 */
#ifndef DUNLIN_HARNESS_SIGNATURE_H
#define DUNLIN_HARNESS_SIGNATURE_H

#include "harness/judge/record/violation.h"

enum { SIGNATURE_FAILURES_MAX = 4096, SIGNATURE_TEXT_MAX = 512 };

/* This struct has no pointers, because it is passed between processes. */
struct signature {
    char failures[SIGNATURE_FAILURES_MAX]; /* a line each */
    bool
        is_claim; /* the scenario itself demands what failed first; the engine did not promise it */
    char scenario[SIGNATURE_TEXT_MAX]; /* empty if a search generated it */
    char faults[SIGNATURE_TEXT_MAX];   /* only from a search: the kinds in its case, or "none" */
};

void signature_add(struct signature *signature, const struct violation *violation,
                   const char *sentence);
/* Adds a failure from what the process printed before it ended. */
void signature_add_crash(struct signature *signature, const char *property, struct bytes crash);
/* False after the last failure. */
bool signature_next(const char **at, struct bytes *failure);
/* Whether the first failure is a check of the engine, which names its file and line. */
bool signature_is_assertion(const struct signature *signature);
/* False if the run had more failures than fit. */
bool signature_is_whole(const struct signature *signature);

#endif
