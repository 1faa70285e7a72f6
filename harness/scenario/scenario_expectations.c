#include "engine/base/decimal.h"
#include "harness/scenario/quorum_word.h"
#include "harness/scenario/scenario_units.h"
#include "harness/scenario/scenario_words.h"
#include "harness/tables/figures.h"
#include "server/yaml/config_hints.h"

#define ORACLE_NAME(enumerator, name, mode) [ORACLE_##enumerator] = #name,
static const char *const ORACLE_NAMES[ORACLE_COUNT] = {
    [ORACLE_PROGRESS] = "progress", [ORACLE_FIGURES] = "figures",
    [ORACLE_OBJECTIVES] = "objectives", ORACLES(ORACLE_NAME)};

const char *oracle_name(enum oracle oracle) {
    CHECK(oracle < ORACLE_COUNT);
    return ORACLE_NAMES[oracle];
}

/* The others are checked. */
#define ORACLE_DEFAULT(enumerator, name, mode) [ORACLE_##enumerator] = ORACLE_##mode,
static void load_defaults(struct scenario *scenario) {
    static const enum oracle_mode MODES[ORACLE_COUNT] = {ORACLES(ORACLE_DEFAULT)};
    memcpy(scenario->expect.modes, MODES, sizeof MODES);
}

#define ORACLE_GIVEN(enumerator, name, mode) [ORACLE_##enumerator] = file->oracles.name,
static void load_modes(struct loader *loader, const struct expect_file *file) {
    const char *texts[ORACLE_COUNT] = {ORACLES(ORACLE_GIVEN)};
    enum oracle_mode *modes = loader->scenario->expect.modes;
    for (uint32_t i = 0; i < ORACLE_COUNT; i++)
        modes[i] = (enum oracle_mode)loader_choice(loader, ORACLE_NAMES[i], texts[i],
                                                   ORACLE_MODE_WORDS, modes[i]);
    for (uint32_t i = 0; i < ORACLE_COUNT; i++)
        loader->scenario->expect.is_asked_for[i] = texts[i] != NULL;
}

static void check_group(struct loader *loader, const char *name) {
    const struct scenario *scenario = loader->scenario;
    struct nearest_word nearest = {.written = name};
    if (name == NULL)
        return;
    for (uint32_t i = 0; i < scenario->group_count; i++) {
        if (strcmp(scenario->groups[i].name, name) == 0)
            return;
        config_consider_word(&nearest, scenario->groups[i].name);
    }
    if (nearest.word == NULL && scenario->group_count > 0)
        nearest.word = scenario->groups[0].name;
    config_note_cause(loader->problem, BECAUSE(CONFIG_UNDEFINED, name, nearest.word));
    if (nearest.word != NULL)
        loader_refuse(loader, "clients", "there is no group '%.80s': did you mean %s?", name,
                      nearest.word);
    else
        loader_refuse(loader, "clients", "there is no group '%.80s'", name);
}

static void refuse_figure(struct loader *loader, const char *name) {
    struct nearest_word nearest = {.written = name};
    for (enum figure figure = 0; figure < FIGURE_COUNT; figure++)
        config_consider_word(&nearest, figure_name(figure));
    for (enum figure figure = 0; nearest.word == NULL && figure < FIGURE_COUNT; figure++)
        nearest.word = strstr(figure_name(figure), name) != NULL ? figure_name(figure) : NULL;
    if (nearest.word != NULL)
        LOADER_REFUSE_AS(loader, BECAUSE(CONFIG_UNKNOWN_WORD, name, nearest.word), "figure",
                         "there is no metric '%.80s': did you mean %s?", name, nearest.word);
    else
        loader_refuse(loader, "figure",
                      "there is no metric '%.80s': docs/reference/simulator_metrics.md lists them",
                      name);
}

static void load_limit(struct loader *loader, const struct limit_file *file, uint32_t index) {
    struct scenario *scenario = loader->scenario;
    loader_enter(loader, "expect.figures[%u]", index);
    enum figure figure = FIGURE_OPERATIONS;
    if (file->figure == NULL)
        loader_refuse(loader, "", "needs figure: its name");
    else if (!figure_find(file->figure, &figure))
        refuse_figure(loader, file->figure);
    if (file->at_least == NULL && file->at_most == NULL)
        LOADER_REFUSE_AS(loader, BECAUSE(CONFIG_MISSING_KEY, .suggested = "at_most"), "",
                         "needs at_least or at_most");
    check_group(loader, file->clients);
    if (file->clients != NULL && figure >= FIGURE_GROUP_COUNT)
        loader_refuse(loader, "clients", "this metric is not kept by group");
    scenario->expect.limits[index] = (struct figure_limit){
        .figure = file->figure,
        .clients = file->clients,
        .has_least = file->at_least != NULL,
        .has_most = file->at_most != NULL,
        .least = loader_bound(loader, "at_least", file->at_least, file->figure),
        .most = loader_bound(loader, "at_most", file->at_most, file->figure)};
}

