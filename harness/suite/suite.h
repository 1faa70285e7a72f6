/* suite: `dunlin-sim test`, which runs the user's tests again and again, with faults.
 *
 *     suite_scenario.c   the cluster
 *     suite_run.c        one run, and whether its tests did worse than without faults
 *     suite_parts.c      a slow suite, a few tests at a time
 *     suite_baseline.c   the runs without faults
 *     suite_plan.c       which commands get which fault, and in what order
 *     suite_twins.c      what a lost reply and a lost request show
 *     suite_batch.c      the twins of many independent commands in two runs
 *     suite_judge.c      one experiment: its runs, and what they show
 *     suite_evidence.c   the commands and the data of a finding, and who has resent its write
 *     suite_select.c     which tests must run for a batch or an experiment
 *     suite_search.c     all experiments, and their distinct findings
 *     suite_coverage.c   how many tests and shapes were judged, and whether that is enough
 *     suite_resume.c     what is left when the budget ends, and the file of --from
 *     suite_findings.c   the texts of a finding
 *     suite_report.c     text, page, JUnit and known failures
 *
 *     suite_search_parts(&suite);
 *     int code = suite_report(&suite);
 */
#ifndef DUNLIN_HARNESS_SUITE_H
#define DUNLIN_HARNESS_SUITE_H

#include "harness/base/machine.h"
#include "harness/programs/program_probe.h"
#include "harness/run/program_trial.h"
#include "harness/sweep/junit_file.h"
#include "harness/sweep/known_failures.h"

#define SUITE_SECOND UINT64_C(1000000000)
enum {
    EXPERIMENT_NAME_MAX = 40,
    SUITE_TEXT_MAX = 1200,
    SUITE_BUDGET_SECONDS = 120,
    SUITE_NAMES_BYTES_MAX = 100000, /* Linux allows 128 KiB for a variable (execve(2)). */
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
    SUITE_IN_SKIPPED_TEST,
    SUITE_RESENT_IN_VAIN,
    SUITE_OUT_OF_TIME,
    SUITE_UNNOTICED_LOSS,
    SUITE_OTHER_DATABASE,
    SUITE_UNREPEATED,
    SUITE_UNJUDGED,
    SUITE_SKIPPED, /* the command has a finding already */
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
    uint32_t cost;  /* 0 for a test of under a second, and 1 more for each factor of four */
    uint32_t round; /* each kind and shape has one turn in a round */
    uint32_t rank;  /* how many shapes with its kind and command name come before it */
    /* The command seems to come from a test that is skipped or fails. Its fault can lead to a
     * finding, but not to a pass. */
    bool cannot_pass;
    /* The command creates a key, and the suite always gives such keys a lifetime. */
    bool needs_lifetime;
    /* The part of the baseline that the fault can disturb: the command's test, and later tests that
     * use what it has written. */
    const struct key_access *first, *last;
    bool needs_whole_suite;       /* Whether there are signs that the fault disturbs more. */
    enum suite_verdict suspected; /* The finding that a batch suggests, or SUITE_HARMLESS. */
};

/* The result of an experiment. A child sends it to its parent as it is. */
struct finding {
    enum suite_verdict verdict;
    struct experiment experiment;
    const struct key_access *culprit; /* The access of the baseline that the verdict is about. */
    /* If a batch asks for another try, its verdict is only a suspicion. */
    enum { RETRY_NONE, RETRY_LATER, RETRY_WITH_FEWER, RETRY_ALONE } retry;
    enum suite_verdict unrepeated; /* The finding that some runs have shown, and others not. */
    bool is_misaimed;              /* Whether a run has hit another command, or none. */
    struct failed_test test;       /* without a name if none has failed */
    char story[SUITE_TEXT_MAX];    /* the commands from the fault on, or why there is no verdict */
    char data[2 * SUITE_TEXT_MAX]; /* What the command and its resend have done to their keys. */
    enum sender { SENDER_NONE, SENDER_UNKNOWN, SENDER_LIBRARY, SENDER_APPLICATION } sender;
    char witness[SHAPE_TEXT_MAX]; /* The other command whose fate shows who the sender is. */
};

/* In the order of the report. */
enum finding_class { CLASS_LOST, CLASS_OTHER, CLASS_INHERENT, FINDING_CLASSES };

enum finding_text {
    TEXT_CAUSE,
    TEXT_SUBJECT,
    TEXT_HARM,
    TEXT_SENDING_TEST, /* Empty if that is the test that fails, or is not known. */
    TEXT_TEST,
    TEXT_REASON,
    TEXT_BECAUSE,
    TEXT_STORY,
    TEXT_DATA,
    TEXT_SENDER,
    TEXT_REMEDY,
    TEXT_RERUN,
    FINDING_TEXTS
};

