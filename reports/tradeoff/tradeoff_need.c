#include "reports/tradeoff/tradeoff_need.h"

#include "engine/base/text.h"
#include "harness/judge/record/objectives.h"
#include "harness/judge/truth/keyspace_guarantees.h"
#include "reports/tradeoff/tradeoff_load.h"
#include "reports/tradeoff/tradeoff_settings.h"
#include "server/text/quoting.h"

#include <inttypes.h>

const char *const VERDICT_WORDS[] = {"met", "likely", "doubtful", "missed", "unknown"};
#define ROW_TEXT(enumerator, name, text) text,
const char *const GUARANTEE_SENTENCES[] = {GUARANTEES(ROW_TEXT)};
const char *const COST_TEXTS[] = {COSTS(ROW_TEXT)};

static const uint32_t OF_DATACENTRES =
    GUARANTEE_BIT(FRESH_LOCAL_READS) | GUARANTEE_BIT(LOCAL_OVERLAP) |
    GUARANTEE_BIT(MONOTONIC_LOCAL_READS) | GUARANTEE_BIT(SURVIVES_DATACENTRE_LOSS);

uint32_t need_relevant_guarantees(const struct scenario *scenario,
                                  const struct fitted_fault *faults) {
    uint32_t all = (1U << GUARANTEE_COUNT) - 1;
    return faults[DURING_DATACENTRE_DOWN].exists
               ? all
               : (all & ~OF_DATACENTRES) | scenario->tradeoff.guarantees;
}

uint32_t guarantees_implied(uint32_t guarantees) {
    static const uint32_t IMPLIES[GUARANTEE_COUNT] = {
        [GUARANTEE_FRESH_READS] = GUARANTEE_BIT(FRESH_LOCAL_READS) | GUARANTEE_BIT(OVERLAP),
        [GUARANTEE_FRESH_LOCAL_READS] = GUARANTEE_BIT(LOCAL_OVERLAP),
        [GUARANTEE_OVERLAP] = GUARANTEE_BIT(LOCAL_OVERLAP),
        [GUARANTEE_LINEARIZABLE] = GUARANTEE_BIT(FRESH_READS) |
                                   GUARANTEE_BIT(MONOTONIC_LOCAL_READS) |
                                   GUARANTEE_BIT(ORDERED_WRITES),
        [GUARANTEE_LINEARIZABLE_UPDATES] = GUARANTEE_BIT(LINEARIZABLE),
        [GUARANTEE_SURVIVES_DATACENTRE_LOSS] = GUARANTEE_BIT(SURVIVES_DISK_LOSS)};
    uint32_t implied = 0;
    /* No chain of them is longer than the table. */
    for (uint32_t i = 0; i < GUARANTEE_COUNT * GUARANTEE_COUNT; i++) {
        if (((guarantees | implied) >> i % GUARANTEE_COUNT & 1) != 0)
            implied |= IMPLIES[i % GUARANTEE_COUNT];
    }
    return implied;
}

double guarantees_nearness(uint32_t guarantees, enum guarantee wanted) {
    uint32_t weaker = guarantees_implied(1U << wanted);
    if ((guarantees >> wanted & 1) != 0)
        return 1;
    return __builtin_popcount(guarantees & weaker) / (__builtin_popcount(weaker) + 1.0);
}

static uint32_t guarantees_asked(const struct scenario *scenario) {
    const struct scenario_expectations *expect = &scenario->expect;
    uint32_t asked = scenario->tradeoff.guarantees;
    if (expectations_demand(expect, ORACLE_STALE_READS))
        asked |= GUARANTEE_BIT(FRESH_READS);
    if (expectations_demand(expect, ORACLE_LINEARIZABILITY))
        asked |= GUARANTEE_BIT(LINEARIZABLE);
    if (expectations_demand(expect, ORACLE_DURABILITY))
        asked |= GUARANTEE_BIT(SURVIVES_POWER_LOSS) | GUARANTEE_BIT(SURVIVES_DISK_LOSS);
    return asked;
}

/* The advice gives up no guarantee unasked. A file that bounds staleness has said what it needs of
 * reads. */
static uint32_t guarantees_kept(const struct scenario *scenario) {
    uint32_t kept = load_guarantees_of(scenario, tradeoff_subject(scenario)).given;
    for (uint32_t i = 0; i < scenario->tradeoff.objective_count; i++)
        kept &= scenario->tradeoff.objectives[i].is_of_freshness
                    ? ~(uint32_t)GUARANTEES_OF_FRESHNESS
                    : ~0U;
    return scenario->tradeoff.lists_guarantees ? 0 : kept;
}

static struct clause *add_clause(struct need *need, enum clause_kind kind, uint32_t index,
                                 uint32_t trial, double limit) {
    struct clause *clause = LIST_ADD(need);
    *clause = (struct clause){.kind = kind, .index = index, .trial = trial, .limit = limit};
    return clause;
}

