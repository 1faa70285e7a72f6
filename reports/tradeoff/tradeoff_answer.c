/* The row that meets the need, or else the nearest ones. Candidates are narrowed by one figure
 * after the other, and a row goes only if its interval lies wholly beyond that of the best. The
 * page does the same for a need that its reader changes (tradeoff_choose.js). */
#include "reports/tradeoff/tradeoff.h"

#include <math.h>

struct candidate {
    const struct tradeoff_row *row;
    struct interval cost;
    bool is_safe; /* this figure cannot rule it out */
};

struct candidates {
    struct candidate *items;
    uint32_t count, capacity;
};

/* --- costs ------------------------------------------------------------------------------------ */

static struct interval widened(struct interval figure, double width) {
    return (struct interval){figure.value, fmin(figure.low, figure.value - width / 2),
                             fmax(figure.high, figure.value + width / 2), figure.requests};
}

static struct interval amount(struct interval figure) {
    return widened(figure, ALIKE_PART * figure.value);
}

static struct interval rest_of(struct interval share) {
    return (struct interval){1 - share.value, 1 - share.high, 1 - share.low, share.requests};
}

static struct interval failures(const struct tradeoff_row *row, enum during first,
                                enum during last) {
    struct interval least = row->during[first].answered;
    for (enum during during = first; during <= last; during++) {
        if (row->during[during].answered.value < least.value)
            least = row->during[during].answered;
    }
    return widened(rest_of(least), ALIKE_POINTS);
}

/* A plain keyspace comes first, because the others refuse some commands. Then come more guarantees,
 * `local` and `each`, which say what is meant, the default, and smaller quorums. */
static double oddness_of(const struct tradeoff_row *row) {
    enum { STEP = 64 };
    const struct tradeoff_setting *setting = &row->setting;
    int places = (setting->r_place != QUORUM_ANYWHERE) + (setting->w_place != QUORUM_ANYWHERE);
    const int ranks[] = {row->mode >= MODE_STRICT ? (int)row->mode : 0,
                         GUARANTEE_COUNT - __builtin_popcount(row->guarantees),
                         2 - places,
                         !row->is_default,
                         setting->r + setting->w,
                         (int)row->mode};
    double oddness = 0;
    for (size_t i = 0; i < sizeof ranks / sizeof ranks[0]; i++)
        oddness = oddness * STEP + ranks[i];
    return oddness;
}

struct interval tradeoff_cost(const struct tradeoff *tradeoff, const struct tradeoff_row *row,
                              uint32_t criterion) {
    const struct interval costs[CRITERIA] = {
        [COST_LATENCY] = amount(tradeoff_time_of(tradeoff, row)),
        [COST_READ_LATENCY] = amount(row->reads[tradeoff->lead]),
        [COST_WRITE_LATENCY] = amount(row->writes[tradeoff->lead]),
        [COST_STALENESS] = amount(row->fresh_after),
        [COST_FAILURES] = failures(row, DURING_NODE_DOWN, DURING_OWN_FAULTS),
        [COST_DISK] = interval_exactly(row->setting.n),
        [COST_TRAFFIC] = interval_if(row->traffic.requests > 0,
                                     amount(interval_exactly(traffic_per_request(row->traffic)))),
        [TIE_MEDIAN] = amount(tradeoff_time_at(row, AT_500)),
        [TIE_READ_MEDIAN] = amount(row->reads[AT_500]),
        [TIE_WRITE_MEDIAN] = amount(row->writes[AT_500]),
        [TIE_NODE_DOWN] = failures(row, DURING_NODE_DOWN, DURING_NODE_DOWN),
        [TIE_BEATEN] = interval_exactly(row->beaten_by != NULL),
        [TIE_CHANGE] = interval_exactly(!row->is_in_use),
        [TIE_PLAINNESS] = interval_exactly(oddness_of(row)),
    };
    return costs[criterion];
}

void tradeoff_order_criteria(enum cost cost, uint32_t order[CRITERIA_TRIED]) {
    static const uint32_t MEDIANS[COST_COUNT] = {[COST_LATENCY] = TIE_MEDIAN,
                                                 [COST_READ_LATENCY] = TIE_READ_MEDIAN,
                                                 [COST_WRITE_LATENCY] = TIE_WRITE_MEDIAN};
    const uint32_t criteria[CRITERIA_TRIED] = {
        cost,          MEDIANS[cost] != 0 ? MEDIANS[cost] : cost,
        TIE_NODE_DOWN, TIE_BEATEN,
        TIE_CHANGE,    COST_DISK,
        COST_LATENCY,  TIE_PLAINNESS};
    memcpy(order, criteria, sizeof criteria);
}

/* --- choosing --------------------------------------------------------------------------------- */

enum clause_verdict tradeoff_verdict(const struct tradeoff *tradeoff,
                                     const struct tradeoff_row *row, uint32_t clause) {
    return clause_verdict(&tradeoff->need.items[clause], row->clauses.items[clause]);
}