static void load_objective(struct loader *loader, const struct objective_file *file,
                           struct objective *to) {
    enum { PER_PERCENT = 10000, WINDOWS_MAX = 100000 };
    struct fraction percent;
    uint64_t least = 0;
    check_group(loader, file->clients);
    to->clients = file->clients;
    to->requests = (enum request_type)loader_choice(loader, "requests", file->requests,
                                                    REQUEST_WORDS, REQUEST_TYPES);
    loader_duration(loader, "within", file->within, &to->within);
    if (file->within != NULL && to->within.nanoseconds == 0)
        loader_refuse(loader, "within", "is 0: leave it out to accept an answer at any time");
    loader_duration(loader, "per", file->per, &to->per);
    if (file->per != NULL &&
        to->per.nanoseconds <= (loader->scenario->duration.nanoseconds - 1) / WINDOWS_MAX)
        loader_refuse(loader, "per", "cuts the run into more than %d windows: write a longer one",
                      WINDOWS_MAX);
    if (file->at_least == NULL)
        LOADER_REFUSE_AS(loader, BECAUSE(CONFIG_MISSING_KEY, .suggested = "at_least"), "",
                         "needs at_least: a share such as 99.9%%");
    else if (!fraction_parse_percent(bytes_of_text(file->at_least), &percent) ||
             !fraction_scale(percent, PER_PERCENT, &least) || least > 100 * PER_PERCENT)
        loader_refuse(loader, "at_least",
                      "'%.80s' is not a share up to 100%% with at most four decimals: write for "
                      "instance 99.9%%",
                      file->at_least);
    to->least_per_million = (uint32_t)least;
}

static void load_objectives(struct loader *loader, const struct expect_file *file) {
    struct scenario_expectations *expect = &loader->scenario->expect;
    if (file->objectives_count > SCENARIO_OBJECTIVES_MAX) {
        loader_refuse(loader, "objectives", "has more than %d entries", SCENARIO_OBJECTIVES_MAX);
        return;
    }
    expect->objective_count = file->objectives_count;
    for (uint32_t i = 0; i < file->objectives_count; i++) {
        loader_enter(loader, "expect.objectives[%u]", i);
        load_objective(loader, &file->objectives[i], &expect->objectives[i]);
    }
    loader_enter(loader, "expect");
}

static void load_longest_step(struct loader *loader, const struct expect_file *file) {
    struct scenario *scenario = loader->scenario;
    bool counts_work = false;
    for (uint32_t i = 0; i < scenario->cluster.node_count; i++)
        counts_work |= !work_is_free(&scenario->cluster.nodes[i].work_cost);
    loader_duration(loader, "longest_step", file->longest_step, &scenario->expect.longest_step);
    if (file->longest_step != NULL && !counts_work)
        loader_refuse(loader, "longest_step", "needs cluster.work_cost: work takes no time");
    if (file->longest_step == NULL && scenario->expect.is_asked_for[ORACLE_STEP_TIME] &&
        scenario->expect.modes[ORACLE_STEP_TIME] == ORACLE_CHECKED)
        loader_refuse(loader, "step_time", "needs longest_step: its bound");
}

static uint8_t load_count(struct loader *loader, const char *key, uint64_t count) {
    if (count < 1 || count > NODE_REPLICAS_MAX)
        loader_refuse(loader, key, "%llu is not from 1 to %d", (unsigned long long)count,
                      NODE_REPLICAS_MAX);
    return (uint8_t)count;
}

static uint8_t load_quorum(struct loader *loader, const char *key, const char *text) {
    uint8_t word = quorum_word_parse(bytes_of_text(text));
    uint64_t count = 1;
    if (word == 0 && !decimal_parse_whole(bytes_of_text(text), &count))
        loader_refuse(loader, key, "'%.80s' is not a number, local or each", text);
    return word != 0 ? word : load_count(loader, key, count);
}

/* How many entries of the list are taken. */
static uint32_t load_length(struct loader *loader, const char *key, uint32_t count) {
    if (count <= SCENARIO_TRADEOFF_MAX)
        return count;
    loader_refuse(loader, key, "has more than %d entries", SCENARIO_TRADEOFF_MAX);
    return 0;
}

