#include "harness/shrink/shrink_programs.h"

#include "harness/base/machine.h"
#include "harness/run/program_trial.h"
#include "harness/runner/runner.h"
#include "harness/scenario/scenario_programs.h"
#include "harness/scenario/start_time.h"
#include "harness/shrink/reducer.h"
#include "harness/shrink/written_run.h"
#include "harness/sweep/moved_scenario.h"
#include "sim/base/random_stream.h"

#include <stdio.h>
#include <stdlib.h>

struct search {
    struct program_shrinking *shrinking;
    uint64_t began;
    struct tree *best;
    /* While a list is cut: its key, and the case as it was before. */
    const char *list;
    struct tree *whole;
    /* The run under way, and what came of it. */
    struct scenario *scenario;
    struct run_result result;
    LIST_OF(struct program_hit) hits;
    struct failed_tests tests, first_tests;
};

/* --- one run ---------------------------------------------------------------------------------- */

static bool run_in_child(void *context, uint64_t job, struct child *child) {
    struct search *search = context;
    struct program_trial trial;
    (void)job;
    program_trial_run(&trial, search->scenario, 1, search->shrinking->scratch);
    const struct program_log *log = trial.log;
    struct buffer rest = {0};
    failed_tests_encode(&log->failed_tests, &rest);
    buffer_append(&rest, bytes_of(log->hits.items, log->hits.count * sizeof *log->hits.items));
    child_answer(child, bytes_of(&trial.result, sizeof trial.result), buffer_bytes(&rest));
    buffer_deinit(&rest);
    program_trial_end(&trial);
    return false;
}

/* A failed check of the engine is known by its first line. */
static bool take_result(void *context, const struct job_end *end) {
    struct search *search = context;
    struct run_result *result = &search->result;
    struct reader answer = reader_of(buffer_bytes(&end->answer));
    size_t size = sizeof(struct program_hit);
    if (answer.left < sizeof *result) {
        result->status = end->engine_checked ? RUN_FAILED : RUN_CUT_SHORT;
        result->ended = INSTANT_NEVER;
        (void)snprintf(result->sentence, sizeof result->sentence, "%.*s", (int)end->said.size,
                       (const char *)end->said.data);
        (void)snprintf(result->violation.rule, sizeof result->violation.rule, "%.*s",
                       (int)strcspn(result->sentence, "\n"), result->sentence);
        return true;
    }
    memcpy(result, reader_take(&answer, sizeof *result).data, sizeof *result);
    failed_tests_decode(&search->tests, &answer);
    for (search->hits.count = 0; !answer.failed && answer.left >= size;)
        memcpy(LIST_ADD(&search->hits), reader_take(&answer, size).data, size);
    return true;
}

static bool fails(struct search *search, const struct tree *candidate,
                  struct program_case_size *size) {
    struct buffer text = {0};
    struct config_problem unused = {0};
    tree_write(candidate, &text);
    search->result = (struct run_result){.status = RUN_CUT_SHORT, .sentence = "it was cut short"};
    search->scenario = scenario_read(buffer_bytes(&text), search->shrinking->out, &unused);
    if (search->scenario != NULL) {
        search->shrinking->runs++;
        (void)runner_run(&(struct runner_task){.context = search,
                                               .work = run_in_child,
                                               .take = take_result,
                                               .count = 1,
                                               .at_once = 1,
                                               .is_interruptible = true});
        *size = (struct program_case_size){search->result.figures[FIGURE_FAULTS],
                                           search->scenario->cluster.node_count,
                                           scenario_client_count(search->scenario)};
    }
    scenario_destroy(search->scenario);
    buffer_deinit(&text);
    return search->result.status == RUN_FAILED || search->result.status == RUN_NOT_CONVERGED;
}

/* A runner's last line is the same whichever test fails. Fewer tests may fail, but no others. */
static bool fails_same_tests(const struct search *search) {
    const struct violation *wanted = &search->shrinking->result.violation;
    if (wanted->oracle != ORACLE_PROGRAMS)
        return true;
    if (search->first_tests.count == 0)
        return strcmp(search->result.violation.detail, wanted->detail) == 0;
    for (uint32_t i = 0; i < search->tests.count; i++) {
        if (!failed_tests_has(&search->first_tests, &search->tests.items[i]))
            return false;
    }
    return search->tests.count > 0;
}

static bool fails_alike(struct search *search, const struct tree *candidate,
                        struct program_case_size *size) {
    const struct violation *found = &search->result.violation,
                           *wanted = &search->shrinking->result.violation;
    return fails(search, candidate, size) && found->oracle == wanted->oracle &&
           strcmp(found->rule, wanted->rule) == 0 && fails_same_tests(search);
}

/* Takes the candidate. */
static bool try_candidate(struct search *search, struct tree *candidate) {
    struct program_case_size size = {0};
    bool has_time = (wall_nanoseconds() - search->began) / 1000000000 < search->shrinking->seconds;
    bool is_kept = has_time && fails_alike(search, candidate, &size);
    tree_free(is_kept ? search->best : candidate);
    if (is_kept) {
        search->best = candidate;
        search->shrinking->after = size;
        search->shrinking->result = search->result;
    }
    return is_kept;
}

