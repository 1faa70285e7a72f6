/* One experiment: a run with a fault, a control run where one is needed, and what they show. */
#include "harness/suite/suite.h"

#include "harness/suite/key_history.h"

struct experiment_runs {
    const struct suite *suite;
    const struct key_access *baseline; /* the target, as it was without faults */
    struct finding *finding;
    struct suite_run run, control;
    const struct key_access *target; /* The same access in `run`. */
    const struct key_access *beside; /* on another key, and part of the story */
};

/* False if the run tells nothing. */
static bool perform(struct experiment_runs *runs, struct suite_run *run, enum probe_fault fault,
                    uint64_t pause) {
    const struct suite *suite = runs->suite;
    const struct experiment *experiment = &runs->finding->experiment;
    const struct test_section *last = suite_test_of(suite, experiment->last);
    id_map_put(&run->probe.targets, runs->baseline->aim, runs);
    run->probe.describes_changes = run == &runs->run;
    run->probe.last_test = last != NULL && !experiment->needs_whole_suite ? last->id : 0;
    suite_run_with_fault(run, suite, fault, pause);
    runs->target = suite_run_target(&runs->run, runs->baseline);
    const struct key_access *hit = suite_run_target(run, runs->baseline);
    bool has_hit = hit != NULL;
    runs->finding->is_misaimed |=
        has_hit ? !access_is_same(hit, runs->baseline) : run->outcome.kind >= OUTCOME_PASSED;
    if (!has_hit)
        (void)snprintf(runs->finding->story, SUITE_TEXT_MAX, "%s",
                       run->outcome.kind < OUTCOME_PASSED
                           ? run->outcome.sentence
                           : "the suite did not repeat the command that the fault was aimed at");
    return has_hit;
}

static bool has_failed(const struct experiment_runs *runs) {
    return suite_run_is_worse(&runs->run, runs->suite, &runs->finding->test);
}

static enum suite_verdict judge_twins(struct experiment_runs *runs) {
    if (!perform(runs, &runs->run, PROBE_LOSE_REPLY, 0) ||
        !perform(runs, &runs->control, PROBE_LOSE_REQUEST, 0))
        return SUITE_UNJUDGED;
    struct suite suite = *runs->suite;
    if (suite_run_may_misplace(&runs->run, runs->baseline) ||
        suite_run_may_misplace(&runs->control, runs->baseline)) {
        suite.baseline.ignores_tests = true;
        runs->run.probe.accesses.ignores_tests = runs->control.probe.accesses.ignores_tests = true;
    }
    struct twins twins = {&suite, &runs->run, &runs->control, .fails = has_failed(runs),
                          .control_fails = suite_run_is_worse(&runs->control, runs->suite, NULL)};
    return twins_judge(&twins, runs->finding);
}

static enum suite_verdict judge_kill(struct experiment_runs *runs) {
    if (!perform(runs, &runs->run, PROBE_KILL, 0))
        return SUITE_UNJUDGED;
    return key_stays_for_ever(&runs->run.probe.accesses, runs->target) ? FINDING_LIFETIME_KILLED
                                                                       : SUITE_HARMLESS;
}

/* Without faults, the program takes the lock, overwrites another key, and releases the lock. */
static bool guards_write(const struct experiment_runs *runs) {
    const struct key_accesses *baseline = &runs->suite->baseline;
    const struct key_access *release = key_next_write(baseline, runs->baseline);
    return release != NULL && release->has_one_key && access_has_effect(release) &&
           release->after.value == 0 && key_guarded_write(baseline, runs->baseline) != NULL;
}

/* Most tests fail after a pause, as they find the key gone or run out of time. A failure counts
 * only if the program has not asked about the key, and survives a pause just within the lease. */
