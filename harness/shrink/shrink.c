#include "harness/shrink/shrink.h"

#include "harness/shrink/written_run.h"
#include "server/yaml/config_reader.h"

#include <stdio.h>
#include <stdlib.h>
#include <unistd.h>

/* Before a costly run is tried again, guesses get the time of a few such runs. */
enum { SEEDS_TRIED = 200, COSTLY_NANOSECONDS = 100000000 };

#define SECOND ((uint64_t)1000000000)

static uint64_t number_under(const struct tree *tree, const char *path, uint64_t otherwise) {
    const char *text = tree_text(tree, path);
    return text == NULL ? otherwise : strtoull(text, NULL, 10);
}

static uint32_t entries_under(const struct tree *tree, const char *path) {
    const struct tree *list = tree_find(tree, path);
    return list == NULL ? 0 : list->count;
}

static struct run_size size_of(const struct tree *tree, const struct outcome *outcome) {
    const struct tree *clients = tree_find(tree, "clients");
    struct run_size size = {.operations = entries_under(tree, "operations"),
                            .faults = entries_under(tree, "faults"),
                            .nodes = number_under(tree, "cluster.nodes", 3),
                            .deliveries = outcome->result.events};
    for (uint32_t i = 0; clients != NULL && i < clients->count; i++)
        size.clients += number_under(clients->children[i], "count", 1);
    return size;
}

struct run_size shrink_size(const struct shrinking *shrinking) {
    return size_of(shrinking->tree, &shrinking->outcome);
}

static void tell(const struct shrinking *shrinking) {
    if (!shrinking->tells)
        return;
    struct run_size size = shrink_size(shrinking);
    fprintf(
        stderr,
        "\r\033[K%llu operations, %llu faults, %llu nodes, %llu clients fail; %llu runs, %.1f s",
        (unsigned long long)size.operations, (unsigned long long)size.faults,
        (unsigned long long)size.nodes, (unsigned long long)size.clients,
        (unsigned long long)shrinking->runs, (double)shrinking->cpu_nanoseconds / 1e9);
    fflush(stderr);
}

/* --- trying ----------------------------------------------------------------------------------- */

static void run_text(struct shrinking *shrinking, struct bytes text, uint32_t change,
                     struct outcome *outcome) {
    struct trial trial = {.seed = shrinking->seed + (change > 1 ? change : 0),
                          .more_step_cost = duration_of_microseconds(change)};
    trial_run(shrinking->laboratory, &trial, text, outcome);
    shrinking->runs++;
    shrinking->cpu_nanoseconds += outcome->cpu_nanoseconds;
}

static void run_tree(struct shrinking *shrinking, const struct tree *tree, uint32_t change,
                     struct outcome *outcome) {
    struct buffer text = {0};
    tree_write(tree, &text);
    run_text(shrinking, buffer_bytes(&text), change, outcome);
    buffer_deinit(&text);
}

static bool is_the_failure(const struct shrinking *shrinking, const struct outcome *outcome) {
    return outcome->fails && reason_equals(&outcome->reason, &shrinking->outcome.reason);
}

bool shrink_fails_alike(struct shrinking *shrinking, const struct tree *tree,
                        struct outcome *outcome) {
    run_tree(shrinking, tree, 0, outcome);
    return is_the_failure(shrinking, outcome);
}

/* How many slightly different worlds are asked: the less is left, the more, so that the way
 * there is not barred to a rare failure. First a node's steps take 1 us more, then there is
 * another seed too. */
static uint32_t count_asked(const struct tree *tree) {
    uint32_t operations = entries_under(tree, "operations");
    return operations > SHRINK_OPERATIONS_MANY  ? 0
           : operations > SHRINK_OPERATIONS_FEW ? 1
                                                : SHRINK_WORLDS;
}

