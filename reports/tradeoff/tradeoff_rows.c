/* The rows of a trade-off: each setting in every mode that it can have, and whose runs count. */
#include "harness/judge/truth/keyspace_guarantees.h"
#include "reports/tradeoff/tradeoff.h"

#include <stdlib.h>

static bool needs_trial(const struct tradeoff *tradeoff, const struct tradeoff_row *row,
                        uint32_t trial) {
    const struct scenario_expectations *expect = &tradeoff->scenario->expect;
    if (trial == TRIAL_AS_WRITTEN)
        return expect->objective_count + expect->limit_count > 0;
    if (trial == TRIAL_STALENESS)
        return row->mode < MODE_STRICT || (row->guarantees & GUARANTEE_BIT(FRESH_READS)) == 0;
    return trial == DURING_NO_FAULT || tradeoff->faults[trial].exists;
}

/* `sloppy` matters only in a fault, and only if there are nodes that can be fallbacks. */
static void find_sources(const struct tradeoff *tradeoff, struct tradeoff_row *first,
                         struct tradeoff_row *row) {
    bool can_differ = keyspace_has_spare_nodes(&tradeoff->scenario->cluster, &row->keyspace);
    for (uint32_t trial = 0; trial < TRIALS; trial++) {
        bool is_calm = trial == DURING_NO_FAULT || trial == TRIAL_STALENESS;
        if (needs_trial(tradeoff, row, trial))
            row->sources[trial] = row->mode < MODE_STRICT && (is_calm || !can_differ) ? first : row;
    }
}

static struct tradeoff_row *add_row(struct tradeoff *tradeoff,
                                    const struct tradeoff_setting *setting,
                                    enum keyspace_mode mode) {
    const struct scenario *scenario = tradeoff->scenario;
    const struct keyspace_config usual = keyspace_config_default();
    struct tradeoff_row row = {
        .setting = *setting, .mode = mode, .keyspace = *tradeoff_subject(scenario)};
    if (!tradeoff_setting_apply(setting, mode, scenario, &row.keyspace))
        return NULL;
    row.guarantees = load_guarantees_of(scenario, &row.keyspace).given;
    row.refusal = load_refusal_of(scenario, tradeoff_subject(scenario), &row.keyspace);
    row.is_default = tradeoff_setting_equal(
        setting, &(struct tradeoff_setting){
                     .n = usual.n, .r = usual.r, .w = usual.w, .dw_is_w = usual.dw_is_w});
    tradeoff->rows[tradeoff->count] = row;
    return &tradeoff->rows[tradeoff->count++];
}

struct tradeoff_row *tradeoff_row_of(const struct tradeoff *tradeoff,
                                     const struct keyspace_config *keyspace) {
    struct tradeoff_setting setting = tradeoff_setting_of(&tradeoff->scenario->cluster, keyspace);
    for (uint32_t i = 0; i < tradeoff->setting_count; i++) {
        struct tradeoff_row *row = tradeoff->rows[i].as[tradeoff_mode_of(keyspace)];
        if (row != NULL && tradeoff_setting_equal(&row->setting, &setting) &&
            centres_equal(&row->keyspace.centres, &keyspace->centres))
            return row;
    }
    return NULL;
}

struct tradeoff *tradeoff_create(const struct scenario *scenario,
                                 const struct tradeoff_setting *settings, uint32_t count) {
    enum keyspace_mode own = tradeoff_subject(scenario)->sloppy ? MODE_SLOPPY : MODE_NOT_SLOPPY;
    struct tradeoff *tradeoff = calloc(1, sizeof *tradeoff);
    CHECK(tradeoff != NULL && count > 0);
    *tradeoff = (struct tradeoff){.scenario = scenario,
                                  .rows = calloc((size_t)count * MODES, sizeof *tradeoff->rows),
                                  .setting_count = count};
    CHECK(tradeoff->rows != NULL);
    topology_fit(scenario, tradeoff->faults);
    for (uint32_t i = 0; i < count; i++) {
        struct tradeoff_row *first = add_row(tradeoff, &settings[i], own);
        CHECK(first != NULL);
        first->as[own] = first;
    }
    for (enum keyspace_mode mode = 0; mode < MODES; mode++) {
        for (uint32_t i = 0; i < count && mode != own; i++)
            tradeoff->rows[i].as[mode] = add_row(tradeoff, &settings[i], mode);
    }
    bool any_refuses = false;
    for (uint32_t i = 0; i < tradeoff->count; i++)
        any_refuses |= tradeoff->rows[i].refusal.command != NULL;
    tradeoff->need = need_of(scenario, tradeoff->faults, any_refuses);
    for (uint32_t i = 0; i < count * MODES; i++) {
        struct tradeoff_row *first = &tradeoff->rows[i / MODES], *row = first->as[i % MODES];
        if (row == NULL)
            continue;
        memmove(row->as, first->as, sizeof row->as);
        find_sources(tradeoff, first, row);
    }
    struct tradeoff_row *in_use = tradeoff_row_of(tradeoff, tradeoff_subject(scenario));
    if (in_use != NULL)
        in_use->is_in_use = true;
    return tradeoff;
}

void tradeoff_destroy(struct tradeoff *tradeoff) {
    for (struct tradeoff_row *row = tradeoff->rows; row < tradeoff->rows + tradeoff->count; row++) {
        series_deinit(&row->read_ages);
        LIST_DEINIT(&row->times);
        LIST_DEINIT(&row->samples);
        LIST_DEINIT(&row->clauses);
        for (int i = 0; i < DURING_COUNT; i++)
            LIST_DEINIT(&row->answers[i]);
    }
    need_deinit(&tradeoff->need);
    topology_deinit(tradeoff->faults);
    free(tradeoff->rows);
    free(tradeoff);
}
