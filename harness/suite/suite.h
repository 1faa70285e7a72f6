/* suite: `dunlin-sim test`, which runs the user's tests again and again, with faults.
 *
 *     suite_scenario.c   the cluster
 *     suite_run.c        one run, and whether its tests did worse than without faults
 *     suite_baseline.c   the runs without faults
 *     suite_plan.c       which commands get which fault, and in what order
 *     suite_twins.c      what a lost reply and a lost request show
 *     suite_batch.c      the twins of many independent commands in two runs
 *     suite_judge.c      one experiment: its runs, and what they show
 *     suite_select.c     which tests must run for a batch or an experiment
 *     suite_search.c     all experiments, and their distinct findings
 *     suite_coverage.c   how many tests and shapes were judged, and whether that is enough
 *     suite_report.c     text, page, JUnit and known failures
 *
 *     if (suite_run_baseline(&suite)) suite_search(&suite);
 *     int code = suite_report(&suite);
 */
#ifndef DUNLIN_HARNESS_SUITE_H
#define DUNLIN_HARNESS_SUITE_H

#include "harness/programs/program_probe.h"
#include "harness/run/program_trial.h"
#include "harness/sweep/junit_file.h"
#include "harness/sweep/known_failures.h"

#define SUITE_SECOND UINT64_C(1000000000)
enum {
    EXPERIMENT_NAME_MAX = 40,
    SUITE_TEXT_MAX = 1200,
    SUITE_BUDGET_SECONDS = 120,
    SUITE_PERCENT = 100
};

enum experiment_kind {
    EXPERIMENT_TWINS,
    EXPERIMENT_KILL,
    EXPERIMENT_PAUSE,
    EXPERIMENT_STALE,
    EXPERIMENT_KINDS
};

enum suite_verdict {
    SUITE_HARMLESS,
    SUITE_ESCAPED,
    SUITE_IGNORED,
    SUITE_NOTICED_TIME,
    SUITE_SKIPPED_ID,
    SUITE_CACHE_LOCK,
    SUITE_UNPLACED, /* From here to SUITE_UNJUDGED, a fault is not judged. */
    SUITE_RESENT_IN_VAIN,
    SUITE_OTHER_DATABASE,
    SUITE_UNREPEATED,
    SUITE_UNJUDGED,
    SUITE_SKIPPED, /* its command has a finding already */
    FINDING_TWICE, /* the first of the findings */
    FINDING_REPEATED,
    FINDING_OWN_LOCK,
    FINDING_MISTAKEN,
    FINDING_LIFETIME_SKIPPED,
    FINDING_LIFETIME_KILLED,
    FINDING_LIFETIME_PAUSED,
    FINDING_UNFENCED,
    FINDING_EXPIRED_LEASE,
    FINDING_STALE,
    FINDING_LOST,
    FINDING_OTHER_DATABASE,
    SUITE_VERDICTS,
};

struct experiment {
    enum experiment_kind kind;
    const struct key_access *access; /* of the baseline */
    uint32_t round;                  /* each kind and shape has one turn in a round */
    uint32_t rank;       /* how many shapes with its kind and command name come before it */
    bool needs_lifetime; /* it creates a key, and the suite always adds a lifetime to such keys */
    /* The part of the baseline that its fault can disturb: its test, and later ones that use what
     * it has written. */
    const struct key_access *first, *last;
    bool needs_whole_suite;       /* Whether there are signs that it disturbs more. */
    enum suite_verdict suspected; /* The finding that a batch suggests, or SUITE_HARMLESS. */
};

/* The result of an experiment. A child sends it to its parent as it is. */
struct finding {
    enum suite_verdict verdict;
    struct experiment experiment;
    const struct key_access *culprit; /* The access of the baseline that the verdict is about. */
    /* If a batch asks for another try, its verdict is only a suspicion. */
    enum { RETRY_NONE, RETRY_LATER, RETRY_WITH_FEWER, RETRY_ALONE } retry;
    struct failed_test test;        /* without a name if none has failed */
    char story[SUITE_TEXT_MAX];     /* the commands from the fault on, or why there is no verdict */
    char cause[3 * SHAPE_TEXT_MAX]; /* findings with the same one are reported once */
    bool is_known;
};

struct suite_outcome {
    enum { OUTCOME_BROKEN, OUTCOME_REFUSED, OUTCOME_PASSED, OUTCOME_FAILED, OUTCOME_HUNG } kind;
    uint64_t ended;
    uint32_t passes; /* How many tests have passed, or 0 if the runner does not say. */
    bool lacks_commands, shares_files;
    char sentence[SUITE_TEXT_MAX], notes[SUITE_TEXT_MAX];
};