/* In how many of these it fails as well; stops when `wanted` is out of reach. */
static uint32_t count_held(struct shrinking *shrinking, const struct tree *tree, uint32_t asked,
                           uint32_t wanted) {
    uint32_t held = 0;
    for (uint32_t i = 0; i < asked && held + asked - i >= wanted; i++) {
        struct outcome outcome;
        run_tree(shrinking, tree, i + 1, &outcome);
        held += is_the_failure(shrinking, &outcome);
    }
    return held;
}

/* A limit that was fitted to one run may be kept by luck, so there other seeds must pass too. */
static bool others_pass(struct shrinking *shrinking, const struct tree *tree) {
    if (shrinking->passes_with == NULL)
        return true;
    struct buffer text = {0};
    tree_write(tree, &text);
    /* The other build would not read so much. It is asked when less is left. */
    if (text.size > CONFIG_FILE_BYTES_MAX) {
        buffer_deinit(&text);
        return true;
    }
    FILE *stream = fopen(shrinking->path, "w");
    bool written = stream != NULL && fwrite(text.data, 1, text.size, stream) == text.size;
    written = stream != NULL && fclose(stream) == 0 && written;
    buffer_deinit(&text);
    uint32_t seeds = shrink_limit_moves(shrinking) && count_asked(tree) > 0 ? 1 + SHRINK_WORLDS : 1;
    return written && trial_passes_with(shrinking->passes_with, shrinking->path, shrinking->seed,
                                        seeds, &shrinking->cpu_nanoseconds);
}

static void add_reach(struct tree *tree, enum figure figure, uint64_t least) {
    struct tree *reach = tree_new(TREE_MAPPING, NULL, NULL);
    char number[24];
    snprintf(number, sizeof number, "%llu", (unsigned long long)least);
    tree_set(reach, "figure", figure_name(figure));
    tree_set(reach, "at_least", number);
    if (tree_find(tree, "reaches") == NULL)
        tree_append(tree, tree_new(TREE_LIST, "reaches", NULL));
    tree_append(tree_find(tree, "reaches"), reach);
}

/* A build that answers no read keeps to any limit on the time of reads. So it must answer as many
 * requests as the run that broke the limit. */
static bool others_keep_to_limit(struct shrinking *shrinking, const struct tree *tree,
                                 const struct outcome *outcome) {
    struct tree *asked = tree_copy(tree);
    add_reach(asked, FIGURE_READS, outcome->result.figures[FIGURE_READS]);
    add_reach(asked, FIGURE_WRITES, outcome->result.figures[FIGURE_WRITES]);
    bool keeps = others_pass(shrinking, asked);
    tree_free(asked);
    return keeps;
}

/* An empty part says nothing; and clients for whom no operation is written out would draw some. */
static void tidy(struct tree *tree) {
    if (entries_under(tree, "operations") == 0)
        tree_set(tree, "clients", NULL);
    for (uint32_t i = tree->count; i > 0; i--) {
        const struct tree *part = tree->children[i - 1];
        if (part->kind != TREE_TEXT && part->count == 0)
            tree_remove(tree, i - 1);
    }
}

bool shrink_try(struct shrinking *shrinking, struct tree *changed) {
    struct outcome outcome;
    tidy(changed);
    uint32_t held = 0;
    bool kept = shrink_limit_moves(shrinking)
                    ? shrink_fit_limit(shrinking, changed, &outcome) &&
                          others_keep_to_limit(shrinking, changed, &outcome) &&
                          shrink_fails_alike(shrinking, changed, &outcome)
                    : shrink_fails_alike(shrinking, changed, &outcome) &&
                          (!shrinking->asks_others || others_pass(shrinking, changed));
    if (kept) {
        uint32_t asked = count_asked(changed);
        uint32_t wanted = shrinking->held < asked ? shrinking->held : asked;
        held = count_held(shrinking, changed, asked, wanted);
        kept = held >= wanted;
    }
    if (!kept) {
        tree_free(changed);
        return false;
    }
    tree_free(shrinking->tree);
    shrinking->tree = changed;
    shrinking->held = held;
    shrinking->outcome = outcome;
    tell(shrinking);
    return true;
}

