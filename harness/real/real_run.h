/* real_run: a scenario on real `dunlin serve` processes.
 *
 *     clients --- the world's links ---> relay --- loopback ---> dunlin serve
 *                                          ^  (one for each node)     |
 *                                          '---- its peers' proxy ----'
 *
 * The world stays, with its clients, network, faults and oracles, and follows the real clock. Only
 * its nodes are replaced. The seed fixes the faults and what clients draw, but not the run.
 *
 *     struct real *real = real_create(scenario, seed, &settings, directory, &result);
 *     if (real != NULL)
 *         real_execute(real, &result);
 *     real_destroy(real);
 */
#ifndef DUNLIN_HARNESS_REAL_RUN_H
#define DUNLIN_HARNESS_REAL_RUN_H

#include "harness/run/run.h"

struct real_settings {
    const struct program_options *programs; /* if the scenario has any as clients */
    const char *program, *old_program;      /* absolute paths; the second may be null */
    bool uses_tls;
};

/* How many hints all running nodes kept at a time. */
struct hint_sample {
    uint64_t at, hints;
};

struct hint_samples {
    struct hint_sample *items; /* a list (engine/base/list.h) */
    uint32_t count, capacity;
};

struct real;

/* Null when the scenario cannot be real: the result says why. Otherwise the scenario loses what
 * cannot be judged, and gets the real time of day. The nodes' files go into `directory`. */
struct real *real_create(struct scenario *scenario, uint64_t seed,
                         const struct real_settings *settings, const char *directory,
                         struct run_result *result);
/* `real` may be null. */
void real_destroy(struct real *real);
struct run *real_run_of(const struct real *real);
/* If the machine stalls, the result is RUN_CUT_SHORT. No process is left afterwards. */
void real_execute(struct real *real, struct run_result *result);
const struct hint_samples *real_hints(const struct real *real);

#endif
