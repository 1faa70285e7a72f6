/* The figures of each row, and how many runs they take. */
#include "reports/tradeoff/tradeoff.h"

#include "engine/base/min_max.h"
#include "reports/visibility.h"

#include <math.h>

const double TRADEOFF_PERCENTILES[PERCENTILES] = {0.5, 0.9, 0.99, 0.999, 0.9999};

#define MILLISECOND 1e6

/* --- faults ----------------------------------------------------------------------------------- */

/* What one tally of each run's answers comes to; `offset` is where it stands in them. */
static struct interval share_at(const struct tradeoff_row *row, enum during during, size_t offset) {
    const struct tradeoff_row *source = row->sources[during];
    uint32_t count = source == NULL ? 0 : source->answers[during].count;
    struct tally runs[RUNS_MAX];
    for (uint32_t i = 0; i < count; i++)
        memcpy(&runs[i], (const char *)&source->answers[during].items[i] + offset, sizeof runs[i]);
    return share_of(runs, count);
}

/* A point of a plot may rest on few requests, since its band shows that. A figure may not. */
static struct interval figure_at(const struct tradeoff_row *row, enum during during,
                                 size_t offset) {
    struct interval share = share_at(row, during, offset);
    return interval_if(share.requests >= SHARE_REQUESTS_MIN, share);
}

void tradeoff_shares_at(const struct tradeoff_row *row, enum during during, uint32_t moment,
                        struct interval *answered, struct interval *stale) {
    size_t at = moment * sizeof(struct tally);
    *answered = share_at(row, during, offsetof(struct run_answers, answered_at) + at);
    *stale = share_at(row, during, offsetof(struct run_answers, stale_at) + at);
}

double tradeoff_second_of(const struct fitted_fault *fault, uint32_t moment) {
    return (moment + 0.5) * (double)fault->duration.nanoseconds / 1e9 / MOMENTS;
}

static struct fault_figures sum_up_fault(const struct tradeoff_row *row, enum during during) {
    const struct tradeoff_row *source = row->sources[during];
    struct fault_figures figures = {
        .answered = figure_at(row, during, offsetof(struct run_answers, answered)),
        .by_kind = {figure_at(row, during, offsetof(struct run_answers, by_kind[A_READ])),
                    figure_at(row, during, offsetof(struct run_answers, by_kind[A_WRITE]))},
        .stale = figure_at(row, during, offsetof(struct run_answers, stale)),
        .stale_after = figure_at(row, during, offsetof(struct run_answers, stale_after))};
    for (uint32_t i = 0; source != NULL && i < source->answers[during].count; i++)
        figures.last_stale =
            max_u64(figures.last_stale, source->answers[during].items[i].last_stale);
    return figures;
}

/* --- without faults --------------------------------------------------------------------------- */

double traffic_per_request(struct traffic traffic) {
    return traffic.requests == 0 ? 0 : (double)traffic.bytes / (double)traffic.requests;
}

struct interval tradeoff_time_at(const struct tradeoff_row *row, int percentile) {
    struct interval read = row->reads[percentile], write = row->writes[percentile];
    if ((read.requests == 0) != (write.requests == 0))
        return read.requests == 0 ? write : read;
    return (struct interval){read.value + write.value, read.low + write.low, read.high + write.high,
                             read.requests + write.requests};
}

static uint64_t age_begin(uint32_t age) {
    return age == 0 ? 0 : (uint64_t)(MILLISECOND / 16 * exp2(age / 2.0));
}

double tradeoff_age_middle(uint32_t age) {
    return (double)(age_begin(age) + age_begin(age + 1)) / 2;
}