bool shrink_try_seeds(struct shrinking *shrinking, struct tree *changed, uint64_t seeds) {
    uint64_t before = shrinking->seed;
    bool kept = shrink_try(shrinking, tree_copy(changed));
    for (uint64_t seed = 1; seed <= seeds && !kept && !shrink_is_over(shrinking); seed++) {
        shrinking->seed = seed;
        kept = shrink_try(shrinking, tree_copy(changed));
    }
    shrinking->seed = kept ? shrinking->seed : before;
    tree_free(changed);
    return kept;
}

bool shrink_is_over(const struct shrinking *shrinking) {
    return trial_is_interrupted() ||
           shrinking->cpu_nanoseconds >= shrinking->cpu_seconds_max * SECOND;
}

/* --- what the case is about ------------------------------------------------------------------- */

/* What the run must do again for a pass to mean anything: which of the cluster's mechanisms
 * were at work. An engine without the bug may do less of it, or nothing. Another build can tell
 * how much. */
static void note_reaches(struct shrinking *shrinking) {
    static const enum figure NOTICED[] = {FIGURE_WRITES,  FIGURE_READS,    FIGURE_HINTS_STORED,
                                          FIGURE_FLUSHES, FIGURE_RESTARTS, FIGURE_DISK_ERRORS};
    const uint64_t *figures = shrinking->outcome.result.figures;
    for (size_t i = 0; i < sizeof NOTICED / sizeof NOTICED[0]; i++) {
        uint64_t value = figures[NOTICED[i]];
        /* With a small memtable any other record of the engine changes the number of flushes. */
        bool is_exact = shrinking->passes_with != NULL && NOTICED[i] != FIGURE_FLUSHES;
        uint64_t least = !is_exact && value > 1 ? 1 : value;
        for (bool noted = false; !noted && least > 0; least = least > 1 ? 1 : 0) {
            struct tree *tree = tree_copy(shrinking->tree);
            add_reach(tree, NOTICED[i], least);
            noted = others_pass(shrinking, tree);
            tree_free(noted ? shrinking->tree : tree);
            shrinking->tree = noted ? tree : shrinking->tree;
        }
    }
}

void shrink_end(struct shrinking *shrinking) {
    laboratory_close(shrinking->laboratory);
    tree_free(shrinking->tree);
    shrinking->tree = NULL;
    (void)unlink(shrinking->path);
}

/* --- from a run to a case --------------------------------------------------------------------- */

/* Written out, a run draws other latencies, and may pass. Other seeds of a cheap run are soon
 * tried. For a costly one guesses are the better way. */
static void take_written(struct shrinking *shrinking, struct tree *written) {
    uint64_t cost = shrinking->outcome.cpu_nanoseconds;
    uint64_t share = shrinking->cpu_seconds_max * SECOND / 8;
    if (cost > COSTLY_NANOSECONDS && (shrink_guess(shrinking, written, 4 * cost, 0) ||
                                      shrink_try(shrinking, tree_copy(written)) ||
                                      shrink_guess(shrinking, written, share, share)))
        tree_free(written);
    else
        (void)shrink_try_seeds(shrinking, written, SEEDS_TRIED);
}

bool shrink_begin(struct shrinking *shrinking, const struct scenario *scenario) {
    struct outcome *outcome = &shrinking->outcome;
    snprintf(shrinking->path, sizeof shrinking->path, "/tmp/dunlin-case-%d.yaml", (int)getpid());
    shrinking->laboratory = laboratory_open();
    shrinking->tree = tree_read(buffer_bytes(&scenario->text));
    run_text(shrinking, buffer_bytes(&scenario->text), 0, outcome);
    if (!outcome->fails)
        return false;
    shrinking->first = outcome->excess;
    struct instant end = outcome->reason.is_check ? INSTANT_NEVER : outcome->result.ended;
    struct tree *written =
        written_run(scenario, shrinking->seed, trial_operations(shrinking->laboratory), end);
    shrinking->before = size_of(written, outcome);
    shrink_drop_other_limits(shrinking, written);
    /* What the other build fails from the start, no pass can mend. */
    shrinking->asks_others = true;
    take_written(shrinking, written);
    /* A sound cluster, too, breaks a limit in many a run that it was not made for. */
    shrinking->asks_others = shrink_is_about_a_limit(shrinking);
    return true;
}