/* It must not move. */
struct suite_run {
    struct fault_injection probe;
    struct program_trial trial;
    struct suite_outcome outcome;
    struct failed_tests tests;
    bool is_first; /* Whether its files are kept for later runs. */
};

struct suite_options {
    const char *file, *config, *results, *only, *out, *junit, *server, *test, *start_time;
    uint64_t min_judged, min_tests;
    uint64_t seed, jobs, seconds; /* 0 jobs: not given */
    bool has_wall_time, is_verbose, keeps_files, has_no_hooks, stays_simulated;
};

struct suite {
    struct suite_options options;
    struct scenario *scenario;
    const char *scratch;
    const char *layers;   /* The directory for the files that runs write, or null. */
    bool starts_cold;     /* Whether runs do without the files of the first. */
    const char *selected; /* The tests to run, one on each line. Null means all. */
    uint64_t ends_at;     /* the budget, by wall_nanoseconds() */
    struct known_failures known;
    struct junit_file junit;

    struct suite_outcome outcome; /* of the baseline */
    struct key_accesses baseline;
    struct test_timeline tests;
    struct failed_tests excluded; /* they fail without faults, always or sometimes */
    bool has_failed;              /* so does the suite as a whole */
    bool is_opaque;               /* ... and it names no test */

    LIST_OF(struct experiment) plan;
    LIST_OF(struct finding) findings;
    uint32_t counts[SUITE_VERDICTS];
    struct id_map shapes, judged_shapes, judged_tests; /* These are sets. */
    bool is_cut_short;
    uint32_t unconfirmed; /* How many suspicions were left when the budget ended. */
    struct buffer notes;
    int problem; /* an exit code, if the search could not be done */
};

/* One command in two runs: one has lost its reply, and the other its request. */
struct twins {
    const struct suite *suite;
    const struct suite_run *run, *control;
    bool fails, control_fails;
    bool is_batch; /* Whether the runs had other faults too. */
};

struct suite_coverage {
    uint32_t tests, judged_tests, failing_tests, shapes, judged_shapes;
};

/* Null: stderr says why. */
struct scenario *suite_scenario_load(const struct suite_options *options);

/* In a child. The caller has set the fault in `run->probe`, and zeroed the rest. */
void suite_run_begin(struct suite_run *run, const struct suite *suite, uint64_t seed);
/* The same with a fault at each of the run's targets, and a limit on its time. */
void suite_run_with_fault(struct suite_run *run, const struct suite *suite, enum probe_fault fault,
                          uint64_t pause);
/* Returns null unless the fault has hit this access of the baseline, and the run has a result. */
const struct key_access *suite_run_target(const struct suite_run *run,
                                          const struct key_access *access);
/* Whether a run may end as soon as its outcome is known. */
bool suite_can_stop_runs(const struct suite *suite);
void suite_run_end(struct suite_run *run);
/* Whether something has failed that passes without faults. `test` gets it, unless it is null. */
bool suite_run_is_worse(const struct suite_run *run, const struct suite *suite,
                        struct failed_test *test);

/* False if there is nothing to search; the notes say why. */
bool suite_run_baseline(struct suite *suite);
/* Returns the test that has sent this access of the baseline, or null if that is not known. */
const struct test_section *suite_test_of(const struct suite *suite,
                                         const struct key_access *access);
/* Whether a test of this name has run and passed without faults, and none has failed. */
bool suite_test_passes(const struct suite *suite, const char *name);
void suite_plan(struct suite *suite);
/* Sets its `first` and `last`. */
void experiment_find_reach(struct experiment *experiment, const struct suite *suite);
/* As --only takes it. */
void experiment_name(const struct experiment *experiment, char name[EXPERIMENT_NAME_MAX]);
bool experiment_name_is_valid(const char *name);
/* Both runs must have hit the finding's experiment. It may change the culprit. */
enum suite_verdict twins_judge(const struct twins *twins, struct finding *finding);
/* These run in a child. The experiments of a batch are in the order of the baseline. */
void suite_select_and_judge(const struct suite *suite, struct finding *findings, uint32_t count);
void suite_judge_batch(const struct suite *suite, struct finding *findings, uint32_t count);
void suite_judge(const struct suite *suite, struct finding *finding);
void suite_search(struct suite *suite);
struct suite_coverage suite_count_coverage(const struct suite *suite);
/* If too little was judged, the notes say why, and what helps. */
bool suite_check_coverage(struct suite *suite, const struct suite_coverage *coverage);

/* Prints a line, and keeps it for the page. */
__attribute__((format(printf, 2, 3))) void suite_note(struct suite *suite, const char *format, ...);
/* One line on any experiment, for --verbose. */
void finding_print_line(const struct finding *finding);
void finding_name_cause(struct finding *finding);
/* Returns the exit code. */
int suite_report(struct suite *suite);

#endif
