/* tradeoff: what each choice of N, R and W costs and buys, measured in simulated clusters.
 *
 *     each seed:   calm                     the latency and traffic of the clients alone
 *                  calm, with probes        how soon a write shows in reads
 *                  calm, strict: true       latency, where that makes keys linearizable
 *                  faults, sloppy quorums   answers, and reads that miss a write
 *                  faults, sloppy: false    the same
 *                  a split, with each       the same with clients on both sides (tradeoff_split.h)
 *                  linearizable: true       calm, faults and a split, where R and W are majorities
 *
 * A seed's run has keys of its own, which lie on other nodes than those of the next: so placement
 * does not decide. Probes (prober.h) tell staleness and answers, under the scenario's load. Every
 * figure has its interval, or is unknown (interval.h).
 *
 *     struct tradeoff *tradeoff = tradeoff_create(scenario, settings, count);
 *     tradeoff_want(tradeoff, 10);                     // runs of each setting
 *     do {
 *         tradeoff_measure(tradeoff, first_seed, &progress);
 *         tradeoff_sum_up(tradeoff);
 *     } while (!tradeoff_is_certain(tradeoff));        // more of those that need them
 *     tradeoff->rows[0].reads[AT_999].value                         // in nanoseconds
 */
#ifndef DUNLIN_REPORTS_TRADEOFF_H
#define DUNLIN_REPORTS_TRADEOFF_H

#include "reports/drafts.h"
#include "reports/latencies.h"
#include "reports/series.h"
#include "reports/tradeoff/tradeoff_settings.h"
#include "reports/tradeoff/tradeoff_split.h"

/* 50, 90, 99, 99.9 and 99.99 %. */
enum { AT_500, AT_900, AT_990, AT_999, AT_9999, PERCENTILES };
extern const double TRADEOFF_PERCENTILES[PERCENTILES];

/* Parts of a run, for availability over time. */
enum { MOMENTS = 60 };
/* Times since a write: from a sixteenth of a millisecond, two to a doubling. */
enum { AGES = 32 };
enum {
    TRADEOFF_ROWS_MAX =
        SCENARIO_TRADEOFF_MAX * SCENARIO_TRADEOFF_MAX * SCENARIO_TRADEOFF_MAX + TRADEOFF_ADDED_MAX
};
enum { TRADEOFF_RUNS_MAX = 200 }; /* of a setting, unless more are asked for */
enum { RARE = 1000 }; /* a write counts as visible when only one read in so many misses it */

enum quorum { SLOPPY, STRICT, QUORUMS };
enum request_kind { A_READ, A_WRITE, REQUEST_KINDS };

/* What one run shows of its faults. */
struct run_answers {
    struct tally moments[MOMENTS], in_faults[REQUEST_KINDS];
    struct tally stale; /* reads a second after their write, both during the faults */
};

struct split_figures {
    struct interval answered, stale, stale_after;
    uint64_t last_stale; /* of all runs: nanoseconds after the partition has healed */
};

/* Of runs without faults: what nodes have sent to each other and to clients. */
struct traffic {
    uint64_t bytes, requests;
};

struct tradeoff_row {
    struct tradeoff_setting setting;
    bool is_default; /* what a cluster does that is told nothing */
    /* The same with `linearizable: true`, or null. Its figures in faults are those of STRICT. */
    struct tradeoff_row *consensus;
    bool is_consensus;

    struct series read_ages;
    LIST_OF(struct latencies) times, linearizable_times;
    struct traffic traffic, linearizable_traffic;
    LIST_OF(struct run_answers) answers[QUORUMS];
    LIST_OF(struct split_answers) splits[QUORUMS];
    uint64_t operations; /* of all runs */
    uint32_t runs;       /* so far, with a seed each */
    uint32_t wanted;     /* about how many it takes until the intervals are narrow */

    /* From here on: by tradeoff_sum_up(). Times are nanoseconds, shares are from 0 to 1. */
    int lead; /* the percentile that the page and its advice go by; the same in all rows */
    struct interval reads[PERCENTILES], writes[PERCENTILES];
    struct interval linearizable[REQUEST_KINDS][PERCENTILES];
    struct interval fresh_after;
    struct {
        struct interval answered, by_kind[REQUEST_KINDS], stale;
    } in_faults[QUORUMS];
    struct split_figures in_split[QUORUMS];
    const struct tradeoff_row *beaten_by; /* better in something, as good in the rest; or null */
    const char *beaten_in;                /* "has faster reads" */
};

struct tradeoff {
    const struct scenario *scenario;
    struct tradeoff_row *rows;
    uint32_t count;
    uint64_t jobs; /* runs at once; 0: one for each processor */
    struct drafts drafts;
    uint64_t runs_done, runs_planned; /* of all settings and trials */
};

struct progress;

struct tradeoff *tradeoff_create(const struct scenario *scenario,
                                 const struct tradeoff_setting *settings, uint32_t count);
void tradeoff_destroy(struct tradeoff *tradeoff);
/* Every row is to have so many runs. */
void tradeoff_want(struct tradeoff *tradeoff, uint32_t runs);
/* Adds the runs that rows want, but never more than they have had: the first guesses are rough.
 * The progress counts those of all rows. */
void tradeoff_measure(struct tradeoff *tradeoff, uint64_t first_seed, struct progress *progress);
void tradeoff_sum_up(struct tradeoff *tradeoff);
/* The last part of that: finds for each row one that beats it. */
void tradeoff_compare(struct tradeoff *tradeoff);
/* No row wants more runs. */
bool tradeoff_is_certain(const struct tradeoff *tradeoff);

/* The share of reads that show the newest write of their key, begun so long after it:
 * nanoseconds from `from` on. `reads` counts them. */
struct interval tradeoff_freshness(const struct tradeoff_row *row, uint32_t age, uint64_t *reads);
/* Where an age begins, and the next one ends it. */
uint64_t tradeoff_age_begin(uint32_t age);
struct interval tradeoff_answered(const struct tradeoff_row *row, enum quorum quorum,
                                  uint32_t moment);
/* That of the keyspace in which the first of the clients have their keys. */
enum quorum tradeoff_own_quorum(const struct scenario *scenario);
/* A single node has no partition. */
bool tradeoff_has_split(const struct tradeoff *tradeoff);
void tradeoff_split_at(const struct tradeoff_row *row, enum quorum quorum, uint32_t moment,
                       struct interval *answered, struct interval *stale);
/* In bytes; 0 without requests. */
double traffic_per_request(struct traffic traffic);
/* Of a read and a write together. A kind that the clients never send counts for nothing. */
struct interval tradeoff_add_times(struct interval read, struct interval write);
/* The same at the leading percentile, in a plain keyspace or a strict one. */
struct interval tradeoff_time_of(const struct tradeoff_row *row, bool is_strict);
static inline double tradeoff_lead_percent(const struct tradeoff_row *row) {
    return 100 * TRADEOFF_PERCENTILES[row->lead];
}

#endif
