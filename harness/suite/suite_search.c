/* Runs the plan in children, and keeps one finding for each cause. */
#include "harness/suite/suite.h"

#include "harness/base/exit_code.h"
#include "harness/base/machine.h"
#include "harness/base/progress.h"
#include "harness/runner/runner.h"

enum { PERCENT = 100 };

struct suite_search {
    struct suite *suite;
    struct progress progress;
    struct id_map untried; /* shapes */
    uint64_t done;
};

static struct finding *find_same(const struct suite *suite, struct finding *finding) {
    finding_name_cause(finding);
    for (uint32_t i = 0; i < suite->findings.count; i++) {
        if (strcmp(suite->findings.items[i].cause, finding->cause) == 0)
            return &suite->findings.items[i];
    }
    return NULL;
}

/* Each child does one job, so that the next knows all findings so far. */
static bool judge_in_child(void *context, uint64_t job, struct child *child) {
    const struct suite *suite = ((struct suite_search *)context)->suite;
    struct finding finding = {.experiment = suite->plan.items[job]};
    for (uint32_t i = 0; i < suite->findings.count && finding.experiment.round > 0; i++) {
        const struct finding *found = &suite->findings.items[i];
        struct finding alike = {.verdict = found->verdict, .experiment = finding.experiment};
        if (found->experiment.kind == finding.experiment.kind && find_same(suite, &alike) == found)
            finding.verdict = SUITE_SKIPPED;
    }
    if (finding.verdict != SUITE_SKIPPED)
        suite_judge(suite, &finding);
    child_answer(child, bytes_of(&finding, sizeof finding), (struct bytes){0});
    return false;
}

static void show_progress(void *context, const struct job_progress *unused) {
    struct suite_search *search = context;
    const struct suite *suite = search->suite;
    char note[64];
    (void)unused;
    (void)snprintf(note, sizeof note, "%u of %u shapes, %u found", suite->shapes_tried,
                   suite->shapes, suite->findings.count);
    /* The plan or the budget ends the search, whichever is further along. */
    uint64_t begun = search->progress.begun;
    uint64_t of_plan = PERCENT * search->done / suite->plan.count;
    uint64_t of_time = suite->ends_at > begun
                           ? PERCENT * (wall_nanoseconds() - begun) / (suite->ends_at - begun)
                           : PERCENT;
    uint64_t done = of_plan > of_time ? of_plan : of_time;
    progress_show(&search->progress, done < PERCENT ? done : PERCENT, note);
}

/* A finding with a failed test is the better example of its cause. */
static void keep(struct suite *suite, struct finding *finding) {
    struct finding *same = find_same(suite, finding);
    if (same == NULL)
        *LIST_ADD(&suite->findings) = *finding;
    else if (same->test.name[0] == 0 && finding->test.name[0] != 0)
        *same = *finding;
}

static bool take_finding(void *context, const struct job_end *end) {
    struct suite_search *search = context;
    struct suite *suite = search->suite;
    struct finding finding;
    if (end->answer.size != sizeof finding) {
        progress_hide(&search->progress);
        suite_note(suite, "The simulator failed: %.*s", (int)end->said.size,
                   (const char *)end->said.data);
        suite->problem = EXIT_PROGRAM_FAILED;
        return false;
    }
    memcpy(&finding, end->answer.data, sizeof finding);
    if (++suite->counts[finding.verdict] == 1 && finding.verdict == SUITE_UNJUDGED) {
        progress_hide(&search->progress);
        suite_note(suite, "A fault could not be judged: %s.", finding.story);
    }
    if (suite->options.is_verbose && finding.verdict != SUITE_SKIPPED) {
        progress_hide(&search->progress);
        finding_print_line(&finding);
    }
    /* A write counts as tried once it has had its twins. */
    bool counts = finding.experiment.kind == EXPERIMENT_TWINS ||
                  !finding.experiment.access->writes || suite->options.only != NULL;
    if (counts && finding.verdict != SUITE_UNJUDGED && finding.verdict != SUITE_UNREPEATED)
        suite->shapes_tried +=
            id_map_remove(&search->untried, finding.experiment.access->id.shape) != NULL;
    if (finding.verdict >= FINDING_TWICE)
        keep(suite, &finding);
    search->done++;
    show_progress(search, NULL);
    return true;
}

/* Runs would share the file of --results, and in wall time the machine's ports and servers. */
static uint64_t count_jobs(const struct suite_options *options) {
    if (options->jobs != 0)
        return options->jobs;
    return options->has_wall_time || options->results != NULL ? 1 : machine_count_processors();
}

void suite_search(struct suite *suite) {
    struct suite_search search = {.suite = suite};
    suite_plan(suite);
    if (suite->plan.count == 0)
        return;
    for (uint32_t i = 0; i < suite->plan.count; i++)
        id_map_put(&search.untried, suite->plan.items[i].access->id.shape, suite);
    suite->shapes = (uint32_t)search.untried.count;
    progress_begin(&search.progress, PERCENT);
    if (!runner_run(&(struct runner_task){.context = &search,
                                          .work = judge_in_child,
                                          .take = take_finding,
                                          .wait = show_progress,
                                          .count = suite->plan.count,
                                          .at_once = count_jobs(&suite->options),
                                          .is_interruptible = true}))
        suite->problem = EXIT_PROGRAM_FAILED;
    progress_hide(&search.progress);
    if (search.done < suite->plan.count && suite->problem == 0)
        suite_note(suite, "Stopped after %u of %u faults. A larger --budget tries more.",
                   (uint32_t)search.done, suite->plan.count);
    id_map_deinit(&search.untried);
}