static void add_guarantees(const struct scenario *scenario, const struct fitted_fault *faults,
                           struct need *need) {
    uint32_t asked = guarantees_asked(scenario);
    uint32_t all = asked | (guarantees_kept(scenario) & need_relevant_guarantees(scenario, faults));
    for (uint32_t i = 0; i < GUARANTEE_COUNT; i++) {
        if ((all >> i & 1) == 0)
            continue;
        struct clause *clause = add_clause(need, CLAUSE_GUARANTEE, i, TRIALS, 1);
        clause->is_kept = (asked >> i & 1) == 0;
        text_append(&clause->text, GUARANTEE_SENTENCES[i]);
    }
}

/* "99.9% of reads of web within 20 ms" */
static struct buffer *add_objective(struct need *need, enum clause_kind kind, uint32_t index,
                                    uint32_t trial, const struct objective *objective) {
    struct buffer *text =
        &add_clause(need, kind, index, trial, objective->least_per_million / 1e6)->text;
    append_per_million(text, objective->least_per_million);
    append_format(text, " of %s", objective_worst(&(struct objective_windows){0}, objective).text);
    return text;
}

static void add_own_objective(const struct scenario *scenario, const struct fitted_fault *faults,
                              uint32_t index, struct need *need) {
    const struct tradeoff_objective *asked = &scenario->tradeoff.objectives[index];
    struct objective objective = asked->objective;
    bool is_calm = asked->during == DURING_NO_FAULT;
    objective.requests = asked->is_of_freshness ? REQUEST_READ : objective.requests;
    struct buffer *text = add_objective(
        need, CLAUSE_OBJECTIVE, index,
        is_calm && asked->is_of_freshness ? TRIAL_STALENESS : (uint32_t)asked->during, &objective);
    need->items[need->count - 1].bounds_node_down =
        asked->during == DURING_NODE_DOWN && !asked->is_of_freshness;
    if (asked->is_of_freshness)
        append_format(text, " are fresh %.10g ms after a write",
                      (double)asked->fresh_after.nanoseconds / 1e6);
    if (is_calm)
        text_append(text, ", without faults");
    else
        append_format(text, " while %s", (const char *)faults[asked->during].about.data);
}

static void add_bound(const struct figure_limit *bound, uint32_t index, bool is_most,
                      struct need *need) {
    uint64_t limit = is_most ? bound->most : bound->least;
    struct clause *clause = add_clause(need, CLAUSE_BOUND, index, TRIAL_AS_WRITTEN, (double)limit);
    clause->is_most = is_most;
    text_append(&clause->text, bound->figure);
    if (bound->clients != NULL)
        append_format(&clause->text, " of %s", bound->clients);
    append_format(&clause->text, " at %s %" PRIu64 " in the scenario", is_most ? "most" : "least",
                  limit);
}

struct need need_of(const struct scenario *scenario, const struct fitted_fault *faults,
                    bool any_refuses) {
    const struct scenario_expectations *expect = &scenario->expect;
    struct need need = {0};
    add_guarantees(scenario, faults, &need);
    for (uint32_t i = 0; i < scenario->tradeoff.objective_count; i++)
        add_own_objective(scenario, faults, i, &need);
    for (uint32_t i = 0; i < expect->objective_count; i++)
        text_append(
            add_objective(&need, CLAUSE_EXPECTED, i, TRIAL_AS_WRITTEN, &expect->objectives[i]),
            " in the scenario");
    for (uint32_t i = 0; i < expect->limit_count; i++) {
        if (expect->limits[i].has_least)
            add_bound(&expect->limits[i], i, false, &need);
        if (expect->limits[i].has_most)
            add_bound(&expect->limits[i], i, true, &need);
    }
    if (any_refuses)
        text_append(&add_clause(&need, CLAUSE_COMMANDS, 0, TRIALS, 1)->text,
                    "the keyspace accepts the clients' commands");
    return need;
}

void need_deinit(struct need *need) {
    for (uint32_t i = 0; i < need->count; i++)
        buffer_deinit(&need->items[i].text);
    LIST_DEINIT(need);
}

static bool is_within(const struct clause *clause, double value) {
    return clause->is_most ? value <= clause->limit : value >= clause->limit;
}

/* No interval can confirm a share of 100 %, so it is met if no request has missed it. */
enum clause_verdict clause_verdict(const struct clause *clause, struct interval figure) {
    if (!interval_is_known(figure))
        return VERDICT_UNKNOWN;
    if (!is_within(clause, figure.low) && !is_within(clause, figure.high))
        return VERDICT_MISSED;
    if (!is_within(clause, figure.value))
        return VERDICT_DOUBTFUL;
    bool is_all = clause->kind != CLAUSE_BOUND && clause->limit == 1;
    return is_all || (is_within(clause, figure.low) && is_within(clause, figure.high))
               ? VERDICT_MET
               : VERDICT_LIKELY;
}
