/* Runs the plan in children, and keeps one finding for each cause. The children start together, in
 * waves, because what comes next depends on their results. */
#include "harness/suite/suite.h"

#include "engine/base/hash.h"
#include "harness/base/exit_code.h"
#include "harness/base/machine.h"
#include "harness/base/progress.h"
#include "harness/runner/runner.h"
#include "harness/scenario/name_set.h"

#include <stdlib.h>

enum { BATCH_MAX = 256, BATCH_DIVISOR = 4, FIRST_BATCH_MAX = 6 };

/* An experiment of the plan on its way to a verdict. */
struct attempt {
    struct experiment *experiment;
    enum { ATTEMPT_WAITS, ATTEMPT_RUNS, ATTEMPT_DONE } phase;
    uint32_t batch_max;
    bool has_missed;    /* Whether an earlier fault of a batch has kept it from its command. */
    uint64_t suspicion; /* A hash of the cause that a batch suggests, or 0. */
    const struct key_access *suspect;
    enum finding_class class;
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
    uint64_t repeats_until; /* After this, a part gives no shape a further turn. */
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
    return attempt->suspicion != 0 ? attempt->suspicion : experiment_subject(experiment);
}

static uint64_t place_of(const struct experiment *experiment) {
    return hash_mix(experiment->access->place, experiment->kind);
}

/* Once a client is known to double a plain command, that command's other keys are no news. */
static bool repeats_inherent(const struct suite *suite, const struct attempt *attempt) {
    for (uint32_t i = 0; attempt->class == CLASS_INHERENT && i < suite->findings.count; i++) {
        const struct finding_report *report = &suite->findings.items[i];
        if (report->class == CLASS_INHERENT && !report->is_known &&
            name_set_has_term(report->texts[TEXT_CAUSE], attempt->suspect->name))
            return true;
    }
    return false;
}

/* Of two suspicions, the one with the lower value is confirmed first. */
static unsigned mildness_of(const struct attempt *attempt) {
    return 2 * attempt->class + (attempt->suspicion != 0 && !attempt->fails_test);
}

/* Batches, their confirmations and the other faults take turns, so that a short budget reaches
 * some of each. */