struct interval tradeoff_freshness(const struct tradeoff_row *row, uint32_t age) {
    struct tally runs[RUNS_MAX];
    const struct tradeoff_row *source = row->sources[TRIAL_STALENESS];
    const struct series *ages = &(source != NULL ? source : row)->read_ages;
    uint64_t begin = age_begin(age), end = age_begin(age + 1);
    for (uint32_t i = 0, at = 0; i < ages->ends.count; i++) {
        runs[i] = (struct tally){0};
        for (; at < ages->ends.items[i]; at++) {
            uint64_t since = visibility_since(ages->values.items[at]);
            if (since >= begin && since < end)
                tally_count(&runs[i], !visibility_is_stale(ages->values.items[at]));
        }
    }
    return share_if_known(runs, ages->ends.count);
}

/* --- clauses ---------------------------------------------------------------------------------- */

/* `run` demands a bound of every seed. So its figure is that of the worst seed, and its interval
 * reaches to the best. */
static struct interval figure_of_samples(const struct clause *clause, uint32_t index,
                                         const struct tradeoff_row *source) {
    struct tally runs[RUNS_MAX];
    struct interval metric = {NAN, NAN, NAN, 0};
    uint32_t count = 0;
    for (uint32_t i = 0; source != NULL && i < source->samples.count; i++) {
        const struct clause_sample *sample = &source->samples.items[i];
        if (sample->clause != index || sample->tally.all == 0)
            continue;
        runs[count++] = sample->tally;
        metric.low = fmin(metric.low, sample->metric);
        metric.high = fmax(metric.high, sample->metric);
    }
    metric.value = clause->is_most ? metric.high : metric.low;
    return clause->kind == CLAUSE_BOUND ? metric : share_if_known(runs, count);
}

/* A guarantee of fresh reads says more than a sample can, unless a fault has destroyed data. */
static struct interval figure_of_clause(const struct tradeoff *tradeoff,
                                        const struct tradeoff_row *row, uint32_t index) {
    const struct clause *clause = &tradeoff->need.items[index];
    if (clause->kind == CLAUSE_GUARANTEE)
        return interval_exactly(
            guarantees_nearness(row->guarantees, (enum guarantee)clause->index));
    if (clause->kind == CLAUSE_COMMANDS)
        return interval_exactly(row->refusal.command == NULL);
    struct interval figure = figure_of_samples(clause, index, row->sources[clause->trial]);
    bool is_promised = clause->kind == CLAUSE_OBJECTIVE &&
                       tradeoff->scenario->tradeoff.objectives[clause->index].is_of_freshness &&
                       (row->guarantees & GUARANTEE_BIT(FRESH_READS)) != 0;
    bool is_refuted = clause->trial != TRIAL_STALENESS && figure.value < 1;
    return is_promised && !is_refuted ? interval_exactly(1) : figure;
}

/* A first row comes before those that share its runs. */
static void sum_up_row(const struct tradeoff *tradeoff, struct tradeoff_row *row) {
    const struct tradeoff_row *calm = row->sources[DURING_NO_FAULT];
    const struct tradeoff_row *probed = row->sources[TRIAL_STALENESS];
    for (int i = 0; i < PERCENTILES; i++) {
        row->reads[i] = latencies_percentile(calm->times.items, calm->times.count, REQUEST_READ,
                                             TRADEOFF_PERCENTILES[i]);
        row->writes[i] = latencies_percentile(calm->times.items, calm->times.count, REQUEST_WRITE,
                                              TRADEOFF_PERCENTILES[i]);
    }
    row->traffic = calm->sent;
    if (probed == row) {
        series_sort(&row->read_ages);
        row->fresh_after =
            visibility_if_known(&row->read_ages, RARE, visibility_moment(&row->read_ages, RARE));
    } else {
        bool is_promised = probed == NULL || (row->guarantees & GUARANTEE_BIT(FRESH_READS)) != 0;
        row->fresh_after = is_promised ? interval_exactly(0) : probed->fresh_after;
    }
    for (enum during during = DURING_NODE_DOWN; during < DURING_COUNT; during++)
        row->during[during] = sum_up_fault(row, during);
    row->clauses.count = 0;
    for (uint32_t i = 0; i < tradeoff->need.count; i++)
        *LIST_ADD(&row->clauses) = figure_of_clause(tradeoff, row, i);
}