static enum suite_verdict judge_pause(struct experiment_runs *runs) {
    const struct key_accesses *baseline = &runs->suite->baseline,
                              *paused = &runs->run.probe.accesses;
    uint64_t lifetime = access_time_left(runs->baseline), margin = lifetime / 20;
    if (!perform(runs, &runs->run, PROBE_PAUSE, lifetime + margin + SUITE_SECOND / 100))
        return SUITE_UNJUDGED;
    const struct key_access *target = runs->target, *next = key_next_write(paused, target);
    bool fails = has_failed(runs), is_lease = key_is_lease(baseline, runs->baseline);
    if (key_update_keeps_lifetime(baseline, runs->baseline) && key_stays_for_ever(paused, next) &&
        next->id.shape == key_next_write(baseline, runs->baseline)->id.shape)
        return FINDING_LIFETIME_PAUSED;
    runs->beside = is_lease && guards_write(runs) ? key_guarded_write(paused, target) : NULL;
    if (runs->beside != NULL &&
        runs->beside->id.shape == key_guarded_write(baseline, runs->baseline)->id.shape)
        return key_guards_cache(baseline, runs->baseline) ? SUITE_CACHE_LOCK : FINDING_UNFENCED;
    if (!fails)
        return SUITE_HARMLESS;
    if (!is_lease || key_next_access(paused, target) != NULL)
        return SUITE_NOTICED_TIME;
    if (!perform(runs, &runs->control, PROBE_PAUSE, lifetime - margin))
        return SUITE_UNJUDGED;
    return suite_run_is_worse(&runs->control, runs->suite, NULL) ? SUITE_NOTICED_TIME
                                                                 : FINDING_EXPIRED_LEASE;
}

static enum suite_verdict judge_stale(struct experiment_runs *runs) {
    if (!perform(runs, &runs->run, PROBE_STALE, 0))
        return SUITE_UNJUDGED;
    return has_failed(runs) ? FINDING_STALE : SUITE_HARMLESS;
}

static void judge_once(const struct suite *suite, struct finding *finding) {
    static enum suite_verdict (*const JUDGES[EXPERIMENT_KINDS])(struct experiment_runs *) = {
        judge_twins, judge_kill, judge_pause, judge_stale};
    struct experiment_runs runs = {
        .suite = suite, .baseline = finding->experiment.access, .finding = finding};
    finding->culprit = runs.baseline;
    finding->verdict = JUDGES[finding->experiment.kind](&runs);
    if (finding->verdict >= FINDING_TWICE)
        finding_take_evidence(finding, &runs.run, runs.beside);
    suite_run_end(&runs.control);
    suite_run_end(&runs.run);
}

static struct finding judge_again(const struct suite *suite, struct finding *finding) {
    struct finding again = {.experiment = finding->experiment};
    judge_once(suite, &again);
    finding->is_misaimed |= again.is_misaimed;
    again.is_misaimed = finding->is_misaimed;
    return again;
}

static void mark_unrepeated(struct finding *finding) {
    finding->unrepeated = finding->verdict;
    finding->verdict = SUITE_UNREPEATED;
}

/* A finding must be seen twice, or three times in wall time. A batch counts as one of them. Its
 * other faults may have caused a suspicion, which is dropped if the fault twice shows nothing. */
void suite_judge(const struct suite *suite, struct finding *finding) {
    enum suite_verdict suspected = finding->experiment.suspected;
    judge_once(suite, finding);
    if (suspected >= FINDING_TWICE && finding->verdict < FINDING_TWICE &&
        finding->verdict != SUITE_UNJUDGED) {
        *finding = judge_again(suite, finding);
        if (finding->verdict >= FINDING_TWICE)
            mark_unrepeated(finding);
    }
    for (int left = suite->options.has_wall_time + (finding->verdict != suspected);
         left > 0 && finding->verdict >= FINDING_TWICE; left--) {
        if (judge_again(suite, finding).verdict != finding->verdict)
            mark_unrepeated(finding);
    }
    if (finding->verdict >= FINDING_TWICE && finding->sender == SENDER_UNKNOWN)
        finding_find_sender(finding, suite);
}
