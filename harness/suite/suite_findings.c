/* The texts of a finding: its title, its cause, its remedy, and the command that tests a fix. */
#include "harness/suite/suite.h"

#include "engine/base/hash.h"
#include "engine/base/text.h"
#include "harness/programs/script_names.h"
#include "harness/scenario/scenario_programs.h"
#include "harness/scenario/start_time.h"
#include "harness/suite/key_history.h"

#include <errno.h>
#include <inttypes.h>

static const char INHERENT[] = "The write took effect, but its reply was lost. This is inherent: "
                               "any client that resends such a command applies it twice.";
static const char INHERENT_REMEDY[] = "Turn off the client's resending where a double does harm, "
                                      "or give each update an id that a script checks.";
static const char ONE_STEP[] =
    "Write the key and its lifetime in one step: SET with EX, a transaction or a script.";

/* Users' files of known failures hold the causes. One script may both queue and fetch, so a lost
 * job has a cause of its own, which a doubled one cannot hide. */
static const struct {
    const char *title, *cause, *what, *remedy;
} TEXTS[SUITE_VERDICTS] = {
    [SUITE_HARMLESS] = {.title = "did no harm"},
    [SUITE_ESCAPED] = {.title = "failed both twins: the error only reached a test"},
    [SUITE_IGNORED] = {.title = "failed only with a lost request: the error was ignored"},
    [SUITE_NOTICED_TIME] = {.title = "failed a test that only noticed the pause"},
    [SUITE_SKIPPED_ID] = {.title = "only skipped an id or a fencing token"},
    [SUITE_CACHE_LOCK] = {.title = "only affected a lock that guards a cache"},
    [SUITE_UNPLACED] = {.title = "may have hit a test that fails anyway, and do not count"},
    [SUITE_IN_SKIPPED_TEST] = {.title = "may have hit a skipped test, and do not count"},
    [SUITE_RESENT_IN_VAIN] =
        {.title = "failed both twins although the write was resent, and do not count"},
    [SUITE_OUT_OF_TIME] = {.title = "kept the program waiting past the limit, and do not count"},
    [SUITE_UNNOTICED_LOSS] = {.title = "dropped a last item that no test misses, and do not count"},
    [SUITE_OTHER_DATABASE] = {.title = "were resent into another database, and do not count"},
    [SUITE_UNREPEATED] = {.title = "showed a finding that did not repeat, and prevent a pass"},
    [SUITE_UNJUDGED] = {.title = "could not be judged"},
    [SUITE_SKIPPED] = {.title = "needed no run of their own, after an earlier result"},
    [FINDING_TWICE] =
        {"an update takes effect twice", "unanswered_write",
         "The write took effect, but its reply was lost. It was sent "
         "again, and it changed the key a second time.",
         "Turn off retries for this command, or give each update an id that a script checks."},
    [FINDING_REPEATED] =
        {"a retry repeats an earlier write", "repeated_write",
         "This write succeeded, and a later one failed. The program started again from an earlier "
         "step, and this write changed the key a second time.",
         "Retry only the step that failed, or give each update an id that a script checks."},
    [FINDING_OWN_LOCK] =
        {"a retry is blocked by its own first attempt", "unanswered_write",
         "The write took the key, but its reply was lost. The program tried again, and acted as if "
         "somebody else held the key.",
         "Store a unique token, and count it as success if a retry finds that token."},
    [FINDING_MISTAKEN] =
        {"an unanswered write is taken as not done", "unanswered_write",
         "The suite passes if this request is lost, and fails if only its reply is lost. The "
         "program sees the same error both times, and assumes that nothing was written.",
         "After an error, read the key or undo the write. Do not rely on the reply to a retry."},
    [FINDING_LIFETIME_SKIPPED] =
        {"a key never expires", "no_lifetime",
         "The write created the key, but its reply was lost. The program went on, and never set "
         "the lifetime that the key gets without faults.",
         ONE_STEP},
    [FINDING_LIFETIME_KILLED] =
        {"a key never expires", "no_lifetime",
         "The write creates the key, and a second command sets its lifetime. The program was "
         "killed between the two, so the key has none.",
         ONE_STEP},
    [FINDING_LIFETIME_PAUSED] =
        {"a key comes back without its lifetime", "no_lifetime",
         "The program was paused after this command until the key had expired. Its next update "
         "created the key again, with no lifetime.",
         ONE_STEP},
    [FINDING_UNFENCED] =
        {"a write follows an expired lease", "expired_lease",
         "The program took a lock, and was paused until the lease had ended. It then overwrote "
         "another key, although somebody else could have held the lock.",
         "Make the write conditional, on a fencing token or on the value that was read."},
    [FINDING_EXPIRED_LEASE] =
        {"a lease has ended when it is granted", "expired_lease",
         "The program was paused until the lease had ended, and then neither gave the lock up nor "
         "took it again. The suite passes with a slightly shorter pause.",
         "Measure how long taking the lock took, and try again if the lease is used up."},
    [FINDING_LOST] =
        {"a job or other item is lost", "lost_item",
         "The command took an item, and the reply that carried the item was lost. The program "
         "never got that reply, and asking again does not return the same item.",
         "Move each item to a list of the consumer's own, and read that list after every "
         "reconnection."},
    [FINDING_OTHER_DATABASE] =
        {"a resent write lands in another database", "other_database",
         "The database was chosen with a bare SELECT, which the new connection lacks. This hides "
         "whatever else a resend would do, so such writes are not judged.",
         "Name the database in the client's URL or options, also in fixtures, and run this again."},
    [FINDING_STALE] = {"a stale read fails a test", "stale_read",
                       "The read returned the key as it was before its last write. This cluster "
                       "allows that, because R + W is not above N.",
                       "Raise R or W for these keys, or make them linearizable."},
};

