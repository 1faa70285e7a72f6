/* What it shows when one run loses a command's reply, and another its request. */
#include "harness/suite/suite.h"

#include "harness/suite/key_history.h"

enum { HANDLER_ACCESSES_MAX = 100, BRIEF_WAIT_SECONDS = 30 };

/* One access, as it is in the baseline, with the lost reply and with the lost request. */
struct access_triple {
    const struct key_access *baseline, *run, *control;
};

/* A script whose request is lost writes no undeclared key, so its retry takes that place. */
static const struct key_access *find_in_control(const struct fault_injection *probe,
                                                const struct key_access *baseline) {
    const struct key_access *at = probe_find(probe, baseline->place),
                            *first = probe_find(probe, baseline->aim);
    if (at != NULL || first == NULL)
        return at;
    for (at = first; at < probe->accesses.items + probe->accesses.count &&
                     access_shares_test(&probe->accesses, at, first);
         at++) {
        if (at->id.shape == baseline->id.shape)
            return at;
    }
    return first;
}

static bool find_triple(const struct twins *twins, const struct key_access *baseline,
                        struct access_triple *at) {
    *at = (struct access_triple){baseline, probe_find(&twins->run->probe, baseline->place),
                                 find_in_control(&twins->control->probe, baseline)};
    return at->run != NULL && at->control != NULL;
}

/* A resend may find that a field has expired, or that another client has changed a key which it
 * reads. The key then changes again, but ends as it does in the twin after a single attempt. An
 * item that the first attempt has taken is gone in both runs, and only the twin has got it. */
static bool ends_as_in_twin(const struct twins *twins, const struct access_triple *at) {
    const struct key_accesses *run = &twins->run->probe.accesses;
    const struct key_access *resend = key_next_write(run, at->run), *retry = at->control;
    if (retry->is_hit)
        retry = key_next_write(&twins->control->probe.accesses, retry);
    return resend != NULL && retry != NULL && resend->digest == at->run->digest &&
           retry->digest == at->control->digest && retry->before.value == at->run->before.value &&
           retry->after.value == resend->after.value && !at->run->is_handed_over &&
           access_find_taken(run, access_first_key(run, at->run)) == NULL;
}

/* Equal commands alone prove nothing, since the program may mean both. So the key must also get
 * more updates than in the twin, and than without faults unless a test fails. */
static bool took_effect_twice(const struct twins *twins, const struct access_triple *at) {
    uint32_t updates = key_count_updates(&twins->run->probe.accesses, at->run);
    uint32_t of_twin = key_count_updates(&twins->control->probe.accesses, at->control);
    uint32_t intended = key_count_updates(&twins->suite->baseline, at->baseline);
    return key_is_updated_again(&twins->run->probe.accesses, at->run) &&
           !ends_as_in_twin(twins, at) && (of_twin == intended || twins->is_batch) &&
           ((twins->fails && !twins->control_fails) || updates > intended);
}

/* The program puts the number into another write, whichever number it gets. A token may go to
 * something other than Redis, and then only the key's name tells. A test that fails shows that the
 * number was a count, unless it has become part of a key's name. */
static bool only_skips_id(const struct twins *twins, const struct access_triple *at) {
    const struct key_access *retry = key_next_write(&twins->run->probe.accesses, at->run);
    bool is_passed_on =
        at->baseline->result_use != 0 && retry->result_use == at->baseline->result_use;
    if (is_passed_on && retry->result_names_key)
        return true;
    return !twins->fails && key_stays_for_ever(&twins->suite->baseline, at->baseline) &&
           (is_passed_on || access_is_named_as_id(at->baseline));
}

/* The retry takes the lock in the twin, and is turned away here. */
static bool meets_own_lock(const struct twins *twins, const struct access_triple *at) {
    const struct key_access *retry = key_next_write(&twins->run->probe.accesses, at->run);
    return (key_is_lease(&twins->suite->baseline, at->baseline) ||
            strstr(at->run->name, "NX") != NULL) &&
           retry != NULL && retry->is_known && strcmp(retry->name, at->run->name) == 0 &&
           !access_has_effect(retry);
}

