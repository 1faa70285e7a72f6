/* tradeoff: what each choice of N, R and W costs and buys, measured in simulated clusters, and
 * which one meets the scenario's need. A row is a setting in one mode, such as `sloppy: false`.
 *
 *     each seed:   without faults           the latency and traffic of the clients alone
 *                  the same, with probes    how soon a write shows in reads
 *                  during each fault        answers, and reads that miss a write
 *                  as it is written         if the scenario has objectives or bounds under `expect`
 *
 * A seed's run has keys of its own, which lie on other nodes than those of the next: so placement
 * does not decide. Probes (prober.h) tell staleness and answers. Every figure has its interval, or
 * is unknown (interval.h).
 *
 *     struct tradeoff *tradeoff = tradeoff_create(scenario, settings, count);
 *     tradeoff_want(tradeoff, 10);                     // runs of each setting
 *     do {
 *         tradeoff_measure(tradeoff, first_seed, &progress);
 *         tradeoff_sum_up(tradeoff);
 *     } while (!tradeoff_is_certain(tradeoff));        // more of those that need them
 *     tradeoff->answer.rows[0]->reads[AT_999].value    // in nanoseconds
 */
#ifndef DUNLIN_REPORTS_TRADEOFF_H
#define DUNLIN_REPORTS_TRADEOFF_H

#include "reports/drafts.h"
#include "reports/latencies.h"
#include "reports/series.h"
#include "reports/tradeoff/tradeoff_load.h"
#include "reports/tradeoff/tradeoff_need.h"
#include "reports/tradeoff/tradeoff_settings.h"

/* 50, 90, 99, 99.9 and 99.99 %. */
enum { AT_500, AT_900, AT_990, AT_999, AT_9999, PERCENTILES };
extern const double TRADEOFF_PERCENTILES[PERCENTILES];

/* Parts of a run, for figures over time. */
enum { MOMENTS = 40 };
/* Times since a write: from a sixteenth of a millisecond, two to a doubling. */
enum { AGES = 32 };
enum {
    TRADEOFF_SETTINGS_MAX =
        SCENARIO_TRADEOFF_MAX * SCENARIO_TRADEOFF_MAX * SCENARIO_TRADEOFF_MAX + TRADEOFF_ADDED_MAX
};
enum { TRADEOFF_RUNS_MAX = 200 }; /* of a setting, unless more are asked for */
enum { RARE = 1000 }; /* a write counts as visible when only one read in so many misses it */

enum request_kind { A_READ, A_WRITE, REQUEST_KINDS };

/* What one run shows of a fault. */
struct run_answers {
    struct tally answered_at[MOMENTS], stale_at[MOMENTS];
    struct tally by_kind[REQUEST_KINDS], answered;
    struct tally stale;       /* reads a second after their write, both during the fault */
    struct tally stale_after; /* reads after a partition, of writes during it */
    uint64_t last_stale;      /* of those, in nanoseconds after it has healed */
};

/* What one run shows of one clause: a share, or with `tally.all` above 0 a metric. */
struct clause_sample {
    uint32_t clause;
    struct tally tally;
    double metric;
};

struct fault_figures {
    struct interval answered, by_kind[REQUEST_KINDS], stale, stale_after;
    uint64_t last_stale;
};

/* Of runs without faults: what nodes have sent to each other and to clients. */
struct traffic {
    uint64_t bytes, requests;
};

struct tradeoff_row {
    struct tradeoff_setting setting;
    enum keyspace_mode mode;
    struct keyspace_config keyspace; /* the subject with these */
    uint32_t guarantees; /* to the scenario's clients */
    struct workload_refusal refusal;
    bool is_default;                /* the setting of a keyspace that is told nothing */
    bool is_in_use;                 /* by the subject */
    struct tradeoff_row *as[MODES]; /* the same setting in each mode; null: it cannot have that */
    /* The row whose runs count for this one, in each trial; null: there are none. */
    struct tradeoff_row *sources[TRIALS];

    struct series read_ages;
    LIST_OF(struct latencies) times;
    struct traffic sent;
    LIST_OF(struct run_answers) answers[DURING_COUNT];
    LIST_OF(struct clause_sample) samples;
    uint64_t operations; /* of all runs */
    /* Of a first row, for all modes: its seeds so far, and about how many it takes. */
    uint32_t runs, wanted;

    /* From here on: by tradeoff_sum_up(). Times are nanoseconds, shares are from 0 to 1. */
    struct interval reads[PERCENTILES], writes[PERCENTILES];
    struct interval fresh_after;
    struct traffic traffic;
    struct fault_figures during[DURING_COUNT];
    LIST_OF(struct interval) clauses;     /* the figure of each */
    const struct tradeoff_row *beaten_by; /* better in something, as good in the rest; or null */
    const char *beaten_in;                /* "has faster reads" */
};