const char *suite_verdict_title(enum suite_verdict verdict) {
    return TEXTS[verdict].title;
}

/* Tests choose their own keys. A script is one piece of code whatever its key, and a transaction
 * most likely is if its keys have one prefix. */
static void append_cause(const struct finding *finding, struct buffer *to) {
    const struct key_access *access = finding->culprit;
    bool is_of_select = finding->verdict == FINDING_OTHER_DATABASE;
    size_t size = is_of_select || access_is_script(access)
                      ? 0
                      : strcspn(access->pattern, access_is_transaction(access) ? ":" : "");
    append_format(to, "%s: %s%s%.*s", TEXTS[finding->verdict].cause,
                  is_of_select ? "SELECT" : access->name, size > 0 ? " " : "", (int)size,
                  access->pattern);
}

uint64_t finding_identity(const struct finding *finding) {
    struct buffer cause = {0};
    append_cause(finding, &cause);
    uint64_t identity = hash64(buffer_bytes(&cause));
    buffer_deinit(&cause);
    return identity;
}

enum finding_class finding_class_of(const struct finding *finding) {
    if (finding->verdict == FINDING_LOST)
        return CLASS_LOST;
    bool is_doubled = finding->verdict == FINDING_TWICE || finding->verdict == FINDING_REPEATED;
    return is_doubled && !access_is_script(finding->culprit) &&
                   finding->sender != SENDER_APPLICATION
               ? CLASS_INHERENT
               : CLASS_OTHER;
}

static void append_subject(const struct suite *suite, const struct finding *finding,
                           struct buffer *to) {
    script_names_append(suite->scratch, finding->culprit->name, to);
    append_format(to, " on %s", finding->culprit->pattern);
}

void finding_append_line(const struct finding *finding, const struct suite *suite,
                         struct buffer *to) {
    char name[EXPERIMENT_NAME_MAX];
    experiment_name(&finding->experiment, name);
    append_format(to, "%s  ", name);
    append_subject(suite, finding, to);
    append_format(to, ": %s\n", TEXTS[finding->verdict].title);
    if (finding->test.name[0] != 0)
        append_format(to, "      %s  %s\n", finding->test.name, finding->test.reason);
}

static void append_sender(const struct suite *suite, const struct finding *finding,
                          struct buffer *to) {
    if (finding->sender == SENDER_UNKNOWN)
        text_append(to, "the client library or the application: no other command of the connection "
                        "shows which");
    else if (finding->sender == SENDER_LIBRARY)
        text_append(to, "the client library, or a wrapper around all its calls: it also resends ");
    else if (finding->sender == SENDER_APPLICATION)
        append_format(to, "the application: %s",
                      finding->witness[0] != 0 ? "its client library does not resend "
                                               : "the first attempt had been answered");
    script_names_append(suite->scratch, finding->witness, to);
}

static void append_option(struct buffer *to, const char *before, const char *value) {
    if (value == NULL)
        return;
    text_append(to, before);
    append_shell_word(to, value);
}

/* Returns the test that has sent the command, unless that is the one that fails. Only a runner that
 * names each test at its beginning tells a parent's commands from those of its subtests. */
static const char *name_other_sender(const struct suite *suite, const struct finding *finding) {
    const struct test_section *own = suite_test_of(suite, finding->culprit);
    return own != NULL && own->is_announced && strcmp(own->test.name, finding->test.name) != 0
               ? own->test.name
               : "";
}