static enum urgency urgency_of(const struct suite_search *search, const struct attempt *attempt) {
    static const enum urgency TURNS[] = {URGENT_BATCH, URGENT_SUSPICION, URGENT_BATCH,
                                         URGENT_SUSPICION, URGENT_SINGLE};
    if (repeats_inherent(search->suite, attempt))
        return NOT_URGENT;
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
    if (job->count >= attempt->batch_max || one->cost > lead->cost ||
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
    const struct attempt *const *a = (const struct attempt *const *)left;
    const struct attempt *const *b = (const struct attempt *const *)right;
    return (int)((*a)->experiment->access - (*b)->experiment->access);
}

static struct attempt *find_lead(const struct suite_search *search) {
    struct attempt *lead = NULL, *end = search->attempts + search->suite->plan.count;
    enum urgency best = NOT_URGENT;
    for (struct attempt *at = search->attempts; at < end; at++) {
        enum urgency own = urgency_of(search, at);
        if (at->phase == ATTEMPT_WAITS &&
            (lead == NULL || own < best || (own == best && mildness_of(at) < mildness_of(lead)))) {
            lead = at;
            best = own;
        }
    }
    return best == NOT_URGENT && wall_nanoseconds() > search->repeats_until ? NULL : lead;
}

/* False if nothing is left. While shapes are untried, a batch takes no others, which might end its
 * run before it reaches them. */
static bool add_job(struct suite_search *search) {
    struct attempt *lead = find_lead(search), *end = search->attempts + search->suite->plan.count;
    if (lead == NULL)
        return false;
    enum urgency urgency = urgency_of(search, lead);
    struct search_job *job = LIST_ADD(&search->wave);
    job->count = 0;
    add_member(search, job, lead);
    /* A small batch runs only its own tests, and so brings the first result of a slow suite
     * early. */
    bool is_first = search->waves == 0 && search->suite->part.is_partial &&
                    search->suite->part.can_skip &&
                    search->suite->progress.sets[SET_TRIED].count == 0;
    for (struct attempt *at = lead + 1; at < end && !(is_first && job->count == FIRST_BATCH_MAX);
         at++) {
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
    search->suite->job = number;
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
    struct suite_coverage coverage = suite_count_coverage(suite);
    (void)snprintf(note, sizeof note, "%u of %u shapes, %u found", coverage.judged_shapes,
                   coverage.shapes, suite->findings.count);
    /* The plan or the budget ends the search, whichever is further along. */
    uint64_t begun = search->progress.begun;
    uint64_t of_plan = SUITE_PERCENT * search->done / suite->plan.count;
    uint64_t of_time = suite->ends_at > begun
                           ? SUITE_PERCENT * (wall_nanoseconds() - begun) / (suite->ends_at - begun)
                           : SUITE_PERCENT;
    uint64_t done = of_plan > of_time ? of_plan : of_time;
    progress_show(&search->progress, done < SUITE_PERCENT ? done : SUITE_PERCENT, note);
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
    suite_add(suite, SET_JUDGED_TESTS, suite->tests.items[experiment->access->test].id);
    suite_add(suite, SET_TRIED, place_of(experiment));
    suite_add(suite, SET_TRIED, experiment_subject(experiment));
    if (experiment->kind == EXPERIMENT_TWINS ||
        id_map_get(&search->written, experiment->access->id.shape) == NULL)
        suite_add(suite, SET_JUDGED_SHAPES, experiment->access->id.shape);
}

static bool has_finding(const struct suite_search *search, const struct attempt *attempt) {
    const struct suite *suite = search->suite;
    if (attempt->suspicion != 0)
        return suite_find_report(suite, attempt->suspicion) != NULL;
    for (uint32_t i = 0; i < suite->findings.count; i++) {
        if (suite->findings.items[i].subject == experiment_subject(attempt->experiment))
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
        attempt->suspicion = finding_identity(finding);
        attempt->suspect = finding->culprit;
        attempt->class = finding_class_of(finding);
        attempt->fails_test = finding->test.name[0] != 0;
    } else if (id_map_get(&search->begun, subject_of(attempt)) == attempt) {
        (void)id_map_remove(&search->begun, subject_of(attempt));
    }
}

/* A fault without a finding counts only if a test that passes has met it. One that fails no further
 * test may have hit a test that fails anyway. */
static enum suite_verdict discount(const struct suite *suite, const struct finding *finding) {
    const struct experiment *experiment = &finding->experiment;
    bool shows_test = finding->verdict >= SUITE_ESCAPED && finding->verdict <= SUITE_NOTICED_TIME;
    if (experiment->cannot_pass)
        return suite_test_of(suite, experiment->access)->result == TEST_SKIPPED
                   ? SUITE_IN_SKIPPED_TEST
                   : SUITE_UNPLACED;
    if (!shows_test && suite->tests.has_skipped_sender &&
        suite_test_of(suite, experiment->access) == NULL)
        return SUITE_IN_SKIPPED_TEST;
    return !shows_test && suite_may_hide_failure(suite, experiment->access) ? SUITE_UNPLACED
                                                                            : finding->verdict;
}

static void keep_unrepeated(struct suite *suite, struct finding suspected) {
    struct buffer line = {0};
    suspected.verdict = suspected.unrepeated;
    if (suite_has(suite, SET_UNREPEATED, finding_identity(&suspected)))
        return;
    suite_add(suite, SET_UNREPEATED, finding_identity(&suspected));
    finding_append_line(&suspected, suite, &line);
    suite_note(suite, "Suspected, but it did not repeat:\n  %.*s", (int)line.size - 1,
               (const char *)line.data);
    buffer_deinit(&line);
}

static void conclude(struct suite_search *search, struct attempt *attempt,
                     struct finding *finding) {
    struct suite *suite = search->suite;
    if (finding->verdict < SUITE_UNPLACED)
        finding->verdict = discount(suite, finding);
    if (finding->verdict == SUITE_UNJUDGED && attempt->suspicion != 0) {
        finding->verdict = SUITE_UNREPEATED;
        finding->unrepeated = attempt->experiment->suspected;
        finding->culprit = attempt->suspect;
    }
    finish(search, attempt, finding->verdict);
    if (finding->verdict == SUITE_UNREPEATED)
        keep_unrepeated(suite, *finding);
    if (finding->verdict == SUITE_UNJUDGED && suite->counts[SUITE_UNJUDGED] == 1)
        suite_note(suite, "A fault could not be judged: %s.", finding->story);
    if (suite->options.is_verbose) {
        struct buffer line = {0};
        finding_append_line(finding, suite, &line);
        (void)fwrite(line.data, 1, line.size, stdout);
        (void)fflush(stdout);
        buffer_deinit(&line);
    }
    if (finding->verdict >= FINDING_TWICE)
        suite_add_report(suite, finding_describe(finding, suite));
}

static void skip_settled(struct suite_search *search) {
    for (struct attempt *at = search->attempts; at < search->attempts + search->suite->plan.count;
         at++) {
        if (at->phase == ATTEMPT_WAITS &&
            (has_finding(search, at) ||
             suite_has(search->suite, SET_TRIED, place_of(at->experiment))))
            finish(search, at,
                   at->experiment->suspected == FINDING_OTHER_DATABASE ? SUITE_OTHER_DATABASE
                                                                       : SUITE_SKIPPED);
    }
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
    skip_settled(search);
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

/* False if nothing was left to run. */
static bool run_wave(struct suite_search *search) {
    search->wave.count = 0;
    while (search->wave.count < count_jobs(&search->suite->options) && add_job(search))
        continue;
    if (search->wave.count == 0)
        return false;
    if (!runner_run(&(struct runner_task){.context = search,
                                          .work = judge_in_child,
                                          .take = take_findings,
                                          .wait = show_progress,
                                          .count = search->wave.count,
                                          .at_once = search->wave.count,
                                          .is_interruptible = true}))
        search->suite->problem = EXIT_PROGRAM_FAILED;
    search->waves++;
    return true;
}

/* An earlier part or command may have judged the experiment's subject. */
static void add_attempt(struct suite_search *search, struct attempt *attempt,
                        struct experiment *experiment) {
    bool shares_runs = experiment->kind == EXPERIMENT_TWINS && !experiment->needs_whole_suite;
    *attempt = (struct attempt){experiment, .batch_max = shares_runs ? BATCH_MAX : 1};
    if (experiment->kind == EXPERIMENT_TWINS)
        id_map_put(&search->written, experiment->access->id.shape, experiment);
    if (suite_has(search->suite, SET_TRIED, subject_of(attempt)))
        id_map_put(&search->begun, subject_of(attempt), search);
}

static void list_suspicions(const struct suite_search *search) {
    struct suite *suite = search->suite;
    struct id_map listed = {0};
    buffer_clear(&suite->suspicions);
    for (const struct attempt *at = search->attempts; at < search->attempts + suite->plan.count;
         at++) {
        const struct test_section *test = suite_test_of(suite, at->experiment->access);
        if (at->phase == ATTEMPT_DONE || at->suspicion == 0 || has_finding(search, at) ||
            id_map_get(&listed, at->suspicion) != NULL)
            continue;
        struct finding suspected = {at->experiment->suspected, *at->experiment,
                                    .culprit = at->suspect};
        if (test != NULL)
            suspected.test = test->test;
        id_map_put(&listed, at->suspicion, suite);
        append_format(&suite->suspicions, "  ");
        finding_append_line(&suspected, suite, &suite->suspicions);
    }
    suite->unconfirmed = (uint32_t)listed.count;
    id_map_deinit(&listed);
}

void suite_search(struct suite *suite) {
    struct suite_search search = {
        .suite = suite,
        .repeats_until =
            suite->part.is_partial ? wall_nanoseconds() + 2 * suite->progress.slice : UINT64_MAX};
    suite_plan(suite);
    if (suite->plan.count == 0)
        return;
    search.attempts = memory_allocate_zeroed(suite->plan.count, sizeof *search.attempts);
    for (uint32_t i = 0; i < suite->plan.count; i++)
        add_attempt(&search, &search.attempts[i], &suite->plan.items[i]);
    skip_settled(&search);
    progress_begin(&search.progress, SUITE_PERCENT);
    while (suite->problem == 0 && machine_interrupt() == 0 && run_wave(&search))
        continue;
    progress_hide(&search.progress);
    suite->is_cut_short = search.done < suite->plan.count && machine_interrupt() != 0;
    if (suite->is_cut_short)
        suite_note(suite, "\nStopped after %u of %u faults%s.", (uint32_t)search.done,
                   suite->plan.count, suite->part.is_partial ? " of this part" : "");
    list_suspicions(&search);
    id_map_deinit(&search.begun);
    id_map_deinit(&search.written);
    LIST_DEINIT(&search.wave);
    memory_release(search.attempts);
}