/* --- how long to measure ---------------------------------------------------------------------- */

/* How many times as wide as they should be its intervals are. */
static double excess_of(const struct tradeoff_row *row, uint32_t runs) {
    double usual = row->reads[AT_500].value, most = 0;
    if (row->mode < MODE_STRICT) {
        most = fmax(most, interval_excess(row->reads[AT_999], row->reads[AT_999].value / 10));
        most = fmax(most, interval_excess(row->writes[AT_999], row->writes[AT_999].value / 10));
    }
    most = fmax(most, interval_excess(row->fresh_after, fmax(usual, row->fresh_after.value) / 2));
    for (enum during during = DURING_NODE_DOWN; during < DURING_COUNT; during++) {
        most = fmax(most, interval_excess(row->during[during].answered, 0.05));
        if (row->during[during].stale.requests >= SHARE_REQUESTS_MIN * (uint64_t)runs)
            most = fmax(most, interval_excess(row->during[during].stale, 0.1));
    }
    return most;
}

/* An answer that may or may not meet the need gets more runs, but a figure that lies on its limit
 * would take them all. */
static uint32_t runs_wanted(const struct tradeoff *tradeoff, const struct tradeoff_row *first) {
    enum { RUNS_IN_DOUBT = 80 };
    const struct tradeoff_answer *answer = &tradeoff->answer;
    uint32_t wanted = 0;
    for (enum keyspace_mode mode = 0; mode < MODES; mode++) {
        if (first->as[mode] != NULL && first->as[mode]->refusal.command == NULL)
            wanted = max_u32(
                wanted, interval_runs_wanted(first->runs, excess_of(first->as[mode], first->runs)));
        if (answer->fits && !answer->is_certain && answer->rows[0] == first->as[mode])
            wanted = max_u32(wanted, RUNS_IN_DOUBT);
    }
    return min_u32(wanted, TRADEOFF_RUNS_MAX);
}

void tradeoff_want(struct tradeoff *tradeoff, uint32_t runs) {
    for (uint32_t i = 0; i < tradeoff->setting_count; i++)
        tradeoff->rows[i].wanted = runs;
}

bool tradeoff_is_certain(const struct tradeoff *tradeoff) {
    for (uint32_t i = 0; i < tradeoff->setting_count; i++) {
        if (tradeoff->rows[i].wanted > tradeoff->rows[i].runs)
            return false;
    }
    return true;
}

/* Three requests beyond a percentile make it known, but it takes more to rank settings by it. */
static int choose_lead(const struct tradeoff *tradeoff) {
    enum { BEYOND_MIN = 30 };
    uint64_t fewest = UINT64_MAX;
    int lead = AT_999;
    for (uint32_t i = 0; i < REQUEST_KINDS * tradeoff->setting_count; i++) {
        const struct tradeoff_row *row = &tradeoff->rows[i / REQUEST_KINDS];
        uint64_t requests = (i % REQUEST_KINDS == A_READ ? row->reads : row->writes)->requests;
        fewest = requests == 0 ? fewest : min_u64(fewest, requests);
    }
    while (lead > AT_500 && (double)fewest * (1 - TRADEOFF_PERCENTILES[lead]) < BEYOND_MIN)
        lead--;
    return lead;
}

void tradeoff_sum_up(struct tradeoff *tradeoff) {
    for (uint32_t i = 0; i < tradeoff->count; i++)
        sum_up_row(tradeoff, &tradeoff->rows[i]);
    tradeoff->lead = choose_lead(tradeoff);
    tradeoff_compare(tradeoff);
    tradeoff_choose(tradeoff);
    for (uint32_t i = 0; i < tradeoff->setting_count; i++)
        tradeoff->rows[i].wanted = runs_wanted(tradeoff, &tradeoff->rows[i]);
}