static bool has_namesake(const struct suite *suite, const struct test_section *test) {
    for (uint32_t i = 0; i < suite->tests.count; i++) {
        const struct test_section *other = &suite->tests.items[i];
        if (other != test && strcmp(other->test.name, test->test.name) == 0)
            return true;
    }
    return false;
}

/* A fix must not pass because its test no longer runs, or the later one that notices the bug. A
 * namesake would satisfy --test in its place, so the number of passing tests must hold too. */
static void append_demand(const struct suite *suite, const struct finding *finding,
                          struct buffer *to) {
    const struct test_section *own = suite_test_of(suite, finding->experiment.access);
    if (own != NULL && !suite_test_passes(suite, own->test.name)) /* A namesake fails. */
        own = NULL;
    bool needs_others = own == NULL || (finding->test.name[0] != 0 &&
                                        strcmp(finding->test.name, own->test.name) != 0);
    if (own != NULL && (own->is_announced || !needs_others))
        append_option(to, " --test ", own->test.name);
    needs_others = needs_others || has_namesake(suite, own);
    if (needs_others && suite->outcome.passes > 0)
        append_format(to, " --min-tests %u", suite->outcome.passes);
    if (suite->selected != NULL && !needs_others &&
        finding->experiment.last->test == finding->experiment.first->test)
        text_append(to, " --alone");
}

static void append_rerun(const struct suite *suite, const struct finding *finding,
                         struct buffer *to) {
    const struct suite_options *options = &suite->options;
    char start[START_TIME_SIZE];
    char name[EXPERIMENT_NAME_MAX];
    experiment_name(&finding->experiment, name);
    append_shell_word(to, program_invocation_name);
    text_append(to, " test");
    append_option(to, " ", options->file);
    append_option(to, " --config ", options->config);
    append_option(to, " --results ", options->results);
    append_option(to, " --only ", name);
    append_demand(suite, finding, to);
    append_option(to, " --server ", options->stays_simulated ? "none" : options->server);
    start_time_format(suite->scenario, start);
    append_option(to, " --start-time ", options->has_wall_time ? NULL : start);
    text_append(to, options->has_wall_time ? " --wall-time" : "");
    text_append(to, options->keeps_files ? " --keep-files" : "");
    text_append(to, options->has_no_hooks ? " --no-hooks" : "");
    if (options->seed != 1)
        append_format(to, " --seed %" PRIu64, options->seed);
    if (options->seconds > SUITE_BUDGET_SECONDS)
        append_format(to, " --budget %" PRIu64, options->seconds);
    scenario_append_program_options(to);
}

const char *suite_keep_text(struct suite *suite, struct bytes text) {
    char *kept = arena_allocate(&suite->texts, text.size + 1);
    kept[text.size] = 0;
    return text.size > 0 ? memcpy(kept, text.data, text.size) : kept;
}

struct finding_report finding_describe(const struct finding *finding, struct suite *suite) {
    struct finding_report report = {.identity = finding_identity(finding),
                                    .class = finding_class_of(finding)};
    bool is_inherent = report.class == CLASS_INHERENT;
    struct buffer texts[FINDING_TEXTS] = {0};
    if (finding->verdict != FINDING_OTHER_DATABASE)
        report.subject = experiment_subject(&finding->experiment);
    append_cause(finding, &texts[TEXT_CAUSE]);
    append_subject(suite, finding, &texts[TEXT_SUBJECT]);
    text_append(&texts[TEXT_HARM], TEXTS[finding->verdict].title);
    text_append(&texts[TEXT_SENDING_TEST], name_other_sender(suite, finding));
    text_append(&texts[TEXT_TEST], finding->test.name);
    text_append(&texts[TEXT_REASON], finding->test.reason);
    text_append(&texts[TEXT_BECAUSE], is_inherent ? INHERENT : TEXTS[finding->verdict].what);
    text_append(&texts[TEXT_STORY], finding->story);
    text_append(&texts[TEXT_DATA], finding->data);
    append_sender(suite, finding, &texts[TEXT_SENDER]);
    text_append(&texts[TEXT_REMEDY],
                is_inherent ? INHERENT_REMEDY : TEXTS[finding->verdict].remedy);
    append_rerun(suite, finding, &texts[TEXT_RERUN]);
    for (int i = 0; i < FINDING_TEXTS; i++) {
        report.texts[i] = suite_keep_text(suite, buffer_bytes(&texts[i]));
        buffer_deinit(&texts[i]);
    }
    return report;
}
