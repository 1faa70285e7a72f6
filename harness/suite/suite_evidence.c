/* What a finding shows: its commands, what they have done to the data, and who has resent them. */
#include "harness/suite/suite.h"

#include "harness/suite/key_history.h"

enum { STORY_LINES = 4, LINE_HEAD_BYTES = 90, LINE_TAIL_BYTES = 160, CHANGES_TOLD = 4 };

/* The end of a long line has the reply, so its middle is left out. */
static void add_story_line(char *story, uint64_t at, const char *text, bool is_fault) {
    size_t used = strlen(story), size = strlen(text);
    const char *tail = size > LINE_HEAD_BYTES + LINE_TAIL_BYTES
                           ? strchr(text + size - LINE_TAIL_BYTES, ' ')
                           : NULL;
    (void)snprintf(story + used, SUITE_TEXT_MAX - used, "[%.3f] %.*s%s%s%s\n", (double)at / 1e9,
                   LINE_HEAD_BYTES + (tail != NULL ? 0 : LINE_TAIL_BYTES), text,
                   tail != NULL ? "..." : "", tail != NULL ? tail : "",
                   is_fault ? "  <== the fault" : "");
}

/* The story of a stale read begins with the write that it misses. */
static void write_story(char *story, const struct suite_run *run, const struct key_access *culprit,
                        const struct key_access *fault, const struct key_access *beside) {
    const struct key_accesses *all = &run->probe.accesses;
    const struct key_access *at = culprit;
    uint32_t told = UINT32_MAX;
    while (at > all->items && !(at->writes && at->key == culprit->key))
        at--;
    for (int lines = 0; at < all->items + all->count && lines < STORY_LINES; at++) {
        if ((at->key != culprit->key && at != beside && at != fault) || (lines > 0 && at < fault) ||
            at->event == told)
            continue;
        if (at > fault && at->before.value == 0 && at->test != fault->test)
            break;
        add_story_line(story, at->sent_at, run->trial.log->events.items[at->event].text,
                       at == fault);
        told = at->event;
        lines++;
    }
}

/* Each of the two attempts has half of the room. */
static void add_changes(char *data, const char *when, const struct key_accesses *run,
                        const struct key_access *at) {
    struct buffer text = {0};
    uint32_t told = 0, untold = 0;
    for (; at != NULL; at = access_next_key(run, at)) {
        if (at->change == NULL)
            continue;
        if (told++ < CHANGES_TOLD &&
            text.size + strlen(at->change) < SUITE_TEXT_MAX - SHAPE_TEXT_MAX)
            append_format(&text, "after %s, %s\n", when, at->change);
        else
            untold++;
    }
    if (told == 0)
        append_format(&text, "%s changes no value\n", when);
    if (untold > 0)
        append_format(&text, "and %u more\n", untold);
    (void)snprintf(data + strlen(data), SUITE_TEXT_MAX, "%.*s", (int)text.size,
                   (const char *)text.data);
    buffer_deinit(&text);
}

/* A library resends before anything else, and only what was sent in one piece with the write. */
static bool has_gone_on(const struct key_access *first, const struct key_access *resend) {
    for (const struct key_access *at = first; at < resend; at++) {
        if (at->connection == resend->connection && at->sent_at > first->answered_at &&
            at->answered_at <= resend->sent_at)
            return true;
    }
    return false;
}

void finding_take_evidence(struct finding *finding, const struct suite_run *run,
                           const struct key_access *beside) {
    const struct key_accesses *all = &run->probe.accesses;
    const struct key_access *culprit = probe_find(&run->probe, finding->culprit->place);
    const struct key_access *target = suite_run_target(run, finding->experiment.access);
    culprit = culprit != NULL ? culprit : target;
    const struct key_access *first = access_first_key(all, culprit);
    const struct key_access *resend =
        finding->experiment.kind == EXPERIMENT_TWINS ? access_find_resend(all, first) : NULL;
    char when[SHAPE_TEXT_MAX] = "the resend";
    write_story(finding->story, run, culprit, culprit->event == target->event ? culprit : target,
                beside != NULL ? beside : resend);
    if (finding->experiment.kind != EXPERIMENT_TWINS)
        return;
    add_changes(finding->data, "the first attempt", all, first);
    if (resend == NULL)
        return;
    if (resend->database != first->database)
        (void)snprintf(when, sizeof when, "the resend to database %u (not %u)", resend->database,
                       first->database);
    add_changes(finding->data, when, all, resend);
    finding->sender = first->event != target->event && first->answered_at <= target->sent_at
                          ? SENDER_APPLICATION
                          : SENDER_UNKNOWN;
}

/* Another command of the connection, which is not sent together with the target. A read is best,
 * since code that retries a write seldom covers reads too. */
static const struct key_access *choose_witness(const struct suite *suite,
                                               const struct key_access *target, bool in_own_test) {
    const struct key_accesses *run = &suite->baseline;
    const struct key_access *best = NULL;
    bool has_own_connection = true; /* As each call of redis-cli has. */
    for (const struct key_access *at = run->items; at < run->items + run->count; at++)
        has_own_connection &= at->connection != target->connection || at->event == target->event;
    for (const struct key_access *at = run->items; at < run->items + run->count; at++) {
        bool is_shared = at->connection == target->connection;
        bool is_near = in_own_test
                           ? at->test == target->test && (has_own_connection || is_shared)
                           : is_shared && suite->tests.items[at->test].result == TEST_PASSED;
        if (is_near && at->sent_at != target->sent_at && at->is_known && !at->is_error &&
            strcmp(at->name, target->name) != 0 && (best == NULL || best->writes || !at->writes))
            best = at;
    }
    return best;
}

/* Both senders send the same bytes. But a library resends any command, so one more run loses the
 * request of another. */
void finding_find_sender(struct finding *finding, const struct suite *suite) {
    const struct key_access *witness = choose_witness(suite, finding->experiment.access, true);
    if (witness == NULL)
        witness = choose_witness(suite, finding->experiment.access, false);
    if (witness == NULL)
        return;
    const struct test_section *test = suite_test_of(suite, witness);
    struct suite_run run = {.probe.last_test = test != NULL ? test->id : 0};
    id_map_put(&run.probe.targets, witness->aim, finding);
    suite_run_with_fault(&run, suite, PROBE_LOSE_REQUEST, 0);
    const struct key_access *hit = suite_run_target(&run, witness);
    if (hit != NULL) {
        const struct key_access *resend = access_find_resend(&run.probe.accesses, hit);
        finding->sender =
            resend != NULL && !has_gone_on(hit, resend) ? SENDER_LIBRARY : SENDER_APPLICATION;
        memcpy(finding->witness, witness->name, sizeof finding->witness);
    }
    suite_run_end(&run);
}