struct tree *shrink_write_anew(struct shrinking *shrinking) {
    struct buffer text = {0}, problem = {0};
    struct outcome outcome;
    tree_write(shrinking->tree, &text);
    run_text(shrinking, buffer_bytes(&text), 0, &outcome);
    struct scenario *scenario = scenario_load_bytes(buffer_bytes(&text), "case", &problem);
    CHECK(scenario != NULL);
    struct tree *tree = tree_copy(shrinking->tree);
    written_operations_put(scenario, trial_operations(shrinking->laboratory),
                           tree_find(tree, "operations"));
    scenario_destroy(scenario);
    buffer_deinit(&text);
    buffer_deinit(&problem);
    return tree;
}

static size_t text_size(const struct shrinking *shrinking) {
    struct buffer text = {0};
    tree_write(shrinking->tree, &text);
    size_t size = text.size;
    buffer_deinit(&text);
    return size;
}

struct shrink_stand shrink_stand(const struct shrinking *shrinking) {
    return (struct shrink_stand){tree_copy(shrinking->tree), shrinking->outcome, shrinking->seed,
                                 shrinking->held};
}

void shrink_go_back(struct shrinking *shrinking, const struct shrink_stand *stand) {
    tree_free(shrinking->tree);
    shrinking->tree = stand->tree;
    shrinking->outcome = stand->outcome;
    shrinking->seed = stand->seed;
    shrinking->held = stand->held;
}

/* To ask the other build takes longer than a trial. So it is asked after a pass. When it fails too,
 * the pass is done again from where it began, and from then on it is asked at each step. */
static void run_pass(struct shrinking *shrinking, void (*pass)(struct shrinking *)) {
    struct shrink_stand before = shrink_stand(shrinking);
    pass(shrinking);
    if (shrinking->asks_others || others_pass(shrinking, shrinking->tree)) {
        tree_free(before.tree);
        return;
    }
    shrink_go_back(shrinking, &before);
    shrinking->asks_others = true;
    pass(shrinking);
}

/* Fewer go more cheaply one by one. */
static void guess_where_many_are_left(struct shrinking *shrinking) {
    if (shrink_size(shrinking).operations > SHRINK_OPERATIONS_MANY)
        shrink_by_guesses(shrinking);
}

/* Each pass makes room for the others, so they take turns for as long as the text gets shorter. */
void shrink(struct shrinking *shrinking) {
    static void (*const PASSES[])(struct shrinking *) = {shrink_chance,
                                                         shrink_coarsely,
                                                         guess_where_many_are_left,
                                                         shrink_by_longer_latencies,
                                                         shrink_by_levers,
                                                         shrink_parts,
                                                         shrink_by_guesses,
                                                         shrink_by_other_seeds,
                                                         shrink_times,
                                                         shrink_clients,
                                                         shrink_nodes,
                                                         shrink_settings,
                                                         shrink_waiting};
    size_t size = SIZE_MAX;
    while (text_size(shrinking) < size && !shrink_is_over(shrinking)) {
        size = text_size(shrinking);
        for (size_t i = 0; i < sizeof PASSES / sizeof PASSES[0] && !shrink_is_over(shrinking); i++)
            run_pass(shrinking, PASSES[i]);
    }
    note_reaches(shrinking);
    if (shrinking->tells)
        fprintf(stderr, "\r\033[K");
}