static enum suite_verdict judge_own_lock(const struct twins *twins, const struct key_access *lock) {
    uint64_t lease = access_lifetime(lock);
    if (twins->fails)
        return FINDING_OWN_LOCK;
    if (lease <= SUITE_SECOND / 2 ||
        (!twins->is_batch &&
         twins->run->outcome.ended <= twins->control->outcome.ended + lease / 2))
        return SUITE_HARMLESS;
    return lease / SUITE_SECOND <= BRIEF_WAIT_SECONDS &&
                   key_guards_cache(&twins->suite->baseline, lock)
               ? SUITE_CACHE_LOCK
               : FINDING_OWN_LOCK;
}

/* A TTL that is only set again lasts no longer after the second time than after the first. */
static bool extends_again(const struct key_accesses *run, const struct key_access *at) {
    const struct key_access *next = key_next_write(run, at);
    return next != NULL && next->digest == at->digest && access_lifetime(at) != 0 &&
           access_lifetime(next) > access_lifetime(at) + SUITE_SECOND;
}

static enum suite_verdict judge_key(const struct twins *twins, const struct access_triple *at,
                                    bool needs_lifetime) {
    if (took_effect_twice(twins, at))
        return only_skips_id(twins, at) ? SUITE_SKIPPED_ID : FINDING_TWICE;
    if (extends_again(&twins->run->probe.accesses, at->run) &&
        !extends_again(&twins->suite->baseline, at->baseline))
        return FINDING_TWICE;
    if (twins->control_fails)
        return SUITE_HARMLESS;
    if (needs_lifetime && key_stays_for_ever(&twins->run->probe.accesses, at->run))
        return FINDING_LIFETIME_SKIPPED;
    return meets_own_lock(twins, at) ? judge_own_lock(twins, at->baseline) : SUITE_HARMLESS;
}

static bool is_repeated(const struct suite_run *run, const struct key_access *at,
                        uint32_t intended) {
    return key_is_updated_again(&run->probe.accesses, at) &&
           key_count_updates(&run->probe.accesses, at) > intended;
}

/* Finds an earlier write that both twins repeat, because a handler is retried as a whole. A script
 * may only be the bookkeeping of that retry, so it counts only if a test fails. */
static const struct key_access *find_repeated_write(const struct twins *twins,
                                                    const struct key_access *target) {
    const struct key_accesses *baseline = &twins->suite->baseline;
    struct access_triple at;
    for (ptrdiff_t back = 1; back <= target - baseline->items && back <= HANDLER_ACCESSES_MAX;
         back++) {
        const struct key_access *earlier = target - back;
        if (!access_shares_test(baseline, earlier, target) || !access_has_effect(earlier) ||
            !(access_accumulates(earlier) || (access_is_script(earlier) && twins->fails)) ||
            !find_triple(twins, earlier, &at))
            continue;
        uint32_t intended = key_count_updates(baseline, earlier);
        if (is_repeated(twins->run, at.run, intended) &&
            is_repeated(twins->control, at.control, intended) && !only_skips_id(twins, &at))
            return earlier;
    }
    return NULL;
}

static enum suite_verdict judge_keys(const struct twins *twins, struct finding *finding) {
    const struct key_access *target = finding->experiment.access;
    enum suite_verdict verdict = SUITE_HARMLESS;
    struct access_triple at;
    CHECK(target != NULL);
    for (const struct key_access *key = target; key != NULL;
         key = access_next_key(&twins->suite->baseline, key)) {
        if (!access_has_effect(key) || !find_triple(twins, key, &at))
            continue;
        enum suite_verdict of_key =
            judge_key(twins, &at, key == target && finding->experiment.needs_lifetime);
        if (of_key == FINDING_TWICE || (verdict < FINDING_TWICE && of_key > verdict)) {
            verdict = of_key;
            finding->culprit = key;
        }
        if (verdict == FINDING_TWICE)
            break;
    }
    const struct key_access *repeated =
        verdict < FINDING_TWICE ? find_repeated_write(twins, target) : NULL;
    if (repeated != NULL) {
        finding->culprit = repeated;
        return FINDING_REPEATED;
    }
    return verdict;
}