/* No advice rests on a figure that is unknown, unless it is so for all. */
static void narrow(struct candidates *left) {
    struct interval best = {.value = NAN};
    uint32_t count = 0;
    for (uint32_t i = 0; i < left->count; i++) {
        if (!interval_is_known(best) || left->items[i].cost.value < best.value)
            best = left->items[i].cost;
    }
    for (uint32_t i = 0; i < left->count; i++) {
        const struct candidate *one = &left->items[i];
        if (one->is_safe || !interval_is_known(best) ||
            (interval_is_known(one->cost) && one->cost.low <= best.high))
            left->items[count++] = *one;
    }
    left->count = count;
}

/* A row whose measured value breaks a limit gives way to one that is clearly nearer to it. */
static void narrow_by_clause(const struct tradeoff *tradeoff, uint32_t clause,
                             struct candidates *left) {
    for (struct candidate *one = left->items; one < left->items + left->count; one++) {
        struct interval figure = one->row->clauses.items[clause];
        one->cost = tradeoff->need.items[clause].is_most ? figure : rest_of(figure);
        one->is_safe = tradeoff_verdict(tradeoff, one->row, clause) <= VERDICT_LIKELY;
    }
    narrow(left);
}

static void narrow_by_cost(const struct tradeoff *tradeoff, uint32_t criterion,
                           struct candidates *left) {
    for (struct candidate *one = left->items; one < left->items + left->count; one++)
        *one = (struct candidate){one->row, tradeoff_cost(tradeoff, one->row, criterion), false};
    narrow(left);
}

/* Nobody wants to save a little and fail whenever a node restarts, unless the need says so. */
static const struct tradeoff_row *choose_among(const struct tradeoff *tradeoff,
                                               struct candidates *left,
                                               struct tradeoff_answer *answer) {
    uint32_t order[CRITERIA_TRIED];
    bool bounds_node_down = false;
    tradeoff_order_criteria(tradeoff->scenario->tradeoff.minimise, order);
    for (uint32_t i = 0; i < tradeoff->need.count; i++) {
        narrow_by_clause(tradeoff, i, left);
        bounds_node_down |= tradeoff->need.items[i].bounds_node_down;
    }
    uint32_t before = left->count;
    if (!bounds_node_down)
        narrow_by_cost(tradeoff, TIE_NODE_DOWN, left);
    answer->fragile = before - left->count;
    for (uint32_t i = 0; i < CRITERIA_TRIED; i++) {
        narrow_by_cost(tradeoff, order[i], left);
        answer->alike = i < CRITERIA_OF_COST ? left->count : answer->alike;
    }
    CHECK(left->count > 0);
    return left->items[0].row;
}

static bool misses(const struct tradeoff *tradeoff, const struct tradeoff_row *row,
                   uint32_t clause) {
    return tradeoff_verdict(tradeoff, row, clause) >= VERDICT_MISSED;
}

/* Whether a row of the answer misses only clauses that this one misses too. */
static bool is_covered(const struct tradeoff *tradeoff, const struct tradeoff_row *row) {
    for (uint32_t i = 0; i < tradeoff->answer.count; i++) {
        bool covers = true;
        for (uint32_t j = 0; j < tradeoff->need.count; j++)
            covers &= !misses(tradeoff, tradeoff->answer.rows[i], j) || misses(tradeoff, row, j);
        if (covers)
            return true;
    }
    return false;
}

/* The rows with the fewest misses that are not covered yet. Returns how many those are. */
static uint32_t find_nearest(const struct tradeoff *tradeoff, struct candidates *nearest) {
    uint32_t fewest = UINT32_MAX;
    nearest->count = 0;
    for (const struct tradeoff_row *row = tradeoff->rows; row < tradeoff->rows + tradeoff->count;
         row++) {
        uint32_t missed = 0;
        for (uint32_t i = 0; i < tradeoff->need.count; i++)
            missed += misses(tradeoff, row, i);
        if (missed > fewest || is_covered(tradeoff, row))
            continue;
        nearest->count = missed < fewest ? 0 : nearest->count;
        fewest = missed;
        *LIST_ADD(nearest) = (struct candidate){.row = row};
    }
    return fewest;
}

void tradeoff_choose(struct tradeoff *tradeoff) {
    struct tradeoff_answer *answer = &tradeoff->answer;
    struct candidates left = {0};
    *answer = (struct tradeoff_answer){0};
    while (answer->count < NEAREST_MAX) {
        uint32_t missed = find_nearest(tradeoff, &left);
        if (left.count == 0)
            break;
        answer->fits = missed == 0;
        answer->fitting = answer->fits ? left.count : 0;
        answer->rows[answer->count] = choose_among(tradeoff, &left, answer);
        answer->count++;
    }
    CHECK(answer->count > 0);
    answer->is_certain = answer->fits;
    for (uint32_t i = 0; i < tradeoff->need.count; i++)
        answer->is_certain &= tradeoff_verdict(tradeoff, answer->rows[0], i) == VERDICT_MET;
    LIST_DEINIT(&left);
}
