/* tradeoff_need: what a scenario asks of a setting, as a list of clauses. Each bounds one figure.
 *
 *     tradeoff.guarantees      or else those that the clients' keyspace gives now
 *     tradeoff.objectives      without faults, or during one of tradeoff_topology.h
 *     expect                   objectives and bounds, in the scenario as it is written
 *     clients                  the keyspace accepts their commands
 *
 *     struct need need = need_of(scenario, faults, any_refuses);
 *     if (clause_verdict(&need.items[0], figure) == VERDICT_MISSED) ...
 *     need_deinit(&need);
 */
#ifndef DUNLIN_REPORTS_TRADEOFF_NEED_H
#define DUNLIN_REPORTS_TRADEOFF_NEED_H

#include "reports/interval.h"
#include "reports/tradeoff/tradeoff_topology.h"

/* What a run is for: one of enum during, or one of these. */
enum { TRIAL_STALENESS = DURING_COUNT, TRIAL_AS_WRITTEN, TRIALS };

enum clause_kind {
    CLAUSE_GUARANTEE,
    CLAUSE_OBJECTIVE,
    CLAUSE_EXPECTED,
    CLAUSE_BOUND,
    CLAUSE_COMMANDS
};
enum { CLAUSES_MAX = GUARANTEE_COUNT + 2 * SCENARIO_OBJECTIVES_MAX + 2 * SCENARIO_LIMITS_MAX + 1 };

struct clause {
    enum clause_kind kind;
    uint32_t index;        /* the guarantee, or the place in the scenario's list */
    uint32_t trial;        /* TRIALS: nothing is measured */
    double limit;          /* a share; of a guarantee 1; of a bound, in its metric's unit */
    bool is_most;          /* the figure must not be above the limit; else not below */
    bool is_kept;          /* a guarantee that the file does not name */
    bool bounds_node_down; /* it says how many requests must succeed with one node down */
    struct buffer text;
};

struct need {
    struct clause *items;
    uint32_t count, capacity;
};

/* With LIKELY and DOUBTFUL, the limit lies within the figure's interval. */
enum clause_verdict {
    VERDICT_MET,
    VERDICT_LIKELY,
    VERDICT_DOUBTFUL,
    VERDICT_MISSED,
    VERDICT_UNKNOWN
};
extern const char *const VERDICT_WORDS[], *const GUARANTEE_SENTENCES[], *const COST_TEXTS[];

/* `any_refuses`: some setting refuses a command of the clients. */
struct need need_of(const struct scenario *scenario, const struct fitted_fault *faults,
                    bool any_refuses);
void need_deinit(struct need *need);
/* The guarantees that are worth naming. With one data centre, those about data centres are not. */
uint32_t need_relevant_guarantees(const struct scenario *scenario,
                                  const struct fitted_fault *faults);
/* The weaker ones that follow from these. */
uint32_t guarantees_implied(uint32_t guarantees);
/* 1 if `wanted` is among them. Otherwise less, and the more the more of its weaker forms are. */
double guarantees_nearness(uint32_t guarantees, enum guarantee wanted);
enum clause_verdict clause_verdict(const struct clause *clause, struct interval figure);

#endif
