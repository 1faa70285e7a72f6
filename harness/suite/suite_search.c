/* Runs the plan in children, and keeps one finding for each cause. The children start together, in
 * waves, because what comes next depends on their results. */
#include "harness/suite/suite.h"

#include "engine/base/hash.h"
#include "harness/base/exit_code.h"
#include "harness/base/machine.h"
#include "harness/base/progress.h"
#include "harness/runner/runner.h"

#include <stdlib.h>

enum { BATCH_MAX = 256, BATCH_DIVISOR = 4 };

/* An experiment of the plan on its way to a verdict. */
struct attempt {
    struct experiment *experiment;
    enum { ATTEMPT_WAITS, ATTEMPT_RUNS, ATTEMPT_DONE } phase;
    uint32_t batch_max;
    bool has_missed;    /* Whether an earlier fault of a batch has kept it from its command. */
    uint64_t suspicion; /* A hash of the cause that a batch suggests, or 0. */
    bool fails_test;
};

struct search_job {
    uint32_t count;
    struct attempt *members[BATCH_MAX];
};

struct suite_search {
    struct suite *suite;
    struct progress progress;
    struct attempt *attempts;
    LIST_OF(struct search_job) wave;
    struct id_map begun;   /* For each kind and shape, and each suspicion: its first attempt. */
    struct id_map written; /* The shapes that get twins. */
    uint64_t done, waves;
};

/* --- what to try next ------------------------------------------------------------------------- */

enum urgency {
    URGENT_FIRST_FINDING,
    URGENT_IN_TURN,
    URGENT_BATCH,
    URGENT_SUSPICION,
    URGENT_SINGLE,
    URGENT_DOUBT,
    NOT_URGENT
};

static uint64_t subject_of(const struct attempt *attempt) {
    const struct experiment *experiment = attempt->experiment;
    return attempt->suspicion != 0 ? attempt->suspicion
                                   : hash_mix(experiment->access->id.shape, experiment->kind);
}

/* Batches, their confirmations and the other faults take turns, so that a short budget reaches
 * some of each. */
static enum urgency urgency_of(const struct suite_search *search, const struct attempt *attempt) {
    static const enum urgency TURNS[] = {URGENT_BATCH, URGENT_SUSPICION, URGENT_BATCH,
                                         URGENT_SUSPICION, URGENT_SINGLE};
    if (id_map_get(&search->begun, subject_of(attempt)) != NULL)
        return attempt->suspicion != 0 ? URGENT_DOUBT : NOT_URGENT;
    if (attempt->suspicion != 0 && search->suite->findings.count == 0)
        return URGENT_FIRST_FINDING;
    enum urgency own = attempt->suspicion != 0  ? URGENT_SUSPICION
                       : attempt->batch_max > 1 ? URGENT_BATCH
                                                : URGENT_SINGLE;
    return own == TURNS[search->waves % (sizeof TURNS / sizeof TURNS[0])] ? URGENT_IN_TURN : own;
}

static bool fits(const struct suite *suite, const struct search_job *job,
                 const struct attempt *attempt) {
    const struct experiment *one = attempt->experiment, *lead = job->members[0]->experiment;
    if (job->count >= attempt->batch_max ||
        (job->members[0]->has_missed && one->first < lead->first) ||
        (suite_test_of(suite, one->access) == NULL) != (suite_test_of(suite, lead->access) == NULL))
        return false;
    for (uint32_t i = 0; i < job->count; i++) {
        const struct experiment *other = job->members[i]->experiment;
        if (job->count >= job->members[i]->batch_max ||
            (one->first <= other->last && other->first <= one->last))
            return false;
    }
    return true;
}

static void add_member(struct suite_search *search, struct search_job *job,
                       struct attempt *attempt) {
    attempt->phase = ATTEMPT_RUNS;
    job->members[job->count++] = attempt;
    if (id_map_get(&search->begun, subject_of(attempt)) == NULL)
        id_map_put(&search->begun, subject_of(attempt), attempt);
}

static int compare_places(const void *left, const void *right) {
    const struct attempt *const *a = left, *const *b = right;
    return (int)((*a)->experiment->access - (*b)->experiment->access);
}

/* False if nothing is left. While shapes are untried, a batch takes no others, which might end its
 * run before it reaches them. */
static bool add_job(struct suite_search *search) {
    struct attempt *lead = NULL, *end = search->attempts + search->suite->plan.count;
    for (struct attempt *at = search->attempts; at < end; at++) {
        if (at->phase == ATTEMPT_WAITS &&
            (lead == NULL || urgency_of(search, at) < urgency_of(search, lead)))
            lead = at;
    }
    if (lead == NULL)
        return false;
    enum urgency urgency = urgency_of(search, lead);
    struct search_job *job = LIST_ADD(&search->wave);
    job->count = 0;
    add_member(search, job, lead);
    for (struct attempt *at = lead + 1; at < end; at++) {
        if (at->phase == ATTEMPT_WAITS && urgency_of(search, at) == urgency &&
            fits(search->suite, job, at))
            add_member(search, job, at);
    }
    qsort((void *)job->members, job->count, sizeof(struct attempt *), compare_places);
    return true;
}

