/* trial: runs a scenario in a child process (child.h), and tells whether and why it fails.
 *
 *     struct laboratory *laboratory = laboratory_open();
 *     struct trial trial = {.seed = 7};
 *     struct outcome outcome;
 *     trial_run(laboratory, &trial, text, &outcome);
 *     if (outcome.fails && reason_equals(&outcome.reason, &wanted)) ...
 *     laboratory_close(laboratory);
 *
 * Two runs fail for the same reason when the same oracle says so; where an oracle watches over
 * many things (a check of the engine, a limit of a figure, what keeps replicas from converging),
 * also when it is the same one.
 */
#ifndef DUNLIN_HARNESS_TRIAL_H
#define DUNLIN_HARNESS_TRIAL_H

#include "harness/clients/simulated_client.h"
#include "harness/run/run.h"
#include "harness/tables/mark_names.h"

/* Looks at each run, in the child. It must be there before the laboratory's first trial, and can
 * tell the parent what it saw only through shared memory. */
struct trial_observer {
    void *context;
    void (*begin)(void *context, struct run *run);
    void (*end)(void *context, const struct run *run, const struct run_result *result);
};

struct trial {
    uint64_t seed;
    /* Each step of a node takes so much longer: what a small change of the engine might do. */
    struct duration more_step_cost;
    /* The replicas get no more time to agree than this; 0: as much as the scenario says. */
    struct duration patience;
    /* After so much processor time the trial is given up, and does not fail; 0: never. */
    uint64_t cpu_nanoseconds_max;
    /* What happens from here on is drawn from this other seed; 0: from the same. */
    struct instant anew_from;
    uint64_t anew_seed;
    const struct trial_observer *observer; /* or null */
    bool counts_marks;                     /* for trial_marks() */
};

struct trial_marks {
    uint64_t hits[MARK_COUNT];
    struct instant last_at[MARK_COUNT];
};

enum { REASON_MAX = 400 };

struct reason {
    bool is_check; /* the engine broke a check of its own */
    enum oracle oracle;
    char what[REASON_MAX]; /* which check, figure or obstacle; else empty */
};

/* A figure, and the limit that it breaks. */
struct excess {
    uint64_t figure, limit;
};

struct outcome {
    bool is_scenario; /* false: the text is none, `sentence` says why */
    bool fails;
    bool engine_checked; /* the child ended at a check of the engine, and did not crash */
    struct reason reason;
    struct excess excess;     /* of a figure that is too high; else zero */
    struct run_result result; /* of a run that broke no check */
    char sentence[1024];
    uint64_t cpu_nanoseconds;
};

struct laboratory;

struct laboratory *laboratory_open(void);
void laboratory_close(struct laboratory *laboratory);

void trial_run(struct laboratory *laboratory, const struct trial *trial, struct bytes text,
               struct outcome *outcome);
/* The same in two halves, so that several laboratories can work at once. The descriptor becomes
 * readable when trial_finish() need not wait. */
int trial_start(struct laboratory *laboratory, const struct trial *trial, struct bytes text);
void trial_finish(struct laboratory *laboratory, struct outcome *outcome);
/* From now on SIGINT and SIGTERM end the trial under way, whose outcome says nothing then, and not
 * the program (machine_interrupt()). */
void trial_obey_interrupts(void);
/* What the clients of the last trial did, also when the engine broke a check. */
const struct written_operations *trial_operations(const struct laboratory *laboratory);
/* The same for the marks that its nodes passed, if it counted them. */
const struct trial_marks *trial_marks(const struct laboratory *laboratory);

bool reason_equals(const struct reason *left, const struct reason *right);
const char *reason_name(const struct reason *reason);

/* Whether another build of dunlin-sim passes this file with so many seeds from this one on. Adds
 * the processor time that it took to `cpu`. */
bool trial_passes_with(const char *program, const char *path, uint64_t seed, uint32_t seeds,
                       uint64_t *cpu);

#endif