static void load_need_objective(struct loader *loader, const struct need_file *file,
                                struct tradeoff_objective *to) {
    enum { FRESH_SECONDS_MAX = 60 };
    load_objective(loader,
                   &(struct objective_file){.clients = file->clients,
                                            .requests = file->requests,
                                            .within = file->within,
                                            .at_least = file->at_least,
                                            .per = file->per},
                   &to->objective);
    enum request_type requests = to->objective.requests;
    to->during =
        (enum during)loader_choice(loader, "during", file->during, DURING_WORDS, DURING_NO_FAULT);
    to->is_of_freshness = file->fresh_after != NULL;
    loader_duration(loader, "fresh_after", file->fresh_after, &to->fresh_after);
    if (to->fresh_after.nanoseconds > duration_of_seconds(FRESH_SECONDS_MAX).nanoseconds)
        loader_refuse(loader, "fresh_after", "is longer than %ds", FRESH_SECONDS_MAX);
    if (to->is_of_freshness && file->within != NULL)
        loader_refuse(loader, "within", "does not go with fresh_after: write two objectives");
    if (to->is_of_freshness && requests != REQUEST_READ && requests != REQUEST_TYPES)
        loader_refuse(loader, "requests", "fresh_after is about reads: leave this out");
    if (to->during != DURING_NO_FAULT && requests == REQUEST_WALK)
        loader_refuse(loader, "requests", "only reads and writes are measured during a fault");
    if (to->during == DURING_OWN_FAULTS && loader->scenario->fault_count == 0)
        loader_refuse(loader, "during", "the scenario has no faults: add some, or write node_down");
}

static void load_need(struct loader *loader, const struct tradeoff_file *file) {
    struct scenario_tradeoff *to = &loader->scenario->tradeoff;
    to->lists_guarantees = file->guarantees_count > 0;
    to->states_need = to->lists_guarantees || file->objectives_count > 0;
    to->minimise =
        (enum cost)loader_choice(loader, "minimise", file->minimise, COST_WORDS, COST_LATENCY);
    for (uint32_t i = 0; i < file->guarantees_count; i++) {
        unsigned word = loader_choice(loader, "guarantees", file->guarantees[i], GUARANTEE_WORDS,
                                      GUARANTEE_COUNT);
        if (word < GUARANTEE_COUNT)
            to->guarantees |= 1U << word;
        else if (file->guarantees_count > 1)
            loader_refuse(loader, "guarantees", "none does not go with others");
    }
    if (file->objectives_count > SCENARIO_OBJECTIVES_MAX) {
        loader_refuse(loader, "objectives", "has more than %d entries", SCENARIO_OBJECTIVES_MAX);
        return;
    }
    to->objective_count = file->objectives_count;
    for (uint32_t i = 0; i < file->objectives_count; i++) {
        loader_enter(loader, "tradeoff.objectives[%u]", i);
        load_need_objective(loader, &file->objectives[i], &to->objectives[i]);
    }
}

static void load_tradeoff(struct loader *loader, const struct tradeoff_file *file) {
    struct scenario_tradeoff *to = &loader->scenario->tradeoff;
    if (file == NULL)
        return;
    loader_enter(loader, "tradeoff");
    to->faults_mean = file->faults_mean;
    to->n_count = load_length(loader, "n", file->n_count);
    to->r_count = load_length(loader, "r", file->r_count);
    to->w_count = load_length(loader, "w", file->w_count);
    for (uint32_t i = 0; i < to->n_count; i++)
        to->n[i] = load_count(loader, "n", file->n[i]);
    for (uint32_t i = 0; i < to->r_count; i++)
        to->r[i] = load_quorum(loader, "r", file->r[i]);
    for (uint32_t i = 0; i < to->w_count; i++)
        to->w[i] = load_quorum(loader, "w", file->w[i]);
    load_need(loader, file);
}

void scenario_load_expectations(struct loader *loader, const struct scenario_file *file) {
    struct scenario *scenario = loader->scenario;
    load_defaults(scenario);
    scenario->expect.sample_every = duration_of_milliseconds(100);
    load_tradeoff(loader, file->tradeoff);
    const struct expect_file *expect = file->expect;
    if (expect == NULL)
        return;
    loader_enter(loader, "expect");
    load_modes(loader, expect);
    load_objectives(loader, expect);
    load_longest_step(loader, expect);
    loader_expected_marks(loader, expect);
    loader_duration(loader, "sample_every", expect->sample_every, &scenario->expect.sample_every);
    if (expect->within_fault_model != NULL)
        scenario->expect.beyond_model =
            *expect->within_fault_model ? BEYOND_MODEL_PREVENTED : BEYOND_MODEL_EXCUSED;
    scenario->expect.progress_suffices =
        expect->progress_suffices != NULL && *expect->progress_suffices;
    scenario->expect.check_each_step = expect->check_each_step != NULL && *expect->check_each_step;
    if (expect->figures_count > SCENARIO_LIMITS_MAX) {
        loader_refuse(loader, "figures", "has more than %d entries", SCENARIO_LIMITS_MAX);
        return;
    }
    scenario->expect.limit_count = expect->figures_count;
    for (uint32_t i = 0; i < expect->figures_count; i++)
        load_limit(loader, &expect->figures[i], i);
}