/* A confirmed finding, which outlasts its baseline. */
struct finding_report {
    uint64_t identity, subject; /* See finding_identity() and experiment_subject(). */
    enum finding_class class;
    bool is_known;
    const char *texts[FINDING_TEXTS];
};

struct suite_outcome {
    enum { OUTCOME_BROKEN, OUTCOME_REFUSED, OUTCOME_PASSED, OUTCOME_FAILED, OUTCOME_HUNG } kind;
    uint64_t ended;
    uint32_t passes;  /* How many tests have passed, or 0 if the runner does not say. */
    uint32_t omitted; /* How many tests a hook has left out as those of earlier parts. */
    bool lacks_commands, shares_files, blames_copies, flushes_in_tests;
    bool is_cut;      /* Whether the run's slice has ended before its tests. */
    uint64_t startup; /* The real time before its first test. */
    char sentence[SUITE_TEXT_MAX], notes[SUITE_TEXT_MAX];
};

/* This struct must not move. */
struct suite_run {
    struct fault_injection probe;
    struct program_trial trial;
    struct suite_outcome outcome;
    struct failed_tests tests;
    bool is_first; /* Whether the run's files are kept for later runs. */
};

struct suite_options {
    const char *file, *config, *results, *only, *out, *junit, *server, *test, *start_time, *from;
    struct buffer given; /* The options as they were typed, without --budget and --from. */
    uint64_t min_judged, min_tests;
    uint64_t seed, jobs, seconds; /* 0 jobs: not given */
    bool has_wall_time, is_verbose, keeps_files, has_no_hooks, stays_simulated, runs_alone;
};

/* The tests that are searched now. Lists of names have one on each line. */
struct suite_part {
    bool is_partial, is_last, can_skip;
    uint32_t horizon; /* See test_pace.h. */
    struct buffer chosen, seen, slow;
};

enum progress_set {
    SET_SHAPES,
    SET_JUDGED_SHAPES,
    SET_TESTS,
    SET_JUDGED_TESTS,
    SET_FAILING_TESTS,
    SET_TRIED,      /* The experiments that were judged, and their subjects. */
    SET_UNREPEATED, /* The identities of findings that did not repeat. */
    SET_SEEN_NAMES,
    SET_LEFT_KEYS, /* The keys that existed at the end of a part. */
    PROGRESS_SETS
};

/* What one part leaves to the next, and one command to the next by --from. */
struct suite_progress {
    struct id_map sets[PROGRESS_SETS];
    struct buffer seen, slow; /* The tests that the next part leaves out. */
    uint64_t slice;           /* See test_pace.h. */
    bool has_met_all_tests;
    bool needs_whole_run; /* Whether parts are known to miss what the whole suite does. */
};

/* Children write this, and the parent reads it. */
struct suite_watch {
    struct timed_test running[JOBS_MAX], slowest[SLOWEST_TESTS];
};

struct suite {
    struct suite_options options;
    struct scenario *scenario;
    const char *scratch;
    const char *layers;   /* The directory for the files that runs write, or null. */
    bool starts_cold;     /* Whether runs do without the files of the first. */
    bool drops_links;     /* Whether runs link no command to a test, although they could. */
    const char *selected; /* The tests to run, one on each line. Null means all. */
    uint64_t ends_at;     /* the budget, by wall_nanoseconds() */
    struct known_failures known;
    struct junit_file junit;
    struct suite_watch *watch;
    uint64_t job; /* In a child: its place in `watch`. */
    struct suite_part part;
    struct suite_progress progress;

    struct suite_outcome outcome; /* of the baseline */
    struct key_accesses baseline;
    struct test_timeline tests;
    struct failed_tests excluded; /* tests that fail without faults, always or sometimes */
    bool has_failed;              /* the suite as a whole fails without faults */
    bool is_opaque;               /* ... and names no failed test */