/* --- candidates ------------------------------------------------------------------------------- */

static struct tree *first_candidate(const struct program_shrinking *shrinking,
                                    const struct scenario *scenario) {
    struct tree *tree = moved_scenario_make(scenario, shrinking->out);
    tree_set_number(tree, "seed_offset", scenario->seed_offset + shrinking->seed - 1);
    char start[START_TIME_SIZE];
    start_time_format(scenario, start);
    tree_set(tree, "start_time", scenario_has_wall_time(scenario) ? NULL : start);
    return tree;
}

/* A drawn fault gets its time, and one that hit by chance the number of its command. */
static struct tree *with_faults_written_out(const struct search *search,
                                            const struct scenario *scenario) {
    const struct tree *given = tree_find(search->best, "faults");
    struct tree *candidate = tree_copy(search->best), *faults = tree_new(TREE_LIST, "faults", NULL);
    struct schedule schedule = {0};
    struct prng prng;
    random_stream_init(&prng, search->shrinking->seed + scenario->seed_offset, 0, "faults");
    schedule_make(&schedule, scenario, &prng);
    write_faults(scenario, given, &schedule, &(struct written_operations){0}, search->result.ended,
                 faults);
    schedule_deinit(&schedule);
    for (uint32_t i = 0; i < search->hits.count; i++) {
        const struct program_hit *hit = &search->hits.items[i];
        struct tree *fault = tree_copy(given->children[hit->fault]);
        tree_set(fault, "when.chance", NULL);
        tree_set_number(fault, "when.occurrence", hit->occurrence);
        if (hit->lasting != 0)
            tree_set_nanoseconds(fault, "for", hit->lasting);
        tree_append(faults, fault);
    }
    tree_set(candidate, "faults", NULL);
    tree_append(candidate, faults);
    return candidate;
}

static bool fails_without(void *context, const bool *gone) {
    struct search *search = context;
    struct tree *candidate = tree_copy(search->whole), *list = tree_find(candidate, search->list);
    for (uint32_t i = list->count; i > 0; i--) {
        /* Programs stay: one may fail for lack of another, however right both are. */
        if (gone[i - 1] && tree_find(list->children[i - 1], "program") == NULL)
            tree_remove(list, i - 1);
    }
    return try_candidate(search, candidate);
}

static void cut_list(struct search *search, const char *list) {
    uint32_t count = tree_count(search->best, list);
    bool *gone = memory_allocate_zeroed(count + 1, sizeof *gone);
    search->list = list;
    search->whole = tree_copy(search->best);
    if (count > 0)
        (void)reduce(count, gone, search, fails_without);
    tree_free(search->whole);
    memory_release(gone);
}

/* Tries 1, 2, 3, 6, 12 ... under this key, in each entry of the list. */
static void lower_each(struct search *search, const char *list, const char *key) {
    for (uint32_t i = 0; i < tree_count(search->best, list); i++) {
        for (uint64_t less = 1;
             less < tree_number(tree_find(search->best, list)->children[i], key, 1);
             less += less < 3 ? 1 : less) {
            struct tree *candidate = tree_copy(search->best);
            tree_set_number(tree_find(candidate, list)->children[i], key, less);
            (void)try_candidate(search, candidate);
        }
    }
}

/* With fewer nodes than replicas, a right program could fail too. */
static void cut_nodes(struct search *search, const struct scenario_cluster *cluster) {
    uint64_t least = 1;
    for (uint32_t i = 0; i < cluster->node.keyspace_count; i++)
        least = cluster->keyspaces[i].n > least ? cluster->keyspaces[i].n : least;
    for (; least < search->shrinking->after.nodes; least += 1 + least / 4) {
        struct tree *candidate = tree_copy(search->best);
        tree_set_number(candidate, "cluster.nodes", least);
        (void)try_candidate(search, candidate);
    }
}

bool shrink_programs(struct program_shrinking *shrinking, const struct scenario *scenario,
                     struct buffer *to) {
    struct search search = {.shrinking = shrinking,
                            .began = wall_nanoseconds(),
                            .best = first_candidate(shrinking, scenario)};
    bool has_failed = fails(&search, search.best, &shrinking->before);
    shrinking->result = search.result;
    shrinking->after = shrinking->before;
    search.first_tests = search.tests;
    search.tests = (struct failed_tests){0};
    if (has_failed) {
        (void)try_candidate(&search, with_faults_written_out(&search, scenario));
        cut_list(&search, "faults");
        lower_each(&search, "faults", "when.occurrence");
        cut_list(&search, "clients");
        cut_nodes(&search, &scenario->cluster);
        for (int i = 0; i < SHRINK_REPETITIONS; i++)
            shrinking->repeated +=
                fails_alike(&search, search.best, &(struct program_case_size){0});
        tree_write(search.best, to);
    }
    tree_free(search.best);
    LIST_DEINIT(&search.hits);
    LIST_DEINIT(&search.tests);
    LIST_DEINIT(&search.first_tests);
    return has_failed;
}
