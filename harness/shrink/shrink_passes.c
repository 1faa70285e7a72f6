/* From a run to a case: the order in which the passes and the search take their turns. */
#include "harness/shrink/shrink.h"

#include "harness/base/machine.h"
#include "harness/shrink/guess.h"
#include "harness/shrink/timeline.h"
#include "harness/shrink/written_run.h"

#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

/* What is left of a run may be too little for a sound cluster to answer any request. In a case
 * `reaches` sees to it that something happens. */
static void excuse_idleness(const struct shrinking *shrinking, struct tree *tree) {
    const struct reason *reason = &shrinking->outcome.reason;
    if (reason->is_check || reason->oracle != ORACLE_ACTIVITY)
        tree_set(tree, "expect.activity", "off");
}

/* The last trial was the first run. */
static struct tree *write_first_run(struct shrinking *shrinking, const struct scenario *scenario) {
    const struct written_operations *log = trial_operations(shrinking->laboratory);
    const struct outcome *outcome = &shrinking->outcome;
    struct instant end = outcome->reason.is_check ? INSTANT_NEVER : outcome->result.ended;
    struct tree *written = written_run(scenario, shrinking->seed, log, end);
    shrink_drop_other_limits(shrinking, written);
    excuse_idleness(shrinking, written);
    if (outcome->reason.is_check)
        tree_set(written, "expect.check_each_step", "true");
    shrinking->first = outcome->excess;
    shrinking->first_seed = shrinking->seed;
    shrinking->first_cpu_nanoseconds = outcome->cpu_nanoseconds;
    shrinking->before = shrink_size_of(written, outcome);
    shrinking->first_run = malloc(sizeof *shrinking->first_run);
    CHECK(shrinking->first_run != NULL);
    source_init(shrinking->first_run, written, log, &outcome->result.violation);
    return written;
}

bool shrink_begin(struct shrinking *shrinking, const struct scenario *scenario) {
    const struct outcome *outcome = &shrinking->outcome;
    (void)snprintf(shrinking->path, sizeof shrinking->path, "/tmp/dunlin-case-%d.yaml",
                   (int)getpid());
    shrinking->own_cpu_nanoseconds = cpu_nanoseconds();
    shrinking->laboratory = laboratory_open();
    if (!shrink_run_first(shrinking, scenario))
        return false;
    shrinking->harshest = harshness_allowed(scenario, outcome->result.signature.is_claim);
    struct tree *written = write_first_run(shrinking, scenario);
    if (written != NULL && outcome->result.signature.is_claim)
        harshness_spare_start(&shrinking->harshest, written);
    /* Written out, a run draws other latencies, and may pass. A costly one is left to the search.
     * What the other build fails from the start, no pass can mend. */
    shrinking->asks_others = true;
    if (outcome->cpu_nanoseconds < 100 * MILLISECOND ||
        shrinking->before.operations <= SHRINK_OPERATIONS_MANY)
        (void)shrink_try_seeds(shrinking, written, SHRINK_SEEDS);
    else
        tree_free(written);
    /* A sound cluster, too, breaks a limit in many a run that it was not made for. */
    shrinking->asks_others = shrink_is_about_a_limit(shrinking);
    return true;
}

static size_t text_size(const struct shrinking *shrinking) {
    struct buffer text = {0};
    tree_write(shrinking->tree, &text);
    size_t size = text.size;
    buffer_deinit(&text);
    return size;
}

/* To ask the other build takes longer than a trial. So it is asked after a pass. When it fails too,
 * the pass is done again from where it began, and from then on it is asked at each step. */
static void run_pass(struct shrinking *shrinking, void (*pass)(struct shrinking *)) {
    struct shrinking before = *shrinking;
    before.tree = tree_copy(shrinking->tree);
    pass(shrinking);
    if (shrinking->asks_others || shrink_others_pass(shrinking, shrinking->tree)) {
        tree_free(before.tree);
        return;
    }
    tree_free(shrinking->tree);
    shrinking->tree = before.tree;
    shrinking->outcome = before.outcome;
    shrinking->seed = before.seed;
    shrinking->held = before.held;
    shrinking->asks_others = true;
    pass(shrinking);
}

/* Each pass makes room for the others, so they take turns for as long as the text gets shorter. */
static void take_turns(struct shrinking *shrinking) {
    static void (*const PASSES[])(struct shrinking *) = {
        shrink_chance, shrink_parts, shrink_times, shrink_clients, shrink_nodes, shrink_settings};
    size_t size = SIZE_MAX;
    while (shrinking->is_written && text_size(shrinking) < size && !shrink_is_over(shrinking)) {
        size = text_size(shrinking);
        for (size_t i = 0; i < sizeof PASSES / sizeof PASSES[0] && !shrink_is_over(shrinking); i++)
            run_pass(shrinking, PASSES[i]);
    }
}

/* What the passes take away makes room for the search. */
static void descend(struct shrinking *shrinking, bool anew) {
    for (bool goes_on = !shrink_is_over(shrinking); goes_on; anew = false) {
        shrink_by_search(shrinking, anew);
        uint32_t entries = entry_count(shrinking->tree);
        take_turns(shrinking);
        goes_on = shrink_may_search(shrinking) && entry_count(shrinking->tree) < entries;
    }
}

/* A search may end in a corner. Where more than a handful is left, others begin from the start. */
void shrink(struct shrinking *shrinking) {
    enum { DESCENTS_MAX = 4 };
    if (shrinking->is_written && !shrink_is_over(shrinking))
        run_pass(shrinking, shrink_to_named_keys);
    descend(shrinking, false);
    for (uint32_t i = 1; i < DESCENTS_MAX && shrink_may_search(shrinking) &&
                         shrink_size(shrinking).operations > SHRINK_OPERATIONS_HANDFUL;
         i++)
        descend(shrinking, true);
    if (shrinking->is_written)
        run_pass(shrinking, shrink_release_levers);
    shrink_note_reaches(shrinking);
    if (shrinking->tells)
        (void)fprintf(stderr, "\r\033[K");
}

void shrink_end(struct shrinking *shrinking) {
    laboratory_close(shrinking->laboratory);
    tree_free(shrinking->tree);
    shrinking->tree = NULL;
    if (shrinking->first_run != NULL)
        source_deinit(shrinking->first_run);
    free(shrinking->first_run);
    (void)unlink(shrinking->path);
}