    LIST_OF(struct experiment) plan;
    LIST_OF(struct finding_report) findings;
    struct arena texts;
    uint32_t counts[SUITE_VERDICTS];
    bool is_cut_short;
    uint32_t unconfirmed;     /* How many suspicions were left when the budget ended. */
    struct buffer suspicions; /* A line on each unconfirmed suspicion. */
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

static inline void suite_add(struct suite *suite, enum progress_set set, uint64_t id) {
    id_map_put(&suite->progress.sets[set], id, suite);
}

static inline bool suite_has(const struct suite *suite, enum progress_set set, uint64_t id) {
    return id_map_get(&suite->progress.sets[set], id) != NULL;
}

/* Null: stderr says why. */
struct scenario *suite_scenario_load(const struct suite_options *options);

/* In a child. The caller has set the fault in `run->probe`, and zeroed the rest. */
void suite_run_begin(struct suite_run *run, const struct suite *suite, uint64_t seed);
/* Like suite_run_begin(), with a fault at each of the run's targets, and a time limit. */
void suite_run_with_fault(struct suite_run *run, const struct suite *suite, enum probe_fault fault,
                          uint64_t pause);
/* Returns null unless the fault has hit this access of the baseline, and the run has a result. */
const struct key_access *suite_run_target(const struct suite_run *run,
                                          const struct key_access *access);
/* Whether a run may end as soon as its outcome is known. */
bool suite_can_stop_runs(const struct suite *suite);
/* Whether the command that the run has lost may belong to a later test than it seems to. */
bool suite_run_may_misplace(const struct suite_run *run, const struct key_access *access);
void suite_run_end(struct suite_run *run);
/* Whether the time limit has ended the run before any test has failed by the fault. */
bool suite_run_is_out_of_time(const struct suite_run *run, const struct suite *suite);
/* Whether something has failed that passes without faults. `test`, unless null, gets that test. */
bool suite_run_is_worse(const struct suite_run *run, const struct suite *suite,
                        struct failed_test *test);

void suite_search_parts(struct suite *suite);
/* Before and after the first run without faults. False: the part has no test for a second run. */
void suite_part_clear(struct suite *suite);
bool suite_part_choose(struct suite *suite);
/* False if there is nothing to search; the notes say why. */
bool suite_run_baseline(struct suite *suite);
/* Returns the test that has sent this access of the baseline, or null if that is not known. */
const struct test_section *suite_test_of(const struct suite *suite,
                                         const struct key_access *access);
/* Whether commands are linked to tests by the runner's output, which can come late. */
bool suite_links_by_output(const struct suite *suite);
/* Whether this access of the baseline may be that of a test which fails without faults. */
bool suite_may_hide_failure(const struct suite *suite, const struct key_access *access);
/* Whether a test of this name has run and passed without faults, and none has failed. */
bool suite_test_passes(const struct suite *suite, const char *name);
/* Whether --only names one fault. */
bool suite_tests_fix(const struct suite_options *options);
void suite_plan(struct suite *suite);
/* Sets the experiment's `first` and `last`. */
void experiment_find_reach(struct experiment *experiment, const struct suite *suite);
/* A hash of the experiment's kind and shape. */
uint64_t experiment_subject(const struct experiment *experiment);
/* Writes the name that --only takes. */
void experiment_name(const struct experiment *experiment, char name[EXPERIMENT_NAME_MAX]);
bool experiment_name_is_valid(const char *name);
/* Both runs must have hit the finding's experiment. This may change the culprit. */
enum suite_verdict twins_judge(const struct twins *twins, struct finding *finding);
/* These run in a child. The experiments of a batch are in the order of the baseline. */
void suite_select_and_judge(const struct suite *suite, struct finding *findings, uint32_t count);
void suite_judge_batch(const struct suite *suite, struct finding *findings, uint32_t count);
void suite_judge(const struct suite *suite, struct finding *finding);
/* `beside` is an access to another key that belongs to the story, or null. */
void finding_take_evidence(struct finding *finding, const struct suite_run *run,
                           const struct key_access *beside);
void finding_find_sender(struct finding *finding, const struct suite *suite);
void suite_search(struct suite *suite);
/* Adds the baseline's tests to the progress. */
void suite_tally_tests(struct suite *suite);
struct suite_coverage suite_count_coverage(const struct suite *suite);
/* If too little was judged, the notes say why, and what helps. */
bool suite_check_coverage(struct suite *suite, const struct suite_coverage *coverage);

/* Prints a line, and keeps it for the page. */
__attribute__((format(printf, 2, 3))) void suite_note(struct suite *suite, const char *format, ...);
/* Returns a string that lasts as long as the suite. */
const char *suite_keep_text(struct suite *suite, struct bytes text);
const char *suite_verdict_title(enum suite_verdict verdict);
/* One line on any experiment, and one on its failed test. */
void finding_append_line(const struct finding *finding, const struct suite *suite,
                         struct buffer *to);
/* Findings with the same identity are reported once. */
uint64_t finding_identity(const struct finding *finding);
enum finding_class finding_class_of(const struct finding *finding);
struct finding_report finding_describe(const struct finding *finding, struct suite *suite);
struct finding_report *suite_find_report(const struct suite *suite, uint64_t identity);
/* Keeps the finding, and prints it unless its identity is known already. */
void suite_add_report(struct suite *suite, struct finding_report report);
/* Reads the file of --from. If that fails, stderr says why. */
bool suite_resume(struct suite *suite);
/* Says where the budget has ended, and how to go on. */
void suite_note_rest(struct suite *suite);
/* Returns the exit code. */
int suite_report(struct suite *suite);

#endif