static bool judge_in_child(void *context, uint64_t number, struct child *child) {
    const struct suite_search *search = context;
    const struct search_job *job = &search->wave.items[number];
    struct finding *findings = memory_allocate_zeroed(job->count, sizeof *findings);
    for (uint32_t i = 0; i < job->count; i++) {
        findings[i].experiment = *job->members[i]->experiment;
        findings[i].culprit = findings[i].experiment.access;
    }
    suite_select_and_judge(search->suite, findings, job->count);
    child_answer(child, bytes_of(findings, job->count * sizeof *findings), (struct bytes){0});
    memory_release(findings);
    return false;
}

/* --- results ---------------------------------------------------------------------------------- */

static void show_progress(void *context, const struct job_progress *unused) {
    struct suite_search *search = context;
    const struct suite *suite = search->suite;
    char note[80];
    (void)unused;
    CHECK(suite->plan.count > 0);
    (void)snprintf(note, sizeof note, "%zu of %zu shapes, %u found", suite->judged_shapes.count,
                   suite->shapes.count, suite->findings.count);
    /* The plan or the budget ends the search, whichever is further along. */
    uint64_t begun = search->progress.begun;
    uint64_t of_plan = SUITE_PERCENT * search->done / suite->plan.count;
    uint64_t of_time = suite->ends_at > begun
                           ? SUITE_PERCENT * (wall_nanoseconds() - begun) / (suite->ends_at - begun)
                           : SUITE_PERCENT;
    uint64_t done = of_plan > of_time ? of_plan : of_time;
    progress_show(&search->progress, done < SUITE_PERCENT ? done : SUITE_PERCENT, note);
}

static uint64_t cause_of(struct finding *finding) {
    finding_name_cause(finding);
    return hash64(bytes_of_text(finding->cause));
}

static struct finding *find_cause(const struct suite *suite, uint64_t cause) {
    for (uint32_t i = 0; i < suite->findings.count; i++) {
        if (hash64(bytes_of_text(suite->findings.items[i].cause)) == cause)
            return &suite->findings.items[i];
    }
    return NULL;
}

/* A finding with a failed test is the better example of its cause. */
static void keep(struct suite *suite, struct finding *finding) {
    struct finding *same = find_cause(suite, cause_of(finding));
    if (same == NULL)
        *LIST_ADD(&suite->findings) = *finding;
    else if (same->test.name[0] == 0 && finding->test.name[0] != 0)
        *same = *finding;
}

/* A write counts as judged once it has had its twins. */
static void finish(struct suite_search *search, struct attempt *attempt,
                   enum suite_verdict verdict) {
    struct suite *suite = search->suite;
    const struct experiment *experiment = attempt->experiment;
    attempt->phase = ATTEMPT_DONE;
    search->done++;
    suite->counts[verdict]++;
    if ((verdict >= SUITE_UNPLACED && verdict <= SUITE_UNJUDGED) ||
        verdict == FINDING_OTHER_DATABASE)
        return;
    id_map_put(&suite->judged_tests, experiment->access->test, suite);
    if (experiment->kind == EXPERIMENT_TWINS ||
        id_map_get(&search->written, experiment->access->id.shape) == NULL)
        id_map_put(&suite->judged_shapes, experiment->access->id.shape, suite);
}

static bool has_finding(const struct suite_search *search, const struct attempt *attempt) {
    const struct suite *suite = search->suite;
    const struct finding *found = find_cause(suite, attempt->suspicion);
    if (attempt->suspicion != 0)
        return found != NULL && (found->test.name[0] != 0 || !attempt->fails_test);
    for (uint32_t i = 0; i < suite->findings.count; i++) {
        const struct experiment *other = &suite->findings.items[i].experiment;
        if (suite->findings.items[i].verdict != FINDING_OTHER_DATABASE &&
            other->kind == attempt->experiment->kind &&
            other->access->id.shape == attempt->experiment->access->id.shape)
            return true;
    }
    return false;
}

static void postpone(struct suite_search *search, struct attempt *attempt, struct finding *finding,
                     uint32_t batch_size) {
    attempt->phase = ATTEMPT_WAITS;
    attempt->experiment->needs_whole_suite |= finding->experiment.needs_whole_suite;
    attempt->has_missed |= finding->retry == RETRY_LATER;
    if (finding->retry != RETRY_LATER)
        attempt->batch_max = finding->retry == RETRY_ALONE ? 1 : batch_size / BATCH_DIVISOR;
    if (finding->verdict >= FINDING_TWICE) {
        attempt->experiment->suspected = finding->verdict;
        attempt->suspicion = cause_of(finding);
        attempt->fails_test = finding->test.name[0] != 0;
    } else if (id_map_get(&search->begun, subject_of(attempt)) == attempt) {
        (void)id_map_remove(&search->begun, subject_of(attempt));
    }
}