/* Whether the test sends this command also without faults, after the target. */
static bool is_intended(const struct suite *suite, const struct key_access *target,
                        const struct key_access *resend) {
    const struct key_access *end = suite->baseline.items + suite->baseline.count;
    for (const struct key_access *at = target;
         at < end && access_shares_test(&suite->baseline, at, target); at++) {
        if (at->event != target->event && at->digest == target->digest &&
            at->database == resend->database)
            return true;
    }
    return false;
}

/* A script that takes the first free slot takes another when it is resent, and changes no key
 * twice. The twin shows how many keys one attempt changes. Their names may differ between runs. */
static bool changes_more_keys(const struct twins *twins, const struct key_access *target,
                              const struct key_access *hit, const struct key_access *resend) {
    const struct key_accesses *control = &twins->control->probe.accesses;
    const struct key_access *retry =
        access_find_resend(control, suite_run_target(twins->control, target));
    struct id_map of_both = {0}, of_one = {0};
    access_collect_changed_keys(&twins->run->probe.accesses, hit, &of_both);
    size_t of_first = of_both.count;
    access_collect_changed_keys(&twins->run->probe.accesses, resend, &of_both);
    access_collect_changed_keys(control, retry, &of_one);
    bool is_more = retry != NULL && of_both.count > of_first && of_both.count > of_one.count;
    id_map_deinit(&of_both);
    id_map_deinit(&of_one);
    return is_more;
}

/* An item that is moved to another key can be recovered. */
static bool adds_item(const struct key_accesses *run, const struct key_access *at) {
    while (at != NULL && at->after.size <= at->before.size)
        at = access_next_key(run, at);
    return at != NULL;
}

/* If the twin fails and nothing was resent, the error has reached a test. More failures after a
 * lost reply are then only the work of keys that this test had no chance to remove. After a resend,
 * the failure has another cause, which may hide a bug. A program that waits may yet resend. */
static enum suite_verdict judge_failed_twin(const struct twins *twins, bool was_resent) {
    if (!twins->fails)
        return SUITE_IGNORED;
    if (was_resent)
        return SUITE_RESENT_IN_VAIN;
    return suite_run_is_out_of_time(twins->run, twins->suite) ? SUITE_OUT_OF_TIME : SUITE_ESCAPED;
}

enum suite_verdict twins_judge(const struct twins *twins, struct finding *finding) {
    const struct key_accesses *run = &twins->run->probe.accesses;
    const struct key_access *target = finding->experiment.access;
    const struct key_access *hit = access_first_key(run, suite_run_target(twins->run, target));
    const struct key_access *resend = access_find_resend(run, hit);
    bool is_extra = resend != NULL && !is_intended(twins->suite, target, resend);
    if (is_extra && resend->database != hit->database)
        return FINDING_OTHER_DATABASE;
    /* A consumer that reads its own pending entries again only raises their delivery counts. */
    if (resend != NULL && strcmp(hit->name, "XREADGROUP") == 0 && resend->reply == hit->reply &&
        !twins->fails && !twins->control_fails)
        return SUITE_HARMLESS;
    enum suite_verdict verdict = judge_keys(twins, finding);
    if (verdict == SUITE_HARMLESS && is_extra && changes_more_keys(twins, target, hit, resend))
        verdict = FINDING_TWICE;
    if (verdict < FINDING_TWICE && twins->control_fails)
        return judge_failed_twin(twins, resend != NULL);
    if (verdict == SUITE_HARMLESS && twins->fails)
        verdict = FINDING_MISTAKEN;
    bool does_harm =
        verdict == FINDING_TWICE || verdict == FINDING_MISTAKEN ||
        (verdict == SUITE_HARMLESS && is_extra && access_find_taken(run, resend) != NULL);
    const struct key_access *taken = access_find_taken(&twins->suite->baseline, target);
    if (verdict == SUITE_HARMLESS && !does_harm && taken != NULL && resend != NULL &&
        !resend->returns_data && !adds_item(run, hit))
        return SUITE_UNNOTICED_LOSS;
    /* If the resend returns data and takes nothing, the first reply has carried no item either. */
    bool has_pruned = verdict == FINDING_TWICE && resend != NULL && resend->returns_data &&
                      access_find_taken(run, resend) == NULL;
    if (!does_harm || taken == NULL || has_pruned)
        return verdict;
    if (access_is_script(taken)) /* The cause of any other command names the culprit's key. */
        finding->culprit = taken;
    return FINDING_LOST;
}