enum { NEAREST_MAX = 3 };

struct tradeoff_answer {
    bool fits;       /* the first row misses no clause. Else the rows are the nearest ones */
    bool is_certain; /* ... and meets each beyond the noise */
    const struct tradeoff_row *rows[NEAREST_MAX];
    uint32_t count;
    uint32_t fitting; /* rows that fit */
    uint32_t fragile; /* those of them that were left out for their failures with one node down */
    uint32_t alike;   /* those of the rest that cost the least, within the noise */
};

struct tradeoff {
    const struct scenario *scenario;
    struct fitted_fault faults[DURING_COUNT];
    struct need need;
    /* The first rows are the settings with the subject's own `sloppy`. Other modes follow. */
    struct tradeoff_row *rows;
    uint32_t count, setting_count;
    int lead; /* the percentile that all views and the advice go by */
    struct tradeoff_answer answer;
    uint64_t jobs; /* runs at once; 0: one for each processor */
    struct drafts drafts;
    uint64_t runs_done, runs_planned; /* of all settings and trials */
};

struct progress;

struct tradeoff *tradeoff_create(const struct scenario *scenario,
                                 const struct tradeoff_setting *settings, uint32_t count);
void tradeoff_destroy(struct tradeoff *tradeoff);
/* Every setting is to have so many runs. */
void tradeoff_want(struct tradeoff *tradeoff, uint32_t runs);
/* Adds the runs that settings want, but never more than they have had: the first guesses are rough.
 * The progress counts those of all rows. */
void tradeoff_measure(struct tradeoff *tradeoff, uint64_t first_seed, struct progress *progress);
void tradeoff_sum_up(struct tradeoff *tradeoff);
/* The last two parts of that: finds for each row one that beats it, and then the answer. */
void tradeoff_compare(struct tradeoff *tradeoff);
void tradeoff_choose(struct tradeoff *tradeoff);
/* No setting wants more runs. */
bool tradeoff_is_certain(const struct tradeoff *tradeoff);

/* Differences that nobody would choose by: a part of an amount, and points of a share. */
#define ALIKE_PART 0.05
#define ALIKE_POINTS 0.01

/* What decides between rows that fit, after the cost that the need names. Less is better. */
enum {
    TIE_MEDIAN = COST_COUNT,
    TIE_READ_MEDIAN,
    TIE_WRITE_MEDIAN,
    TIE_NODE_DOWN,
    TIE_BEATEN,
    TIE_CHANGE,
    TIE_PLAINNESS,
    CRITERIA
};
/* The first CRITERIA_OF_COST measure that cost: a latency's median decides if its tail cannot. */
enum { CRITERIA_OF_COST = 2, CRITERIA_TRIED = 8 };
void tradeoff_order_criteria(enum cost cost, uint32_t order[CRITERIA_TRIED]);
/* Its interval is at least as wide as differences that nobody would choose by. */
struct interval tradeoff_cost(const struct tradeoff *tradeoff, const struct tradeoff_row *row,
                              uint32_t criterion);
enum clause_verdict tradeoff_verdict(const struct tradeoff *tradeoff,
                                     const struct tradeoff_row *row, uint32_t clause);
/* The row that has the keyspace's setting and mode; null: it was not measured. */
struct tradeoff_row *tradeoff_row_of(const struct tradeoff *tradeoff,
                                     const struct keyspace_config *keyspace);

/* The share of reads that show the newest write of their key, begun so long after it. */
struct interval tradeoff_freshness(const struct tradeoff_row *row, uint32_t age);
/* The middle of that age, in nanoseconds. */
double tradeoff_age_middle(uint32_t age);
void tradeoff_shares_at(const struct tradeoff_row *row, enum during during, uint32_t moment,
                        struct interval *answered, struct interval *stale);
/* The middle of that part of the fault's run. */
double tradeoff_second_of(const struct fitted_fault *fault, uint32_t moment);
/* In bytes; 0 without requests. */
double traffic_per_request(struct traffic traffic);
/* Of a read and a write together. A kind that the clients never send counts for nothing. */
struct interval tradeoff_time_at(const struct tradeoff_row *row, int percentile);
static inline struct interval tradeoff_time_of(const struct tradeoff *tradeoff,
                                               const struct tradeoff_row *row) {
    return tradeoff_time_at(row, tradeoff->lead);
}
static inline double tradeoff_lead_percent(const struct tradeoff *tradeoff) {
    return 100 * TRADEOFF_PERCENTILES[tradeoff->lead];
}

#endif