/* A fault that fails no further test may have hit one that fails anyway. */
static void conclude(struct suite_search *search, struct attempt *attempt,
                     struct finding *finding) {
    struct suite *suite = search->suite;
    bool shows_test = finding->verdict >= SUITE_ESCAPED && finding->verdict <= SUITE_NOTICED_TIME;
    if (finding->verdict < SUITE_UNPLACED && !shows_test &&
        (suite->has_failed || suite->excluded.count > 0) &&
        suite_test_of(suite, finding->experiment.access) == NULL)
        finding->verdict = SUITE_UNPLACED;
    finish(search, attempt, finding->verdict);
    if (finding->verdict == SUITE_UNJUDGED && suite->counts[SUITE_UNJUDGED] == 1)
        suite_note(suite, "A fault could not be judged: %s.", finding->story);
    if (suite->options.is_verbose)
        finding_print_line(finding);
    if (finding->verdict >= FINDING_TWICE)
        keep(suite, finding);
}

static bool take_findings(void *context, const struct job_end *end) {
    struct suite_search *search = context;
    const struct search_job *job = &search->wave.items[end->job];
    struct finding finding;
    progress_hide(&search->progress);
    if (end->answer.size != job->count * sizeof finding) {
        suite_note(search->suite, "The simulator failed: %.*s", (int)end->said.size,
                   (const char *)end->said.data);
        search->suite->problem = EXIT_PROGRAM_FAILED;
        return false;
    }
    for (uint32_t i = 0; i < job->count; i++) {
        memcpy(&finding, end->answer.data + i * sizeof finding, sizeof finding);
        if (finding.retry != RETRY_NONE)
            postpone(search, job->members[i], &finding, job->count);
        else
            conclude(search, job->members[i], &finding);
    }
    for (uint32_t i = 0; i < search->suite->plan.count; i++) {
        if (search->attempts[i].phase == ATTEMPT_WAITS && has_finding(search, &search->attempts[i]))
            finish(search, &search->attempts[i],
                   search->attempts[i].experiment->suspected == FINDING_OTHER_DATABASE
                       ? SUITE_OTHER_DATABASE
                       : SUITE_SKIPPED);
    }
    show_progress(search, NULL);
    return true;
}

/* Runs would share the file of --results, and in wall time the machine's ports and servers. */
static uint64_t count_jobs(const struct suite_options *options) {
    if (options->jobs != 0)
        return options->jobs;
    return options->has_wall_time || options->results != NULL || options->keeps_files
               ? 1
               : machine_count_processors();
}

static void run_wave(struct suite_search *search) {
    search->wave.count = 0;
    while (search->wave.count < count_jobs(&search->suite->options) && add_job(search))
        continue;
    CHECK(search->wave.count > 0);
    if (!runner_run(&(struct runner_task){.context = search,
                                          .work = judge_in_child,
                                          .take = take_findings,
                                          .wait = show_progress,
                                          .count = search->wave.count,
                                          .at_once = search->wave.count,
                                          .is_interruptible = true}))
        search->suite->problem = EXIT_PROGRAM_FAILED;
    search->waves++;
}

void suite_search(struct suite *suite) {
    struct suite_search search = {.suite = suite};
    suite_plan(suite);
    if (suite->plan.count == 0)
        return;
    search.attempts = memory_allocate_zeroed(suite->plan.count, sizeof *search.attempts);
    for (uint32_t i = 0; i < suite->plan.count; i++) {
        struct experiment *experiment = &suite->plan.items[i];
        bool shares_runs = experiment->kind == EXPERIMENT_TWINS && !experiment->needs_whole_suite;
        search.attempts[i] = (struct attempt){experiment, .batch_max = shares_runs ? BATCH_MAX : 1};
        if (experiment->kind == EXPERIMENT_TWINS)
            id_map_put(&search.written, experiment->access->id.shape, experiment);
    }
    progress_begin(&search.progress, SUITE_PERCENT);
    while (search.done < suite->plan.count && suite->problem == 0 && machine_interrupt() == 0)
        run_wave(&search);
    progress_hide(&search.progress);
    suite->is_cut_short = search.done < suite->plan.count && suite->problem == 0;
    if (suite->is_cut_short)
        suite_note(suite, "Stopped after %u of %u faults. A larger --budget tries more.",
                   (uint32_t)search.done, suite->plan.count);
    for (const struct attempt *at = search.attempts; at < search.attempts + suite->plan.count; at++)
        suite->unconfirmed += at->phase != ATTEMPT_DONE && at->suspicion != 0 &&
                              find_cause(suite, at->suspicion) == NULL;
    id_map_deinit(&search.begun);
    id_map_deinit(&search.written);
    LIST_DEINIT(&search.wave);
    memory_release(search.attempts);
}
